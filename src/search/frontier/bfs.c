/* bfs.c - breadth-first search: a queue of open states, divided into levels.
 *
 * States are numbered in order of insertion, so a level is a range of numbers. A store whose
 * refs are these numbers already is the queue; otherwise queue.h keeps the open states. Rows
 * are gathered across states to hide the latency of the store's index, but never across levels,
 * because the end of a level is known only when the previous one is fully expanded.
 *
 * If refs are state numbers, back-level edges are cheap to count: an edge is one exactly if its
 * target is below the end of the current level. Its length takes a binary search of the levels,
 * which is done only for targets that would beat the longest edge so far.
 *
 * With a tree of open states, states may be rediscovered or added from outside. Levels are then
 * only passes over the queue, and are not reported.
 */
#include "search/frontier/frontier.h"

#include "search/frontier/origins.h"
#include "search/frontier/queue.h"
#include "search/nodes/node_list.h"

#include "base/array.h"
#include "store/deferral.h"

struct frontier {
  struct frontier_config config;
  struct rows rows;
  uint32_t batch_size;      /* rows that fill a batch */
  struct queue queue, next; /* next: the queue being built during a migration */
  bool failed;              /* memory ran out while the queue was rewritten */
  uint8_t *row, *spare;     /* the state being expanded; scratch for rewriting */
  struct pack *pack;        /* only for the size of a packed state */
  struct open open;         /* the partly expanded state */
  bool root_done, partial;  /* partial: `open`, possibly the root, has events left */
  uint64_t expanded;        /* number of states expanded */
  uint64_t level_end;       /* the value of `expanded` that ends the level */
  uint64_t levels;
  uint64_t *first;              /* [level]: its first state */
  uint64_t capacity;            /* the capacity of `first` */
  uint64_t back_edges, longest; /* longest: the most levels that one goes back */
  uint64_t record_below;        /* an edge to a state below this beats `longest` */
  bool any_back_edge;
  struct origins origins; /* [open state]: its discovering action, for reductions */
  struct node_list done;  /* expanded nodes whose last rows are not yet answered */
};

static void bfs_close(struct frontier *f) {
  struct budget *budget = f->config.budget;
  rows_close(&f->rows, budget);
  queue_close(&f->queue);
  queue_close(&f->next);
  pack_close(f->pack);
  budget_free(budget, BUDGET_OPEN, f->row, ts_stride(f->config.shape));
  budget_free(budget, BUDGET_OPEN, f->spare, ts_stride(f->config.shape));
  array_free(budget, BUDGET_OPEN, f->first, f->capacity * sizeof *f->first);
  origins_free(&f->origins);
  node_list_free(&f->done);
  budget_free(budget, BUDGET_OPEN, f, sizeof *f);
}

/* True if the refs of open states are known, from their numbers or their nodes. */
static bool knows_parent_refs(const struct frontier *f) {
  return f->queue.keeps == QUEUE_NOTHING || f->queue.keeps == QUEUE_NODES;
}

static bool defers(const struct frontier *f) {
  return store_defers(f->config.store_kind);
}

/* After memory has run out: true if an allocation is worth retrying. */
static bool make_room(const struct frontier *f) {
  return f->config.spill != NULL && f->config.spill(f->config.context);
}

/* True if the store rebuilds states and must be told which ones are closed: shed() declares
 * that all before a given ref are. */
static bool sheds(const struct frontier *f) {
  return (f->config.store_kind->has & STORE_REBUILDS) && f->queue.keeps == QUEUE_NOTHING;
}

/* Rebuilding states is cheaper in large batches. */
static uint32_t batch_size_for(const struct frontier_config *config) {
  enum { MOST = 1024 };
  return config->store_kind->has & STORE_REBUILDS ? MOST : rows_batch_size(config->shape);
}

static struct frontier *bfs_open(const struct frontier_config *config) {
  struct budget *budget = config->budget;
  struct frontier *f = budget_alloc(budget, BUDGET_OPEN, sizeof *f);
  if (f == NULL)
    return NULL;
  f->config = *config;
  f->batch_size = batch_size_for(config);
  f->root_done = config->skips_root;
  f->done.budget = budget;
  f->next.budget = budget;
  f->row = budget_alloc(budget, BUDGET_OPEN, ts_stride(config->shape));
  f->spare = budget_alloc(budget, BUDGET_OPEN, ts_stride(config->shape));
  f->pack = pack_open(config->shape, budget);
  bool fine =
      queue_open(&f->queue, config) && f->row != NULL && f->spare != NULL && f->pack != NULL &&
      frontier_rows_open(&f->rows, config, f->batch_size + rows_max_events(config->shape));
  if (fine && config->needs_origins && f->queue.keeps != QUEUE_NODES && !defers(f))
    fine = origins_open(&f->origins, config->shape, budget);
  if (!fine) {
    bfs_close(f);
    return NULL;
  }
  f->rows.has_parents = config->uses_parents && knows_parent_refs(f);
  if (sheds(f))
    config->store_kind->shed(config->store, 0);
  return f;
}

/* Offers the gathered rows for look-up when the batch is full, the level is expanded, a state
 * needs the space for more successors, or the caller insists (`flush`). */
static bool bfs_ready(struct frontier *f, bool flush, struct open_range *range) {
  uint32_t n = f->rows.batch.n;
  if (n == 0 || !(n >= f->batch_size || f->expanded == f->level_end || f->partial || flush))
    return false;
  *range = (struct open_range){.rows = &f->rows, .from = 0, .to = n, .depth = f->levels};
  return true;
}

/* ---- levels ---- */

/* The level of a state, by binary search. */
static uint64_t level_of(const struct frontier *f, uint64_t number) {
  uint64_t low = 0, high = f->levels;
  while (high - low > 1) {
    uint64_t middle = low + (high - low) / 2;
    if (f->first[middle] <= number)
      low = middle;
    else
      high = middle;
  }
  return low;
}

/* Updates record_below after the level or the longest back-level edge has changed. */
static void set_record(struct frontier *f) {
  uint64_t level = f->levels - 1;
  if (!f->any_back_edge)
    f->record_below = f->level_end;
  else
    f->record_below = level < f->longest ? 0 : f->first[level - f->longest];
}

/* Makes the queued states the next level. False if memory ran out. */
static bool enter_level(struct frontier *f) {
  f->config.stats->level.begun++;
  if (f->queue.keeps == QUEUE_NODES) { /* levels are not reported */
    f->level_end = f->queue.tail;
    return true;
  }
  while (f->levels + 1 >= f->capacity) { /* one extra, for the end of the last level */
    uint64_t *first =
        array_grow(f->config.budget, BUDGET_OPEN, f->first, &f->capacity, sizeof *first);
    if (first != NULL)
      f->first = first;
    else if (!make_room(f))
      return false;
  }
  f->first[f->levels++] = f->expanded;
  f->level_end = f->queue.tail;
  set_record(f);
  return true;
}

/* Starts the next level if the current one is expanded and all rows are settled and resolved. A
 * parallel search (external_levels) starts levels itself, through next_level(). */
static bool advance(struct frontier *f) {
  if (f->rows.batch.n > 0 || f->partial || f->expanded != f->level_end ||
      f->queue.tail == f->expanded || f->config.external_levels)
    return true;
  if (defers(f) && f->config.store_kind->deferral->pending(f->config.store->store) > 0)
    return true;
  return enter_level(f);
}

/* Counts the back-level edges among the rows just settled. */
static void count_back_edges(struct frontier *f, const struct open_range *range) {
  const uint64_t *ref = range->rows->ref;
  uint64_t back = 0, least = UINT64_MAX, end = f->level_end;
  /* New states have refs beyond the level, so the answers need no test. */
  for (uint32_t i = range->from; i < range->to; i++) {
    back += ref[i] < end ? 1 : 0;
    least = MIN_OF(ref[i], least);
  }
  f->back_edges += back;
  if (least < f->record_below) {
    f->longest = f->levels - 1 - level_of(f, least);
    f->any_back_edge = true;
    set_record(f);
  }
}

/* ---- the queue ---- */

/* Queues an open node of the tree. The sweep-line also adds nodes from outside, and so does a
 * search that builds its tree midway and reopens the order without the root (skips_root). */
static bool bfs_add(struct frontier *f, uint32_t node) {
  struct search_stats *stats = f->config.stats;
  uint64_t depth = tdtree_at(f->config.tree, node)->depth;
  while (!queue_add(&f->queue, node, NULL, 0))
    if (!make_room(f))
      return false;
  uint64_t open = f->queue.tail - f->expanded + f->done.n;
  stats->depth = MAX_OF(stats->depth, depth);
  stats->peak.open = MAX_OF(stats->peak.open, open);
  return true;
}

static bool add_row(struct frontier *f, const struct rows *rows, uint32_t i) {
  while (!defers(f)) {
    if (queue_add(&f->queue, rows->ref[i], rows_at(rows, i), rows->batch.edge[i].length))
      return true;
    if (!make_room(f))
      return false;
  }
  queue_extend(&f->queue, f->queue.tail + 1);
  return true;
}

static bool bfs_spill(struct frontier *f, struct disk *disk) {
  return queue_spill(&f->queue, disk);
}

/* Adds the new states among the rows. The store's answer is 1 for a new state and 0 for an old
 * one. */
static bool enqueue(struct frontier *f, const struct open_range *range) {
  const struct rows *rows = range->rows;
  uint64_t fresh = 0;
  if (f->queue.keeps == QUEUE_NOTHING) {
    for (uint32_t i = range->from; i < range->to; i++)
      fresh += rows->answer[i];
    queue_extend(&f->queue, f->queue.tail + fresh);
    return true;
  }
  bool nodes = f->queue.keeps == QUEUE_NODES;
  for (uint32_t i = range->from; i < range->to; i++)
    if (rows->answer[i] == STORE_NEW) {
      if (nodes ? !bfs_add(f, tdtree_node(rows->number[i])) : !add_row(f, rows, i))
        return false;
    }
  return true;
}

/* Closes the expanded nodes, once all their rows are answered. */
static bool close_done(struct frontier *f) {
  bool fine = f->done.n == 0 || tdtree_close_nodes(f->config.tree, f->done.at, f->done.n);
  f->done.n = 0;
  return fine;
}

static bool bfs_settled(struct frontier *f, const struct open_range *range) {
  while (f->origins.at != NULL && !origins_add(&f->origins, range, f->expanded))
    if (!make_room(f))
      return false;
  if (f->queue.keeps == QUEUE_NOTHING)
    count_back_edges(f, range);
  bool fine = enqueue(f, range);
  if ((range->rows == &f->rows ? range->to : 0) < f->rows.batch.n)
    return fine; /* more rows follow, or a limit was hit */
  f->rows.batch.n = 0;
  if (sheds(f))
    f->config.store_kind->shed(f->config.store, f->queue.head);
  uint64_t waiting = f->queue.tail - f->expanded; /* without a tree, only these are open */
  f->config.stats->peak.open = MAX_OF(f->config.stats->peak.open, waiting);
  return close_done(f) && fine && advance(f);
}

/* Hands out the state to expand: a partly expanded one, the root, or the head of the queue. */
static bool bfs_next(struct frontier *f, struct open *open) {
  if (f->partial) {
    *open = f->open;
    return true;
  }
  open_clear(open, &f->rows);
  if (!f->root_done) {
    frontier_open_root(open, open->cursor);
    return true;
  }
  if (f->expanded == f->level_end && f->queue.keeps == QUEUE_NODES)
    enter_level(f); /* the nodes that were added from outside */
  if (f->expanded == f->level_end || !queue_prepare(&f->queue))
    return false;
  open->depth = f->levels - 1; /* a node's own depth overrides this */
  if (defers(f)) {
    open->number = f->queue.head++;
    open->row = f->row;
    return f->config.store_kind->deferral->take(f->config.store->store, f->row, &open->length,
                                                &open->revisits);
  }
  queue_take(&f->queue, f->row, open);
  if (f->origins.at != NULL)
    origins_of(&f->origins, open->number, open);
  return true;
}

static bool bfs_push(struct frontier *f, const struct open *open, uint32_t, bool done) {
  f->partial = !done;
  if (!done) {
    f->open = *open;
    return true;
  }
  if (open->number == STORE_NONE) {
    f->root_done = true;
    return advance(f);
  }
  f->expanded++;
  if (f->queue.keeps == QUEUE_NODES && !node_list_add(&f->done, tdtree_node(open->number)))
    return false;
  return (f->rows.batch.n > 0 || close_done(f)) && advance(f);
}

static bool bfs_idle(const struct frontier *f, uint64_t *first) {
  *first = f->expanded;
  return f->root_done && f->rows.batch.n == 0 && !f->partial;
}

static uint64_t bfs_first_open(const struct frontier *f) {
  return f->queue.keeps == QUEUE_NOTHING ? f->queue.head : STORE_NONE;
}

/* ---- migration: the states move to a more compact store when memory is short ---- */

/* True if the queue must switch from refs to packed states, because `to` has no usable refs.
 * Only releases up to 2.0.0 began such a migration, so it is being reopened, with an empty
 * queue. */
static bool becomes_packed(const struct frontier *f, const struct store_kind *to) {
  return f->queue.keeps == QUEUE_REFS && (to->has & (STORE_HANDLES | STORE_DEFERS)) == 0;
}

static bool bfs_begin_migration(struct frontier *f, const struct store_kind *to) {
  const struct frontier_config *c = &f->config;
  if (f->queue.keeps == QUEUE_STATES)
    return true; /* packed states do not depend on the store */
  if (f->queue.keeps == QUEUE_REFS && !becomes_packed(f, to))
    return false;
  if (!queue_open_for(&f->next, to, c->shape, c->budget))
    return false;
  f->next.head = f->queue.head;
  f->next.tail = f->queue.head;
  f->next.file.disk = f->queue.file.disk;
  assert(f->queue.keeps != QUEUE_REFS || queue_is_empty(&f->queue));
  return true;
}

/* If the queue was only a range of numbers, adds each migrated open state to the new one. */
static bool bfs_state_migrated(struct frontier *f, uint64_t old_ref, uint64_t ref,
                               const uint8_t *row, uint32_t length) {
  if (f->failed)
    return false;
  if (f->queue.keeps != QUEUE_NOTHING || old_ref < f->queue.head || old_ref >= f->queue.tail)
    return true;
  return queue_add(&f->next, ref, row, length);
}

static bool bfs_end_migration(struct frontier *f, const struct store_kind *kind,
                              struct store_work *store) {
  f->config.store_kind = kind;
  f->config.store = store;
  if (f->queue.keeps != QUEUE_STATES) {
    queue_close(&f->queue);
    f->queue = f->next;
    queue_set_store(&f->queue, store);
    f->next = (struct queue){.budget = f->config.budget};
  }
  f->rows.has_parents = false;
  return !f->failed;
}

static bool bfs_hand_over(struct frontier *f, const struct frontier_handover *to,
                          uint64_t *next) {
  const struct queue in_store = {.keeps = QUEUE_IN_STORE,
                                 .head = f->queue.head,
                                 .tail = f->queue.tail,
                                 .budget = f->config.budget};
  struct queue *from = to->partial != NULL ? &f->next : &f->queue;
  struct open open;
  bool fine = true;
  assert(from->file.disk == NULL);
  queue_set_store(&f->next, to->partial);
  origins_free(&f->origins);
  f->origins = (struct origins){.budget = f->config.budget};
  while (fine && from->keeps != QUEUE_NOTHING && !queue_is_empty(from)) {
    queue_take(from, f->spare, &open);
    fine = to->take(to->context, f->spare, open.length);
  }
  *next = from->head;
  queue_close(&f->queue);
  queue_close(&f->next);
  f->queue = in_store;
  f->config.store_kind = to->kind;
  f->config.store = to->store;
  f->rows.has_parents = false;
  return fine;
}

/* ---- checkpoints and statistics ---- */

static bool bfs_can_save(const struct frontier *f) {
  return f->root_done && f->rows.batch.n == 0 && !f->partial && f->done.n == 0;
}

static bool serialize_levels(struct frontier *f, struct sink *sink) {
  uint64_t capacity = f->capacity;
  sink_pass(sink, &capacity, sizeof capacity);
  if (sink_is_reading(sink) && f->levels >= capacity && f->levels > 0)
    sink_refuse(sink, "has more levels than there is room for");
  if (sink_is_reading(sink) && capacity > 0) {
    if (!sink_is_ok(sink) || capacity > SAVE_MAX_COUNT)
      return false;
    f->first =
        array_resize(f->config.budget, BUDGET_OPEN, NULL, 0, capacity * sizeof *f->first);
    if (f->first == NULL)
      return false;
    f->capacity = capacity;
  }
  sink_pass(sink, f->first, f->levels * sizeof *f->first);
  return sink_is_ok(sink);
}

static bool bfs_serialize(struct frontier *f, struct sink *sink) {
  uint64_t *const number[] = {&f->expanded,   &f->level_end, &f->levels,
                              &f->back_edges, &f->longest,   &f->record_below};
  for (uint32_t i = 0; i < COUNT_OF(number); i++)
    sink_pass(sink, number[i], sizeof *number[i]);
  sink_pass(sink, &f->any_back_edge, sizeof f->any_back_edge);
  f->root_done = true;
  if (f->queue.keeps != QUEUE_NODES) /* older files lack this count */
    f->config.stats->level.begun = f->levels;
  if (!queue_serialize(&f->queue, f->config.shape, sink) || !serialize_levels(f, sink))
    return false;
  const bool is_migrating = f->next.item_bytes > 0;
  if (is_migrating && !queue_serialize(&f->next, f->config.shape, sink))
    return false;
  f->rows.has_parents = f->config.uses_parents && knows_parent_refs(f);
  return f->origins.at == NULL || origins_serialize(&f->origins, f->expanded, sink);
}

/* The states discovered, including those that were deleted since, and revisits. */
static uint64_t found_so_far(const struct frontier *f, const struct search_stats *stats) {
  return defers(f) ? f->queue.tail : stats->stored + stats->forgetting.states;
}

static void bfs_report(const struct frontier *f, struct search_stats *stats) {
  stats->open = f->queue.tail - f->expanded + f->done.n;
  stats->level.known = f->queue.keeps != QUEUE_NODES;
  stats->level.back_edges_known = f->queue.keeps == QUEUE_NOTHING;
  if (!stats->level.known)
    return;
  uint64_t found = found_so_far(f, stats);
  stats->level.n = f->levels + (found > f->level_end ? 1 : 0);
  stats->depth = stats->level.n == 0 ? 0 : stats->level.n - 1;
  uint64_t widest = 0;
  for (uint64_t i = 0; i < stats->level.n; i++) {
    uint64_t begin = i < f->levels ? f->first[i] : f->level_end;
    uint64_t end = i + 1 < f->levels    ? f->first[i + 1]
                   : i + 1 == f->levels ? f->level_end
                                        : found;
    widest = MAX_OF(end - begin, widest);
  }
  stats->level.widest = widest;
  if (f->levels >= 2) {
    stats->level.current = f->level_end - f->first[f->levels - 1];
    stats->level.previous = f->first[f->levels - 1] - f->first[f->levels - 2];
  }
  stats->level.back_edges = f->back_edges;
  stats->level.longest_back_edge = f->longest;
}

/* Turns `first` into the widths of the levels, in place. */
static uint64_t *bfs_widths(struct frontier *f, size_t *bytes) {
  uint64_t *width = f->first, found = found_so_far(f, f->config.stats);
  if (width == NULL || f->queue.keeps == QUEUE_NODES)
    return NULL;
  *bytes = f->capacity * sizeof *width;
  width[f->levels] = f->level_end;
  for (uint64_t i = 0; i < f->levels; i++)
    width[i] = width[i + 1] - width[i];
  width[f->levels] = found - f->level_end;
  f->first = NULL;
  f->capacity = 0;
  return width;
}

const struct frontier_kind frontier_bfs = {
    .name = "bfs",
    .summary = "breadth-first search: fastest, and finds shortest counterexamples",
    .strategy = "share/8+random",
    .traits = FRONTIER_SHORTEST | FRONTIER_GATHERS | FRONTIER_NUMBERED | FRONTIER_MIGRATES |
              FRONTIER_LEVELS,
    .open = bfs_open,
    .close = bfs_close,
    .ready = bfs_ready,
    .settled = bfs_settled,
    .next = bfs_next,
    .push = bfs_push,
    .add = bfs_add,
    .idle = bfs_idle,
    .first_open = bfs_first_open,
    .migrate = bfs_begin_migration,
    .migrated = bfs_state_migrated,
    .use = bfs_end_migration,
    .spill = bfs_spill,
    .hand_over = bfs_hand_over,
    .can_save = bfs_can_save,
    .serialize = bfs_serialize,
    .report = bfs_report,
    .next_level = enter_level,
    .widths = bfs_widths,
};
