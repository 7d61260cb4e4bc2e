/* round_robin.h - a probe for fair cycles that lets the processes take turns.
 *
 * Depth-first search moves its first process as long as that reaches new states, so in a large
 * component it may never come to a cycle in which the others move too. The probe follows single
 * runs under a round-robin scheduler and stores nothing. It proves nothing if it fails.
 */
#ifndef CAIRN_SEARCH_CYCLES_ROUND_ROBIN_H
#define CAIRN_SEARCH_CYCLES_ROUND_ROBIN_H

#include "search/cycles/fairness.h"

/* Follows the run that `seed` selects from the region's first state, and fires about `*events`
 * events at most, which it subtracts. If the run closes a fair accepting cycle, returns the
 * cycle's length, and the initially empty path holds the lasso. Otherwise 0, also if memory ran
 * out. */
uint64_t round_robin_probe(struct fair *, struct region *, uint64_t seed, uint64_t *events,
                           struct region_path *);

#endif
