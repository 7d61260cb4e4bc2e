/* prune.c - removes the closed ancestors of the open states from the tree.
 *
 * A node takes several times the memory of a compressed state, and in most orders most nodes
 * are closed. Pruning writes their events to the path log and frees them. The open states
 * become roots, which know their entries in the log.
 *
 * The sweep-line prunes between two classes, when it has deleted the states of the closed nodes
 * anyway. A search without a cache size also prunes when its tree is large. The states of the
 * pruned nodes may then be evicted, except for those at a few depths, which stay for good.
 * src/search/forget/PROOFS.md shows that the search still terminates.
 */
#include "search/error/paths.h"
#include "search/tree/inside.h"

enum {
  STRATUM_PERIOD = 8, /* the states at multiples of this depth are evicted last */
  BUDGET_PART = 16,   /* a tree or a log is large from this fraction of the budget on */
  GROWTH_PART = 4,    /* a tree grows by this fraction between two prunings */
  MIN_GROWTH = 2048   /* the least growth between two prunings, in nodes */
};

static uint64_t bytes_of(const struct tdtree *nodes) {
  return nodes->n * nodes->nodes.item;
}

/* Unlike the tree, the log keeps branches that end later. So if the disk does not take it, a
 * large log grows only when the tree has used up about two thirds of the memory that it could
 * get. */
static bool has_space_for_log(const struct tree *tree) {
  const struct budget *budget = tree->log.budget;
  return tree->log.capacity < budget_limit(budget) / BUDGET_PART ||
         bytes_of(&tree->nodes) >=
             tree->nodes.nodes.reserved / 2 + budget_left(budget) + tree->reserve;
}

/* Other partitions refer to nodes, and a rebuilding store needs whole paths. */
static bool may_prune(const struct tree *tree) {
  return tree->forget != NULL && tree->has_nodes && !tree->nodes.rebuilds &&
         !tree->worker->search->is_partition && has_space_for_log(tree);
}

static uint64_t scaled(const struct tree *tree, uint64_t nodes) {
  const uint32_t scale = tree->worker->search->options->store.scale;
  return scale > 1 ? nodes / scale : nodes;
}

/* Pruning looks at each open node and at each group, so the new nodes must pay for that. */
static bool has_grown(const struct tree *tree) {
  const uint64_t least = tree->pruned_to / GROWTH_PART + scaled(tree, MIN_GROWTH) +
                         tree->nodes.n_allocated / TDTREE_GROUP;
  return tree->nodes.n > tree->pruned_to + least;
}

/* In depth-first order, a state is closed only after its descendants. */
bool prune_is_due(const struct tree *tree) {
  const struct search *s = tree->worker->search;
  return may_prune(tree) && s->options->forget.cache_size == 0 &&
         !(tree->worker->order->traits & FRONTIER_PATH) && has_grown(tree) &&
         bytes_of(&tree->nodes) > scaled(tree, budget_limit(s->budget) / BUDGET_PART);
}

static bool keeps_log(const struct tree *tree) {
  return tree->worker->search->options->parents;
}

static void begin_pruning(struct tree *tree) {
  struct search *s = tree->worker->search;
  tree->is_pruned = true;
  search_use_disk(s);
  if (!keeps_log(tree))
    path_source_close(s);
}

/* Makes a node a root, but leaves its reference to its parent with the caller. The parent must
 * be logged next, unless it has been. */
static bool log_node(struct tree *tree, struct tdtree_node *at) {
  const uint64_t position = path_log_end(&tree->log);
  struct path_log_entry entry = {PATH_LOG_ROOT, at->event};
  if (tdtree_parent(at) != TDTREE_NONE) {
    const struct tdtree_node *parent = tdtree_at(&tree->nodes, tdtree_parent(at));
    entry.parent = tdtree_is_logged(parent) ? tdtree_position(parent) : PATH_LOG_NEXT;
  }
  tdtree_set_position(at, position);
  return !keeps_log(tree) || path_log_add(&tree->log, entry);
}

/* These are 8, 16, 24, 32, 48, 64, 96 and so on: two in each doubling. */
bool prune_keeps_depth(const struct tree *tree, uint32_t depth) {
  return tree->is_pruned && tree->worker->search->options->forget.cache_size == 0 &&
         depth > 0 && depth % STRATUM_PERIOD == 0 && depth >> __builtin_ctz(depth) <= 3;
}

/* The children of a pruned node no longer add to its share, so its depth decides instead. */
static void set_lifetime(const struct tree *tree, struct tdtree_node *at) {
  if (at->depth % STRATUM_PERIOD == 0)
    at->child_shares = UINT8_MAX;
  if (prune_keeps_depth(tree, at->depth))
    at->flags |= TDTREE_PERSISTENT;
}

/* Logs a node and its ancestors, and cuts the links between them. False if memory ran out. */
static bool prune_above(struct tree *tree, struct tdtree_node *open) {
  uint32_t node = tdtree_parent(open);
  bool fine = log_node(tree, open);
  while (fine && node != TDTREE_NONE) {
    struct tdtree_node *at = tdtree_at(&tree->nodes, node);
    const uint32_t parent = tdtree_parent(at);
    set_lifetime(tree, at);
    fine = (tdtree_is_logged(at) || log_node(tree, at)) && tdtree_release(&tree->nodes, node);
    node = parent;
  }
  return fine;
}

static bool is_closed(const struct tdtree *nodes, uint32_t node) {
  return node != TDTREE_NONE && (tdtree_at(nodes, node)->flags & TDTREE_CLOSED);
}

static void prune(struct tree *tree) {
  struct tdtree *nodes = &tree->nodes;
  struct search *s = tree->worker->search;
  begin_pruning(tree);
  for (uint32_t node = tdtree_first_from(nodes, 0); node != TDTREE_NONE && !s->stop;
       node = tdtree_first_from(nodes, node + 1)) {
    struct tdtree_node *at = tdtree_at(nodes, node);
    if (!is_closed(nodes, node) && is_closed(nodes, tdtree_parent(at)) &&
        !prune_above(tree, at))
      search_limit(s, SEARCH_MEMORY);
  }
  tree->pruned_to = nodes->n;
}

void prune_if_due(struct tree *tree) {
  if (prune_is_due(tree))
    prune(tree);
}

void prune_after_class(struct tree *tree) {
  if (may_prune(tree) && has_grown(tree))
    prune(tree);
}

bool prune_serialize(struct tree *tree, struct sink *sink) {
  if (sink_is_reading(sink) ? !tree->worker->search->resumes_pruned : !tree->is_pruned)
    return true;
  begin_pruning(tree);
  sink_pass_number(sink, &tree->pruned_to);
  sink_expect(sink, keeps_log(tree), "was written with another choice of --no-parents");
  return path_log_serialize(&tree->log, sink);
}
