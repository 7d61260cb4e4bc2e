/* caching.c - state caching across partitions.
 *
 * Evangelista and Kristensen, "Search-order independent state caching", section 4.2. Each
 * partition has its own tree of open states and its own cache. A state that was first reached
 * from another partition is a root there, and one of two schemes ensures termination:
 *
 *   - SEARCH_PIN: the root gets a reference that is never released.
 *   - SEARCH_UNREF: its predecessor gets a reference. When the root leaves the tree, a message
 *     to release it is queued, and sent once some partition is short of states to evict.
 */
#include "search/parallel/team.h"
#include "search/tree/tree.h"

#include "base/array.h"

/* Called when a root leaves the tree. Its event holds the predecessor's partition as the action
 * and its node as the choice; the queue keeps both in one word. */
static bool queue_unref(void *partition, struct ts_event event) {
  struct partition *p = partition;
  if (p->n_unrefs == p->unref_capacity) {
    uint64_t *more =
        array_grow(p->budget, BUDGET_OPEN, p->unref, &p->unref_capacity, sizeof *more);
    if (more == NULL)
      return false;
    p->unref = more;
  }
  p->unref[p->n_unrefs++] = (uint64_t)event.action << 32 | event.choice;
  return true;
}

/* Makes the tree report its roots when they leave, and starts without a limit on the cache. */
void caching_open(struct partition *p) {
  struct tdtree *nodes = tree_nodes(&p->search);
  nodes->remote_leaves = queue_unref;
  nodes->partition = p;
  p->at.capacity = UINT64_MAX;
  p->at.max_capacity = UINT64_MAX;
}

/* The partition's share of the cache size. Nothing is evicted while all arriving rows fit.
 * After that, each partition gets space for its tree and an equal part of the remainder.
 * UINT64_MAX means no limit. */
static uint64_t share_of_size(const struct partition *p) {
  const struct team *t = p->team;
  const uint64_t size = t->whole.options->forget.cache_size, n = t->transport.n;
  if (size == 0 || t->sum.stored + t->sum.rows <= size)
    return UINT64_MAX;
  const uint64_t spare = size > t->sum.nodes ? size - t->sum.nodes : 0;
  return tree_nodes(&p->search)->n + spare / n + (p->me < spare % n ? 1 : 0);
}

void caching_set_capacity(struct partition *p) {
  if (p->search.tree->max_stored < p->at.capacity) /* the tree has found that memory is short */
    p->at.max_capacity = p->search.tree->max_stored;
  const uint64_t share = share_of_size(p);
  p->at.capacity = MIN_OF(share, p->at.max_capacity);
  tree_set_capacity(&p->search, p->at.capacity);
}

/* Applies the scheme to each new state that another partition sent. The rows of depth 0 are
 * initial states, which have no predecessor. */
void caching_link(struct partition *p, uint32_t n, uint64_t depth) {
  struct tdtree *nodes = tree_nodes(&p->search);
  const struct rows *rows = &p->arrived;
  for (uint32_t i = 0; i < n && depth > 0; i++) {
    const struct ts_edge *edge = &rows->batch.edge[i];
    if (rows->answer[i] != STORE_NEW || edge->event.action == p->me)
      continue;
    struct tdtree_node *at = tdtree_at(nodes, tdtree_node(rows->number[i]));
    at->depth = (uint32_t)depth;
    if (p->options.forget.remote == SEARCH_PIN) {
      tdtree_hold(nodes, tdtree_node(rows->number[i]));
      continue;
    }
    at->event.choice = edge->fault;
    wire_note(p, edge->event.action, WIRE_KEEPS, edge->fault);
  }
}

void caching_receive(struct partition *p, enum wire_note kind, uint64_t node) {
  struct tdtree *nodes = tree_nodes(&p->search);
  if (kind == WIRE_KEEPS)
    tdtree_hold(nodes, tdtree_node(node));
  else if (!tdtree_release(nodes, tdtree_node(node)))
    search_limit(&p->search, SEARCH_MEMORY);
}

/* Sends queued releases until a message buffer is full. p->at.unrefs counts those of this
 * round, so that the team knows that they are in transit. */
void caching_send_unrefs(struct partition *p) {
  for (; p->n_unrefs > 0; p->n_unrefs--, p->at.unrefs++) {
    const uint64_t unref = p->unref[p->n_unrefs - 1];
    if (!wire_note(p, (uint32_t)(unref >> 32), WIRE_UNREF, (uint32_t)unref))
      return;
  }
}
