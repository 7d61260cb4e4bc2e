/* pseudo_root.c - deletes a state once all its predecessors have been expanded, and scores open
 * states by the memory that expanding them frees.
 *
 * Parashkevov and Yantchev, "Space efficient reachability analysis through use of pseudo-root
 * states" (TACAS 1997), algorithm 2. When a state is stored, the model computes how many events
 * lead to it, and that is its counter. Each arriving event decrements the counter, and a closed
 * state is deleted at 0.
 *
 * The paper counts predecessor states, and this file counts events. Two events between the same
 * states are counted twice and subtracted in the same expansion, so a state is deleted at the
 * same moment, without a check for duplicates.
 *
 * Every state is visited once. By induction, each reachable predecessor is expanded once, so
 * each counted event arrives at most once. Until the last one the state is stored, and all of
 * them find it. Events from unreachable predecessors never arrive, which only keeps the state
 * stored. Events that a reduction skips are subtracted where possible (tree/unfired.c). If a
 * faulty model lets an uncounted event arrive, the state stays, too.
 *
 * A state's bits in the store are the flags of shortage.h, the counter and, for the order
 * best:pseudo-root, its node. The counter is as wide as the model's bound on predecessors
 * needs, or seven bits without a bound. If the count does not fit or was not computed, the
 * counter is saturated and the state stays. shortage.c handles a lack of memory.
 */
#include "search/forget/once.h"
#include "search/forget/shortage.h"
#include "search/frontier/frontier.h"

#include "base/bits.h"
#include "ts/events.h"

struct gain {
  const struct once *once;
  uint64_t full;          /* mask of a state's counter; the bits above it hold its node */
  uint32_t node;          /* the node of the state that was just closed */
  struct rows successors; /* the successors of `node` */
  struct rows neighbours; /* the predecessors or successors of one of `successors` */
};

/* After PATIENCE states in a row that one action discovered had too many predecessors, they are
 * counted for only one in SAMPLE_PERIOD. Actions share table entries modulo ACTIONS. */
enum { PATIENCE = 64, SAMPLE_PERIOD = 64, ACTIONS = 1024 };

struct forget {
  struct once once;
  struct shortage shortage;
  const struct ts *ts;
  uint64_t *initial; /* finished hashes of the initial states, if there are several; or NULL */
  uint64_t full;     /* the value of a saturated counter */
  uint32_t shift;    /* the position of the node in a state's bits, above the counter */
  bool has_gains;    /* the order needs the gains of open states */
  uint64_t n_saturated;       /* states with saturated counters */
  uint8_t overflows[ACTIONS]; /* overflows in a row; above PATIENCE, the states skipped since */
  struct gain gain;           /* valid with has_gains */
};

/* ONE is a count of 1 at the counter's position in a state's bits. */
enum { CLOSED = SHORTAGE_CLOSED, ONE = 1 << SHORTAGE_SHIFT, NODE_BITS = 32 };
enum { DEFAULT_COUNTER_BITS = 7, MAX_COUNTER_BITS = 16 };

/* ---- the gain of an open state ---- */

/* Scores open states for the order best:pseudo-root, by the memory that expanding them
 * frees.
 *
 * The order best:pseudo-root expands the state with the highest gain first.
 *
 * Expanding a state deletes each closed successor that waits only for this event, and the state
 * itself if its own counter is 0. It also stores each new successor. A search guided by
 * deletions alone runs ahead and opens more states than it frees
 * (src/search/forget/PROOFS.md), so the gain is PER_DELETED for each deleted state, less
 * PER_NEW for each new one.
 *
 * A new state's gain is computed from its successors. After that it only rises: when its
 * counter reaches 0, when another state stores one of its successors, and when a closed
 * successor has one incoming event left. The last two are found through predecessors. So each
 * state costs two more successor lists and at most two predecessor lists, however many states
 * are open.
 *
 * Only the order depends on the gain, so it need not be exact: it ignores reductions, reads
 * only one batch of a long list, and starts at 0 for an initial state.
 */

enum { PER_DELETED = 2, PER_NEW = 1 };
enum { NEIGHBOUR_ROWS = 128 };

static bool open_rows(struct rows *rows, const struct forget_config *config, uint32_t n) {
  if (!rows_open(rows, config->shape, config->budget, n))
    return false;
  rows->batch.tick = config->tick;
  rows->batch.context = config->context;
  return true;
}

/* `once` must be initialised and must not move. False if the budget is exhausted. gain_end()
 * works even then, and on a zeroed struct. */
static bool gain_begin(struct gain *g, const struct once *once, uint64_t full) {
  const struct forget_config *config = &once->config;
  *g = (struct gain){.once = once, .full = full};
  return open_rows(&g->successors, config, rows_max_events(config->shape)) &&
         open_rows(&g->neighbours, config, NEIGHBOUR_ROWS);
}

static void gain_end(struct gain *g) {
  if (g->successors.bytes > 0)
    rows_close(&g->successors, g->once->config.budget);
  if (g->neighbours.bytes > 0)
    rows_close(&g->neighbours, g->once->config.budget);
}

/* g->full is the counter's mask, and also its saturated value. */
static uint64_t gain_counter_of(const struct gain *g, uint64_t bits) {
  return bits >> SHORTAGE_SHIFT & g->full;
}

static uint32_t node_of(const struct gain *g, uint64_t bits) {
  return tdtree_node(bits >> (SHORTAGE_SHIFT + bits_count(g->full)));
}

static bool waits_for_one(const struct gain *g, uint64_t bits) {
  return (bits & SHORTAGE_CLOSED) && gain_counter_of(g, bits) == 1;
}

/* True if an open state was discovered by the state that was just closed. */
static bool is_new(const struct gain *g, uint64_t bits) {
  return tdtree_parent(tdtree_at(g->once->config.tree, node_of(g, bits))) == g->node;
}

/* Adds `more` to the gain of the open state with these bits. */
static void add(const struct gain *g, uint64_t bits, int32_t more) {
  const struct forget_config *config = &g->once->config;
  config->order->add_gain(*config->frontier, node_of(g, bits), more);
}

/* Hashes and looks up the rows, dropping model errors. `left` is the result of the model's call
 * that produced them; if that has failed, all rows are dropped. */
static void find(const struct gain *g, struct rows *rows, int32_t left) {
  const struct forget_config *config = &g->once->config;
  uint32_t n = 0;
  for (uint32_t i = 0; (left == TS_DONE || left == TS_MORE) && i < rows->batch.n; i++)
    if (rows->batch.edge[i].kind != TS_MODEL_ERROR) {
      rows->hash[i] =
          once_hash(g->once, STORE_NONE, rows_at(rows, i), rows->batch.edge[i].length);
      rows_move(rows, n++, i);
    }
  rows->batch.n = n;
  config->store_kind->find(config->work, rows, 0, n);
}

/* Raises the gains of a state's open predecessors, except new ones, whose own computation
 * already includes it. */
static void credit(struct gain *g, const uint8_t *row, uint32_t length, int32_t more) {
  const struct ts *ts = g->once->config.ts;
  struct rows *rows = &g->neighbours;
  struct ts_event cursor = {0, 0};
  if (ts_code(ts)->predecessors == NULL)
    return;
  rows->batch.n = 0;
  find(g, rows, ts_code(ts)->predecessors(ts, row, length, &cursor, &rows->batch));
  for (uint32_t i = 0; i < rows->batch.n; i++) {
    if (rows->answer[i] != STORE_OLD)
      continue;
    const uint64_t bits = once_bits(g->once, rows->ref[i]);
    if (!(bits & SHORTAGE_CLOSED) && !is_new(g, bits))
      add(g, bits, more);
  }
}

/* The part of a state's gain that comes from its successors. */
static int32_t successor_gain(struct gain *g, const uint8_t *row, uint32_t length) {
  const struct ts *ts = g->once->config.ts;
  struct rows *rows = &g->neighbours;
  struct ts_event cursor = {0, 0};
  int32_t gain = 0;
  rows->batch.n = 0;
  find(g, rows, ts_code(ts)->successors(ts, row, length, &cursor, NULL, &rows->batch));
  for (uint32_t i = 0; i < rows->batch.n; i++)
    if (rows->answer[i] != STORE_OLD)
      gain -= PER_NEW;
    else if (waits_for_one(g, once_bits(g->once, rows->ref[i])))
      gain += PER_DELETED;
  return gain;
}

/* Updates the gains after a stored state was discovered or closed, or its counter fell. */
static void update_gains(struct gain *g, uint64_t ref, const uint8_t *row, uint32_t length) {
  const uint64_t bits = once_bits(g->once, ref), counter = gain_counter_of(g, bits);
  if (waits_for_one(g, bits))
    credit(g, row, length, PER_DELETED);
  if (bits & SHORTAGE_CLOSED)
    return;
  if (counter == 0)
    add(g, bits, PER_DELETED);
  if (!is_new(g, bits))
    return;
  /* The state is new. If more events lead to it, their open sources were charged PER_NEW for
   * it, and get that back. A saturated counter may mean very many, so they are not listed. */
  if (counter > 0 && counter < g->full)
    credit(g, row, length, PER_NEW);
  add(g, bits, successor_gain(g, row, length));
}

static bool is_repeated(const struct rows *rows, uint32_t i) {
  for (uint32_t k = 0; k < i; k++)
    if (rows->ref[k] == rows->ref[i])
      return true;
  return false;
}

/* Marks a stored state as closed, after all its events have arrived, and updates the gains
 * of the open states that this affects. The successors are computed again, because other
 * states could not be looked up while the store was inserting them. */
static void gain_closed(struct gain *g, uint64_t ref) {
  const struct forget_config *config = &g->once->config;
  const struct ts *ts = config->ts;
  struct rows *rows = &g->successors;
  uint8_t *row = g->once->row;
  const uint32_t length = config->store_kind->get(config->work, ref, row);
  const uint64_t bits = once_bits(g->once, ref);
  once_set_bits(g->once, ref, bits | SHORTAGE_CLOSED);
  g->node = node_of(g, bits);
  update_gains(g, ref, row, length);
  struct ts_events events = ts_events_of(ts, row, length, &rows->batch);
  while (ts_events_next_batch(&events)) {
    find(g, rows, events.status);
    for (uint32_t i = 0; i < rows->batch.n; i++)
      if (rows->answer[i] == STORE_OLD && rows->ref[i] != ref && !is_repeated(rows, i))
        update_gains(g, rows->ref[i], rows_at(rows, i), rows->batch.edge[i].length);
  }
}

/* ---- the method ---- */

/* Wide enough that no true count saturates the counter. Being initial counts as an event. */
static uint32_t counter_bits(const struct ts_shape *shape) {
  uint64_t most = (uint64_t)shape->max_predecessors + shape->n_initial;
  if (shape->max_predecessors == 0)
    return DEFAULT_COUNTER_BITS;
  uint32_t bits = 64 - (uint32_t)__builtin_clzll(most + 1);
  return MIN_OF(bits, MAX_COUNTER_BITS);
}

/* True if the order is best:pseudo-root, which sorts by gain. */
static bool needs_gains(const struct frontier_kind *order) {
  return (order->traits & FRONTIER_BY_GAIN) != 0;
}

static size_t initial_bytes(const struct forget *f) {
  return f->once.config.shape->n_initial * sizeof *f->initial;
}

static void close_method(struct forget *f) {
  struct budget *budget = f->once.config.budget;
  if (f->initial != NULL)
    budget_free(budget, BUDGET_STORE, f->initial, initial_bytes(f));
  gain_end(&f->gain);
  shortage_end(&f->shortage);
  once_end(&f->once);
  budget_free(budget, BUDGET_STORE, f, sizeof *f);
}

/* Being an initial state counts as an event. Otherwise, with several initial states,
 * depth-first search could reach and delete one before it starts from there. */
static bool note_initial(struct forget *f) {
  const struct forget_config *config = &f->once.config;
  uint32_t n = config->shape->n_initial;
  if (n <= 1)
    return true;
  f->initial = budget_alloc(config->budget, BUDGET_STORE, initial_bytes(f));
  for (uint32_t i = 0; i < n && f->initial != NULL; i++) {
    memset(f->once.row, 0, ts_stride(config->shape));
    uint32_t length = ts_code(f->ts)->initial(f->ts, i, f->once.row);
    f->initial[i] = once_hash(&f->once, STORE_NONE, f->once.row, length);
  }
  return f->initial != NULL;
}

static struct forget *open_method(const struct forget_config *config) {
  struct forget *f = budget_alloc(config->budget, BUDGET_STORE, sizeof *f);
  if (f == NULL)
    return NULL;
  const uint32_t bits = counter_bits(config->shape);
  f->ts = config->ts;
  f->full = (UINT64_C(1) << bits) - 1;
  f->shift = SHORTAGE_SHIFT + bits;
  f->has_gains = needs_gains(config->order);
  if (once_begin(&f->once, config) && note_initial(f) &&
      (!f->has_gains || gain_begin(&f->gain, &f->once, f->full)) &&
      shortage_begin(&f->shortage, &f->once, f->full))
    return f;
  close_method(f);
  return NULL;
}

static uint64_t counter_of(const struct forget *f, uint64_t bits) {
  return bits / ONE & f->full;
}

/* The number of events into the new state in row i, or TS_NONE if unknown. Overflowing counts
 * take longest to compute, and mostly depend on the discovering action. */
static uint64_t count_predecessors(struct forget *f, const struct rows *rows, uint32_t i) {
  const struct ts_code *code = ts_code(f->ts);
  const struct ts_edge *edge = &rows->batch.edge[i];
  uint8_t *overflows = &f->overflows[edge->event.action % ACTIONS];
  if (code->n_predecessors == NULL)
    return TS_NONE;
  if (*overflows >= PATIENCE) {
    ++*overflows;
    if (*overflows < PATIENCE + SAMPLE_PERIOD)
      return TS_NONE;
  }
  const uint64_t n = code->n_predecessors(f->ts, rows_at(rows, i), edge->length);
  if (n <= f->full)
    *overflows = 0;
  else
    *overflows = *overflows < PATIENCE ? (uint8_t)(*overflows + 1) : PATIENCE;
  return n;
}

/* The initial counter of the new state in row i, with its discovering event subtracted. Being
 * initial adds one event; a sole initial state is recognised by having no `pred`. A total of 0
 * misses even the discovering event, so it is wrong and saturates the counter. */
static uint64_t initial_counter(struct forget *f, const struct rows *rows, uint32_t i) {
  uint64_t n = count_predecessors(f, rows, i);
  if (f->initial == NULL)
    n += rows->pred[i] == STORE_NONE ? 1 : 0;
  for (uint32_t k = 0; f->initial != NULL && k < f->once.config.shape->n_initial; k++)
    n += f->initial[k] == rows->hash[i] ? 1 : 0;
  return n == 0 || n > f->full ? f->full : n - 1;
}

static void begin_counting(struct forget *f, const struct rows *rows, uint32_t i) {
  const uint64_t counter = initial_counter(f, rows, i);
  uint64_t bits = ONE * counter | shortage_bits(&f->shortage, rows->number[i]);
  f->n_saturated += counter == f->full ? 1 : 0;
  if (f->has_gains && rows->number[i] != STORE_NONE)
    bits |= rows->number[i] << f->shift;
  once_set_bits(&f->once, rows->ref[i], bits);
}

/* Subtracts an event that arrived at a stored state, and deletes the state if it is done. */
static void decrement(struct forget *f, uint64_t ref, uint64_t hash) {
  uint64_t bits = once_bits(&f->once, ref), counter = counter_of(f, bits);
  if (counter == f->full)
    return;
  if (counter == 0) {
    f->n_saturated++;
    once_set_bits(&f->once, ref, bits | f->full * ONE);
  } else if (counter == 1 && (bits & CLOSED) && !shortage_is_caching(&f->shortage)) {
    once_forget(&f->once, ref, hash);
  } else {
    once_set_bits(&f->once, ref, bits - ONE);
  }
}

static void answered(struct forget *f, const struct rows *rows, uint32_t from, uint32_t to) {
  for (uint32_t i = from; i < to; i++) {
    if (rows->answer[i] != STORE_OLD)
      begin_counting(f, rows, i);
    else if (rows->ref[i] != STORE_NONE)
      decrement(f, rows->ref[i], rows->hash[i]);
  }
}

/* A state that an earlier row of this batch inserted has no counter yet, so its events are left
 * for answered(). Such a state still has all bits 0, and cannot exist if `from` is 0. */
static void matched(struct forget *f, struct rows *rows, uint32_t from, uint32_t to) {
  for (uint32_t i = from; i < to; i++)
    if (rows->answer[i] == STORE_OLD && (from == 0 || once_bits(&f->once, rows->ref[i]) != 0)) {
      decrement(f, rows->ref[i], rows->hash[i]);
      rows->ref[i] = STORE_NONE;
    }
}

/* Deletes the state if no event is left to arrive, unless a lack of memory has forced a
 * fallback to state caching. */
static void closed(struct forget *f, uint64_t ref, const uint8_t *row, uint32_t length) {
  if (f->has_gains)
    gain_closed(&f->gain, ref);
  uint64_t bits = once_bits(&f->once, ref);
  if (counter_of(f, bits) == 0 && !shortage_is_caching(&f->shortage))
    once_forget(&f->once, ref, once_hash(&f->once, ref, row, length));
  else
    once_set_bits(&f->once, ref, bits | CLOSED);
}

static void note_fired(struct forget *f, uint32_t node) {
  shortage_note_fired(&f->shortage, node);
}

static bool attach_tree(struct forget *f, struct tdtree *tree) {
  f->once.config.tree = tree;
  if (!shortage_begin(&f->shortage, &f->once, f->full))
    return false;
  shortage_note_open(&f->shortage);
  return true;
}

static uint64_t evict(struct forget *f, uint64_t n) {
  return shortage_evict(&f->shortage, n);
}

static uint32_t bits(const struct ts_shape *shape, const struct search_options *options) {
  return SHORTAGE_SHIFT + counter_bits(shape) +
         (needs_gains(options->order.kind) ? NODE_BITS : 0u);
}

static bool serialize(struct forget *f, struct sink *sink) {
  sink_pass(sink, &f->n_saturated, sizeof f->n_saturated);
  sink_pass(sink, f->overflows, sizeof f->overflows);
  return shortage_serialize(&f->shortage, sink);
}

/* kept_known has the report explain the states that are still stored after a complete search:
 * they await unreachable predecessors, or their counters are saturated. */
static void report(const struct forget *f, struct search_stats *stats) {
  stats->forgetting.kept_known = true;
  stats->forgetting.saturated = f->n_saturated;
}

const struct forget_kind forget_pseudo_root = {
    .name = "pseudo-root",
    .summary = "delete a state once all its predecessors have been expanded; needs a model "
               "whose predecessors Cairn can compute",
    .traits = FORGET_ONCE | FORGET_BACKWARD | FORGET_EVICTS,
    .bits = bits,
    .open = open_method,
    .close = close_method,
    .answered = answered,
    .met = matched,
    .begun = note_fired,
    .tree_built = attach_tree,
    .closed = closed,
    .drop = evict,
    .serialize = serialize,
    .report = report,
};
