/* coarse_sets.h - the sets of conflict.h, as precise as their work budget allows. */
#ifndef CAIRN_SEARCH_REDUCE_POR_COARSE_SETS_H
#define CAIRN_SEARCH_REDUCE_POR_COARSE_SETS_H

#include "search/reduce/por/conflict.h"

/* Complete sets, with their locations folded. NULL if memory is exhausted. */
struct conflict *coarse_sets_open(const struct relations *, struct budget *);

#endif
