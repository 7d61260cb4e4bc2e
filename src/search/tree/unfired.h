/* unfired.h - events that a reduction leaves out are taken off the counters of their targets.
 * Private to this folder. See unfired.c.
 */
#ifndef CAIRN_SEARCH_TREE_UNFIRED_H
#define CAIRN_SEARCH_TREE_UNFIRED_H

#include "search/tree/tree.h"

/* Sets tree->unfired, if there is none yet and the search has a use for it. False if the budget
 * is exhausted; it can be closed then, too. */
bool unfired_open(struct tree *);
void unfired_close(struct tree *);

/* Rows from `from` on are the last that are fired of a state, which is not closed yet. */
void unfired_take_off(struct tree *, const struct open *, uint32_t from);
/* Rows [from, to) were put, and the new states among them have their counters. */
void unfired_settle(struct tree *, const struct rows *, uint32_t from, uint32_t to);

#endif
