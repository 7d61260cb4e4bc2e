/* sums.h - maximises or compares a weighted sum of cells, such as 2 p + q - 3, over a set. Call
 * these under dd_run(), which returns DD_TOO_WIDE if a partial sum exceeds 32 bits. */
#ifndef CAIRN_SEARCH_SYMBOLIC_SUMS_H
#define CAIRN_SEARCH_SYMBOLIC_SUMS_H

#include "search/symbolic/learn.h"

/* The largest value in a set that is not empty. */
int64_t sums_maximum(struct learner *, dd set, const struct ts_sum *);
/* The states in which the value is at most 0. */
dd sums_not_positive(struct learner *, dd set, const struct ts_sum *);

#endif
