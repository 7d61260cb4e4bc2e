/* search_tree.h - a search's tree of open states, for those who only read it. The folder tree/
 * maintains it. The functions also work in a search without a tree. */
#ifndef CAIRN_SEARCH_NODES_SEARCH_TREE_H
#define CAIRN_SEARCH_NODES_SEARCH_TREE_H

#include "search/core.h"
#include "search/nodes/path_log.h"
#include "search/nodes/tdtree.h"

struct tree {
  struct tdtree nodes;
  bool has_nodes; /* false until the tree is built; with FORGET_ONCE it may never be */
  bool grafts;    /* graft.c will build the tree when memory runs low */
  bool grafted;   /* it did: the parent links lead to the tree's roots */
  bool chains;    /* chain reduction is on */
  struct worker *worker;
  const struct forget_kind *forget_kind;
  struct forget *forget; /* NULL if nothing is deleted, or not yet */
  struct rows one;       /* one row, for look-ups in once.c */
  uint8_t *distinct;     /* the sketch of distinct.h, if states are deleted */
  uint64_t reserve;      /* bytes held back for the tree and the open states */
  bool regains_reserve;  /* the saved search still had it */
  uint64_t max_stored;   /* states at a time; UINT64_MAX for no limit */

  bool is_pruned;     /* tree/prune.c has been at work */
  uint64_t pruned_to; /* the fewest nodes since it last was */
  struct path_log log;

  struct unfired *unfired;       /* see unfired.h; or NULL */
  int32_t (*tick)(void *worker); /* for forgetting methods that fire events */
};

/* The nodes, or NULL if the tree has not been built. */
static inline struct tdtree *tree_nodes(const struct search *s) {
  return s->tree == NULL || !s->tree->has_nodes ? NULL : &s->tree->nodes;
}

/* True if the tree exists now; false while it is deferred. */
static inline bool tree_is_built(const struct search *s) {
  return tree_nodes(s) != NULL;
}

/* True if the tree holds, or will hold, refs of states. The search cannot migrate then. */
static inline bool tree_holds_refs(const struct search *s) {
  return s->tree != NULL;
}

/* The depth of a successor of state number `pred`. Without a tree, or in a partition, it is the
 * given `depth`. */
static inline uint64_t tree_depth(const struct search *s, uint64_t pred, uint64_t depth) {
  const struct tdtree *nodes = tree_nodes(s);
  if (nodes == NULL || s->is_partition)
    return depth;
  return pred == STORE_NONE ? 0 : (uint64_t)tdtree_at(nodes, tdtree_node(pred))->depth + 1;
}

/* The ref of an open state: from its node if there is a tree, otherwise from the order. */
static inline uint64_t tree_ref(const struct search *s, const struct open *open) {
  const struct tdtree *nodes = tree_nodes(s);
  if (nodes == NULL || open->number == STORE_NONE)
    return open->ref;
  return tdtree_ref(nodes, tdtree_node(open->number));
}

/* True if this open state was deleted because it will be reached again. It must not be
 * expanded. */
static inline bool tree_has_dropped(const struct search *s, const struct open *open) {
  const struct tdtree *nodes = tree_nodes(s);
  return nodes != NULL && open->number != STORE_NONE &&
         (tdtree_at(nodes, tdtree_node(open->number))->flags & TDTREE_DROPPED) != 0;
}

#endif
