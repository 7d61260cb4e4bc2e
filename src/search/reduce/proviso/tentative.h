/* tentative.h - states whose reduced sets were fired before the queue proviso was checked.
 *
 * Looking a successor up at once means waiting for a cache miss. A breadth-first search
 * therefore takes the first set that it is offered, and checks the proviso just before the
 * batch is stored. By then the misses of the whole batch have overlapped.
 */
#ifndef CAIRN_SEARCH_REDUCE_PROVISO_TENTATIVE_H
#define CAIRN_SEARCH_REDUCE_PROVISO_TENTATIVE_H

#include "search/open.h"

struct tentative_set {
  uint64_t number;   /* of the state */
  uint32_t length;   /* of the state */
  uint32_t from, to; /* its successors in the batch */
  uint32_t outcome;  /* enum por_outcome */
  uint64_t skipped;  /* the events that were counted as skipped */
};

struct tentative {
  uint32_t n, capacity; /* a capacity of 0: each set is checked at once */
  uint32_t stride;
  struct tentative_set *set;
  uint8_t *states;   /* copies, since the store may migrate before a state is fired again */
  struct rows again; /* for the successors of such a state */
};

/* False if the budget is exhausted. */
[[nodiscard]] bool tentative_open(struct tentative *, const struct ts_shape *, struct budget *);
void tentative_close(struct tentative *, struct budget *);

static inline const uint8_t *tentative_state(const struct tentative *t, uint32_t i) {
  return t->states + (size_t)i * t->stride;
}

/* Adds the state whose successors are rows [from, n) of its batch. */
static inline void tentative_add(struct tentative *t, const struct open *open, uint32_t from,
                                 uint32_t outcome, uint64_t skipped) {
  assert(t->n < t->capacity);
  memcpy(t->states + (size_t)t->n * t->stride, open->row, t->stride);
  t->set[t->n++] = (struct tentative_set){.number = open->number,
                                          .length = open->length,
                                          .from = from,
                                          .to = open->into->batch.n,
                                          .outcome = outcome,
                                          .skipped = skipped};
}

#endif
