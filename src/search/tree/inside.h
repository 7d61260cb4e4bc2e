/* inside.h - declarations that the files of the tree share. Private to this folder. */
#ifndef CAIRN_SEARCH_TREE_INSIDE_H
#define CAIRN_SEARCH_TREE_INSIDE_H

#include "search/forget/forget.h"
#include "search/forget/strategy.h"
#include "search/tree/tree.h"

/* keep.c: creates an empty tree and registers its watches. False if the budget is exhausted. */
[[nodiscard]] bool tree_begin(struct tree *);
/* True if the replacement strategy uses this criterion. */
static inline bool tree_uses_criterion(const struct tree *tree, enum strategy_criterion what) {
  const struct search_options *options = tree->worker->search->options;
  return tree->forget != NULL && options->forget.strategy != NULL &&
         (options->forget.strategy->criteria >> what & 1);
}

/* keep.c: opens the forgetting method, once the tree has nodes or if it needs none. False if
 * the budget is exhausted. */
[[nodiscard]] bool tree_begin_forgetting(struct tree *);

/* once.c: registers the watch that drives a FORGET_ONCE method. False if the budget is
 * exhausted. */
[[nodiscard]] bool once_listen(struct tree *);

/* late.c: whether building the tree can be deferred; deferring it; and building it if that is
 * due. While the order has pending rows, late_build() only asks to be called again. */
bool late_is_possible(const struct worker *);
bool late_begin(struct tree *);
void late_build(struct tree *);

/* due.c: whether a deferred tree is due, because more than `most` bytes are in use or by the
 * options; whether a FORGET_ONCE search can graft a tree later; whether that is due; and
 * whether memory is the reason. */
bool due_at(const struct worker *, uint64_t most);
bool due_may_graft(const struct worker *);
bool due_for_graft(const struct worker *);
bool due_is_memory_low(const struct worker *);

/* keep.c: evicts states until at most max_stored are left, or else ends the search. */
void tree_shrink(struct tree *);

/* keep.c: registers the tree's watches and makes it the source of counterexample paths. False
 * if the budget is exhausted. */
[[nodiscard]] bool tree_listen(struct tree *);

/* prune.c: whether the tree is large enough to be pruned; and pruning it, between two
 * expansions or when the sweep-line has ended a class. These end the search if memory runs out.
 */
bool prune_is_due(const struct tree *);
void prune_if_due(struct tree *);
void prune_after_class(struct tree *);
[[nodiscard]] bool prune_serialize(struct tree *, struct sink *);
/* True if an ancestor of open states at this depth must stay stored, because the tree is
 * pruned. */
bool prune_keeps_depth(const struct tree *, uint32_t depth);

/* path.c: the tree's path_source.path(). */
uint64_t tree_path(struct search *, uint64_t number, struct ts_event *event);

/* graft.c: builds the tree of a FORGET_ONCE search if that is due. While the order has pending
 * rows, it only asks to be called again. */
void graft_build(struct tree *);

#endif
