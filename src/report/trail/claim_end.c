/* claim_end.c - finds the state in which a run violates its claim. See claim_end.h. */
#include "report/trail/claim_end.h"

#include "ts/product/product.h"

struct trimming {
  const struct ts *ts;
  uint32_t from, to, found; /* numbers of events */
};

static bool replay_step(void *context, uint32_t n, const struct ts_edge *edge,
                        const uint8_t *state, uint32_t length) {
  struct trimming *t = context;
  if (n >= t->from && (edge == NULL || edge->kind != TS_MODEL_ERROR) &&
      ts_product_fails_next(t->ts, state, length))
    t->found = n;
  return n < t->to && t->found == TS_NONE;
}

/* Ends the trail in the first of these states that violates the claim. False if none does. */
static bool cut(struct trimming t, struct search_error *error, struct budget *budget) {
  const struct claim *claim = t.ts->shape->product_of;
  if (claim != NULL && claim->goal == NULL && error->trail.initial != TS_NONE)
    search_replay(t.ts, &error->trail, budget, replay_step, &t);
  if (t.found == TS_NONE)
    return false;
  *error = (struct search_error){
      .kind = SEARCH_CLAIM, .index = t.ts->shape->n_properties - 1, .trail = error->trail};
  error->trail.n_events = t.found;
  return true;
}

void claim_end_trim(const struct ts *ts, struct search_error *error, struct budget *budget) {
  const uint32_t n = error->trail.n_events;
  if (error->kind == SEARCH_CLAIM && !error->in_last_event && n > 0)
    cut((struct trimming){ts, n - 1, n - 1, TS_NONE}, error, budget);
}

bool claim_end_blame(const struct ts *ts, struct search_error *error, bool may_be_merged,
                     struct budget *budget) {
  const uint32_t last =
      error->trail.n_events - (error->in_last_event && !may_be_merged ? 1 : 0);
  return cut((struct trimming){ts, 0, last, TS_NONE}, error, budget);
}
