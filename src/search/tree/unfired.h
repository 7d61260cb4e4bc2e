/* unfired.h - subtracts the events that a reduction skips from the pseudo-root counters of
 * their targets. Private to this folder. See unfired.c. */
#ifndef CAIRN_SEARCH_TREE_UNFIRED_H
#define CAIRN_SEARCH_TREE_UNFIRED_H

#include "search/tree/tree.h"

/* Sets tree->unfired if the search needs it and has none yet. False if the budget is exhausted;
 * unfired_close() works even then. */
[[nodiscard]] bool unfired_open(struct tree *);
void unfired_close(struct tree *);

/* Subtracts the skipped events of a state that is not closed yet. Its last fired rows start at
 * `from`. */
void unfired_subtract(struct tree *, const struct open *, uint32_t from);
/* Subtracts the events that were deferred until rows [from, to) were inserted and had
 * counters. */
void unfired_settle(struct tree *, const struct rows *, uint32_t from, uint32_t to);

#endif
