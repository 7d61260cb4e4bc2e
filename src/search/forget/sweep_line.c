/* sweep_line.c - the sweep-line method: deletes states with less progress than every open
 * state.
 *
 * Progress is a number computed from the state, which most events should not decrease
 * (search/measure/).
 *
 * Kristensen and Mailund, "A generalised sweep-line method for safety properties" (2002), with
 * state caching as in section 4.4 of Evangelista and Kristensen. States with equal progress
 * form a class. The lowest class is explored in the search's order, while states of higher
 * classes wait in a heap. When a class is finished, its closed states are deleted.
 *
 * A regress event leads to lower progress. If its target is new, it may have been deleted
 * before; it becomes persistent, is never deleted, and is explored in the next round. A round
 * starts from the persistent states of the previous one and ends when the heap is empty. The
 * search ends after a round that finds no persistent state.
 *
 * It terminates: within a round progress never falls, the tree keeps its states of the current
 * class and so detects every cycle inside one, and no state becomes persistent twice. It visits
 * every state: it stops only at stored states, and each of those is open, fully expanded, or
 * persistent and explored in its round.
 *
 * Unless the cache is full, states that have left the tree stay until their class ends. The
 * nodes of deleted states serve only counterexamples, and are pruned. So is the tree of a very
 * large class; tree/prune.c then ensures termination within it.
 */
#include "search/forget/cache.h"

#include "search/nodes/heap.h"
#include "search/nodes/node_list.h"

struct forget {
  struct cache cache;
  struct heap later;        /* open nodes of higher classes */
  struct node_list roots;   /* persistent states of the next round */
  struct node_list closed;  /* closed nodes of this class that are still in the tree */
  struct segments position; /* [node]: its index in `closed` */
  uint64_t now;             /* progress of the current class */
  uint64_t members;         /* states of the class in memory; `widest` is its peak */
  uint64_t persistent, widest, rounds;
  bool began;
};

static uint32_t *position_of(struct forget *f, uint32_t node) {
  return (uint32_t *)(void *)segments_at(&f->position, node);
}

static bool closed(void *context, uint32_t node) {
  struct forget *f = context;
  if (segments_reserve(&f->position, node) == NULL || !node_list_add(&f->closed, node))
    return false;
  *position_of(f, node) = (uint32_t)(f->closed.n - 1);
  tdtree_at(f->cache.config.tree, node)->flags |= TDTREE_LISTED;
  return true;
}

static void unlist(struct forget *f, uint32_t node) {
  struct tdtree_node *at = tdtree_at(f->cache.config.tree, node);
  if (!(at->flags & TDTREE_LISTED))
    return;
  uint32_t last = f->closed.at[--f->closed.n], position = *position_of(f, node);
  f->closed.at[position] = last;
  *position_of(f, last) = position;
  at->flags &= (uint8_t)~TDTREE_LISTED;
}

static bool leaves(void *context, uint32_t node) {
  struct forget *f = context;
  unlist(f, node);
  return cache_add_candidate(&f->cache, node);
}

static void matched(void *context, uint64_t ref) {
  struct forget *f = context;
  cache_count(&f->cache, ref);
}

static void close_method(struct forget *f) {
  struct budget *budget = f->cache.config.budget;
  heap_free(&f->later);
  node_list_free(&f->roots);
  node_list_free(&f->closed);
  if (f->position.budget != NULL)
    segments_free(&f->position);
  cache_end(&f->cache);
  budget_free(budget, BUDGET_STORE, f, sizeof *f);
}

static struct forget *open_method(const struct forget_config *config) {
  struct budget *budget = config->budget;
  struct forget *f = budget_alloc(budget, BUDGET_STORE, sizeof *f);
  if (f == NULL)
    return NULL;
  f->later.budget = budget;
  f->roots.budget = budget;
  f->closed.budget = budget;
  segments_init(&f->position, budget, BUDGET_OPEN, sizeof(uint32_t), 1024);
  if (!cache_begin(&f->cache, config)) {
    close_method(f);
    return NULL;
  }
  config->tree->hooks =
      (struct tdtree_hooks){.context = f,
                            .matched = config->strategy->counter_bits > 0 ? matched : NULL,
                            .closed = closed,
                            .leaves = leaves};
  return f;
}

/* A new node is expanded in the current class, or else waits in the heap or, after a regress
 * event, for the next round. Initial states wait for resume(). */
static bool added(struct forget *f, uint32_t node, uint32_t pred, const uint8_t *row,
                  uint32_t length, bool *later) {
  uint64_t key = measure_of(f->cache.config.progress, row, length);
  *later = true;
  if (pred == TDTREE_NONE || key > f->now)
    return heap_add(&f->later, key, node);
  if (key == f->now) {
    *later = false;
    f->members++;
    f->widest = MAX_OF(f->widest, f->members);
    return true;
  }
  tdtree_at(f->cache.config.tree, node)->flags |= TDTREE_PERSISTENT;
  f->persistent++;
  return node_list_add(&f->roots, node);
}

/* Deletes the closed states of the current class: those still in the tree, and all candidates.
 */
static void end_class(struct forget *f) {
  struct tdtree *tree = f->cache.config.tree;
  for (uint64_t i = 0; i < f->closed.n; i++) {
    struct tdtree_node *at = tdtree_at(tree, f->closed.at[i]);
    at->flags &= (uint8_t)~TDTREE_LISTED;
    if (at->flags & TDTREE_PERSISTENT)
      continue;
    uint64_t ref = tdtree_unpin(tree, f->closed.at[i]);
    if (ref != STORE_NONE)
      cache_forget(&f->cache, ref);
  }
  f->closed.n = 0;
  cache_evict(&f->cache, UINT64_MAX);
  f->members = 0;
}

/* Puts the persistent states that the last round found into the heap. */
static bool begin_round(struct forget *f) {
  const struct forget_config *config = &f->cache.config;
  for (uint64_t i = 0; i < f->roots.n; i++) {
    uint32_t node = f->roots.at[i];
    uint32_t length = tdtree_state(config->tree, node, f->cache.row);
    if (!heap_add(&f->later, measure_of(config->progress, f->cache.row, length), node))
      return false;
  }
  f->rounds += f->roots.n > 0 ? 1 : 0;
  f->roots.n = 0;
  return true;
}

static enum forget_resumed resume(struct forget *f, bool (*add)(void *, uint32_t),
                                  void *context) {
  end_class(f);
  /* The first call starts the first round, from the initial states. */
  f->rounds += f->began ? 0 : 1;
  f->began = true;
  if (f->later.n == 0 && !begin_round(f))
    return FORGET_NO_MEMORY;
  if (f->later.n == 0)
    return FORGET_DONE;
  f->now = heap_first(&f->later).key;
  for (; f->later.n > 0 && heap_first(&f->later).key == f->now; f->members++) {
    uint32_t node = heap_first(&f->later).node;
    heap_take(&f->later);
    if (!add(context, node))
      return FORGET_NO_MEMORY;
  }
  f->widest = MAX_OF(f->members, f->widest);
  return FORGET_MORE;
}

/* All candidates are in the current class, since those of earlier ones were deleted. */
static uint64_t evict(struct forget *f, uint64_t n) {
  uint64_t dropped = cache_evict(&f->cache, n);
  f->members -= MIN_OF(dropped, f->members);
  return dropped;
}

/* `position` is not saved; loading rebuilds it. */
static bool serialize(struct forget *f, struct sink *sink) {
  sink_section(sink, "sweep-line");
  uint64_t *const number[] = {&f->now, &f->members, &f->persistent, &f->widest, &f->rounds};
  for (uint32_t i = 0; i < COUNT_OF(number); i++)
    sink_pass(sink, number[i], sizeof *number[i]);
  sink_pass(sink, &f->began, sizeof f->began);
  if (!cache_serialize(&f->cache, sink) || !heap_serialize(&f->later, sink) ||
      !node_list_serialize(&f->roots, sink) || !node_list_serialize(&f->closed, sink))
    return false;
  for (uint64_t i = 0; i < f->closed.n && sink_is_reading(sink); i++) {
    if (segments_reserve(&f->position, f->closed.at[i]) == NULL)
      return false;
    *position_of(f, f->closed.at[i]) = (uint32_t)i;
  }
  return true;
}

static uint32_t bits(const struct ts_shape *, const struct search_options *options) {
  return options->forget.strategy->counter_bits;
}

static void report(const struct forget *f, struct search_stats *stats) {
  stats->sweep.is_used = true;
  stats->sweep.persistent = f->persistent;
  stats->sweep.widest_class = f->widest;
  stats->sweep.rounds = f->rounds;
}

const struct forget_kind forget_sweep_line = {
    .name = "sweep-line",
    .summary = "sweep-line method: delete states whose progress measure (--progress) is below "
               "that of every unexpanded state",
    .traits = FORGET_CLASSES | FORGET_EVICTS,
    .bits = bits,
    .open = open_method,
    .close = close_method,
    .added = added,
    .drop = evict,
    .serialize = serialize,
    .resume = resume,
    .report = report,
};
