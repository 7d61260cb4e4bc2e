/* graft.c - builds the tree of a breadth-first pseudo-root search when memory runs low.
 *
 * Until then the search needs no tree (once.c), and parent links of 1.3 bytes per state give
 * the counterexamples (parents.h). When memory runs low, it starts to evict states that may be
 * reached again (forget/shortage.c), which does need one. The ancestors of the open states may
 * already be deleted, so each open state becomes a root. Its node keeps the state's number in
 * the parent links, which lead from there back to the initial state.
 */
#include "search/tree/inside.h"

#include "search/error/parents.h"
#include "search/error/paths.h"
#include "search/error/trail.h"
#include "search/lifecycle.h"
#include "search/nodes/node_list.h"
#include "search/spill.h"

/* True if there is memory for n nodes and for the lists that hold them. */
static bool has_memory(const struct worker *w, uint64_t n) {
  enum { LISTED = 4 * sizeof(uint32_t) }; /* two lists, in growing arrays */
  const uint64_t bytes = n * (sizeof(struct tdtree_node) + LISTED);
  struct budget *budget = w->search->budget;
  return bytes < budget_limit(budget) - budget_used_all(budget);
}

/* Makes a root for an open state, with the state's number in event.choice, and lists it. */
static bool add_root(struct tree *tree, const struct open *open, struct node_list *list) {
  if (open->number >= TDTREE_NONE)
    return false; /* the number does not fit in a node */
  const struct ts_event event = {open->by.action, (uint32_t)open->number};
  uint32_t node =
      tdtree_add(&tree->nodes, TDTREE_NONE, event, open->ref, open->row, open->length);
  if (node == TDTREE_NONE)
    return false;
  struct tdtree_node *at = tdtree_at(&tree->nodes, node);
  at->depth = (uint32_t)open->depth;
  at->flags = (uint8_t)(TDTREE_GRAFTED | (open->by_reduced ? TDTREE_REDUCED : 0));
  return node_list_add(list, node);
}

/* Drains the order's n open states into roots, by treating each as if it had no successors. */
static bool add_roots(struct tree *tree, uint64_t n, struct node_list *list) {
  struct worker *w = tree->worker;
  struct open open;
  for (uint64_t i = 0; i < n; i++)
    if (!w->order->next(w->frontier, &open) || !add_root(tree, &open, list) ||
        !w->order->push(w->frontier, &open, 0, true))
      return false;
  return true;
}

/* Builds the tree and reopens the order on its nodes. False if memory ran out. */
static bool build(struct tree *tree, uint64_t n, struct node_list *list) {
  struct worker *w = tree->worker;
  struct search *s = w->search;
  if (!tdtree_open(&tree->nodes, s->shape, s->store_kind, w->store, s->budget))
    return false;
  tree->has_nodes = true;
  if (!add_roots(tree, n, list))
    return false;
  watches_remove(&w->watches, tree);
  path_source_close(s);
  tree->grafted = true;
  if (!tree_listen(tree) || !tree->forget_kind->tree_built(tree->forget, &tree->nodes))
    return false;
  worker_close_order(w);
  if (!worker_open_order(w, true))
    return false;
  for (uint64_t i = 0; i < n; i++)
    if (!w->order->add(w->frontier, list->at[i]))
      return false;
  return true;
}

/* The open states have the numbers [first, w->found). The trail of any error found so far is
 * built first. */
void graft_build(struct tree *tree) {
  struct worker *w = tree->worker;
  struct search *s = w->search;
  struct node_list list = {.budget = s->budget};
  uint64_t first;
  if (!tree->grafts || !due_for_graft(w))
    return;
  if (due_is_memory_low(w) && search_spill(s, true) && !due_for_graft(w))
    return;
  if (!w->order->idle(w->frontier, &first)) {
    w->attention = true;
    return;
  }
  if (!has_memory(w, w->found - first)) {
    tree->grafts = false; /* the search will end when memory runs out */
    return;
  }
  search_keep_trail(s);
  if (build(tree, w->found - first, &list))
    tree_shrink(tree);
  else
    search_limit(s, SEARCH_MEMORY);
  node_list_free(&list);
}
