/* levels.c - a stack of levels, for the orders between breadth-first and depth-first.
 *
 * A level here is a group of open states at one depth, each held as its node.
 *
 * After Evangelista and Kristensen, "Search-order independent state caching", section
 * 5.1. The states of the top level are expanded in sequence, and their new successors fill the
 * next level. That one becomes the top when it is full or the current level is finished. If a
 * finished level has no next one, the search returns to the level below, whose first state may
 * be partly expanded. The width of the levels determines the order (bbfs.c, alt.c).
 *
 * All levels share one array of nodes, which ends with the level being filled. A finished level
 * is overwritten by the next one.
 *
 * Rows are gathered across states only while all of them are sure to fit in the next level, so
 * only those of the last state fired can overflow it. Overflowing rows are skipped as long as
 * their states are already stored. From the first new one on they are dropped, and fired again
 * when the search returns to the level. Unlike in dfs.c, no rows need to be kept on the stack,
 * and a state is closed as soon as its last new successor has been found.
 */
#include "search/frontier/levels.h"

#include "search/nodes/node_list.h"
#include "store/arrays/save.h"

#include "ts/hash.h"

#include "base/array.h"
#include "base/prefetch.h"

/* An event beyond all others. */
#define EVERYTHING ((struct ts_event){TS_NONE, TS_NONE})

struct level {
  uint64_t begin, head;          /* first item; first unfinished item */
  struct ts_event cursor, noted; /* belong to the item at `head`; see struct open */
};

/* `items` is the array of all levels' nodes, and `open` counts those that are not closed yet.
 * hot_length and hot_raw are the length and the unfinished hash of the state in `row`. */
struct frontier {
  struct frontier_config config;
  struct rows rows;
  uint32_t batch_size;
  uint32_t looked_up; /* rows answered so far */
  bool skipping;      /* the next level is full; stored rows up to skip_end are skipped */
  uint32_t skip_end;
  struct node_list items;
  struct level *level;
  uint64_t n_levels, capacity;
  uint64_t next_begin; /* start of the level being filled, and end of the top one */
  uint64_t fired;      /* the next item to fire */
  bool partial;        /* the item `fired` was fired only up to part_end */
  struct ts_event part_end;
  bool root_done;
  struct ts_event root_cursor;
  levels_width *width; /* NULL: unbounded */
  uint8_t *row;
  uint32_t hot; /* the node whose state is in `row`, or TDTREE_NONE */
  uint32_t hot_length;
  uint64_t hot_raw;
  uint64_t open;
};

void levels_close(struct frontier *f) {
  struct budget *budget = f->config.budget;
  rows_close(&f->rows, budget);
  node_list_free(&f->items);
  array_free(budget, BUDGET_OPEN, f->level, f->capacity * sizeof *f->level);
  budget_free(budget, BUDGET_OPEN, f->row, ts_stride(f->config.shape));
  budget_free(budget, BUDGET_OPEN, f, sizeof *f);
}

struct frontier *levels_open(const struct frontier_config *config, levels_width *width) {
  struct frontier *f = budget_alloc(config->budget, BUDGET_OPEN, sizeof *f);
  if (f == NULL)
    return NULL;
  f->config = *config;
  f->width = width;
  f->root_done = config->skips_root;
  f->items.budget = config->budget;
  f->hot = TDTREE_NONE;
  f->batch_size = rows_batch_size(config->shape);
  f->row = budget_alloc(config->budget, BUDGET_OPEN, ts_stride(config->shape));
  if (f->row != NULL &&
      frontier_rows_open(&f->rows, config, f->batch_size + rows_max_events(config->shape)))
    return f;
  levels_close(f);
  return NULL;
}

static inline struct level *top(const struct frontier *f) {
  return &f->level[f->n_levels - 1];
}

/* How many more states fit in the level being filled. */
static uint64_t next_level_space(const struct frontier *f) {
  if (f->n_levels == 0 || f->width == NULL)
    return UINT64_MAX;
  uint32_t node = f->items.at[top(f)->head];
  uint64_t width = f->width(f->config.parameter, tdtree_at(f->config.tree, node)->depth);
  return width - (f->items.n - f->next_begin);
}

/* True if another state may be fired into the batch before its rows are looked up. */
static bool can_fire(const struct frontier *f) {
  if (f->partial || (!f->root_done && f->rows.batch.n > 0))
    return false;
  return f->n_levels > 0 && f->fired < f->next_begin && next_level_space(f) > f->rows.batch.n;
}

/* Offers rows for look-up: as many as fit in the next level are inserted (OPEN_PUT). The rest
 * are only looked up, in chunks, as far as the first new state (OPEN_SKIP_OLD). */
bool levels_ready(struct frontier *f, bool flush, struct open_range *range) {
  enum { CHUNK = 16 };
  uint32_t n = f->rows.batch.n;
  if (f->skipping) {
    f->skip_end = n - f->looked_up < CHUNK ? n : f->looked_up + CHUNK;
    *range = (struct open_range){
        .rows = &f->rows, .from = f->looked_up, .to = f->skip_end, .request = OPEN_SKIP_OLD};
    return true;
  }
  if (n == 0 || (n < f->batch_size && !flush && can_fire(f)))
    return false;
  uint64_t space = next_level_space(f), left = n - f->looked_up;
  uint32_t to = space < left ? f->looked_up + (uint32_t)space : n;
  *range = (struct open_range){
      .rows = &f->rows, .from = f->looked_up, .to = to, .request = OPEN_PUT};
  return true;
}

/* Reserves space for one more level, so that enter_level() cannot fail. */
static bool reserve_level(struct frontier *f) {
  if (f->n_levels < f->capacity)
    return true;
  struct level *level =
      array_grow(f->config.budget, BUDGET_OPEN, f->level, &f->capacity, sizeof *level);
  if (level == NULL)
    return false;
  f->level = level;
  return true;
}

/* The level being filled becomes the top. */
static void enter_level(struct frontier *f) {
  uint64_t begin = f->next_begin;
  struct node_list *items = &f->items;
  if (f->n_levels > 0 && top(f)->head == f->next_begin) {
    begin = top(f)->begin;
    memmove(items->at + begin, items->at + f->next_begin,
            (items->n - f->next_begin) * sizeof *items->at);
    items->n -= f->next_begin - begin;
    f->n_levels--;
  }
  f->level[f->n_levels++] = (struct level){.begin = begin, .head = begin};
  f->next_begin = items->n;
  f->fired = begin;
  f->config.stats->peak.stack = MAX_OF(f->config.stats->peak.stack, f->n_levels);
}

/* Pops the top level, which is finished and has no open successors. */
static void leave_level(struct frontier *f) {
  f->next_begin = top(f)->begin;
  f->items.n = f->next_begin;
  f->n_levels--;
  f->fired = f->n_levels > 0 ? top(f)->head : 0;
}

/* Adds an open node to the level being filled. */
static bool append(struct frontier *f, uint32_t node) {
  struct search_stats *stats = f->config.stats;
  uint64_t depth = tdtree_at(f->config.tree, node)->depth;
  if (!reserve_level(f) || !node_list_add(&f->items, node))
    return false;
  f->open++;
  stats->peak.open = MAX_OF(stats->peak.open, f->open);
  stats->depth = MAX_OF(stats->depth, depth);
  return true;
}

/* Closes the top level's states before `end`, which becomes its head. */
static bool close_until(struct frontier *f, uint64_t end) {
  struct level *level = top(f);
  uint64_t n = end - level->head;
  if (n == 0)
    return true;
  bool fine = tdtree_close_nodes(f->config.tree, f->items.at + level->head, n);
  f->open -= n;
  level->head = end;
  level->cursor = (struct ts_event){0, 0};
  level->noted = (struct ts_event){0, 0};
  return fine;
}

/* The rows from `from` on do not fit. All come from the last state fired, so its cursor is
 * rewound to the first of them. */
static bool put_back(struct frontier *f, uint32_t from) {
  struct ts_event cursor = f->rows.batch.edge[from].event;
  struct ts_event noted = f->partial ? f->part_end : EVERYTHING;
  uint64_t last = f->partial ? f->fired : f->fired - 1;
  bool fine = close_until(f, last);
  struct level *level = top(f);
  level->cursor = cursor;
  if (open_before(level->noted, noted))
    level->noted = noted;
  f->fired = last;
  return fine;
}

/* Ends a batch: the rows before `done` were handled, and the others did not fit. */
static bool finish(struct frontier *f, uint32_t done) {
  uint32_t n = f->rows.batch.n;
  bool fine = true, full = f->n_levels > 0 && next_level_space(f) == 0;
  if (done < n)
    fine = put_back(f, done);
  else if (f->n_levels > 0)
    fine = close_until(f, f->fired);
  if (f->partial && done == n)
    top(f)->cursor = f->part_end;
  f->partial = false;
  f->skipping = false;
  f->rows.batch.n = 0;
  f->looked_up = 0;
  if (full)
    enter_level(f);
  return fine;
}

/* Keeps the state of row i, the next to be expanded, to save fetching it from the store. */
static void keep_hot(struct frontier *f, uint32_t i) {
  const struct rows *rows = &f->rows;
  f->hot = tdtree_node(rows->number[i]);
  f->hot_length = rows->batch.edge[i].length;
  f->hot_raw = rows->raw[i];
  memcpy(f->row, rows_at(rows, i), rows->batch.stride);
}

/* Takes the store's answers: appends the new states to the next level, and ends the batch
 * unless overflowing rows remain to be skipped. */
bool levels_settled(struct frontier *f, const struct open_range *range) {
  struct rows *rows = range->rows;
  uint32_t n = rows->batch.n;
  bool fine = true;
  f->looked_up = range->to;
  if (range->request == OPEN_SKIP_OLD)
    return range->to == f->skip_end && range->to < n ? true : finish(f, range->to);
  for (uint32_t i = range->from; i < range->to && fine; i++)
    if (rows->answer[i] == STORE_NEW)
      fine = append(f, tdtree_node(rows->number[i]));
  bool full = f->n_levels > 0 && next_level_space(f) == 0;
  if (!fine || (range->to < n && !full))
    return fine;
  f->hot = TDTREE_NONE;
  if (range->to > range->from && rows->answer[range->to - 1] == STORE_NEW && full &&
      f->items.n - f->next_begin == 1)
    keep_hot(f, range->to - 1);
  f->skipping = range->to < n;
  return f->skipping || finish(f, n);
}

/* Nodes are recycled, so those of a wide level are scattered. Prefetches an upcoming one. */
static inline void prefetch_node(const struct frontier *f) {
  enum { AHEAD = 8 };
  if (f->fired + AHEAD < f->next_begin)
    prefetch_write(tdtree_at(f->config.tree, f->items.at[f->fired + AHEAD]));
}

/* Moves to the next or the previous level if the top one is finished. */
bool levels_next(struct frontier *f, struct open *open) {
  open_clear(open, &f->rows);
  if (!f->root_done) {
    frontier_open_root(open, f->root_cursor);
    return true;
  }
  while (f->n_levels == 0 || f->fired == f->next_begin) {
    if (f->items.n > f->next_begin)
      enter_level(f);
    else if (f->n_levels > 0)
      leave_level(f);
    else
      return false;
  }
  prefetch_node(f);
  uint32_t node = f->items.at[f->fired];
  if (f->fired == top(f)->head) {
    open->cursor = top(f)->cursor;
    open->noted = top(f)->noted;
  }
  if (f->hot == node) {
    frontier_describe_node(f->config.tree, node, open);
    open->row = f->row;
    open->length = f->hot_length;
    open->raw = f->hot_raw;
    open->hashed = true;
  } else {
    frontier_open_node(f->config.tree, node, f->row, open);
  }
  f->hot = TDTREE_NONE;
  return true;
}

bool levels_push(struct frontier *f, const struct open *open, uint32_t, bool done) {
  uint32_t n = f->rows.batch.n;
  if (open->number == STORE_NONE) {
    f->root_done = done;
    f->root_cursor = open->cursor;
    return true;
  }
  f->partial = !done;
  f->part_end = open->cursor;
  if (!done) {
    if (n == 0) { /* the batch held only model errors */
      top(f)->cursor = open->cursor;
      f->partial = false;
    }
    return true;
  }
  f->fired++;
  return n > 0 || close_until(f, f->fired);
}

bool levels_add(struct frontier *f, uint32_t node) {
  return append(f, node);
}

bool levels_can_save(const struct frontier *f) {
  return f->root_done && f->rows.batch.n == 0 && !f->partial && !f->skipping;
}

bool levels_serialize(struct frontier *f, struct sink *sink) {
  void *level = f->level;
  uint64_t *const number[] = {&f->n_levels, &f->next_begin, &f->fired, &f->open};
  for (uint32_t i = 0; i < COUNT_OF(number); i++)
    sink_pass(sink, number[i], sizeof *number[i]);
  f->root_done = true;
  f->hot = TDTREE_NONE;
  if (!node_list_serialize(&f->items, sink))
    return false;
  if (!sink_is_reading(sink)) {
    array_save(sink, f->level, f->capacity, f->n_levels, sizeof *f->level);
    return true;
  }
  bool fine = array_load(sink, f->config.budget, BUDGET_OPEN, &level, &f->capacity, f->n_levels,
                         sizeof *f->level);
  f->level = level;
  return fine;
}

void levels_report(const struct frontier *f, struct search_stats *stats) {
  stats->open = f->open;
  stats->level.known = false;
  stats->level.back_edges_known = false;
}
