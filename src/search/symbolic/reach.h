/* reach.h - the states that a set reaches, or is reached from, within another set.
 *
 * This is constrained saturation (Zhao and Ciardo, ATVA 2009). Unlike saturate.h, it needs all
 * moves in advance, and so can simply recurse.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_REACH_H
#define CAIRN_SEARCH_SYMBOLIC_REACH_H

#include "search/symbolic/learn.h"
#include "search/symbolic/sets.h"

/* Within a step, and without `timeout`. The set must be a part of `within`, and all reachable
 * states must have been learned. */
dd reach_within(const struct learner *, enum direction, uint32_t level, dd set, dd within);

#endif
