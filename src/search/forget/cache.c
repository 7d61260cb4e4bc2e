/* cache.c - state caching: states that have left the tree of open states are evicted when space
 * is needed.
 *
 * Evangelista and Kristensen, "Search-order independent state caching", figure 3. By their
 * Lemma 1, the search visits all states and terminates if those of the tree are kept. Follow
 * any cycle from the first of its states to be opened. Unless one of them is found in the
 * store, each generates the next, so all are in the tree when the cycle's last event is fired,
 * and its target is stored. So no path of the search repeats a state.
 *
 * An evicted state looks new when it is revisited, and all its events are fired again, so
 * nothing is missed. In breadth-first order, the first visit to a state is still by a shortest
 * path.
 *
 * The counter of some replacement strategies (strategy.h) keeps growing while a state is a
 * candidate, so its rank may be out of date. The rank is recomputed when the state is about to
 * be evicted.
 */
#include "search/forget/cache.h"

#include "search/nodes/rebuilt.h"

struct forget {
  struct cache cache;
};

/* The bytes that a ref needs. Refs are dense if the store numbers its states (STORE_IDS) or
 * derives refs from nodes (STORE_IN_TREE). They are then bounded by the budget, since each
 * state takes at least MIN_STATE_BYTES. */
static uint32_t ref_bytes(const struct forget_config *config) {
  enum { MIN_STATE_BYTES = 8 };
  if (!(config->store_kind->has & (STORE_IDS | STORE_IN_TREE)))
    return 8;
  return budget_limit(config->budget) / MIN_STATE_BYTES < UINT32_MAX ? 4 : 5;
}

bool cache_begin(struct cache *c, const struct forget_config *config) {
  c->config = *config;
  c->marks = (struct marks){.random = config->seed};
  c->candidates = config->marks_candidates
                      ? NULL
                      : candidates_open(config->budget, ref_bytes(config), config->seed);
  c->row = budget_alloc(config->budget, BUDGET_STORE, ts_stride(config->shape));
  return (config->marks_candidates || c->candidates != NULL) && c->row != NULL;
}

void cache_end(struct cache *c) {
  candidates_close(c->candidates);
  budget_free(c->config.budget, BUDGET_STORE, c->row, ts_stride(c->config.shape));
}

bool cache_add_state(struct cache *c, uint64_t ref, uint32_t rank) {
  if (!c->config.marks_candidates)
    return candidates_add(c->candidates, rank, ref);
  marks_add(&c->marks, &c->config, ref, rank);
  return true;
}

bool cache_serialize(struct cache *c, struct sink *sink) {
  if (!c->config.marks_candidates)
    return candidates_serialize(c->candidates, sink);
  for (uint32_t rank = 0; rank < MARKS_RANKS; rank++)
    sink_pass_number(sink, &c->marks.n[rank]);
  sink_pass_number(sink, &c->marks.random);
  return sink_is_ok(sink);
}

static uint32_t count_of(const struct cache *c, uint64_t ref) {
  const struct forget_config *config = &c->config;
  return config->strategy->counter_bits == 0
             ? 0
             : (uint32_t)config->store_kind->bits(config->work, ref);
}

/* A node's share: the states that revisiting it would generate again, itself included if it is
 * stored. A share below the strategy's bound is added to the parent's. child_shares sums those
 * of the children that have left; tdtree_count() adds, saturating at 255. */
static uint32_t share_of(const struct cache *c, const struct tdtree_node *at, bool kept) {
  uint32_t share = at->child_shares + (uint32_t)kept;
  if (share < c->config.strategy->share && tdtree_parent(at) != TDTREE_NONE)
    tdtree_count(&tdtree_at(c->config.tree, tdtree_parent(at))->child_shares, share);
  return share;
}

/* A rebuilding store (ComBack) recomputes the states of the tree from their paths, so one that
 * leaves needs space for its vector. If there is no space even after one eviction, the state
 * itself is evicted at once. */
static bool add_full_state(struct cache *c, uint32_t node, uint32_t rank) {
  struct tdtree *tree = c->config.tree;
  uint64_t ref = rebuilt_keep(tree, node);
  if (ref == STORE_NONE && cache_evict(c, 1) > 0)
    ref = rebuilt_keep(tree, node);
  if (ref == STORE_NONE)
    return cache_forget(c, tdtree_ref(tree, node));
  return candidates_add(c->candidates, rank, ref) || cache_forget(c, ref);
}

/* With from_closing, the strategy counts only the events that reach the state from now on. */
bool cache_add_candidate(struct cache *c, uint32_t node) {
  const struct forget_config *config = &c->config;
  const struct tdtree_node *at = tdtree_at(config->tree, node);
  if (at->flags & TDTREE_PERSISTENT)
    return true;
  const uint64_t ref = tdtree_ref(config->tree, node);
  uint32_t share = config->strategy->share > 0 ? share_of(c, at, ref != STORE_NONE) : 0;
  if (ref == STORE_NONE)
    return true;
  if (config->strategy->from_closing)
    config->store_kind->set_bits(config->work, ref, 0);
  /* `entry` is the quantized number of expansions before the state was discovered. */
  struct strategy_facts facts = {.depth = at->depth,
                                 .out_degree = at->degree,
                                 .entry = at->entry,
                                 .count = count_of(c, ref),
                                 .share = share};
  const uint32_t rank = strategy_rank(config->strategy, &facts);
  return config->tree->rebuilds ? add_full_state(c, node, rank) : cache_add_state(c, ref, rank);
}

void cache_count(struct cache *c, uint64_t ref) {
  strategy_count(c->config.strategy, c->config.store_kind, c->config.work, ref);
}

bool cache_forget(struct cache *c, uint64_t ref) {
  const struct forget_config *config = &c->config;
  uint32_t length = config->store_kind->get(config->work, ref, c->row);
  uint64_t hash = hash_finish(hash_raw(config->hash, c->row, length));
  if (!config->store_kind->remove(config->work, ref, hash))
    return false;
  config->stats->stored--;
  config->stats->forgetting.states++;
  return true;
}

static bool forget_marked(void *cache, uint64_t ref) {
  return cache_forget(cache, ref);
}

/* A candidate whose rank has risen is queued again instead. */
uint64_t cache_evict(struct cache *c, uint64_t n) {
  const struct strategy *strategy = c->config.strategy;
  uint64_t dropped = 0, ref;
  uint32_t rank;
  if (c->config.marks_candidates)
    return marks_evict(&c->marks, &c->config, n, forget_marked, c);
  while (dropped < n && candidates_take(c->candidates, strategy->pick, &rank, &ref)) {
    uint32_t now =
        strategy->counter_bits > 0 ? strategy_recount(strategy, rank, count_of(c, ref)) : rank;
    if (now > rank && candidates_add(c->candidates, now, ref))
      continue;
    dropped += cache_forget(c, ref) ? 1 : 0;
  }
  return dropped;
}

static bool leaves(void *context, uint32_t node) {
  return cache_add_candidate(context, node);
}

static void matched(void *context, uint64_t ref) {
  cache_count(context, ref);
}

static void close_method(struct forget *f) {
  struct budget *budget = f->cache.config.budget;
  cache_end(&f->cache);
  budget_free(budget, BUDGET_STORE, f, sizeof *f);
}

static struct forget *open_method(const struct forget_config *config) {
  struct forget *f = budget_alloc(config->budget, BUDGET_STORE, sizeof *f);
  if (f == NULL)
    return NULL;
  if (!cache_begin(&f->cache, config)) {
    close_method(f);
    return NULL;
  }
  config->tree->hooks =
      (struct tdtree_hooks){.context = &f->cache,
                            .matched = config->strategy->counter_bits > 0 ? matched : NULL,
                            .leaves = leaves};
  return f;
}

static uint64_t evict(struct forget *f, uint64_t n) {
  return cache_evict(&f->cache, n);
}

static bool adopt(struct forget *f, uint64_t ref, uint64_t depth, uint32_t entry,
                  uint32_t share) {
  struct strategy_facts facts = {
      .depth = depth, .entry = entry, .count = count_of(&f->cache, ref), .share = share};
  uint32_t rank = strategy_rank(f->cache.config.strategy, &facts);
  return cache_add_state(&f->cache, ref, rank);
}

static bool serialize(struct forget *f, struct sink *sink) {
  return cache_serialize(&f->cache, sink);
}

static uint32_t bits(const struct ts_shape *, const struct search_options *options) {
  return options->forget.strategy->counter_bits;
}

const struct forget_kind forget_cache = {
    .name = "cache",
    .summary = "state caching: evict expanded states when memory is needed, and expand them "
               "again if the search returns to them",
    .traits = FORGET_ADOPTS | FORGET_EVICTS,
    .bits = bits,
    .open = open_method,
    .close = close_method,
    .adopt = adopt,
    .drop = evict,
    .serialize = serialize,
};
