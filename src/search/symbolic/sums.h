/* sums.h - maximises or compares a weighted sum of cells, such as 2 p + q - 3, over a set. Call
 * these under dd_run(), which returns DD_TOO_WIDE if a partial sum exceeds 32 bits.
 *
 * The summands of one cell must either all have TS_ANY_VALUE, or all have a value above 0. */
#ifndef CAIRN_SEARCH_SYMBOLIC_SUMS_H
#define CAIRN_SEARCH_SYMBOLIC_SUMS_H

#include "search/symbolic/learn.h"

/* The largest value in a set that is not empty. With `is_largest`, the value in a state is the
 * maximum of the constant and the summands, none of which may be negative. */
int64_t sums_maximum(struct learner *, dd set, const struct ts_sum *);
/* The states in which the value is at most 0. The sum must not have `is_largest`. */
dd sums_not_positive(struct learner *, dd set, const struct ts_sum *);

#endif
