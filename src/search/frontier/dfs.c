/* dfs.c - depth-first search in which the open states always form a path.
 *
 * The stack (search/stack/stack.h) holds the path and the pending successors of its states.
 * Successors are first only looked up, and those already stored are dropped. Each of the others
 * waits until the search has backtracked from its earlier siblings, and is inserted then,
 * unless it has been reached meanwhile. Inserting all successors at once would be faster, but
 * the stack would not be a path: the depth and the first error would differ, and neither the
 * stack proviso nor nested search would work.
 *
 * The first new successor, usually the only one, is entered at once and stays in its batch; two
 * batches alternate. Waiting siblings are taken off the stack and looked up again together,
 * because most are stored by then and remain so.
 *
 * One state has too few look-ups to hide the cache misses on their buckets and vectors, so the
 * engine fires ahead. From the hash tags alone, the store guesses which successor is the next
 * state. That state is fired, and the vectors are compared while the buckets of its own
 * successors are fetched. The guess is wrong only if two tags collide, and the speculative rows
 * are then discarded. Prefetching for waiting rows gains nothing until it is known that no
 * successor is new.
 *
 * With a tree of open states, a state is closed when its frame is popped, and open states may
 * be added from outside. Each of those starts on an empty stack.
 */
#include "search/frontier/frontier.h"

#include "search/nodes/node_list.h"
#include "search/stack/stack.h"

#include <assert.h>

/* An open state is handed out just after its members were written one by one. Vector loads
 * would stall on those stores. */
#ifndef __clang__
#pragma GCC optimize("no-tree-slp-vectorize")
#endif

enum { TAKEN = 16 }; /* waiting rows that are looked up at once */

/* What the search does next:
 *   LOOKUP     look up `range`; then ENTERED if a row was new, else BACKTRACK
 *   ENTERED    hand out the state just pushed; then EXPANDING
 *   EXPANDING  wait for its successors; then LOOKUP, or BACKTRACK if there are none
 *   BACKTRACK  pop finished frames; then LOOKUP if rows wait, EXPANDING if the top state has
 *              events left, or ENTERED for a state that was added from outside
 *   FAILED     memory ran out, which the next settled() reports */
enum phase { LOOKUP, ENTERED, EXPANDING, BACKTRACK, FAILED };

struct frontier {
  struct frontier_config config;
  struct stack stack;
  struct rows batches[2], taken; /* taken: rows taken off the stack */
  uint32_t next_batch;           /* index in `batches` for the next expansion */
  enum phase phase;
  struct open_range range; /* for LOOKUP */
  uint32_t likely;         /* the row of `range` that was fired ahead, or UINT32_MAX */
  struct open top;         /* the state to hand out next */
  uint32_t node;          /* the top frame's node; TDTREE_NONE for the root or without a tree */
  uint64_t base;          /* depth of the lowest frame; UINT64_MAX for the root */
  struct node_list added; /* open nodes added from outside */
  uint64_t n_started;     /* how many of them have been started */
};

static void dfs_close(struct frontier *f) {
  struct budget *budget = f->config.budget;
  stack_close(&f->stack);
  rows_close(&f->batches[0], budget);
  rows_close(&f->batches[1], budget);
  rows_close(&f->taken, budget);
  node_list_free(&f->added);
  budget_free(budget, BUDGET_OPEN, f, sizeof *f);
}

static void set_has_parents(struct frontier *f, bool has_parents) {
  f->batches[0].has_parents = has_parents;
  f->batches[1].has_parents = has_parents;
  f->taken.has_parents = has_parents;
}

/* The top state's number: its node if there is a tree, and otherwise OPEN_UNKNOWN; STORE_NONE
 * for the root. */
static uint64_t number_of_top(const struct frontier *f) {
  return f->node != TDTREE_NONE ? f->node : f->stack.frames == 1 ? STORE_NONE : OPEN_UNKNOWN;
}

/* The root's depth is UINT64_MAX, so the sum wraps to 0 for an initial state. */
static uint64_t depth_of_top(const struct frontier *f) {
  return f->base + f->stack.frames - 1;
}

/* The number of frames, not counting the root's. */
static uint64_t frames_of_states(const struct frontier *f) {
  bool root = f->base == UINT64_MAX && f->stack.frames > 0;
  return f->stack.frames - (root ? 1 : 0);
}

/* Pushes a frame for the state in f->top and makes it the next to expand. */
static bool enter(struct frontier *f, const struct ts_edge *edge, uint64_t ref) {
  struct search_stats *stats = f->config.stats;
  if (!stack_push(&f->stack, edge, f->top.row, ref))
    return false;
  f->phase = ENTERED;
  f->top.number = number_of_top(f);
  f->top.ref = ref;
  f->top.depth = depth_of_top(f);
  f->top.cursor = (struct ts_event){0, 0};
  f->top.by = edge->event;
  f->top.by_reduced = open_edge_is_reduced(edge);
  if (f->top.number == STORE_NONE)
    return true;
  uint64_t frames = frames_of_states(f), open = frames + f->added.n - f->n_started;
  stats->depth = MAX_OF(stats->depth, f->top.depth);
  stats->peak.open = MAX_OF(stats->peak.open, open);
  if (f->node != TDTREE_NONE && frames > stats->peak.stack)
    stats->peak.stack = frames;
  return true;
}

static struct frontier *dfs_open(const struct frontier_config *config) {
  struct budget *budget = config->budget;
  struct frontier *f = budget_alloc(budget, BUDGET_OPEN, sizeof *f);
  if (f == NULL)
    return NULL;
  struct stack_config stack = {.shape = config->shape,
                               .budget = budget,
                               .keeps_refs = config->uses_parents,
                               .reclaim = config->reclaim,
                               .context = config->context};
  uint32_t capacity = rows_max_events(config->shape);
  f->config = *config;
  f->node = TDTREE_NONE;
  f->base = UINT64_MAX;
  f->phase = BACKTRACK;
  f->added.budget = budget;
  bool fine = stack_open(&f->stack, &stack) &&
              frontier_rows_open(&f->batches[0], config, capacity) &&
              frontier_rows_open(&f->batches[1], config, capacity) &&
              frontier_rows_open(&f->taken, config, MIN_OF(capacity, TAKEN));
  set_has_parents(f, config->uses_parents);
  f->top.row = f->stack.row;
  if (fine && !config->skips_root)
    fine = enter(f, &(struct ts_edge){.event = {TS_NONE, 0}}, STORE_NONE);
  if (fine)
    return f;
  dfs_close(f);
  return NULL;
}

/* Schedules rows [from, n) for look-up. */
static void schedule_lookup(struct frontier *f, struct rows *rows, uint32_t from) {
  f->range = (struct open_range){.rows = rows,
                                 .from = from,
                                 .to = rows->batch.n,
                                 .request = OPEN_FIRST,
                                 .depth = depth_of_top(f) + 1};
  f->likely = UINT32_MAX;
  f->phase = from < rows->batch.n ? LOOKUP : BACKTRACK;
}

/* The top state, for the listener. Its row is NULL for the root, or if the vector was not kept.
 */
static struct open top_of(const struct frontier *f) {
  struct open top = {.number = number_of_top(f), .ref = stack_ref(&f->stack)};
  if (top.number != STORE_NONE && stack_has_state(&f->stack))
    top.row = stack_state(&f->stack, &top.length);
  return top;
}

static bool notify_left(const struct frontier *f) {
  const struct frontier_listener *listener = f->config.listener;
  const struct open top = top_of(f);
  return top.number == STORE_NONE || listener->left(listener->context, &top);
}

static bool notify_found(const struct frontier *f, const struct open_range *range) {
  const struct frontier_listener *listener = f->config.listener;
  const struct open top = top_of(f);
  return range->from == range->to || listener->found(listener->context, &top, range);
}

/* Pops the finished top frame and closes its node, if it has one. */
static bool leave(struct frontier *f) {
  uint32_t node = f->node;
  if (f->config.listener != NULL && !notify_left(f))
    return false;
  stack_pop(&f->stack);
  if (node == TDTREE_NONE)
    return true;
  f->node = f->stack.frames == 0 ? TDTREE_NONE : tdtree_parent(tdtree_at(f->config.tree, node));
  return tdtree_close_nodes(f->config.tree, &node, 1);
}

/* Takes waiting rows off the top of the stack and schedules them for look-up. */
static void take_waiting(struct frontier *f) {
  struct rows *rows = &f->taken;
  uint64_t number = number_of_top(f), ref = stack_ref(&f->stack);
  stack_take(&f->stack, rows);
  for (uint32_t i = 0; i < rows->batch.n; i++) {
    rows->pred[i] = number;
    rows->parent[i] = ref;
  }
  schedule_lookup(f, rows, 0);
}

/* Pushes the next state that was added from outside onto the empty stack. */
static bool begin_added(struct frontier *f) {
  struct open *top = &f->top;
  uint32_t node = f->added.at[f->n_started++];
  if (f->n_started == f->added.n) {
    f->added.n = 0;
    f->n_started = 0;
  }
  frontier_open_node(f->config.tree, node, f->taken.batch.rows, top);
  top->hashed = false;
  top->ahead = false;
  f->node = node;
  f->base = top->depth;
  const struct ts_edge edge = {
      .event = top->by, .length = top->length, .note = top->by_reduced ? OPEN_REDUCED : 0};
  return enter(f, &edge, STORE_NONE);
}

/* Pops finished frames until there is work to do. */
static __attribute__((noinline)) void backtrack(struct frontier *f) {
  enum stack_top top = STACK_FRAME;
  while (f->phase == BACKTRACK && (top = stack_top(&f->stack)) == STACK_FRAME)
    if (!leave(f))
      f->phase = FAILED;
  if (f->phase == BACKTRACK && top == STACK_WAITING)
    take_waiting(f);
  else if (f->phase == BACKTRACK && top == STACK_EMPTY && f->n_started < f->added.n &&
           !begin_added(f))
    f->phase = FAILED;
  if (f->phase == FAILED)
    f->range = (struct open_range){.rows = &f->taken, .from = 0, .to = 0, .request = OPEN_PUT};
}

static bool dfs_ready(struct frontier *f, bool, struct open_range *range) {
  if (f->phase == BACKTRACK)
    backtrack(f);
  if (f->phase != LOOKUP && f->phase != FAILED)
    return false;
  range->rows = f->range.rows;
  range->from = f->range.from;
  range->to = f->range.to;
  range->request = f->range.request;
  range->guessed = false;
  range->first = range->to;
  range->depth = f->range.depth;
  return true;
}

/* Fills f->top from row i, a successor of the top frame's state. */
static void set_top(struct frontier *f, const struct rows *rows, uint32_t i) {
  const struct ts_edge *edge = &rows->batch.edge[i];
  struct open *top = &f->top;
  top->number = OPEN_UNKNOWN;
  top->row = rows_at(rows, i);
  top->length = edge->length;
  top->raw = rows->raw[i];
  top->hashed = true;
  top->ahead = false;
  top->depth = depth_of_top(f) + 1;
  top->cursor = (struct ts_event){0, 0};
  top->by = edge->event;
  top->by_reduced = open_edge_is_reduced(edge);
}

static bool notify_and_enter(struct frontier *f, const struct rows *rows, uint32_t i) {
  const struct frontier_listener *listener = f->config.listener;
  const struct open top = top_of(f);
  bool keep = false;
  if (!listener->entered(listener->context, &top, rows, i, &keep) ||
      !enter(f, &rows->batch.edge[i], rows->ref[i]))
    return false;
  if (keep)
    stack_keep(&f->stack);
  return true;
}

/* The first new row of the range was inserted and is entered; the other new rows wait. */
static bool dfs_settled(struct frontier *f, const struct open_range *range) {
  struct rows *rows = range->rows;
  uint32_t first = range->first;
  if (f->phase == FAILED)
    return false;
  f->phase = BACKTRACK;
  if (f->config.listener != NULL && !notify_found(f, range))
    return false;
  for (uint32_t i = range->to; i-- > first + 1;)
    if (rows->answer[i] != STORE_OLD && !stack_wait(&f->stack, rows, i))
      return false;
  if (first >= range->to || rows->answer[first] != STORE_NEW)
    return true;
  if (first != f->likely)
    set_top(f, rows, first);
  f->top.ahead = first == f->likely;
  f->node = tdtree_node_if(f->config.tree, rows->number[first]);
  return f->config.listener != NULL ? notify_and_enter(f, rows, first)
                                    : enter(f, &rows->batch.edge[first], rows->ref[first]);
}

/* Hands out the state to expand: the one just entered, or the top one if it has events left. */
static bool dfs_next(struct frontier *f, struct open *open) {
  if (f->phase != ENTERED) {
    if (stack_top(&f->stack) != STACK_PARTIAL)
      return false;
    stack_resume(&f->stack, &f->top);
    f->top.number = number_of_top(f);
    f->top.ref = f->config.uses_parents ? stack_ref(&f->stack) : STORE_NONE;
    f->top.depth = depth_of_top(f);
    f->top.ahead = false;
  }
  f->phase = EXPANDING;
  f->top.into = &f->batches[f->next_batch];
  f->top.into->batch.n = 0;
  f->next_batch ^= 1;
  open_copy(open, &f->top);
  return true;
}

static bool dfs_push(struct frontier *f, const struct open *open, uint32_t from, bool done) {
  stack_take_cursor(&f->stack);
  if (!done && !stack_put_cursor(&f->stack, open->cursor))
    return false;
  schedule_lookup(f, open->into, from);
  return true;
}

static bool dfs_add(struct frontier *f, uint32_t node) {
  return node_list_add(&f->added, node);
}

static void dfs_likely(struct frontier *f, const struct open_range *range, uint32_t i,
                       struct open *open) {
  f->likely = i;
  set_top(f, range->rows, i);
  open_copy(open, &f->top);
  open->into = &f->batches[f->next_batch];
  open->into->batch.n = 0;
}

static uint32_t dfs_upcoming_hashes(const struct frontier *f,
                                    uint64_t hash[FRONTIER_PREFETCH_MAX]) {
  return stack_upcoming_hashes(&f->stack, hash, FRONTIER_PREFETCH_MAX);
}

static uint64_t dfs_path(const struct frontier *f, struct ts_event *event) {
  return stack_path(&f->stack, event);
}

/* The stack does not depend on the store, so a migration only invalidates the parents' refs. */

static bool dfs_begin_migration(struct frontier *, const struct store_kind *) {
  return true;
}

static bool dfs_state_migrated(struct frontier *, uint64_t, uint64_t, const uint8_t *,
                               uint32_t) {
  return true;
}

static bool dfs_end_migration(struct frontier *f, const struct store_kind *,
                              struct store_work *) {
  set_has_parents(f, false);
  return true;
}

/* The rows of the state fired last. */
static struct rows *last_rows(struct frontier *f) {
  return &f->batches[f->next_batch ^ 1];
}

/* Rows that await their look-up are saved too, since a descending search always has some. */
static bool dfs_can_save(const struct frontier *f) {
  return f->phase == BACKTRACK ||
         (f->phase == LOOKUP && f->range.rows == &f->batches[f->next_batch ^ 1]);
}

/* has_parents is saved because a migration clears it. */
static bool dfs_serialize(struct frontier *f, struct sink *sink) {
  bool has_parents = f->taken.has_parents;
  sink_pass(sink, &f->node, sizeof f->node);
  sink_pass(sink, &f->base, sizeof f->base);
  sink_pass(sink, &f->n_started, sizeof f->n_started);
  sink_pass(sink, &f->next_batch, sizeof f->next_batch);
  sink_pass(sink, &has_parents, sizeof has_parents);
  uint64_t has_lookup = f->phase == LOOKUP, from = f->range.from;
  sink_pass_count(sink, &has_lookup, 1);
  f->next_batch &= 1;
  f->phase = BACKTRACK;
  set_has_parents(f, has_parents);
  if (has_lookup != 0) {
    sink_pass_count(sink, &from, last_rows(f)->batch.capacity);
    rows_serialize(last_rows(f), sink);
    schedule_lookup(f, last_rows(f), (uint32_t)from);
  }
  return node_list_serialize(&f->added, sink) && stack_serialize(&f->stack, sink);
}

static void dfs_report(const struct frontier *f, struct search_stats *stats) {
  stats->open = frames_of_states(f) + f->added.n - f->n_started;
  stats->level.known = false;
}

const struct frontier_kind frontier_dfs = {
    .name = "dfs",
    .summary = "depth-first search: follows each path to its end before backtracking",
    .traits = FRONTIER_STACK | FRONTIER_PATH | FRONTIER_AHEAD | FRONTIER_MIGRATES,
    .open = dfs_open,
    .close = dfs_close,
    .ready = dfs_ready,
    .settled = dfs_settled,
    .next = dfs_next,
    .push = dfs_push,
    .add = dfs_add,
    .likely = dfs_likely,
    .soon = dfs_upcoming_hashes,
    .path = dfs_path,
    .migrate = dfs_begin_migration,
    .migrated = dfs_state_migrated,
    .use = dfs_end_migration,
    .can_save = dfs_can_save,
    .serialize = dfs_serialize,
    .report = dfs_report,
};
