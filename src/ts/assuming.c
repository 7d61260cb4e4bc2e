/* assuming.c - counts only the predecessors that are probably reachable. See assuming.h. */
#include "ts/assuming.h"

#include "ts/forward.h"
#include "ts/list.h"

#include <assert.h>

enum { ROWS = 16 }; /* predecessors listed at a time */

struct assuming {
  struct forward forward;
  const struct observed *observed;
  uint32_t prefix;
  struct budget *budget;
  struct list list;
};

/* Unchanged; every decorator has to supply this function. */
static int32_t successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                          struct ts_event *cursor, const uint64_t *skip, struct ts_batch *out) {
  const struct assuming *a = forward_of(ts);
  return ts_code(a->forward.inner)
      ->successors(a->forward.inner, state, length, cursor, skip, out);
}

/* TS_NONE if the model cannot list the predecessors. */
static uint32_t n_predecessors(const struct ts *ts, const uint8_t *state, uint32_t length) {
  struct assuming *a = forward_of(ts);
  struct ts_event cursor = {0, 0};
  uint32_t n = 0;
  int32_t more = TS_MORE;
  while (more == TS_MORE) {
    a->list.batch.n = 0;
    more = ts_code(ts)->predecessors(ts, state, length, &cursor, &a->list.batch);
    struct ts_batch suffixes = a->list.batch;
    suffixes.rows += a->prefix;
    n += observed_count(a->observed, state + a->prefix, &suffixes);
  }
  return more == TS_DONE ? n : TS_NONE;
}

void assuming_close(struct ts *ts) {
  if (ts == NULL)
    return;
  struct assuming *a = forward_of(ts);
  list_free(&a->list);
  budget_free(a->budget, BUDGET_OTHER, a, sizeof *a);
}

struct ts *assuming_open(const struct ts *inner, const struct observed *observed,
                         uint32_t prefix, struct budget *budget) {
  assert(inner->shape->fixed_length);
  struct assuming *a = budget_alloc(budget, BUDGET_OTHER, sizeof *a);
  if (a == NULL)
    return NULL;
  forward_open(&a->forward, inner);
  a->forward.ts.is_serial = true;
  a->forward.code.successors = successors;
  a->forward.code.n_predecessors = n_predecessors;
  a->observed = observed;
  a->prefix = prefix;
  a->budget = budget;
  if (list_open(&a->list, inner->shape, ROWS, budget))
    return &a->forward.ts;
  assuming_close(&a->forward.ts);
  return NULL;
}
