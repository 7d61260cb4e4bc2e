/* spill.h - moves the queue and the parent links of a breadth-first search to disk. */
#ifndef CAIRN_SEARCH_SPILL_H
#define CAIRN_SEARCH_SPILL_H

#include "search/core.h"

/* True if they have moved now. Unless `is_any_gain_useful`, small ones stay in memory. The
 * search must not migrate to the store `sorted` afterwards. */
bool search_spill(struct search *, bool is_any_gain_useful);

#endif
