/* claim_end.c - finds the state in which a run violates its claim. See claim_end.h. */
#include "report/trail/claim_end.h"

#include "ts/product/product.h"

struct trimming {
  const struct ts *ts;
  uint32_t from, to; /* numbers of events */
};

/* The number of events before the first of these states that violates the claim, or TS_NONE. */
static uint32_t find_violation(const struct trimming *t, const struct search_trail *trail,
                               struct budget *budget) {
  uint32_t found = TS_NONE;
  struct search_walk walk;
  for (search_walk_open(&walk, t->ts, trail, budget); search_walk_next(&walk);) {
    if (walk.n >= t->from && (walk.edge == NULL || walk.edge->kind != TS_MODEL_ERROR) &&
        ts_product_fails_next(t->ts, walk.state, walk.length))
      found = walk.n;
    if (walk.n >= t->to || found != TS_NONE)
      break;
  }
  search_walk_close(&walk);
  return found;
}

/* Ends the trail in the first of these states that violates the claim. False if none does. */
static bool cut(struct trimming t, struct search_error *error, struct budget *budget) {
  const struct claim *claim = t.ts->shape->product_of;
  if (claim == NULL || claim->goal != NULL || error->trail.initial == TS_NONE)
    return false;
  const uint32_t found = find_violation(&t, &error->trail, budget);
  if (found == TS_NONE)
    return false;
  *error = (struct search_error){
      .kind = SEARCH_CLAIM, .index = t.ts->shape->n_properties - 1, .trail = error->trail};
  error->trail.n_events = found;
  return true;
}

void claim_end_trim(const struct ts *ts, struct search_error *error, struct budget *budget) {
  const uint32_t n = error->trail.n_events;
  if (error->kind == SEARCH_CLAIM && !error->in_last_event && n > 0)
    cut((struct trimming){ts, n - 1, n - 1}, error, budget);
}

bool claim_end_blame(const struct ts *ts, struct search_error *error, bool may_be_merged,
                     struct budget *budget) {
  if (error->kind == SEARCH_MODEL_ERROR && error->trail.n_events == 0)
    return false;
  const uint32_t last =
      error->trail.n_events - (error->in_last_event && !may_be_merged ? 1 : 0);
  return cut((struct trimming){ts, 0, last}, error, budget);
}
