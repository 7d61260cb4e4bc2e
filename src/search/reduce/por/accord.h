/* accord.h - the rows of relations.h that say what a step does not accord with, and what may
 * make it enabled. */
#ifndef CAIRN_SEARCH_REDUCE_POR_ACCORD_H
#define CAIRN_SEARCH_REDUCE_POR_ACCORD_H

#include "search/reduce/por/relations.h"

/* Finds out which indices the rows of steps and guards depend on, and fills these and the rows
 * in, or drops all rows if that takes more than RELATED_WORK. False if memory is exhausted. */
bool accord_make(struct related *);

#endif
