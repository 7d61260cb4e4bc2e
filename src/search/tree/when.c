/* when.c - decides whether a search has a tree of open states, and from when.
 *
 * The tree exists from the start if a method needs it, and is otherwise built in mid-search.
 * A late tree (late.c) has all ancestors of the open states. A graft (graft.c) has the open
 * states as its roots, since their ancestors may have been deleted.
 */
#include "search/tree/inside.h"

#include "search/nodes/rebuilt.h"

/* True if a FORGET_ONCE method needs a tree from the start: it falls back to eviction, and the
 * tree cannot be grafted then. That matters if the user has set a cache size, the checkpoint
 * has a tree, or the order lacks FRONTIER_NUMBERED. Otherwise only parent links are missing
 * (due_may_graft()), and the search does without a tree. */
static bool needs_tree_for_fallback(const struct worker *w) {
  const struct search_options *options = w->search->options;
  return tree_forgets_once(w) && (options->forget.kind->traits & FORGET_EVICTS) &&
         !due_may_graft(w) &&
         (options->forget.cache_size > 0 || w->search->resumes_tree ||
          !(w->order->traits & FRONTIER_NUMBERED));
}

/* True if nodes are needed even with a FORGET_ONCE method, or with no forgetting at all. */
static bool needs_nodes(const struct worker *w) {
  const struct search_options *options = w->search->options;
  return (w->order->traits & FRONTIER_TREE) || needs_tree_for_fallback(w) ||
         (options->watch != NULL && (options->watch->events & WATCH_CLOSED));
}

static bool is_needed(const struct worker *w) {
  return w->search->options->forget.kind != NULL || needs_nodes(w);
}

/* A store that rebuilds states from their paths (ComBack) is replaced by one that reads the
 * tree. */
const struct store_kind *tree_store_kind(const struct store_kind *kind) {
  return kind->has & STORE_REBUILDS ? &rebuilt_store : kind;
}

bool tree_open(struct worker *w, int32_t (*tick)(void *worker)) {
  struct search *s = w->search;
  const struct search_options *options = s->options;
  if (!is_needed(w))
    return true;
  struct tree *tree = budget_alloc(s->budget, BUDGET_OTHER, sizeof *tree);
  s->tree = tree;
  if (tree == NULL)
    return false;
  tree->worker = w;
  tree->tick = tick;
  tree->log = (struct path_log){.budget = s->budget, .file.disk = &s->disk};
  tree->forget_kind = options->forget.kind;
  tree->max_stored = options->forget.cache_size > 0 ? options->forget.cache_size : UINT64_MAX;
  if (tree_forgets_once(w) && !needs_nodes(w))
    return tree_begin_forgetting(tree) && once_listen(tree);
  const bool waits = late_is_possible(w) && !s->resumes_tree && !s->is_partition;
  return waits ? late_begin(tree) : tree_begin(tree);
}

void tree_attend(struct worker *w) {
  struct tree *tree = w->search->tree;
  if (tree == NULL)
    return;
  if (!tree->has_nodes && tree_forgets_once(w))
    graft_build(tree);
  else if (!tree->has_nodes)
    late_build(tree);
  if (w->search->stop)
    return;
  prune_if_due(tree);
  tree_poll(w);
}
