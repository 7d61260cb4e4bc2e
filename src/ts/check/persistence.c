/* persistence.c - a bounded search of the states outside a set, those that the other actions
 * reach. See persistence.h.
 *
 * These can be most of the state space. So a state is tested only once for each set, and the
 * work, in expansions and events, is limited: all tests share INITIAL_CREDIT, and each adds
 * CREDIT_PER_TEST. A test spends the first half of the credit breadth-first, and the second
 * depth-first, to reach conflicts that take long to arise. There it prefers the actions that it
 * has taken least beside this set, so that no process is left behind.
 */
#include "ts/check/persistence.h"

#include "ts/check/fingerprints.h"

#include "base/array.h"

#include <string.h>

enum {
  INITIAL_CREDIT = 4000000,
  CREDIT_PER_TEST = 500,
  MEMORY_SHARE = 16, /* the queue and `visits` may each take this fraction of the budget */
  VISIT_BYTES = 48   /* per state in `visits`, at most */
};

/* In `visits`. Other values are the number of the test that last queued the state. */
#define TESTED UINT32_MAX

struct entry {
  uint64_t length;
  uint8_t row[];
};

struct persistence {
  struct budget *budget;
  size_t entry_bytes;
  struct fingerprints visits; /* by state and set */
  struct fingerprints uses;   /* by action and set */
  uint8_t *queue;
  uint64_t head, tail, capacity; /* counted in entries */
  struct entry *current;
  uint64_t credit;
  uint32_t test; /* the number of this test */
  struct persistence_result result;
};

struct persistence *persistence_open(const struct ts_shape *shape, struct budget *budget) {
  struct persistence *p = budget_alloc(budget, BUDGET_OTHER, sizeof *p);
  if (p == NULL)
    return NULL;
  *p = (struct persistence){.budget = budget,
                            .entry_bytes = sizeof(struct entry) + ts_stride(shape),
                            .visits = {.budget = budget},
                            .uses = {.budget = budget},
                            .credit = INITIAL_CREDIT};
  p->current = budget_alloc(budget, BUDGET_OTHER, p->entry_bytes);
  if (p->current != NULL)
    return p;
  persistence_close(p);
  return NULL;
}

void persistence_close(struct persistence *p) {
  if (p == NULL)
    return;
  fingerprints_clear(&p->visits);
  fingerprints_clear(&p->uses);
  array_free(p->budget, BUDGET_OTHER, p->queue, p->capacity * p->entry_bytes);
  budget_free(p->budget, BUDGET_OTHER, p->current, p->entry_bytes);
  budget_free(p->budget, BUDGET_OTHER, p, sizeof *p);
}

static bool is_beyond_share(const struct persistence *p, uint64_t n, size_t bytes) {
  return n * bytes > budget_limit(p->budget) / MEMORY_SHARE;
}

/* Queues a state unless it was tested or is queued. False if the budget is exhausted. */
static bool push(struct persistence *p, uint64_t id, const uint8_t *state, uint32_t length) {
  if (is_beyond_share(p, p->tail, p->entry_bytes) ||
      is_beyond_share(p, p->visits.n, VISIT_BYTES)) {
    p->result.is_bounded = true;
    return true;
  }
  uint32_t *visit = fingerprints_at(&p->visits, state, length, id);
  if (visit == NULL)
    return false;
  if (*visit == TESTED || *visit == p->test)
    return true;
  *visit = p->test;
  if (p->tail == p->capacity) {
    uint8_t *grown =
        array_grow(p->budget, BUDGET_OTHER, p->queue, &p->capacity, p->entry_bytes);
    if (grown == NULL)
      return false;
    p->queue = grown;
  }
  struct entry *entry = (void *)(p->queue + p->tail++ * p->entry_bytes);
  entry->length = length;
  memcpy(entry->row, state, p->entry_bytes - sizeof *entry);
  return true;
}

static uint32_t *uses_of(struct persistence *p, uint64_t id, const struct ts_edge *edge) {
  return fingerprints_at(&p->uses, (const uint8_t *)&edge->event.action,
                         sizeof edge->event.action, id);
}

/* Queues the successors, the one by the least used action last. False if the budget is
 * exhausted. */
static bool push_all(struct persistence *p, uint64_t id, const struct list *next) {
  const struct ts_edge *best = NULL;
  uint64_t best_at = 0;
  uint32_t least = UINT32_MAX;
  for (uint32_t i = 0; i < next->batch.n; i++) {
    const struct ts_edge *edge = &next->batch.edge[i];
    const uint64_t at = p->tail;
    if (edge->kind != TS_MODEL_ERROR && !push(p, id, list_row(next, i), edge->length))
      return false;
    const uint32_t *uses = p->tail > at ? uses_of(p, id, edge) : &least;
    if (uses == NULL)
      return false;
    if (*uses < least) {
      least = *uses;
      best = edge;
      best_at = at;
    }
  }
  if (best == NULL)
    return true;
  uint8_t *own = p->queue + best_at * p->entry_bytes;
  uint8_t *last = p->queue + (p->tail - 1) * p->entry_bytes;
  memcpy(p->current, own, p->entry_bytes);
  memmove(own, last, p->entry_bytes);
  memcpy(last, p->current, p->entry_bytes);
  uint32_t *uses = uses_of(p, id, best);
  return uses != NULL && ++*uses > 0;
}

/* Tests the current state and queues its successors. False if the budget is exhausted. */
static bool expand(struct persistence *p, const struct persistence_task *task) {
  const uint32_t length = (uint32_t)p->current->length;
  uint32_t *visit = fingerprints_at(&p->visits, p->current->row, length, task->id);
  const struct list *next =
      commutation_test(task->commutation, p->current->row, length, &p->result.fault);
  if (visit == NULL || next == NULL)
    return false;
  *visit = TESTED;
  if (task->fair != NULL &&
      !fair_check_state(task->fair, p->current->row, length, task->set, &p->result.fault))
    return false;
  return p->result.fault.what != NULL || push_all(p, task->id, next);
}

struct persistence_result persistence_test(struct persistence *p,
                                           const struct persistence_task *task) {
  struct persistence_result *result = &p->result;
  *result = (struct persistence_result){.state = p->current->row};
  if (is_beyond_share(p, 2 * p->visits.n + p->uses.n, VISIT_BYTES)) {
    fingerprints_clear(&p->visits);
    fingerprints_clear(&p->uses);
  }
  p->test = p->test % (TESTED - 1) + 1;
  p->head = 0;
  p->tail = 0;
  p->credit = task->credit > 0 ? task->credit : p->credit + CREDIT_PER_TEST;
  result->has_failed = !push(p, task->id, task->state, task->length);
  const uint64_t began = task->poll->work;
  uint64_t work = 0;
  while (p->head < p->tail && work < p->credit && result->fault.what == NULL &&
         !result->has_failed) {
    const uint64_t next = work < p->credit / 2 ? p->head++ : --p->tail;
    memcpy(p->current, p->queue + next * p->entry_bytes, p->entry_bytes);
    result->has_failed = !expand(p, task);
    result->states++;
    work = task->poll->work - began;
  }
  p->credit -= MIN_OF(work, p->credit);
  result->is_bounded |= p->head < p->tail || result->has_failed;
  return *result;
}
