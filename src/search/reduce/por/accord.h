/* accord.h - computes the rows of relations.h for conflicting steps and for enabling steps. */
#ifndef CAIRN_SEARCH_REDUCE_POR_ACCORD_H
#define CAIRN_SEARCH_REDUCE_POR_ACCORD_H

#include "search/reduce/por/relations.h"

/* Finds the array indices that each step and guard depends on, and fills in their rows. Drops
 * all rows if that takes more than RELATIONS_MAX_WORK. False if memory is exhausted. */
[[nodiscard]] bool accord_make(struct relations *);

#endif
