/* arrange.h - orders the varying units of a sample so that dependent ones are adjacent. See
 * arrange.c. */
#ifndef CAIRN_STORE_PARTS_ARRANGE_H
#define CAIRN_STORE_PARTS_ARRANGE_H

#include "store/parts/vary.h"

/* Writes up to `max` varying units, those with the highest entropy, to `order`. Returns their
 * number, which is 0 if the budget is exhausted. */
uint32_t arrange_units(const struct vary *, uint32_t *order, uint32_t max);

#endif
