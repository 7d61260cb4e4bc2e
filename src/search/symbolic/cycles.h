/* cycles.h - finds the fair accepting cycles among the reached pairs (pairs.h). */
#ifndef CAIRN_SEARCH_SYMBOLIC_CYCLES_H
#define CAIRN_SEARCH_SYMBOLIC_CYCLES_H

#include "search/symbolic/pairs.h"

/* NULL if there is no such cycle. Otherwise a kept set of reached pairs, in which each strongly
 * connected component that no step within the set leaves has one. It collects garbage. */
dd *cycles_find(struct pair_sets *);

#endif
