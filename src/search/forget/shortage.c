/* shortage.c - what the pseudo-root method evicts when memory runs low.
 *
 * Parashkevov and Yantchev ("Space efficient reachability analysis through use of pseudo-root
 * states", section 3.3) first evict open states whose counter is not 0, as certain to be
 * reached again, and then closed ones, as in state caching.
 *
 * Open states. A positive counter alone guarantees nothing: the remaining predecessor may be
 * unreachable, or reachable only through the state itself. So a state is dropped only if
 * another state that is stored, open and not yet fired leads to it. Expanding that one
 * rediscovers the state, and it can itself be dropped only under the same condition. Hence
 * every dropped state is reachable from a stored open state through dropped states: dropping
 * another one extends such paths, and expanding the first state of a path restores the second.
 * No dropped state has been expanded, so each state is still visited once. In breadth-first
 * order, only a state of the next level is dropped, and only for a predecessor in the current
 * level. It returns at the same depth, so counterexamples stay shortest. Open states belong to
 * these two levels, so one bit tells them apart.
 *
 * Closed states. When no open state can be dropped, the search continues as state caching, in
 * any order (Evangelista and Kristensen, "Search-order independent state caching"). The closed
 * states stored at that moment become candidates, and states closed later stay while they are
 * in the tree. The search terminates: finitely many states were open, and below each of them no
 * path repeats a state, because all states of a path are stored when it is extended. Events may
 * now arrive more than once and a counter may reach 0 too early, so counters no longer delete
 * states; the replacement strategy decides.
 */
#include "search/forget/shortage.h"

#include "search/frontier/frontier.h"

#include "ts/hash.h"

/* The search for an open state to drop gives up after this many failures in a row. */
enum { MAX_TRIES = 256 };

static bool is_used(const struct shortage *s) {
  return s->once->config.tree != NULL;
}

bool shortage_begin(struct shortage *s, const struct once *once, uint64_t counter_mask) {
  const struct forget_config *config = &once->config;
  *s = (struct shortage){.once = once, .counter_mask = counter_mask};
  s->by_levels = (config->order->traits & FRONTIER_SHORTEST) != 0;
  if (!is_used(s))
    return true;
  s->bits = budget_alloc(config->budget, BUDGET_STORE, STORE_DRAIN * sizeof *s->bits);
  return s->bits != NULL && rows_open(&s->rows, config->shape, config->budget, STORE_DRAIN);
}

void shortage_end(struct shortage *s) {
  if (s->once == NULL || !is_used(s))
    return;
  struct budget *budget = s->once->config.budget;
  budget_free(budget, BUDGET_STORE, s->bits, STORE_DRAIN * sizeof *s->bits);
  if (s->rows.bytes > 0)
    rows_close(&s->rows, budget);
  if (s->is_caching)
    cache_end(&s->cache);
}

static uint64_t counter_of(const struct shortage *s, uint64_t bits) {
  return bits >> SHORTAGE_SHIFT & s->counter_mask;
}

static bool forget(const struct shortage *s, uint64_t ref) {
  return once_forget(s->once, ref, once_hash(s->once, ref, NULL, 0));
}

uint64_t shortage_bits(const struct shortage *s, uint64_t node) {
  if (!is_used(s) || node == STORE_NONE)
    return 0;
  uint32_t depth = tdtree_at(s->once->config.tree, tdtree_node(node))->depth;
  return depth % 2 != 0 ? SHORTAGE_ODD : 0;
}

void shortage_note_open(struct shortage *s) {
  const struct tdtree *tree = s->once->config.tree;
  uint64_t least = UINT64_MAX;
  uint32_t cursor = 0;
  for (uint64_t left = tree->n; left > 0; left--) {
    uint32_t node = tdtree_next_open(tree, &cursor);
    const struct tdtree_node *at = tdtree_at(tree, node);
    once_set_bits(s->once, at->ref, once_bits(s->once, at->ref) | shortage_bits(s, node));
    least = MIN_OF(at->depth, least);
  }
  s->level = least; /* the level that is fired next */
}

void shortage_note_fired(struct shortage *s, uint32_t node) {
  const struct tdtree_node *at = tdtree_at(s->once->config.tree, node);
  s->level = at->depth;
  once_set_bits(s->once, at->ref, once_bits(s->once, at->ref) | SHORTAGE_FIRED);
}

/* ---- open states ---- */

/* True if a state with these bits is open and not yet fired and, in breadth-first order, in the
 * current level. */
static bool will_be_fired(const struct shortage *s, uint64_t bits) {
  return (bits & (SHORTAGE_CLOSED | SHORTAGE_FIRED)) == 0 &&
         (!s->by_levels || (s->level % 2 != 0) == ((bits & SHORTAGE_ODD) != 0));
}

/* True if another state that will be fired has an event to this one. */
static bool is_certain_to_return(struct shortage *s, uint64_t ref) {
  const struct forget_config *config = &s->once->config;
  struct rows *rows = &s->rows;
  struct ts_event cursor = {0, 0};
  uint32_t length = config->store_kind->get(config->work, ref, s->once->row);
  rows->batch.n = 0;
  ts_code(config->ts)->predecessors(config->ts, s->once->row, length, &cursor, &rows->batch);
  uint32_t n = rows->batch.n;
  for (uint32_t i = 0; i < n; i++)
    rows->hash[i] =
        hash_finish(hash_raw(config->hash, rows_at(rows, i), rows->batch.edge[i].length));
  config->store_kind->find(config->work, rows, 0, n);
  for (uint32_t i = 0; i < n; i++)
    if (rows->answer[i] == STORE_OLD && rows->ref[i] != ref &&
        will_be_fired(s, once_bits(s->once, rows->ref[i])))
      return true;
  return false;
}

static bool may_drop(struct shortage *s, const struct tdtree_node *at) {
  uint64_t ref = at->ref;
  if (ref == STORE_NONE || (s->by_levels && at->depth <= s->level))
    return false;
  uint64_t bits = once_bits(s->once, ref);
  return (bits & (SHORTAGE_CLOSED | SHORTAGE_FIRED)) == 0 && counter_of(s, bits) > 0 &&
         is_certain_to_return(s, ref);
}

/* Drops up to n open states that are certain to be reached again, and returns how many. Their
 * nodes stay, marked so that they are not expanded. Under a reduction nothing is certain, since
 * it may skip the predecessor's event. In a store that marks its candidates, a state is smaller
 * than the second node that its return would take. */
static uint64_t drop_open(struct shortage *s, uint64_t n) {
  const struct forget_config *config = &s->once->config;
  struct tdtree *tree = config->tree;
  uint64_t dropped = 0;
  if (ts_code(config->ts)->predecessors == NULL || config->reduces || config->marks_candidates)
    return 0;
  for (uint32_t tries = 0; tries < MAX_TRIES && dropped < n; tries++) {
    uint32_t node = tdtree_next_open(tree, &s->cursor);
    if (node == TDTREE_NONE)
      return dropped;
    struct tdtree_node *at = tdtree_at(tree, node);
    if (!may_drop(s, at) || !forget(s, at->ref))
      continue;
    tdtree_unpin(tree, node);
    at->flags |= TDTREE_DROPPED;
    config->stats->forgetting.dropped++;
    dropped++;
    tries = 0;
  }
  return dropped;
}

/* ---- closed states ---- */

/* The hook for a node that leaves the tree. If it was closed before the fallback, its state is
 * already a candidate, or deleted. */
static bool leaves(void *context, uint32_t node) {
  struct shortage *s = context;
  return cache_add_candidate(&s->cache, node);
}

static bool start_caching(struct shortage *s) {
  const struct forget_config *config = &s->once->config;
  if (!cache_begin(&s->cache, config)) {
    cache_end(&s->cache);
    return false;
  }
  s->is_caching = true;
  config->tree->hooks = (struct tdtree_hooks){.context = s, .leaves = leaves};
  config->stats->forgetting.caches = true;
  return true;
}

/* Falls back to state caching. Closed states become candidates, as many as a quarter of the
 * free memory can list; the tree needs the rest. */
static bool gather_candidates(struct shortage *s) {
  const struct forget_config *config = &s->once->config;
  const struct strategy_facts facts = {0}; /* their attributes were not kept */
  const uint32_t rank = strategy_rank(config->strategy, &facts);
  uint64_t cursor = 0;
  if (!start_caching(s))
    return false;
  const uint64_t used = budget_used_all(config->budget);
  const uint64_t most = used + (budget_limit(config->budget) - used) / 4;
  for (uint32_t n;
       budget_used_all(config->budget) <= most &&
       (n = config->store_kind->each(config->work, &cursor, &s->rows, s->bits)) > 0;)
    for (uint32_t i = 0; i < n; i++)
      if ((s->bits[i] & SHORTAGE_CLOSED) && !cache_add_state(&s->cache, s->rows.ref[i], rank))
        return true;
  return true;
}

uint64_t shortage_evict(struct shortage *s, uint64_t n) {
  uint64_t dropped = 0;
  if (!is_used(s))
    return 0;
  if (!s->is_caching) {
    dropped = drop_open(s, n);
    if (dropped > 0 || !gather_candidates(s))
      return dropped;
  }
  dropped = cache_evict(&s->cache, n);
  return dropped > 0 ? dropped : drop_open(s, n);
}

bool shortage_serialize(struct shortage *s, struct sink *sink) {
  bool on = s->is_caching;
  sink_pass(sink, &on, sizeof on);
  sink_pass(sink, &s->level, sizeof s->level);
  sink_pass(sink, &s->cursor, sizeof s->cursor);
  if (!on || !sink_is_ok(sink))
    return sink_is_ok(sink);
  if (!is_used(s) || (!s->is_caching && !start_caching(s)))
    return false;
  return cache_serialize(&s->cache, sink);
}
