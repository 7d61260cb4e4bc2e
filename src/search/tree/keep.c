/* keep.c - maintains the tree of open states during the search, reduces its chains, and
 * enforces the cache size.
 *
 * These are the lines that figure 3 of Evangelista and Kristensen ("Search-order independent
 * state caching") adds to the search loop, written as a watch: new states become nodes,
 * and states are evicted when space is needed.
 */
#include "search/error/paths.h"
#include "search/nodes/rebuilt.h"
#include "search/spill.h"
#include "search/tree/distinct.h"
#include "search/tree/inside.h"
#include "search/tree/unfired.h"

/* 1/RESERVE of the budget is held back for the tree, because a store never returns memory. */
enum { RESERVE = 8 };
/* Without a cache size, the limit on the stored states moves in steps of this fraction. */
enum { STEP_PART = 32 };

/* True if the tree or the order might soon fail to grow without the reserve. Tests that set a
 * scale make that so after migrate_after states. */
static bool needs_reserve(const struct tree *tree) {
  enum { MARGIN_PART = 32, GROWTH_PART = 4 };
  const struct budget *budget = tree->worker->search->budget;
  const struct search_store_options *store = &tree->worker->search->options->store;
  if (store->scale > 1 && store->migrate_after > 0)
    return tree->reserve > 0 && tree->worker->stats.stored > store->migrate_after;
  return tree->reserve > 0 &&
         budget_left(budget) < budget_limit(budget) / MARGIN_PART +
                                   budget_used(budget, BUDGET_OPEN) / GROWTH_PART;
}

/* ---- chain reduction ---- */

/* Chain reduction: states with one successor may be evicted while still in the tree.
 *
 * Evangelista and Kristensen, "Search-order independent state caching", section 4.1,
 * after Behrmann, Larsen and Pelánek, "To store or not to store". A cycle is still detected if
 * the state that ends each chain is kept. So once the search has left a chain, its states may
 * be evicted; their nodes stay, for counterexamples. src/search/forget/PROOFS.md proves
 * termination.
 */

/* Makes the states of the chain that ends at `node` candidates for eviction. They are unpinned,
 * so that they are not listed again. */
static bool release(struct tree *tree, uint32_t node) {
  struct tdtree *nodes = &tree->nodes;
  for (; node != TDTREE_NONE; node = tdtree_parent(tdtree_at(nodes, node))) {
    const struct tdtree_node *at = tdtree_at(nodes, node);
    if (!(at->flags & TDTREE_SINGLE) || tdtree_ref(nodes, node) == STORE_NONE)
      return true;
    if ((at->flags & TDTREE_PERSISTENT) || prune_keeps_depth(tree, at->depth))
      continue;
    if (!nodes->hooks.leaves(nodes->hooks.context, node))
      return false;
    tdtree_unpin(nodes, node);
  }
  return true;
}

/* Called when all successors of a node have been fired. With exactly one, it belongs to a
 * chain; otherwise it ends the chain of its ancestors. False if memory ran out. */
static bool chain_fired(struct tree *tree, uint32_t node) {
  struct tdtree_node *at = tdtree_at(&tree->nodes, node);
  if (at->degree == 1)
    at->flags |= TDTREE_SINGLE;
  return (at->flags & TDTREE_SINGLE) || release(tree, tdtree_parent(at));
}

/* ---- the watch ---- */

static void notify_matched(const struct tdtree *nodes, const struct rows *rows, uint32_t from,
                           uint32_t to) {
  for (uint32_t i = from; i < to; i++)
    if (rows->answer[i] == STORE_OLD)
      nodes->hooks.matched(nodes->hooks.context, rows->ref[i]);
}

/* Makes a node for the new state in row i. Its parent's node is in rows->pred, or in
 * rows->parent in a partition. A rebuilding store has made the node already, and its ref for
 * the state is twice the node. If the sweep-line postpones the state, its answer becomes
 * OPEN_LATER, so that the order ignores it. False if memory ran out. */
static bool add_node(struct tree *tree, struct rows *rows, uint32_t i, uint32_t entry) {
  const struct ts_edge *edge = &rows->batch.edge[i];
  const uint64_t from = tree->worker->search->is_partition ? rows->parent[i] : rows->pred[i];
  bool later = false;
  uint32_t pred = from == STORE_NONE ? TDTREE_NONE : tdtree_node(from);
  uint32_t node = tree->nodes.rebuilds
                      ? tdtree_node(rows->ref[i] / 2) /* the store has made the node */
                      : tdtree_add(&tree->nodes, pred, edge->event, rows->ref[i],
                                   rows_at(rows, i), edge->length);
  if (node == TDTREE_NONE)
    return false;
  rows->number[i] = node;
  if (open_edge_is_reduced(edge))
    tdtree_at(&tree->nodes, node)->flags |= TDTREE_REDUCED;
  if (entry > 0)
    tdtree_at(&tree->nodes, node)->entry = (uint8_t)entry;
  if (tree->distinct != NULL)
    distinct_note(tree->distinct, rows->hash[i]);
  if (tree->forget == NULL || !(tree->forget_kind->traits & FORGET_CLASSES))
    return true;
  bool fine = tree->forget_kind->added(tree->forget, node, pred, rows_at(rows, i), edge->length,
                                       &later);
  if (later)
    rows->answer[i] = OPEN_LATER;
  return fine;
}

/* Marks rows [from, to) as having no node, for lack of memory, and returns `from`. */
static uint32_t without_nodes(struct rows *rows, uint32_t from, uint32_t to) {
  for (uint32_t i = from; i < to; i++)
    rows->number[i] = STORE_NONE;
  return from;
}

/* Gives the new states among rows [from, to) nodes. Returns the first row that failed, or `to`.
 */
static uint32_t answered(void *context, struct rows *rows, uint32_t from, uint32_t to,
                         bool put) {
  struct tree *tree = context;
  if (tree->nodes.hooks.matched != NULL)
    notify_matched(&tree->nodes, rows, from, to);
  if (!put)
    return to;
  uint64_t visited = tree->worker->stats.visited;
  uint32_t entry = tree_uses_criterion(tree, STRATEGY_ENTRY) ? strategy_quantize(visited) : 0;
  for (uint32_t i = from; i < to; i++)
    if (rows->answer[i] == STORE_NEW && !add_node(tree, rows, i, entry))
      return without_nodes(rows, i, to);
  tree->pruned_to = MIN_OF(tree->pruned_to, tree->nodes.n);
  tree->worker->attention |= prune_is_due(tree) || needs_reserve(tree);
  return to;
}

/* Counts a state's successors, for the out-degree criterion and for chain reduction. Events
 * before open->noted, or all if open_is_noted(), were fired and counted before. */
static bool fired(void *context, const struct open *open, uint32_t from, bool more) {
  struct tree *tree = context;
  const struct ts_batch *batch = &open->into->batch;
  if (open->number == STORE_NONE || open_is_noted(open))
    return true;
  uint32_t node = tdtree_node(open->number);
  while (from < batch->n && open_before(batch->edge[from].event, open->noted))
    from++;
  tdtree_count(&tdtree_at(&tree->nodes, node)->degree, batch->n - from);
  return more || !tree->chains || chain_fired(tree, node);
}

/* ---- opening ---- */

bool tree_begin_forgetting(struct tree *tree) {
  struct search *s = tree->worker->search;
  const struct search_options *options = s->options;
  struct forget_config config = {.ts = s->ts,
                                 .shape = s->shape,
                                 .store_kind = s->store_kind,
                                 .work = tree->worker->store,
                                 .tree = tree->has_nodes ? &tree->nodes : NULL,
                                 .reduces = options->reduce.kind != NULL,
                                 .hash = s->hash,
                                 .budget = s->budget,
                                 .strategy = options->forget.strategy,
                                 .progress = options->forget.progress,
                                 .counters = options->forget.counters,
                                 .parameter = options->forget.parameter,
                                 .seed = options->seed,
                                 .marks_candidates = s->marks_candidates,
                                 .mark_shift = tree->forget_kind->bits(s->shape, options),
                                 .order = tree->worker->order,
                                 .frontier = &tree->worker->frontier,
                                 .stats = &tree->worker->stats,
                                 .tick = tree->tick,
                                 .context = tree->worker};
  tree->forget = tree->forget_kind->open(&config);
  tree->distinct = budget_alloc(s->budget, BUDGET_OTHER, DISTINCT_REGISTERS);
  if (tree->forget == NULL || tree->distinct == NULL)
    return false;
  return true;
}

bool tree_begin(struct tree *tree) {
  struct worker *w = tree->worker;
  struct search *s = w->search;
  if (!tdtree_open(&tree->nodes, s->shape, s->store_kind, w->store, s->budget))
    return false;
  tree->has_nodes = true;
  if (tree->nodes.rebuilds)
    rebuilt_attach(&tree->nodes);
  return (tree->forget_kind == NULL || tree_begin_forgetting(tree)) && tree_listen(tree);
}

/* Holds back part of the budget for the tree and the open states; for a grafted tree, at most
 * half of what is left. A rebuilding store leaves a reserve by itself. */
static void claim_reserve(struct tree *tree) {
  struct budget *budget = tree->worker->search->budget;
  uint64_t part = budget_limit(budget) / RESERVE;
  const uint64_t left = budget_limit(budget) - budget_used_all(budget);
  if (tree->grafted && part > left / 2)
    part = left / 2;
  if (tree->forget != NULL && !tree->nodes.rebuilds && budget_claim(budget, BUDGET_OTHER, part))
    tree->reserve = part;
}

bool tree_listen(struct tree *tree) {
  struct worker *w = tree->worker;
  struct search *s = w->search;
  claim_reserve(tree);
  tree->nodes.is_fifo = (w->order->traits & FRONTIER_SHORTEST) != 0;
  tree->nodes.watches = &w->watches;
  tree->chains = s->options->forget.chain;
  bool counts =
      (tree->chains || tree_uses_criterion(tree, STRATEGY_OUT_DEGREE)) && !s->is_partition;
  unsigned looked = tree->nodes.hooks.matched != NULL ? WATCH_LOOKED_UP : 0;
  watches_add(&w->watches,
              (struct watch){.events = WATCH_ANSWERED | looked | (counts ? WATCH_FIRED : 0u),
                             .context = tree,
                             .fired = fired,
                             .answered = answered});
  s->path_source = (struct path_source){.kind = PATH_FROM_TREE, .path = tree_path};
  /* its watch needs the nodes, so it is last */
  return !tree_forgets_once(w) || once_listen(tree);
}

void tree_close(struct search *s) {
  struct tree *tree = s->tree;
  if (tree == NULL)
    return;
  if (tree->forget != NULL)
    tree->forget_kind->close(tree->forget);
  budget_free(s->budget, BUDGET_OTHER, tree->distinct, DISTINCT_REGISTERS);
  unfired_close(tree);
  path_log_close(&tree->log);
  if (tree->reserve > 0)
    budget_return(s->budget, BUDGET_OTHER, tree->reserve);
  if (tree->has_nodes)
    tdtree_close(&tree->nodes);
  if (tree->one.bytes > 0)
    rows_close(&tree->one, s->budget);
  budget_free(s->budget, BUDGET_OTHER, tree, sizeof *tree);
  s->tree = NULL;
}

/* ---- eviction ---- */

static void return_reserve(struct tree *tree) {
  if (tree->reserve > 0)
    budget_return(tree->worker->search->budget, BUDGET_OTHER, tree->reserve);
  tree->reserve = 0;
}

/* Stops the growth of the store and releases the reserve for the tree and the order. */
static void freeze_store_size(struct tree *tree, uint64_t states) {
  return_reserve(tree);
  tree->max_stored = MIN_OF(tree->max_stored, states);
}

/* Without a cache size, a store from which nothing can be evicted may use up the memory. */
static bool may_exceed_capacity(const struct tree *tree) {
  return tree->worker->search->options->forget.cache_size == 0;
}

static uint64_t drop(struct tree *tree, uint64_t n) {
  const struct forget_kind *kind = tree->forget_kind;
  return kind->traits & FORGET_EVICTS ? kind->drop(tree->forget, n) : 0;
}

/* With a rebuilding store, a node cannot reuse the space of an evicted state. So the tree gains
 * memory only if all full states are evicted; the cache then refills what remains. */
static bool evict_all(struct tree *tree) {
  return drop(tree, UINT64_MAX) > 0 && rebuilt_release(&tree->nodes);
}

void tree_set_capacity(struct search *s, uint64_t states) {
  s->tree->max_stored = states;
  tree_shrink(s->tree);
}

void tree_shrink(struct tree *tree) {
  uint64_t stored = tree->worker->stats.stored, most = tree->max_stored;
  if (stored > most && drop(tree, stored - most) < stored - most && !may_exceed_capacity(tree))
    search_limit(tree->worker->search, SEARCH_TREE);
}

uint64_t tree_ensure_capacity(struct tree *tree) {
  if (tree->nodes.rebuilds && rebuilt_memory_is_low(&tree->nodes))
    evict_all(tree); /* early, because orders cannot ask for memory */
  uint64_t stored = tree->worker->stats.stored;
  if (tree->grafts && !tree->has_nodes)
    return UINT64_MAX; /* the tree will be built before the limit is reached */
  if (stored < tree->max_stored)
    return tree->max_stored - stored;
  if (tree->forget == NULL || drop(tree, 1) > 0)
    return 1;
  if (!may_exceed_capacity(tree))
    return 0;
  tree->max_stored = stored + stored / STEP_PART + 1;
  return 1;
}

bool tree_free_memory(struct search *s) {
  struct tree *tree = s->tree;
  uint64_t stored = s->worker->stats.stored, part = stored / STEP_PART + 1;
  if (tree == NULL || tree->forget == NULL)
    return false;
  if (tree->nodes.rebuilds)
    return evict_all(tree);
  const bool had_reserve = tree->reserve > 0;
  return_reserve(tree); /* listing the candidates may take memory */
  const uint64_t evicted = drop(tree, part);
  freeze_store_size(tree, stored - MIN_OF(evicted, part));
  return evicted > 0 || had_reserve;
}

/* The store has had space for its peak, even if the sweep-line has emptied it since. */
void tree_poll(struct worker *w) {
  struct tree *tree = w->search->tree;
  if (tree != NULL && needs_reserve(tree) && !search_spill(w->search, true))
    freeze_store_size(tree, w->stats.peak.stored);
}

/* ---- resuming, statistics and checkpoints ---- */

static bool add_to_order(void *context, uint32_t node) {
  struct worker *w = context;
  return w->order->add(w->frontier, node);
}

bool tree_resume(struct worker *w) {
  struct tree *tree = w->search->tree;
  if (tree == NULL || tree->forget == NULL || !(tree->forget_kind->traits & FORGET_CLASSES))
    return false;
  enum forget_resumed resumed = tree->forget_kind->resume(tree->forget, add_to_order, w);
  if (resumed == FORGET_NO_MEMORY)
    search_limit(w->search, SEARCH_MEMORY);
  if (resumed == FORGET_MORE)
    prune_after_class(tree);
  return resumed == FORGET_MORE;
}

/* Estimates the distinct states among those that the store called new (`found`); there are at
 * least as many as the peak stored. The rest count as revisits, but no more than were evicted
 * or expanded.
 *
 * f->states counts all deleted states. f->dropped are those deleted while still open, which are
 * found again but expanded only once. A "once" method revisits nothing, unless its first search
 * missed events (`uncounted`) or it fell back to caching (`caches`).
 */
static void estimate_distinct(const struct tree *tree, struct search_stats *stats) {
  struct search_forgetting *f = &stats->forgetting;
  uint64_t found = tree->worker->found, distinct = found;
  f->once = tree_forgets_once(tree->worker) && f->uncounted == 0 && !f->caches;
  distinct -= f->dropped;
  if (f->states > f->dropped && !f->once)
    distinct = MIN_OF(distinct_count(tree->distinct), distinct);
  f->reached = MAX_OF(distinct, stats->peak.stored);
  found -= f->dropped;
  f->revisited = MIN_OF(MIN_OF(found - MIN_OF(f->reached, found), f->states), stats->visited);
}

bool tree_too_many_visits(struct worker *w) {
  const struct tree *tree = w->search->tree;
  uint64_t most = w->search->options->limit.visits_per_state, visited = w->stats.visited;
  if (most == 0 || tree == NULL || tree->forget == NULL || visited < SEARCH_FEW_VISITS)
    return false;
  estimate_distinct(tree, &w->stats);
  return visited / most >= w->stats.forgetting.reached;
}

void tree_report(const struct search *s, struct search_stats *stats) {
  const struct tree *tree = s->tree;
  if (tree == NULL)
    return;
  stats->peak.tree = tree->nodes.peak;
  if (tree->forget == NULL)
    return;
  if (tree->forget_kind->traits & (FORGET_CLASSES | FORGET_COUNTS | FORGET_BACKWARD))
    tree->forget_kind->report(tree->forget, stats);
  estimate_distinct(tree, stats);
}

void tree_begin_loading(struct search *s) {
  if (s->tree != NULL)
    return_reserve(s->tree);
}

void tree_end_loading(struct search *s) {
  struct tree *tree = s->tree;
  if (tree == NULL || !tree->regains_reserve)
    return;
  const uint64_t part = MIN_OF(budget_limit(s->budget) / RESERVE, budget_left(s->budget));
  tree->reserve = budget_claim(s->budget, BUDGET_OTHER, part) ? part : 0;
}

bool tree_serialize(struct search *s, struct sink *sink) {
  struct tree *tree = s->tree;
  if (tree == NULL || (!tree->has_nodes && !tree_forgets_once(tree->worker)))
    return sink_is_ok(sink);
  bool has_reserve = tree->reserve > 0;
  sink_pass(sink, &tree->max_stored, sizeof tree->max_stored);
  sink_pass(sink, &has_reserve, sizeof has_reserve);
  tree->regains_reserve = sink_is_reading(sink) && has_reserve;
  if (tree->has_nodes && !tdtree_serialize(&tree->nodes, sink))
    return false;
  sink_pass(sink, &tree->grafted, sizeof tree->grafted);
  if (tree->grafted && !parents_serialize(&s->parents, sink))
    return false;
  if (tree->forget == NULL)
    return true;
  sink_pass(sink, tree->distinct, DISTINCT_REGISTERS);
  return tree->forget_kind->serialize(tree->forget, sink) && prune_serialize(tree, sink);
}

const char *tree_check(const struct search *s) {
  const struct tdtree *nodes = tree_nodes(s);
  return nodes == NULL ? NULL : tdtree_check(nodes);
}
