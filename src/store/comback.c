/* comback.c - the ComBack store: some hash bits and a backedge for each state.
 *
 * See Westergaard, Kristensen, Brodal and Arge, "The ComBack Method - Extending Hash Compaction
 * with Backtracking" (ATPN 2007). The state table (index/index.h) maps a hash to the ids of
 * candidate states, and the backedge table (back/backedges.h) records each state's predecessor
 * and event. A candidate is reconstructed, by following backedges to a known state and firing
 * the events of that path (back/rebuild.h), and is then compared byte by byte. So hash
 * collisions cost time, but never change an answer.
 *
 * Rows are put in three steps. The first looks all of them up and compares the candidates that
 * are known. The second reconstructs the other candidates together, so that shared prefixes are
 * fired once. The third stores the new rows in order, and detects duplicates among them.
 *
 * The known states are those without a backedge, the anchors, the cached states, and the open
 * states if the order reports them through shed(). These are variant 2 and half of variant 4 in
 * section 6.5 of the paper; with the option `numbers`, open states are reconstructed too.
 * `shorten` is variant 1: a state that is reached again gets the new backedge if its path is
 * shorter. If the model can undo events (nets always can, others on request), the events on the
 * candidate's path are undone from the row instead, which is variant 3, unless `forward` is
 * given. `actions` is variant 5: backedges do not record an action's outcome (back/choices.h).
 */
#include "store/arrays/extra.h"
#include "store/back/choices.h"
#include "store/back/rebuild.h"
#include "store/index/index.h"
#include "store/store.h"

#include "base/array.h"

#include <assert.h>
#include <string.h>

#define COMBACK_ROWS 1152u /* rows that are looked up together */

struct store {
  struct budget *budget;
  struct back back;
  struct index index;
  struct extra extra;
  uint64_t hash_mask; /* for tests; 0: all bits */
  uint64_t cached;    /* states in each worker's cache */
  bool shortens, numbers, backward;
  bool auto_anchors;   /* the distance between anchors is chosen automatically */
  uint64_t work_bytes; /* the memory of all workers */
};

struct comback_worker {
  struct store_work base;
  struct rebuild rebuild;
  uint64_t states; /* states stored before the current rows */
  uint32_t *fresh; /* the row of each state stored since then */
  uint8_t *row[2]; /* scratch rows for choices_before() */
  uint32_t first;  /* the first of the current rows */
  uint8_t *packed; /* the current row, packed; `bytes` is 0 until it has been packed */
  uint32_t bytes;
  struct rows *rows;
};

static inline struct comback_worker *worker_of(struct store_work *work) {
  return (struct comback_worker *)(void *)work;
}

/* ---- prefetching ---- */

static void comback_prefetch(const struct store_work *work, const uint64_t *hash, uint32_t n) {
  const struct store *s = work->store;
  for (uint32_t i = 0; i < n; i++)
    index_prefetch(&s->index, store_hash(s->hash_mask, hash[i]));
}

/* ---- looking up ---- */

struct sought {
  struct comback_worker *own;
  uint32_t row;
};

/* Packs row i, unless that was done (`bytes` is not 0). */
static void pack_one(struct comback_worker *worker, uint32_t i) {
  const struct rows *rows = worker->rows;
  if (worker->bytes == 0)
    worker->bytes = pack_row(worker->base.store->back.pack, rows_at(rows, i),
                             rows->batch.edge[i].length, worker->packed);
}

static bool is_row(const struct rows *rows, uint32_t i, const uint8_t *row, uint32_t length) {
  return rows->batch.edge[i].length == length && memcmp(rows_at(rows, i), row, length) == 0;
}

/* The event to record for row i, whose parent must be stored. For variant 5 (back.hash is set),
 * a choice other than 0 becomes 1 plus the number of earlier such choices whose outcomes have
 * the same index_top(). These outcomes are usually the preceding rows of the batch, from
 * worker->first on; choices_before() fires and counts any others. */
static struct ts_event event_of(struct comback_worker *worker, const struct rows *rows,
                                uint32_t i) {
  const struct store *s = worker->base.store;
  struct ts_event event = rows->batch.edge[i].event;
  uint64_t hash = store_hash(s->hash_mask, rows->hash[i]);
  uint32_t before = 0, left = event.choice;
  if (s->back.hash == NULL || event.choice == 0)
    return event;
  for (uint32_t k = i; left > 1 && k-- > worker->first; left--) {
    struct ts_event other = rows->batch.edge[k].event;
    if (rows->parent[k] != rows->parent[i] || other.action != event.action ||
        other.choice != left - 1)
      break;
    before += index_same_top(store_hash(s->hash_mask, rows->hash[k]), hash) ? 1 : 0;
  }
  event.choice = left;
  if (left > 1) {
    uint32_t length = rebuild_state(&worker->rebuild, rows->parent[i], worker->row[0]);
    before += choices_before(&worker->base.store->back, worker->row[0], length, event, hash,
                             worker->row[1]);
  }
  event.choice = 1 + before;
  return event;
}

/* Variant 1: gives a matched state the backedge of row i if that shortens its path. Paths are
 * measured only to the nearest state kept in full, since that is what reconstruction costs. */
static void shorten(struct comback_worker *worker, const struct rows *rows, uint32_t i,
                    uint64_t state) {
  enum { MOST = 1 << 20 };
  struct store *s = worker->base.store;
  struct back *b = &s->back;
  uint64_t parent = rows->has_parents ? rows->parent[i] : STORE_NONE;
  if (!s->shortens || parent == STORE_NONE || b->ts == NULL)
    return;
  uint64_t now = back_distance(b, state, MOST);
  if (now < 2 || back_distance(b, parent, now - 1) >= now - 1)
    return;
  struct backedge edge = {.parent = parent};
  if (events_number(&b->events, event_of(worker, rows, i), &edge.event))
    backedges_set(&b->edges, state, edge);
}

static void answer_old(struct comback_worker *worker, uint32_t i, uint64_t state) {
  struct rows *rows = worker->rows;
  rows->answer[i] = STORE_OLD;
  rows->ref[i] = state;
  shorten(worker, rows, i, state);
}

/* Caches a reconstructed state, because a state that was matched once is soon matched again.
 * This helps depth-first search, and does not affect breadth-first search. */
static void cache_state(struct comback_worker *worker, uint64_t state, const uint8_t *row,
                        uint32_t length) {
  if (worker->rebuild.cache.slots == 0 || length == 0)
    return;
  rebuild_keep(&worker->rebuild, state, worker->packed,
               pack_row(worker->base.store->back.pack, row, length, worker->packed));
  worker->bytes = 0;
}

/* Compares a reconstructed state with all rows that requested it. */
static void compare_rebuilt(void *context, uint64_t state, uint32_t request, const uint8_t *row,
                            uint32_t length) {
  struct comback_worker *worker = context;
  const struct rebuild *r = &worker->rebuild;
  cache_state(worker, state, row, length);
  for (; request != REBUILD_NONE; request = r->request[request].next) {
    uint32_t i = r->request[request].row;
    if (worker->rows->answer[i] == STORE_NEW && is_row(worker->rows, i, row, length))
      answer_old(worker, i, state);
  }
}

/* Reconstructs and compares a state whose path is too long for rebuild_add(). */
static void rebuild_alone(struct comback_worker *worker, uint64_t state, uint32_t i) {
  struct rebuild *r = &worker->rebuild;
  uint32_t length = rebuild_state(r, state, r->row[0]);
  cache_state(worker, state, r->row[0], length);
  if (is_row(worker->rows, i, r->row[0], length))
    answer_old(worker, i, state);
}

/* Compares the row with a state by undoing events, if that is enabled and possible. */
static enum rebuild_answer compare_backward(const struct sought *sought, uint64_t state) {
  struct comback_worker *worker = sought->own;
  if (!worker->base.store->backward || !rebuild_can_undo(&worker->rebuild))
    return REBUILD_UNDECIDED;
  enum rebuild_answer answer =
      rebuild_compare(&worker->rebuild, state, rows_at(worker->rows, sought->row),
                      worker->rows->batch.edge[sought->row].length);
  if (answer == REBUILD_SAME) {
    pack_one(worker, sought->row);
    rebuild_keep(&worker->rebuild, state, worker->packed, worker->bytes);
  }
  return answer;
}

/* The comparison for index_find(). If it cannot be decided at once, this requests the
 * candidate's reconstruction and returns false; compare_rebuilt() may answer the row later. */
static inline bool is_known_same(const void *context, uint64_t state) {
  const struct sought *sought = context;
  struct comback_worker *worker = sought->own;
  struct rebuild *r = &worker->rebuild;
  const struct back *b = r->back;
  const uint8_t *known = back_known(b, state);
  if (known == NULL)
    known = rebuild_cached(r, state);
  if (known != NULL) {
    pack_one(worker, sought->row);
    return back_same(b, known, worker->packed, worker->bytes);
  }
  const enum rebuild_answer undone = compare_backward(sought, state);
  if (undone != REBUILD_UNDECIDED)
    return undone == REBUILD_SAME;
  if (rebuild_add(r, state, sought->row))
    return false;
  rebuild_all(r, compare_rebuilt, worker);
  if (worker->rows->answer[sought->row] == STORE_NEW && !rebuild_add(r, state, sought->row))
    rebuild_alone(worker, state, sought->row);
  return worker->rows->answer[sought->row] == STORE_OLD;
}

/* Answers rows [from, to) without storing any. */
static void look_up(struct comback_worker *worker, struct rows *rows, uint32_t from,
                    uint32_t to) {
  enum { AHEAD = 16 };
  struct store *s = worker->base.store;
  worker->rows = rows;
  worker->first = from;
  for (uint32_t i = from; i < to; i++) {
    struct sought sought = {worker, i};
    union bucket *end;
    if (i + AHEAD < to)
      index_prefetch(&s->index, store_hash(s->hash_mask, rows->hash[i + AHEAD]));
    worker->bytes = 0;
    rows->answer[i] = STORE_NEW;
    rows->ref[i] = STORE_NONE;
    uint64_t state = index_find(&s->index, store_hash(s->hash_mask, rows->hash[i]),
                                is_known_same, &sought, false, &end);
    if (state != INDEX_NONE && rows->answer[i] == STORE_NEW)
      answer_old(worker, i, state);
  }
  if (worker->rebuild.n > 0)
    rebuild_all(&worker->rebuild, compare_rebuilt, worker);
}

static void comback_find(struct store_work *work, struct rows *rows, uint32_t from,
                         uint32_t to) {
  look_up(worker_of(work), rows, from, to);
}

/* ---- storing ---- */

/* Whether the row equals a state that was stored for an earlier row of this batch. */
static inline bool is_fresh_same(const void *context, uint64_t state) {
  const struct sought *sought = context;
  const struct comback_worker *worker = sought->own;
  const struct rows *rows = worker->rows;
  if (state < worker->states)
    return false; /* look_up() has compared it */
  uint32_t row = worker->fresh[state - worker->states];
  return is_row(rows, row, rows_at(rows, sought->row), rows->batch.edge[sought->row].length);
}

/* The backedge of row i. It has no parent if the row's predecessor is unknown. */
static struct back_origin origin_of(struct comback_worker *worker, uint32_t i) {
  const struct rows *rows = worker->rows;
  struct back_origin origin = {BACKEDGES_NONE, rows->batch.edge[i].event};
  if (rows->has_parents && rows->parent[i] != STORE_NONE)
    origin = (struct back_origin){rows->parent[i], event_of(worker, rows, i)};
  return origin;
}

/* Adjusts the distance between anchors from time to time, unless the user fixed it. The target
 * is 15 bytes per state for all tables, of which the index takes 9 to 10.7. It is slightly
 * lower while there are few states, since fixed costs weigh more then. The distance is the mean
 * size of a full state, divided by the bytes per state that index and backedges leave. */
static void space_anchors(struct store *s) {
  /* BYTES, FEW and INDEX are in sixteenths of a byte */
  enum { BYTES = 234, FEW = 230, INDEX = 171, MIN_GAP = 4, PERIOD = 1024 };
  struct back *b = &s->back;
  uint64_t n = b->edges.n, taken = backedges_reserved(&b->edges) * 16 / (n + 1) + INDEX;
  uint64_t whole = vectors_used(&b->whole) * 16 / (b->whole.n + 1);
  if (!s->auto_anchors || n % PERIOD != PERIOD / 2)
    return;
  uint64_t most = n < 1 << 16 ? FEW : BYTES;
  b->anchor_gap = taken + 1 < most ? whole / (most - taken) : whole;
  b->anchor_gap = MAX_OF(MIN_GAP, b->anchor_gap);
}

/* Stores row i. False, and it is not stored, if memory ran out. */
static bool insert(struct comback_worker *worker, uint32_t i, uint64_t hash,
                   union bucket *end) {
  struct store *s = worker->base.store;
  struct back_next next;
  uint64_t state = s->back.edges.n;
  worker->bytes = 0;
  space_anchors(s);
  pack_one(worker, i);
  if (!extra_reserve(&s->extra, state) ||
      !back_reserve(&s->back, origin_of(worker, i), worker->bytes, &next) ||
      !index_insert_at(&s->index, hash, state, end))
    return false;
  back_add(&s->back, &next, worker->packed, worker->bytes);
  if (!next.whole)
    rebuild_keep(&worker->rebuild, state, worker->packed, worker->bytes);
  worker->rows->ref[i] = state;
  worker->fresh[state - worker->states] = i;
  return true;
}

/* Stores a row that look_up() found new, unless an earlier row of the batch was the same
 * state. */
static bool put_new(struct comback_worker *worker, uint32_t i) {
  struct store *s = worker->base.store;
  struct rows *rows = worker->rows;
  struct sought sought = {worker, i};
  union bucket *end;
  uint64_t hash = store_hash(s->hash_mask, rows->hash[i]);
  uint64_t state = index_find(&s->index, hash, is_fresh_same, &sought, false, &end);
  if (state == INDEX_NONE)
    return insert(worker, i, hash, end);
  rows->answer[i] = STORE_OLD;
  rows->ref[i] = state;
  return true;
}

static uint32_t comback_put(struct store_work *work, struct rows *rows, uint32_t from,
                            uint32_t to) {
  struct comback_worker *worker = worker_of(work);
  for (uint32_t end; from < to; from = end) {
    end = to - from < COMBACK_ROWS ? to : from + COMBACK_ROWS;
    look_up(worker, rows, from, end);
    worker->states = work->store->back.edges.n;
    for (uint32_t i = from; i < end; i++)
      if (rows->answer[i] == STORE_NEW && !put_new(worker, i))
        return i;
  }
  return to;
}

/* ---- the other operations ---- */

static uint32_t comback_get(struct store_work *work, uint64_t ref, uint8_t *row) {
  struct store *s = work->store;
  if (ref >= s->back.edges.n)
    return 0;
  return rebuild_state(&worker_of(work)->rebuild, ref, row);
}

static void comback_shed(struct store_work *work, uint64_t first) {
  struct store *s = work->store;
  if (!s->numbers)
    back_shed(&s->back, first);
}

static uint64_t comback_bits(const struct store_work *work, uint64_t ref) {
  return extra_get(&work->store->extra, ref);
}

static void comback_set_bits(struct store_work *work, uint64_t ref, uint64_t bits) {
  extra_set(&work->store->extra, ref, bits);
}

/* ---- opening, measuring, checking, saving and loading ---- */

#define ANCHOR_GAP 8u   /* the initial default for the events between anchors */
#define CACHED     256u /* the default size of the cache, in states */

/* A worker is followed by an array for the new states of a batch, two rows if the option
 * `actions` is used, and a buffer for one packed state. */
static size_t worker_bytes(const struct store *s) {
  size_t rows = s->back.hash == NULL ? 0 : 2 * (size_t)pack_stride(s->back.pack);
  return sizeof(struct comback_worker) + rows + COMBACK_ROWS * sizeof(uint32_t) +
         pack_spacing(s->back.pack) + 16;
}

static void comback_close(struct store *s) {
  if (s == NULL)
    return;
  back_close(&s->back);
  index_close(&s->index);
  extra_free(&s->extra);
  budget_free(s->budget, BUDGET_STORE, s, sizeof *s);
}

static struct store *comback_open(const struct store_config *config) {
  struct store *s = budget_alloc(config->budget, BUDGET_STORE, sizeof *s);
  if (s == NULL)
    return NULL;
  s->budget = config->budget;
  s->hash_mask = store_hash_mask(config);
  s->cached = config->rebuild.cached == STORE_NO_CACHE ? 0
              : config->rebuild.cached > 0             ? config->rebuild.cached
                                                       : CACHED;
  s->shortens = (config->rebuild.variants & STORE_SHORTENS) != 0;
  s->numbers = (config->rebuild.variants & STORE_NUMBERS) != 0;
  s->backward = (config->rebuild.variants & STORE_FORWARD) == 0;
  extra_init(&s->extra, s->budget, config->bits);
  bool opened = back_open(&s->back, config->shape, config->ts, s->budget) &&
                index_open(&s->index, s->budget, BUDGET_STORE, s->hash_mask != 0);
  if (!opened) {
    back_close(&s->back);
    budget_free(s->budget, BUDGET_STORE, s, sizeof *s);
    return NULL;
  }
  s->index.tight = true; /* grow in small steps, to save memory */
  s->back.index = &s->index;
  s->back.hash_mask = s->hash_mask;
  s->back.hash = config->rebuild.variants & STORE_ACTIONS ? config->hash : NULL;
  s->auto_anchors = config->rebuild.anchors == 0;
  s->back.anchor_gap = s->auto_anchors                               ? ANCHOR_GAP
                       : config->rebuild.anchors == STORE_NO_ANCHORS ? 0
                                                                     : config->rebuild.anchors;
  return s;
}

static void comback_end(struct store_work *work) {
  struct store *s = work->store;
  rebuild_close(&worker_of(work)->rebuild);
  s->work_bytes -= worker_bytes(s);
  budget_free(s->budget, BUDGET_STORE, work, worker_bytes(s));
}

static struct store_work *comback_begin(struct store *s) {
  struct comback_worker *worker = budget_alloc(s->budget, BUDGET_STORE, worker_bytes(s));
  if (worker == NULL)
    return NULL;
  worker->base.store = s;
  worker->fresh = (uint32_t *)(worker + 1);
  worker->row[0] = (uint8_t *)(worker->fresh + COMBACK_ROWS);
  worker->row[1] = worker->row[0] + (s->back.hash == NULL ? 0 : pack_stride(s->back.pack));
  worker->packed = worker->row[1] + (s->back.hash == NULL ? 0 : pack_stride(s->back.pack));
  s->work_bytes += worker_bytes(s);
  if (rebuild_open(&worker->rebuild, &s->back, s->cached))
    return &worker->base;
  comback_end(&worker->base);
  return NULL;
}

static void comback_usage(const struct store *s, struct store_usage *usage) {
  *usage = (struct store_usage){.states = s->back.edges.n};
  usage->index_bytes = index_reserved(&s->index);
  usage->vector_bytes = back_reserved(&s->back);
  usage->reserved = usage->index_bytes + usage->vector_bytes + extra_reserved(&s->extra) +
                    s->work_bytes + sizeof *s;
  usage->bytes = usage->reserved;
  usage->rebuilds = true;
  usage->refired = s->back.fired;
}

/* Also reconstructs a sample of the states, to test that their events can be fired. A length of
 * 0 is valid only for the single state of a model without variables. */
static const char *comback_check(struct store_work *work) {
  enum { SAMPLE = 64 };
  struct store *s = work->store;
  struct rebuild *r = &worker_of(work)->rebuild;
  const struct ts *ts = s->back.ts;
  uint64_t n = s->back.edges.n, step = n / SAMPLE + 1;
  bool empty = ts != NULL && ts->shape->max_bytes == 0;
  const char *broken = index_check(&s->index);
  if (broken == NULL && s->index.entries + s->index.lost != n)
    broken = "comback: the state table and the number of states differ";
  if (broken == NULL)
    broken = back_check(&s->back);
  for (uint64_t state = 0; state < n && broken == NULL; state += step)
    if (rebuild_state(r, state, r->row[0]) == 0 && !empty)
      broken = "comback: a state is rebuilt without bytes";
  return broken;
}

static void comback_save(const struct store *s, struct sink *sink) {
  back_save(&s->back, sink);
  index_save(&s->index, sink);
  extra_save(&s->extra, sink, s->back.edges.n);
}

static bool comback_load(struct store *s, struct sink *sink) {
  return back_load(&s->back, sink) && index_load(&s->index, sink) &&
         extra_load(&s->extra, sink, s->back.edges.n);
}

const struct store_kind store_comback = {
    .name = "comback",
    .summary = "ComBack: a hash and a back edge per state, from which the state is "
               "reconstructed; exact",
    .has = STORE_EXACT | STORE_IDS | STORE_HANDLES | STORE_GETS | STORE_KEEPS_BITS |
           STORE_USES_PARENTS | STORE_SAVES | STORE_REBUILDS,
    .open = comback_open,
    .close = comback_close,
    .begin = comback_begin,
    .end = comback_end,
    .put = comback_put,
    .find = comback_find,
    .prefetch = comback_prefetch,
    .get = comback_get,
    .shed = comback_shed,
    .bits = comback_bits,
    .set_bits = comback_set_bits,
    .usage = comback_usage,
    .check = comback_check,
    .save = comback_save,
    .load = comback_load,
};
