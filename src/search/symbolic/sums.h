/* sums.h - weighted sums of cells (ts/stepper.h) on sets. Both run within a step, and leave it
 * with DD_TOO_WIDE if a partial sum does not fit in 32 bits. */
#ifndef CAIRN_SEARCH_SYMBOLIC_SUMS_H
#define CAIRN_SEARCH_SYMBOLIC_SUMS_H

#include "search/symbolic/learn.h"

/* The largest value in a set that is not empty. */
int64_t sums_maximum(struct learner *, dd set, const struct ts_sum *);
/* The states in which the value is at most 0. */
dd sums_not_positive(struct learner *, dd set, const struct ts_sum *);

#endif
