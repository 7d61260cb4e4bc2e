/* count.h - the exact size of a set of states, and the widths of its levels. */
#ifndef CAIRN_SEARCH_SYMBOLIC_COUNT_H
#define CAIRN_SEARCH_SYMBOLIC_COUNT_H

#include "search/symbolic/learn.h"

struct count {
  /* Set by the caller. */
  bool omits_inner; /* only states whose last level has the value 0 count */
  uint32_t *width;  /* by level: gets its number of nodes; or NULL */
  /* The result. */
  uint64_t states; /* UINT64_MAX if they are more */
  double log2;     /* the logarithm of the number of states, or 0 */
  uint32_t nodes;
  char *digits; /* decimal; in the budget until count_free(), or the next count */
  size_t bytes; /* the size of `digits` */
};

/* Within a step. False, with the last result kept, if memory ran out. */
[[nodiscard]] bool count_states(struct diagrams *, dd set, struct count *);
/* Likewise the pairs of a state and a label (learn.h) that it enables. */
bool count_events(const struct learner *, dd set, struct count *);
void count_free(struct budget *, struct count *);

#endif
