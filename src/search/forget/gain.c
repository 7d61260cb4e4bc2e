/* gain.c - scores open states by the memory that expanding them frees.
 *
 * The order best:pseudo-root expands the state with the highest gain first.
 *
 * Expanding a state deletes each closed successor that waits only for this event, and the state
 * itself if its own counter is 0. It also stores each new successor. A search guided by
 * deletions alone runs ahead and opens more states than it frees
 * (docs/internals/proofs-memory.md), so the gain is PER_DELETED for each deleted state, less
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
#include "search/forget/gain.h"

#include "search/forget/shortage.h"
#include "search/frontier/frontier.h"

#include "base/bits.h"

enum { PER_DELETED = 2, PER_NEW = 1 };
enum { NEIGHBOUR_ROWS = 128 };

static bool open_rows(struct rows *rows, const struct forget_config *config, uint32_t n) {
  if (!rows_open(rows, config->shape, config->budget, n))
    return false;
  rows->batch.tick = config->tick;
  rows->batch.context = config->context;
  return true;
}

bool gain_begin(struct gain *g, const struct once *once, uint64_t full) {
  const struct forget_config *config = &once->config;
  *g = (struct gain){.once = once, .full = full};
  return open_rows(&g->successors, config, rows_max_events(config->shape)) &&
         open_rows(&g->neighbours, config, NEIGHBOUR_ROWS);
}

void gain_end(struct gain *g) {
  if (g->successors.bytes > 0)
    rows_close(&g->successors, g->once->config.budget);
  if (g->neighbours.bytes > 0)
    rows_close(&g->neighbours, g->once->config.budget);
}

/* g->full is the counter's mask, and also its saturated value. */
static uint64_t counter_of(const struct gain *g, uint64_t bits) {
  return bits >> SHORTAGE_SHIFT & g->full;
}

static uint32_t node_of(const struct gain *g, uint64_t bits) {
  return tdtree_node(bits >> (SHORTAGE_SHIFT + bits_count(g->full)));
}

static bool waits_for_one(const struct gain *g, uint64_t bits) {
  return (bits & SHORTAGE_CLOSED) && counter_of(g, bits) == 1;
}

/* True if an open state was discovered by the state that was just closed. */
static bool is_new(const struct gain *g, uint64_t bits) {
  return tdtree_at(g->once->config.tree, node_of(g, bits))->pred == g->node;
}

/* Adds `more` to the gain of the open state with these bits. */
static void add(const struct gain *g, uint64_t bits, int32_t more) {
  const struct forget_config *config = &g->once->config;
  config->order->counted(*config->frontier, node_of(g, bits), more);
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
  const uint64_t bits = once_bits(g->once, ref), counter = counter_of(g, bits);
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

/* The successors are computed again, because other states could not be looked up while the
 * store was inserting them. */
void gain_closed(struct gain *g, uint64_t ref) {
  const struct forget_config *config = &g->once->config;
  const struct ts *ts = config->ts;
  struct rows *rows = &g->successors;
  struct ts_event cursor = {0, 0};
  uint8_t *row = g->once->row;
  const uint32_t length = config->store_kind->get(config->work, ref, row);
  const uint64_t bits = once_bits(g->once, ref);
  once_set_bits(g->once, ref, bits | SHORTAGE_CLOSED);
  g->node = node_of(g, bits);
  update_gains(g, ref, row, length);
  for (int32_t left = TS_MORE; left == TS_MORE;) {
    rows->batch.n = 0;
    left = ts_code(ts)->successors(ts, row, length, &cursor, NULL, &rows->batch);
    find(g, rows, left);
    for (uint32_t i = 0; i < rows->batch.n; i++)
      if (rows->answer[i] == STORE_OLD && rows->ref[i] != ref && !is_repeated(rows, i))
        update_gains(g, rows->ref[i], rows_at(rows, i), rows->batch.edge[i].length);
  }
}
