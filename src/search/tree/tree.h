/* tree.h - the tree of open states and the forgetting method, as the rest of the search uses
 * them.
 *
 * A tree (tdtree.h) is kept if states may be evicted, if the order needs it, or if a watch
 * wants to know when states are closed. State numbers are then its nodes, it gives the path to
 * each, and states that have left it may be deleted. Only this folder decides whether and from
 * when there is a tree; the functions here also do the right thing without one.
 *
 * keep.c maintains the tree and releases chains of states; late.c and graft.c build it in
 * mid-search, and prune.c keeps it small. Methods that delete only states that cannot be
 * reached again (FORGET_ONCE) need no tree; once.c drives them.
 */
#ifndef CAIRN_SEARCH_TREE_TREE_H
#define CAIRN_SEARCH_TREE_TREE_H

#include "search/forget/forget.h"
#include "search/nodes/search_tree.h"

/* The kind of store that a forgetting search uses when this one was requested. */
const struct store_kind *tree_store_kind(const struct store_kind *);

/* Opens the tree and the forgetting method, if the search needs them. False if the budget is
 * exhausted. */
[[nodiscard]] bool tree_open(struct worker *, int32_t (*tick)(void *worker));
void tree_close(struct search *);

/* True if the method deletes states that cannot be reached again (FORGET_ONCE). */
static inline bool tree_forgets_once(const struct worker *w) {
  const struct forget_kind *kind = w->search->options->forget.kind;
  return kind != NULL && (kind->traits & FORGET_ONCE);
}
/* How many more states may be stored before one must be evicted. If the cache is full, evicts
 * one and returns 1, or returns 0 if none can be evicted. */
uint64_t tree_ensure_capacity(struct tree *);
static inline uint64_t tree_capacity_left(struct search *s) {
  return s->tree == NULL ? UINT64_MAX : tree_ensure_capacity(s->tree);
}
/* Limits the number of stored states, and evicts any excess now. */
void tree_set_capacity(struct search *, uint64_t states);
/* Called when memory runs out: evicts some states and lowers the limit to those that remain.
 * False if none can be evicted. */
bool tree_free_memory(struct search *);
/* Called periodically: stops the growth of the store if little memory is left. */
void tree_poll(struct worker *);
/* Builds a deferred tree or prunes it, if that is due, and then polls. Called between two
 * expansions, on request. */
void tree_attend(struct worker *);
/* Called when no state is open: gives the order the sweep-line's next class. False if there is
 * none. */
bool tree_resume(struct worker *);
/* True if the average number of visits per state has reached its limit. */
bool tree_too_many_visits(struct worker *);
/* These enclose the loading of a whole search. Its parts may have used up the tree's reserve,
 * so that is claimed last. */
void tree_begin_loading(struct search *);
void tree_end_loading(struct search *);
/* Saves the tree and the forgetting method, or loads them after tree_open(). False if memory
 * ran out or the file was refused. */
[[nodiscard]] bool tree_serialize(struct search *, struct sink *);
/* Updates the statistics of the tree and the forgetting method. */
void tree_report(const struct search *, struct search_stats *);
/* A sentence naming the first broken invariant, or NULL. */
const char *tree_check(const struct search *);

#endif
