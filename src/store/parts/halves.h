/* halves.h - assigns the bits of a state to the two halves of the tree store. See halves.c. */
#ifndef CAIRN_STORE_PARTS_HALVES_H
#define CAIRN_STORE_PARTS_HALVES_H

#include "ts/ts.h"

#include "base/budget.h"

/* Smaller samples are not representative enough. */
#define HALVES_MIN_SAMPLE 4096u

/* `front` is a mask over a row's words of the bits in the front half. Replaces it and returns
 * true if the sample suggests a better split. False if it does not, the sample is too small, or
 * the budget is exhausted. */
[[nodiscard]] bool halves_choose(const struct ts_shape *, const struct ts_batch *sample,
                                 struct budget *, uint64_t *front);

#endif
