/* tentative.c - the memory for the sets whose proviso is still to be checked. See tentative.h.
 */
#include "search/reduce/proviso/tentative.h"

static size_t list_bytes(const struct tentative *t) {
  return t->capacity * (sizeof *t->set + t->stride);
}

/* Each set has a row, and a batch is stored once it has rows_batch_size() of them. */
bool tentative_open(struct tentative *t, const struct ts_shape *shape, struct budget *budget) {
  *t = (struct tentative){.capacity = rows_batch_size(shape), .stride = ts_stride(shape)};
  t->set = budget_alloc(budget, BUDGET_OPEN, list_bytes(t));
  if (t->set == NULL)
    return false;
  t->states = (uint8_t *)(t->set + t->capacity);
  return rows_open(&t->again, shape, budget, rows_max_events(shape) + 1);
}

void tentative_close(struct tentative *t, struct budget *budget) {
  rows_close(&t->again, budget);
  budget_free(budget, BUDGET_OPEN, t->set, list_bytes(t));
  *t = (struct tentative){0};
}
