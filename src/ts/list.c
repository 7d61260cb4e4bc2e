/* list.c - a batch that grows. See list.h.
 *
 * Searches use batches of a fixed size. The self-checks and the interactive tools examine a
 * state as a whole, and need all its successors at once.
 */
#include "ts/list.h"

#include <string.h>

/* Fills the rows before the model writes them, so that bytes it fails to write are noticed. */
#define LIST_NOISE 0xA5

bool list_open(struct list *list, const struct ts_shape *shape, uint32_t capacity,
               struct budget *budget) {
  uint32_t stride = ts_stride(shape);
  *list = (struct list){.budget = budget};
  list->batch = (struct ts_batch){
      .edge = budget_alloc(budget, BUDGET_OTHER, capacity * sizeof(struct ts_edge)),
      .rows = budget_alloc(budget, BUDGET_OTHER, (size_t)capacity * stride),
      .stride = stride,
      .capacity = capacity};
  if (list->batch.edge != NULL && list->batch.rows != NULL)
    return true;
  list_free(list);
  return false;
}

void list_free(struct list *list) {
  struct ts_batch *batch = &list->batch;
  budget_free(list->budget, BUDGET_OTHER, batch->edge, batch->capacity * sizeof *batch->edge);
  budget_free(list->budget, BUDGET_OTHER, batch->rows, batch->capacity * batch->stride);
  *batch = (struct ts_batch){0};
}

bool list_grow(struct list *list) {
  struct ts_batch *batch = &list->batch;
  uint32_t old = batch->capacity;
  if (old > UINT32_MAX / 2)
    return false;
  struct ts_edge *edge = budget_realloc(list->budget, BUDGET_OTHER, batch->edge,
                                        old * sizeof *edge, 2 * (size_t)old * sizeof *edge);
  if (edge == NULL)
    return false;
  batch->edge = edge;
  uint8_t *rows = budget_realloc(list->budget, BUDGET_OTHER, batch->rows, old * batch->stride,
                                 2 * old * batch->stride);
  if (rows == NULL) {
    /* Shrinking cannot fail. */
    batch->edge = budget_realloc(list->budget, BUDGET_OTHER, edge,
                                 2 * (size_t)old * sizeof *edge, old * sizeof *edge);
    return false;
  }
  batch->rows = rows;
  batch->capacity = 2 * old;
  return true;
}

void list_poll_begin(struct list_poll *poll, const struct ts_batch *batch) {
  *poll = (struct list_poll){batch->tick, batch->context, poll->work, false};
}

static int32_t poll_now(void *context) {
  struct list_poll *poll = context;
  poll->is_stopped = poll->is_stopped || (poll->tick != NULL && poll->tick(poll->context) != 0);
  return poll->is_stopped;
}

bool list_poll_stops(struct list_poll *poll, uint64_t work) {
  enum { WORK_PER_TICK = 1024 };
  const bool is_due = poll->work % WORK_PER_TICK + work >= WORK_PER_TICK;
  poll->work += work;
  return is_due ? poll_now(poll) != 0 : poll->is_stopped;
}

bool list_fill(struct list *list, const struct ts *ts, const struct ts_code *code,
               const uint8_t *state, uint32_t length, const uint64_t *skip) {
  enum { MAX_ROWS_PER_CALL = 65536 };
  struct ts_event cursor = {0, 0};
  list->batch.n = 0;
  for (;;) {
    struct ts_batch part = list->batch;
    if (part.capacity - part.n > MAX_ROWS_PER_CALL)
      part.capacity = part.n + MAX_ROWS_PER_CALL;
    part.tick = list->poll == NULL ? NULL : poll_now;
    part.context = list->poll;
    memset(part.rows + part.n * part.stride, LIST_NOISE,
           (part.capacity - part.n) * part.stride);
    const int32_t more = code->successors(ts, state, length, &cursor, skip, &part);
    if (list->poll != NULL && list_poll_stops(list->poll, 1 + part.n - list->batch.n)) {
      list->batch.n = 0;
      return false;
    }
    list->batch.n = part.n;
    if (more == TS_DONE)
      return true;
    if (part.n < part.capacity || (part.n == list->batch.capacity && !list_grow(list)))
      return false;
  }
}
