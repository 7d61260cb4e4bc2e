/* grow.h - grows an index in place. Private to this folder. */
#ifndef CAIRN_STORE_INDEX_GROW_H
#define CAIRN_STORE_INDEX_GROW_H

#include "store/index/place.h"

/* Grows the table to about this size. False if the step is too small or too large, or memory
 * ran out; then either nothing has changed or entries were lost (index->lost). */
bool grow_to(struct index *, uint64_t bytes);

/* Rounds a table size to whole pages: up to ordinary ones, or down to huge ones. */
uint64_t grow_round_size(uint64_t bytes);

#endif
