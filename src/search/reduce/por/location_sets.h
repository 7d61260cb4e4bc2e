/* location_sets.h - compresses the sets of conflict.h: locations of a process that are in the
 * same sets share one bit. */
#ifndef CAIRN_SEARCH_REDUCE_POR_LOCATION_SETS_H
#define CAIRN_SEARCH_REDUCE_POR_LOCATION_SETS_H

#include "search/reduce/por/conflict.h"

/* Takes sets with one bit per location and a final one for visibility, compresses them, and
 * fills in `bit` and `visible_bit`. False if the budget is exhausted. */
bool fold_locations(struct conflict *);

#endif
