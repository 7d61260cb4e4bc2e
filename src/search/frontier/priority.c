/* priority.c - orders that expand the open state with the lowest key first.
 *
 * A measured or random key is fixed when the state is discovered; these keys go into a heap,
 * where ties go to the older state. Pseudo-root gains change while a state waits, and go into a
 * bucket queue. Each state is fully expanded before the next, and its successors form one
 * batch.
 */
#include "search/frontier/priority.h"

#include "search/measure/measure.h"
#include "search/nodes/buckets.h"
#include "search/nodes/heap.h"

#include "base/bits.h"

struct frontier {
  struct frontier_config config;
  struct rows rows;
  struct heap heap;
  struct buckets buckets; /* replaces the heap for PRIORITY_GAIN */
  uint32_t node;          /* being expanded, or TDTREE_NONE */
  bool done;              /* all of its events were fired */
  struct ts_event cursor; /* otherwise the first unfired event */
  bool root_done;
  uint8_t *row;
  uint64_t random; /* state of the generator */
  enum priority_key keys;
};

void priority_close(struct frontier *f) {
  struct budget *budget = f->config.budget;
  rows_close(&f->rows, budget);
  heap_free(&f->heap);
  buckets_free(&f->buckets);
  budget_free(budget, BUDGET_OPEN, f->row, ts_stride(f->config.shape));
  budget_free(budget, BUDGET_OPEN, f, sizeof *f);
}

struct frontier *priority_open(const struct frontier_config *config, enum priority_key keys) {
  struct frontier *f = budget_alloc(config->budget, BUDGET_OPEN, sizeof *f);
  if (f == NULL)
    return NULL;
  f->config = *config;
  f->random = config->seed;
  f->keys = keys;
  f->heap.budget = config->budget;
  buckets_init(&f->buckets, config->budget);
  f->node = TDTREE_NONE;
  f->row = budget_alloc(config->budget, BUDGET_OPEN, ts_stride(config->shape));
  if (f->row != NULL && frontier_rows_open(&f->rows, config, rows_max_events(config->shape)))
    return f;
  priority_close(f);
  return NULL;
}

bool priority_ready(struct frontier *f, bool, struct open_range *range) {
  *range = (struct open_range){
      .rows = &f->rows, .from = 0, .to = f->rows.batch.n, .request = OPEN_PUT};
  return f->rows.batch.n > 0;
}

static uint64_t n_open(const struct frontier *f) {
  return f->keys == PRIORITY_GAIN ? f->buckets.n : f->heap.n;
}

static bool add(struct frontier *f, uint32_t node, const uint8_t *row, uint32_t length) {
  switch (f->keys) {
  case PRIORITY_MEASURED:
    return heap_add(&f->heap, measure_of(f->config.measure, row, length), node);
  case PRIORITY_RANDOM:
    return heap_add(&f->heap, bits_next_random(&f->random), node);
  case PRIORITY_GAIN:
    return buckets_add(&f->buckets, node);
  }
  return false;
}

static uint32_t take(struct frontier *f) {
  if (f->keys == PRIORITY_GAIN)
    return buckets_take(&f->buckets);
  uint32_t node = heap_first(&f->heap).node;
  heap_take(&f->heap);
  return node;
}

/* Queues a node and updates the peak statistics. */
static bool enter(struct frontier *f, uint32_t node, const uint8_t *row, uint32_t length) {
  struct search_stats *stats = f->config.stats;
  uint64_t depth = tdtree_at(f->config.tree, node)->depth;
  if (!add(f, node, row, length))
    return false;
  stats->peak.open = MAX_OF(stats->peak.open, n_open(f));
  stats->depth = MAX_OF(stats->depth, depth);
  return true;
}

/* Marks the node being expanded as finished, so that it may leave the tree. */
static bool close_current(struct frontier *f) {
  uint32_t node = f->node;
  f->node = TDTREE_NONE;
  return node == TDTREE_NONE || tdtree_close_nodes(f->config.tree, &node, 1);
}

bool priority_settled(struct frontier *f, const struct open_range *range) {
  struct rows *rows = range->rows;
  const struct ts_batch *batch = &rows->batch;
  bool fine = true;
  for (uint32_t i = range->from; i < range->to && fine; i++)
    if (rows->answer[i] == STORE_NEW)
      fine = enter(f, tdtree_node(rows->number[i]), batch->rows + i * batch->stride,
                   batch->edge[i].length);
  if (range->to < rows->batch.n)
    return fine;
  rows->batch.n = 0;
  return (!f->done || close_current(f)) && fine;
}

bool priority_next(struct frontier *f, struct open *open) {
  open_clear(open, &f->rows);
  open->cursor = f->cursor;
  if (!f->root_done) {
    frontier_open_root(open, f->cursor);
    return true;
  }
  if (f->node == TDTREE_NONE) {
    if (n_open(f) == 0)
      return false;
    f->node = take(f);
  }
  frontier_open_node(f->config.tree, f->node, f->row, open);
  return true;
}

bool priority_push(struct frontier *f, const struct open *open, uint32_t, bool done) {
  uint32_t n = f->rows.batch.n;
  f->done = done;
  f->cursor = done ? (struct ts_event){0, 0} : open->cursor;
  if (open->number == STORE_NONE)
    f->root_done = done;
  return n > 0 || !done || close_current(f);
}

bool priority_add(struct frontier *f, uint32_t node) {
  uint32_t length = tdtree_state(f->config.tree, node, f->row);
  return enter(f, node, f->row, length);
}

/* The lowest key comes first, so a key is the negated gain. */
void priority_add_gain(struct frontier *f, uint32_t node, int32_t more) {
  buckets_move(&f->buckets, node, -more);
}

bool priority_can_save(const struct frontier *f) {
  return f->root_done && f->rows.batch.n == 0 && f->node == TDTREE_NONE;
}

bool priority_serialize(struct frontier *f, struct sink *sink) {
  sink_pass(sink, &f->random, sizeof f->random);
  f->root_done = true;
  return f->keys == PRIORITY_GAIN ? buckets_serialize(&f->buckets, sink)
                                  : heap_serialize(&f->heap, sink);
}

void priority_report(const struct frontier *f, struct search_stats *stats) {
  stats->open = n_open(f);
  stats->level.known = false;
}
