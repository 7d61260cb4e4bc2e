/* tdtree.c - the nodes of the tree, and their allocation. See tdtree.h.
 *
 * Figure 3 of Evangelista and Kristensen keeps two attributes with every stored state, `pred`
 * and `refs`. Here they are in nodes, which only the states of the tree have. A state that
 * leaves frees its node, so memory follows the peak size of the tree and not that of the store.
 * A node also keeps the event that led to it, for reductions and for counterexamples.
 *
 * Invariants: a node's `refs` is the number of its children in the tree, plus one while it is
 * open (I4 of the paper). So a node with refs 0 has no open descendant and is not needed (I3).
 * Initial states are roots; with several, the tree is a forest.
 *
 * Nodes are allocated group by group, lowest free node first, and a group is reused when a
 * quarter of it is free. So states discovered in sequence have adjacent nodes, even when most
 * nodes are recycled. Breadth-first search reads them in the same sequence, and with a plain
 * free list would spend much of its time on cache misses.
 *
 * Keeping the states of all nodes ensures termination. A search that went around a cycle
 * forever would generate each of its states from the previous one, so all would be in the tree
 * and stored, and the cycle's last edge would find its target. Two kinds of states may still be
 * deleted while their nodes stay: those of chains (src/search/forget/PROOFS.md), and those
 * that the sweep-line has passed. A large tree loses its closed nodes (tree/prune.c).
 */
#include "search/nodes/tdtree.h"

#include "base/array.h"
#include "base/prefetch.h"
#include "store/arrays/save.h"

enum {
  MIN_FREE = 16 /* free nodes that make a group reusable, so at most a quarter is idle */
};

/* If the store cannot return states, each node is followed by a packed copy and the 8 bytes
 * that packing may write beyond it. */
bool tdtree_open(struct tdtree *tree, const struct ts_shape *shape,
                 const struct store_kind *kind, struct store_work *work,
                 struct budget *budget) {
  *tree = (struct tdtree){.first = TDTREE_NONE,
                          .min_free = MIN_FREE,
                          .rebuilds = (kind->has & STORE_IN_TREE) != 0,
                          .store_kind = kind,
                          .work = work,
                          .budget = budget};
  uint32_t bytes =
      tree->rebuilds ? offsetof(struct tdtree_node, ref) : sizeof(struct tdtree_node);
  if (!(kind->has & STORE_GETS) || !(kind->has & (STORE_IDS | STORE_HANDLES))) {
    tree->pack = pack_open(shape, budget);
    if (tree->pack == NULL)
      return false;
    bytes += pack_bytes(tree->pack) + 8;
  }
  bytes = (bytes + 7u) & ~7u;
  segments_init(&tree->nodes, budget, BUDGET_OPEN, bytes, (uint64_t)TDTREE_GROUP * bytes);
  return true;
}

void tdtree_close(struct tdtree *tree) {
  if (tree->nodes.budget != NULL)
    segments_free(&tree->nodes);
  array_free(tree->budget, BUDGET_OPEN, tree->group_base,
             tree->group_capacity * sizeof *tree->group_base);
  if (tree->pack != NULL)
    pack_close(tree->pack);
  *tree = (struct tdtree){0};
}

static struct tdtree_group *group_at(const struct tdtree *tree, uint32_t first) {
  return (struct tdtree_group *)(void *)tree->group_base[first / TDTREE_GROUP];
}

/* Puts a group on the list of those to allocate from, which runs from tree->first to
 * tree->last: at the end if is_fifo (breadth-first order), and otherwise at the front. */
static void list_group(struct tdtree *tree, struct tdtree_group *group, uint32_t first) {
  bool append = tree->is_fifo && tree->first != TDTREE_NONE;
  group->listed = true;
  group->next = append ? TDTREE_NONE : tree->first;
  if (append)
    group_at(tree, tree->last)->next = first;
  else
    tree->first = first;
  if (group->next == TDTREE_NONE)
    tree->last = first;
}

/* Called when no new group can be made: from now on, one free node makes a group reusable. */
static void list_all(struct tdtree *tree) {
  if (tree->min_free == 1)
    return;
  tree->min_free = 1;
  for (uint32_t first = 0; first < tree->n_allocated; first += TDTREE_GROUP) {
    struct tdtree_group *group = group_at(tree, first);
    if (group->n_free > 0 && !group->listed)
      list_group(tree, group, first);
  }
}

static bool reserve_group(struct tdtree *tree) {
  if (tree->n_allocated / TDTREE_GROUP < tree->group_capacity)
    return true;
  uint8_t **bases = array_grow(tree->budget, BUDGET_OPEN, tree->group_base,
                               &tree->group_capacity, sizeof *bases);
  if (bases == NULL)
    return false;
  tree->group_base = bases;
  return true;
}

static bool make_group(struct tdtree *tree) {
  if (tree->n_allocated > TDTREE_NONE - 2 * TDTREE_GROUP || !reserve_group(tree) ||
      segments_reserve(&tree->nodes, tree->n_allocated) == NULL)
    return false;
  tree->group_base[tree->n_allocated / TDTREE_GROUP] =
      segments_at(&tree->nodes, tree->n_allocated);
  struct tdtree_group *group = group_at(tree, tree->n_allocated);
  *group = (struct tdtree_group){.free = ~UINT64_C(1), .n_free = TDTREE_GROUP - 1};
  list_group(tree, group, tree->n_allocated);
  tree->n_allocated += TDTREE_GROUP;
  return true;
}

/* Moves on from the exhausted current group. False if memory ran out. */
static bool next_group(struct tdtree *tree) {
  if (tree->group != NULL)
    tree->group->listed = false;
  tree->group = NULL;
  if (tree->first == TDTREE_NONE && !make_group(tree))
    list_all(tree);
  if (tree->first == TDTREE_NONE)
    return false;
  tree->current = tree->first;
  tree->group = group_at(tree, tree->current);
  tree->first = tree->group->next;
  return true;
}

uint32_t tdtree_next(struct tdtree *tree) {
  if ((tree->group == NULL || tree->group->n_free == 0) && !next_group(tree))
    return TDTREE_NONE;
  return tree->current + (uint32_t)__builtin_ctzll(tree->group->free);
}

static uint32_t take_node(struct tdtree *tree) {
  uint32_t node = tdtree_next(tree);
  if (node == TDTREE_NONE)
    return node;
  struct tdtree_group *group = tree->group;
  group->free &= group->free - 1;
  group->n_free--;
  prefetch_write(tdtree_at(tree, node) + 4); /* probably one of the next to be allocated */
  return node;
}

uint32_t tdtree_add(struct tdtree *tree, uint32_t pred, struct ts_event event, uint64_t ref,
                    const uint8_t *row, uint32_t length) {
  uint32_t node = take_node(tree);
  if (node == TDTREE_NONE)
    return node;
  struct tdtree_node *at = tdtree_at(tree, node);
  const struct tdtree_node fresh = {.pred = pred, .refs = 1, .event = event};
  memcpy(at, &fresh, offsetof(struct tdtree_node, ref));
  if (!tree->rebuilds)
    at->ref = ref;
  if (pred != TDTREE_NONE) {
    struct tdtree_node *from = tdtree_at(tree, pred);
    from->refs++;
    at->depth = from->depth + 1;
  }
  if (tree->pack != NULL)
    pack_row(tree->pack, row, length, (uint8_t *)(at + 1));
  tree->n++;
  tree->pinned++;
  tree->peak = MAX_OF(tree->peak, tree->n);
  return node;
}

uint32_t tdtree_state(const struct tdtree *tree, uint32_t node, uint8_t *row) {
  const struct tdtree_node *at = tdtree_at(tree, node);
  if (tree->pack != NULL)
    return pack_unrow(tree->pack, (const uint8_t *)(at + 1), row);
  const uint64_t ref = tdtree_ref(tree, node);
  return ref == STORE_NONE ? 0 : tree->store_kind->get(tree->work, ref, row);
}

static void free_node(struct tdtree *tree, uint32_t node) {
  uint32_t offset = node % TDTREE_GROUP;
  struct tdtree_group *group = group_at(tree, node - offset);
  group->free |= UINT64_C(1) << offset;
  group->n_free++;
  if (group->n_free >= tree->min_free && !group->listed)
    list_group(tree, group, node - offset);
}

/* Drops a reference to a node. If it was the last one, prefetches the parent and returns
 * true. */
static inline bool unref(const struct tdtree *tree, uint32_t node) {
  struct tdtree_node *at = tdtree_at(tree, node);
  at->refs--;
  if (at->refs > 0)
    return false;
  if (tdtree_parent(at) != TDTREE_NONE)
    prefetch_write(tdtree_at(tree, tdtree_parent(at)));
  return true;
}

/* Removes these nodes, and then the ancestors that lose their last reference. It proceeds
 * generation by generation, so that cache misses overlap. Overwrites `node`. */
static bool leave(struct tdtree *tree, uint32_t *node, uint32_t n) {
  bool fine = true;
  for (uint32_t left = n; left > 0; left = n) {
    n = 0;
    for (uint32_t i = 0; i < left; i++) {
      struct tdtree_node *at = tdtree_at(tree, node[i]);
      uint32_t pred = tdtree_parent(at);
      if (tree->hooks.leaves != NULL)
        fine = tree->hooks.leaves(tree->hooks.context, node[i]) && fine;
      if (tree->partition != NULL && pred == TDTREE_NONE && at->event.action != TS_NONE)
        fine = tree->remote_leaves(tree->partition, at->event) && fine;
      tree->pinned -= tdtree_ref(tree, node[i]) != STORE_NONE ? 1 : 0;
      tree->n--;
      free_node(tree, node[i]);
      if (pred != TDTREE_NONE && unref(tree, pred))
        node[n++] = pred;
    }
  }
  return fine;
}

bool tdtree_close_nodes(struct tdtree *tree, const uint32_t *node, uint64_t n) {
  enum { CHUNK = 128 };
  uint32_t leaving[CHUNK], leave_now = 0;
  bool fine = true;
  for (uint64_t i = 0; i < n; i++) {
    struct tdtree_node *at = tdtree_at(tree, node[i]);
    assert(!(at->flags & TDTREE_CLOSED) && at->refs > 0);
    at->flags |= TDTREE_CLOSED;
    if (tree->hooks.closed != NULL)
      fine = tree->hooks.closed(tree->hooks.context, node[i]) && fine;
    if (tree->watches != NULL)
      fine = watches_closed(tree->watches, node[i]) && fine;
    if (unref(tree, node[i]))
      leaving[leave_now++] = node[i];
    if (leave_now == CHUNK) {
      fine = leave(tree, leaving, leave_now) && fine;
      leave_now = 0;
    }
  }
  return leave(tree, leaving, leave_now) && fine;
}

bool tdtree_release(struct tdtree *tree, uint32_t node) {
  return !unref(tree, node) || leave(tree, &node, 1);
}

uint64_t tdtree_unpin(struct tdtree *tree, uint32_t node) {
  struct tdtree_node *at = tdtree_at(tree, node);
  uint64_t ref = tdtree_ref(tree, node);
  tree->pinned -= ref != STORE_NONE ? 1 : 0;
  if (tree->rebuilds)
    at->flags |= TDTREE_UNPINNED;
  else
    at->ref = STORE_NONE;
  return ref;
}

/* Groups are saved verbatim, with their nodes; their addresses are recomputed on loading. */
bool tdtree_serialize(struct tdtree *tree, struct sink *sink) {
  uint32_t made = tree->n_allocated, has_group = tree->group != NULL;
  sink_section(sink, "tree");
  sink_pass(sink, &made, sizeof made);
  sink_pass(sink, &has_group, sizeof has_group);
  uint32_t *const number[] = {&tree->first, &tree->last, &tree->current, &tree->min_free};
  for (uint32_t i = 0; i < COUNT_OF(number); i++)
    sink_pass(sink, number[i], sizeof *number[i]);
  uint64_t *const count[] = {&tree->n, &tree->peak, &tree->pinned};
  for (uint32_t i = 0; i < COUNT_OF(count); i++)
    sink_pass(sink, count[i], sizeof *count[i]);
  if (!sink_is_reading(sink)) {
    segments_save(&tree->nodes, sink, made);
    return true;
  }
  if (!segments_load(&tree->nodes, sink, made))
    return false;
  for (; tree->n_allocated < made; tree->n_allocated += TDTREE_GROUP) {
    if (!reserve_group(tree))
      return false;
    tree->group_base[tree->n_allocated / TDTREE_GROUP] =
        segments_at(&tree->nodes, tree->n_allocated);
  }
  tree->group = has_group ? group_at(tree, tree->current) : NULL;
  return sink_is_ok(sink);
}

/* Counts the nodes in use from the group headers. TDTREE_NONE if a header is inconsistent. */
static uint64_t count_nodes(const struct tdtree *tree) {
  uint64_t n = 0;
  for (uint32_t first = 0; first < tree->n_allocated; first += TDTREE_GROUP) {
    const struct tdtree_group *group = group_at(tree, first);
    if ((group->free & 1) || group->n_free != (uint32_t)__builtin_popcountll(group->free) ||
        (group->n_free >= tree->min_free && !group->listed))
      return TDTREE_NONE;
    n += TDTREE_GROUP - 1 - group->n_free;
  }
  return n;
}

static bool is_free(const struct tdtree *tree, uint32_t node) {
  uint32_t offset = node % TDTREE_GROUP;
  return offset == 0 || (group_at(tree, node - offset)->free >> offset & 1);
}

uint32_t tdtree_first_from(const struct tdtree *tree, uint32_t from) {
  while (from < tree->n_allocated) {
    const uint32_t offset = from % TDTREE_GROUP;
    const uint64_t used = ~(group_at(tree, from - offset)->free | 1) >> offset;
    if (used != 0)
      return from + (uint32_t)__builtin_ctzll(used);
    from += TDTREE_GROUP - offset;
  }
  return TDTREE_NONE;
}

uint32_t tdtree_next_open(const struct tdtree *tree, uint32_t *cursor) {
  for (uint32_t looked = 0; looked < tree->n_allocated; looked++) {
    uint32_t node = *cursor < tree->n_allocated ? *cursor : 0;
    *cursor = node + 1;
    if (!is_free(tree, node) && !(tdtree_at(tree, node)->flags & TDTREE_CLOSED))
      return node;
  }
  return TDTREE_NONE;
}

const char *tdtree_check(const struct tdtree *tree) {
  if (count_nodes(tree) != tree->n)
    return "tree: the number of nodes is wrong";
  size_t bytes = (size_t)tree->n_allocated * sizeof(uint32_t) + 1;
  uint32_t *refs = budget_alloc(tree->budget, BUDGET_OTHER, bytes);
  const char *broken = NULL;
  if (refs == NULL)
    return NULL;
  for (uint32_t i = 0; i < tree->n_allocated; i++) {
    if (is_free(tree, i))
      continue;
    const struct tdtree_node *at = tdtree_at(tree, i);
    refs[i] += !(at->flags & TDTREE_CLOSED) ? 1 : 0;
    if (tdtree_parent(at) != TDTREE_NONE && is_free(tree, tdtree_parent(at)))
      broken = "tree: a node comes from one that is free";
    else if (tdtree_parent(at) != TDTREE_NONE)
      refs[tdtree_parent(at)]++;
  }
  for (uint32_t i = 0; i < tree->n_allocated && broken == NULL; i++)
    if (!is_free(tree, i) &&
        (tree->partition != NULL ? refs[i] > tdtree_at(tree, i)->refs
                                 : refs[i] != tdtree_at(tree, i)->refs || refs[i] == 0))
      broken = "tree: a node has not as many references as are counted";
  budget_free(tree->budget, BUDGET_OTHER, refs, bytes);
  return broken;
}
