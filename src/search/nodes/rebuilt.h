/* rebuilt.h - ComBack under state caching: the tree of open states is the backedge table.
 *
 * The ref of a state in the tree is tdtree_ref() of its node, which put() makes. A state that
 * leaves the tree gets another ref from rebuilt_keep(). See rebuilt.c.
 */
#ifndef CAIRN_SEARCH_NODES_REBUILT_H
#define CAIRN_SEARCH_NODES_REBUILT_H

#include "search/nodes/tdtree.h"

/* Replaces a store with STORE_REBUILDS in a search that forgets. */
extern const struct store_kind rebuilt_store;

/* Gives the store its tree, before any state is put or loaded. */
void rebuilt_attach(struct tdtree *);

/* Stores a node's state in full and returns its new ref. Returns STORE_NONE, with nothing
 * changed, if there is no space. */
uint64_t rebuilt_keep(struct tdtree *, uint32_t node);

/* True if the tree and the order have used most of the memory that the full states left
 * free. */
bool rebuilt_memory_is_low(const struct tdtree *);

/* Returns the memory of the full states to the budget, once all of them are removed. False if
 * the budget is exhausted. */
[[nodiscard]] bool rebuilt_release(struct tdtree *);

#endif
