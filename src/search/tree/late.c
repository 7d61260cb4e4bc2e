/* late.c - builds the tree of a breadth-first caching search when half of the memory is used.
 *
 * Until something must be evicted, a breadth-first search over a store that numbers its states
 * needs no tree: the open states are a range of numbers, and parent links take 1.3 bytes per
 * state (parents.h). So a plain search runs first, and is converted in two passes. A backward
 * pass marks the ancestors of the open states. A forward pass makes nodes of the marked and the
 * open states, and eviction candidates of all others. The order is then reopened and given the
 * open states in their original sequence.
 *
 * For a closed state, this yields its depth, time of entry, share and in-degree, so it serves
 * only strategies that use no other criterion.
 */
#include "search/tree/inside.h"

#include "base/bits.h"
#include "search/error/paths.h"
#include "search/error/trail.h"
#include "search/lifecycle.h"
#include "search/nodes/node_list.h"
#include "search/tree/distinct.h"

#include <string.h>

/* What the two passes share. */
struct conversion {
  struct tree *tree;
  struct search *search;
  uint64_t n, head;       /* the number of states; the first open one */
  uint64_t *mark;         /* bit set: closed ancestors of open states */
  uint8_t *share;         /* [state], or NULL if the strategy uses no shares */
  struct node_list nodes; /* the nodes of the marked and the open states, by state number */
  uint64_t n_closed;      /* how many of these nodes are closed */
  uint64_t at, rank;      /* `rank` marked states precede state `at` */
  uint8_t *row, *parent;
};

/* True if the tree can be deferred. The method must accept candidates from a conversion, the
 * strategy use only the criteria in `known`, and no observer need closed states.
 * Half of the cache must hold a batch of rows, since the conversion happens only between
 * batches. */
bool late_is_possible(const struct worker *w) {
  const struct search *s = w->search;
  const struct search_options *options = s->options;
  const uint32_t known = 1u << STRATEGY_NEAR | 1u << STRATEGY_STRATIFIED |
                         1u << STRATEGY_ENTRY | 1u << STRATEGY_IN_DEGREE | 1u << STRATEGY_SHARE;
  return options->forget.kind != NULL && (options->forget.kind->traits & FORGET_ADOPTS) &&
         (w->order->traits & FRONTIER_NUMBERED) && (s->store_kind->has & STORE_IDS) &&
         (options->forget.strategy->criteria & ~known) == 0 &&
         (options->watch == NULL || !(options->watch->events & WATCH_CLOSED)) &&
         (options->forget.cache_size == 0 || options->store.migrate_after > 0 ||
          options->forget.cache_size / 2 > SEARCH_MAX_ROWS);
}

/* The watch before the tree exists: counts in-degrees as the tree would, and requests the
 * conversion when it is due. */
static uint32_t answered(void *context, struct rows *rows, uint32_t from, uint32_t to,
                         bool put) {
  struct tree *tree = context;
  struct worker *w = tree->worker;
  const struct strategy *strategy = w->search->options->forget.strategy;
  for (uint32_t i = from; i < to && strategy->counter_bits > 0; i++)
    if (rows->answer[i] == STORE_OLD)
      strategy_count(strategy, w->search->store_kind, w->store, rows->ref[i]);
  w->attention = w->attention || (put && due_at(w, budget_limit(w->search->budget) / 2));
  return to;
}

bool late_begin(struct tree *tree) {
  watches_add(&tree->worker->watches,
              (struct watch){.events = WATCH_ANSWERED, .context = tree, .answered = answered});
  return path_source_keep_parents(tree->worker->search);
}

static bool marked(const struct conversion *m, uint64_t id) {
  return m->mark[id / 64] >> (id % 64) & 1;
}

static uint8_t saturating_sum(uint32_t a, uint32_t b) {
  return (uint8_t)MIN_OF(a + b, 255);
}

/* Completes the share of a state outside the tree and passes it to its parent, as cache.c
 * does. */
static void propagate_share(struct conversion *m, uint64_t id, uint64_t parent) {
  m->share[id] = saturating_sum(m->share[id], 1);
  if (m->share[id] < m->search->options->forget.strategy->share && parent != UINT64_MAX)
    m->share[parent] = saturating_sum(m->share[parent], m->share[id]);
}

/* The backward pass. */
static void mark_parents(struct conversion *m) {
  struct parents_cursor cursor = {0};
  for (uint64_t id = m->n; id-- > 0;) {
    bool in_tree = id >= m->head || marked(m, id);
    if (!in_tree && m->share == NULL)
      continue;
    uint64_t parent = parents_get(&m->search->parents, &cursor, id).parent;
    if (!in_tree)
      propagate_share(m, id, parent);
    else if (parent != UINT64_MAX && !marked(m, parent)) {
      m->mark[parent / 64] |= UINT64_C(1) << (parent % 64);
      m->n_closed += parent < m->head ? 1 : 0;
    }
  }
}

/* The node of a marked state. Successive calls must not ask for lower numbers. */
static uint32_t node_of(struct conversion *m, uint64_t parent) {
  for (; m->at < parent; m->at++)
    m->rank += marked(m, m->at) ? 1 : 0;
  return m->nodes.at[m->rank];
}

/* Makes a node for state `id`. Its parent link only says which successor it was, so the parent
 * is fired again to recover the event. */
static bool add_node(struct conversion *m, uint64_t id, const struct parents_step *step,
                     uint32_t entry) {
  struct worker *w = m->tree->worker;
  struct tdtree *nodes = &m->tree->nodes;
  struct ts_event event = {TS_NONE, step->nth};
  uint32_t pred = TDTREE_NONE;
  if (step->parent != UINT64_MAX) {
    pred = node_of(m, step->parent);
    uint32_t by = tdtree_at(nodes, pred)->event.action;
    uint32_t length = m->search->store_kind->get(w->store, step->parent, m->parent);
    if (!worker_follow(w, m->parent, &length, by, step->nth, &event))
      return false;
  }
  uint32_t node = tdtree_add(nodes, pred, event, id, m->row, 0);
  if (node == TDTREE_NONE)
    return false;
  tdtree_at(nodes, node)->entry = (uint8_t)entry;
  if (step->parent != UINT64_MAX && parent_link_is_reduced(w, step->nth))
    tdtree_at(nodes, node)->flags |= TDTREE_REDUCED;
  if (m->share != NULL)
    tdtree_count(&tdtree_at(nodes, node)->child_shares, m->share[id]);
  return node_list_add(&m->nodes, node);
}

/* The forward pass: makes each state a node or a candidate. A state's time of entry is the
 * number of expansions up to its discovery, which in this order is its parent's number plus
 * 1. */
static bool classify_states(struct conversion *m) {
  struct search *s = m->search;
  struct tree *tree = m->tree;
  struct parents_walk walk = {0};
  uint64_t depth = 0, level = 0; /* level: the first state at this depth */
  for (uint64_t id = 0; id < m->n; id++) {
    struct parents_step step = parents_next(&s->parents, &walk);
    if (step.parent != UINT64_MAX && step.parent >= level) {
      depth++;
      level = id;
    }
    uint32_t length = s->store_kind->get(tree->worker->store, id, m->row);
    distinct_note(tree->distinct, hash_finish(hash_raw(s->hash, m->row, length)));
    uint32_t entry = strategy_quantize(step.parent == UINT64_MAX ? 0 : step.parent + 1);
    uint32_t share = m->share == NULL ? 0 : m->share[id];
    bool fine = id >= m->head || marked(m, id)
                    ? add_node(m, id, &step, entry)
                    : tree->forget_kind->adopt(tree->forget, id, depth, entry, share);
    if (!fine)
      return false;
  }
  return true;
}

/* Closes the marked nodes and reopens the order on the open ones. */
static bool reopen_order(struct conversion *m) {
  struct worker *w = m->tree->worker;
  if (!tdtree_close_nodes(&m->tree->nodes, m->nodes.at, m->n_closed))
    return false;
  worker_close_order(w);
  parents_free(&m->search->parents);
  if (!worker_open_order(w, true))
    return false;
  for (uint64_t i = m->n_closed; i < m->nodes.n; i++)
    if (!w->order->add(w->frontier, m->nodes.at[i]))
      return false;
  return true;
}

static bool convert(struct conversion *m) {
  struct search *s = m->search;
  uint32_t stride = ts_stride(s->shape);
  bool shares = s->options->forget.strategy->share > 0;
  uint64_t bytes = (m->n / 64 + 1) * sizeof *m->mark;
  m->mark = budget_alloc(s->budget, BUDGET_OTHER, bytes);
  m->row = budget_alloc(s->budget, BUDGET_OTHER, stride);
  m->parent = budget_alloc(s->budget, BUDGET_OTHER, stride);
  m->share = shares ? budget_alloc(s->budget, BUDGET_OTHER, m->n) : NULL;
  bool fine = m->mark != NULL && m->row != NULL && m->parent != NULL &&
              (m->share != NULL || !shares) && tree_begin(m->tree);
  if (fine)
    mark_parents(m);
  fine = fine && classify_states(m) && reopen_order(m);
  budget_free(s->budget, BUDGET_OTHER, m->mark, bytes);
  budget_free(s->budget, BUDGET_OTHER, m->row, stride);
  budget_free(s->budget, BUDGET_OTHER, m->parent, stride);
  budget_free(s->budget, BUDGET_OTHER, m->share, m->n);
  node_list_free(&m->nodes);
  return fine;
}

/* The trail of an error found so far is built first, while the parent links still exist. */
void late_build(struct tree *tree) {
  struct worker *w = tree->worker;
  struct search *s = w->search;
  struct conversion m = {
      .tree = tree, .search = s, .n = w->stats.stored, .nodes = {.budget = s->budget}};
  if (!due_at(w, budget_limit(s->budget) / 2))
    return;
  if (!w->order->idle(w->frontier, &m.head)) {
    w->attention = true;
    return;
  }
  search_keep_trail(s);
  watches_remove(&w->watches, tree);
  path_source_close(s);
  if (convert(&m))
    tree_shrink(tree);
  else
    search_limit(s, SEARCH_MEMORY);
}
