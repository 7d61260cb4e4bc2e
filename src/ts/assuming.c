/* assuming.c - counts only those predecessors of a state that are probably reachable.
 *
 * State forgetting saves memory by dropping a visited state once all events (transitions) that
 * lead into it have been fired. The model computes their number backwards from the state, and
 * so includes unreachable predecessors, whose events never fire and keep the state in memory. A
 * preliminary search therefore records which values, and pairs of values, the variables had
 * (`struct observed`), and predecessors that do not fit this summary are assumed unreachable.
 *
 * This file is a decorator: a transition system (`struct ts`) that wraps the model and forwards
 * its calls, except for that count. It serves models that are not compiled, and so cannot have
 * the summary built in.
 */
#include "ts/assuming.h"

#include "ts/forward.h"
#include "ts/list.h"

#include <assert.h>

enum { ROWS = 16 }; /* predecessors listed at a time */

struct assuming {
  struct forward forward;
  const struct observed *observed;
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

/* Lists the predecessors a batch at a time, and counts those that fit the summary. TS_NONE if
 * the model cannot list them. Its predecessors() resumes at the cursor, and returns 1 while it
 * has more, and 0 when the list is complete. */
static uint32_t n_predecessors(const struct ts *ts, const uint8_t *state, uint32_t length) {
  struct assuming *a = forward_of(ts);
  struct ts_event cursor = {0, 0};
  uint32_t n = 0;
  int32_t more = 1;
  while (more == 1) {
    a->list.batch.n = 0;
    more = ts_code(ts)->predecessors(ts, state, length, &cursor, &a->list.batch);
    n += observed_count(a->observed, state, &a->list.batch);
  }
  return more == 0 ? n : TS_NONE;
}

void assuming_close(struct ts *ts) {
  if (ts == NULL)
    return;
  struct assuming *a = forward_of(ts);
  list_free(&a->list);
  budget_free(a->budget, BUDGET_OTHER, a, sizeof *a);
}

/* Wraps a model; NULL if memory ran out. All calls share one list, so the result is serial:
 * only one thread may use it. */
struct ts *assuming_open(const struct ts *inner, const struct observed *observed,
                         struct budget *budget) {
  assert(inner->shape->fixed_length);
  struct assuming *a = budget_alloc(budget, BUDGET_OTHER, sizeof *a);
  if (a == NULL)
    return NULL;
  forward_open(&a->forward, inner);
  a->forward.ts.is_serial = true;
  a->forward.code.successors = successors;
  a->forward.code.n_predecessors = n_predecessors;
  a->observed = observed;
  a->budget = budget;
  if (list_open(&a->list, inner->shape, ROWS, budget))
    return &a->forward.ts;
  assuming_close(&a->forward.ts);
  return NULL;
}
