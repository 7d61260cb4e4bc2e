/* claim_end.c - finds the state in which a run violates its claim. See claim_end.h. */
#include "report/trail/claim_end.h"

#include "ts/product/product.h"

struct trimming {
  const struct ts *ts;
  uint32_t before_last; /* the number of events without the last */
  bool fails_there;
};

static bool replay_step(void *context, uint32_t n, const struct ts_edge *edge,
                        const uint8_t *state, uint32_t length) {
  struct trimming *t = context;
  (void)edge;
  if (n == t->before_last)
    t->fails_there = ts_product_fails_next(t->ts, state, length);
  return n < t->before_last;
}

void claim_end_trim(const struct ts *ts, struct search_error *error, struct budget *budget) {
  const struct claim *claim = ts->shape->product_of;
  if (claim == NULL || claim->goal != NULL || error->kind != SEARCH_CLAIM ||
      error->in_last_event || error->trail.initial == TS_NONE || error->trail.n_events == 0)
    return;
  struct trimming t = {ts, error->trail.n_events - 1, false};
  search_replay(ts, &error->trail, budget, replay_step, &t);
  error->trail.n_events -= t.fails_there;
}
