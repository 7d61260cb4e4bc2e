/* unmatched.c - a decorator that hides the state bytes that are not compared. See unmatched.h.
 *
 * These bytes are zero in every state that the decorator returns, so it works with any store
 * and search order. It keeps them in its own hash table, once for each recorded state, and
 * restores them before it calls the model.
 *
 * When a state is expanded for the first time, all its successors are recorded at once, in the
 * order of their events. So the result does not depend on the batches in which the search
 * requests them, and replaying a counterexample gives the same states.
 */
#include "ts/unmatched.h"

#include "ts/forward.h"
#include "ts/list.h"
#include "ts/pack.h"

#include "base/array.h"
#include "base/clock.h"

#include <string.h>
#include <xxhash.h>

enum {
  LIST = 32,
  INITIAL_BUCKETS = 1024,
  SLACK = 16 /* more than pack_row() may write beyond a packed state */
};

struct unmatched {
  struct forward forward;
  struct ts_shape shape; /* a copy in which the unmatched slots have 0 bits */
  struct ts_slot *slot;
  const struct ts_range *range;
  uint32_t n_ranges, n_bytes;
  struct budget *budget;
  struct pack *pack;
  struct list list;
  uint8_t *full, *packed; /* scratch: a state with its unmatched bytes, and a packed one */
  uint8_t *bytes;         /* the unmatched bytes of the state that was restored last */
  /* Each entry has the unmatched bytes, a byte that is 1 once the state was expanded, and the
   * packed state. */
  uint8_t *entries;
  uint64_t used, capacity;
  uint64_t *bucket; /* hash table of 1 + offset in `entries`; 0: empty */
  uint64_t n_buckets, n;
  atomic_bool stop;
  const atomic_bool *previous_stop;
  bool lacked_memory, depth_first;
};

static struct unmatched *unmatched_of(const struct ts *ts) {
  return forward_of(ts);
}

/* Notes that memory ran out, and asks the search to stop. */
static void fail(struct unmatched *u) {
  if (u->lacked_memory)
    return;
  u->lacked_memory = true;
  atomic_store(&u->stop, true);
  u->previous_stop = clock_stop_by(&u->stop);
}

/* ---- the unmatched bytes ---- */

static void put_bytes(const struct unmatched *u, uint8_t *row, const uint8_t *bytes) {
  for (uint32_t i = 0; i < u->n_ranges; bytes += u->range[i++].n)
    memcpy(row + u->shape.slot[u->range[i].first].offset, bytes, u->range[i].n);
}

/* Moves the unmatched bytes from the row to `bytes`, leaving zeros. */
static void take_bytes(const struct unmatched *u, uint8_t *row, uint8_t *bytes) {
  for (uint32_t i = 0; i < u->n_ranges; bytes += u->range[i++].n) {
    uint8_t *at = row + u->shape.slot[u->range[i].first].offset;
    memcpy(bytes, at, u->range[i].n);
    memset(at, 0, u->range[i].n);
  }
}

/* ---- the table of recorded states: a store, with offsets too large for base's table ---- */

static uint64_t hash_entry(const struct unmatched *u, uint64_t at) {
  const uint8_t *state = u->entries + at + u->n_bytes + 1;
  return XXH3_64bits(state, pack_size(u->pack, state));
}

static bool grow_table(struct unmatched *u) {
  const uint64_t n = 2 * u->n_buckets;
  uint64_t *bucket = array_resize(u->budget, BUDGET_STORE, NULL, 0, n * sizeof *bucket);
  if (bucket == NULL)
    return false;
  for (uint64_t i = 0; i < u->n_buckets; i++) {
    if (u->bucket[i] == 0)
      continue;
    uint64_t k = hash_entry(u, u->bucket[i] - 1) & (n - 1);
    while (bucket[k] != 0)
      k = (k + 1) & (n - 1);
    bucket[k] = u->bucket[i];
  }
  array_free(u->budget, BUDGET_STORE, u->bucket, u->n_buckets * sizeof *bucket);
  u->bucket = bucket;
  u->n_buckets = n;
  return true;
}

/* Returns the state's bucket, which is empty if the state is not recorded. Leaves copies of the
 * state in u->full and u->packed. */
static uint64_t *find(struct unmatched *u, const uint8_t *state, uint32_t length) {
  memcpy(u->full, state, length);
  memset(u->full + length, 0, ts_stride(&u->shape) - length);
  const uint32_t size = pack_row(u->pack, u->full, length, u->packed);
  uint64_t k = XXH3_64bits(u->packed, size) & (u->n_buckets - 1);
  for (; u->bucket[k] != 0; k = (k + 1) & (u->n_buckets - 1)) {
    const uint8_t *other = u->entries + u->bucket[k] - 1 + u->n_bytes + 1;
    if (pack_size(u->pack, other) == size && memcmp(other, u->packed, size) == 0)
      break;
  }
  return &u->bucket[k];
}

static uint8_t *find_entry(struct unmatched *u, const uint8_t *state, uint32_t length) {
  const uint64_t at = *find(u, state, length);
  return at == 0 ? NULL : u->entries + at - 1;
}

/* Removes the unmatched bytes from a state and records them if the state is new. In a
 * depth-first search they also replace those of a state that is not yet expanded, since the
 * search will enter it by the event that generated it last. */
static void record_state(struct unmatched *u, uint8_t *state, uint32_t length) {
  const uint64_t max = u->n_bytes + 1 + pack_bytes(u->pack) + SLACK;
  while (u->capacity - u->used < max && !u->lacked_memory) {
    void *larger = array_grow(u->budget, BUDGET_STORE, u->entries, &u->capacity, 1);
    u->entries = larger == NULL ? u->entries : larger;
    if (larger == NULL)
      fail(u);
  }
  if (!u->lacked_memory && 2 * u->n >= u->n_buckets && !grow_table(u))
    fail(u);
  if (u->lacked_memory) {
    take_bytes(u, state, u->bytes);
    return;
  }
  uint8_t *entry = u->entries + u->used;
  take_bytes(u, state, entry);
  uint64_t *bucket = find(u, state, length);
  if (*bucket != 0) {
    uint8_t *old = u->entries + *bucket - 1;
    if (u->depth_first && !old[u->n_bytes])
      memcpy(old, entry, u->n_bytes);
    return;
  }
  entry[u->n_bytes] = 0;
  const uint32_t size = pack_size(u->pack, u->packed);
  memcpy(entry + u->n_bytes + 1, u->packed, size);
  *bucket = u->used + 1;
  u->used += u->n_bytes + 1 + size;
  u->n++;
}

/* Returns a copy of the state with its unmatched bytes, valid until the next lookup. A state
 * that was never recorded, such as one made by a check, gets the bytes of the previous call. */
static const uint8_t *restore_state(struct unmatched *u, const uint8_t *state,
                                    uint32_t length) {
  const uint8_t *entry = find_entry(u, state, length);
  if (entry != NULL)
    memcpy(u->bytes, entry, u->n_bytes);
  put_bytes(u, u->full, u->bytes);
  return u->full;
}

/* ---- the next-state interface ---- */

static uint32_t unmatched_initial(const struct ts *ts, uint32_t which, uint8_t *row) {
  struct unmatched *u = unmatched_of(ts);
  const struct ts *inner = u->forward.inner;
  const uint32_t length = ts_code(inner)->initial(inner, which, row);
  record_state(u, row, length);
  return length;
}

static void record_rows(struct unmatched *u, const struct ts_batch *batch, uint32_t from) {
  for (uint32_t i = from; i < batch->n; i++)
    if (batch->edge[i].kind != TS_MODEL_ERROR)
      record_state(u, batch->rows + i * batch->stride, batch->edge[i].length);
}

/* Records all successors of a state, if this is its first expansion. */
static void expand(struct unmatched *u, const uint8_t *state, uint32_t length) {
  const struct ts *inner = u->forward.inner;
  uint8_t *entry = find_entry(u, state, length);
  if (entry == NULL || entry[u->n_bytes])
    return;
  entry[u->n_bytes] = 1;
  if (list_fill(&u->list, inner, ts_code(inner), restore_state(u, state, length), length, NULL))
    record_rows(u, &u->list.batch, 0);
  else
    fail(u);
}

/* Returns 2, the status for a requested stop, once memory has run out. */
static int32_t unmatched_successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                                    struct ts_event *cursor, const uint64_t *skip,
                                    struct ts_batch *out) {
  struct unmatched *u = unmatched_of(ts);
  const struct ts *inner = u->forward.inner;
  const uint32_t from = out->n;
  expand(u, state, length);
  const int32_t more = ts_code(inner)->successors(inner, restore_state(u, state, length),
                                                  length, cursor, skip, out);
  record_rows(u, out, from);
  return u->lacked_memory ? TS_STOPPED : more;
}

static uint32_t unmatched_violated(const struct ts *ts, const uint8_t *state, uint32_t length,
                                   uint32_t from, uint32_t *fault) {
  struct unmatched *u = unmatched_of(ts);
  const struct ts *inner = u->forward.inner;
  return ts_code(inner)->violated(inner, restore_state(u, state, length), length, from, fault);
}

static uint32_t unmatched_steps(const struct ts *ts, const uint8_t *state, uint32_t length,
                                struct ts_event event, uint32_t *action, uint32_t capacity) {
  struct unmatched *u = unmatched_of(ts);
  const struct ts *inner = u->forward.inner;
  return ts_code(inner)->steps(inner, restore_state(u, state, length), length, event, action,
                               capacity);
}

static int32_t unmatched_ends(const struct ts *ts, const uint8_t *state, uint32_t length) {
  struct unmatched *u = unmatched_of(ts);
  const struct ts *inner = u->forward.inner;
  return ts_code(inner)->ends(inner, restore_state(u, state, length), length);
}

static int32_t unmatched_measure(const struct ts *ts, const uint8_t *state, uint32_t length,
                                 uint32_t which) {
  struct unmatched *u = unmatched_of(ts);
  const struct ts *inner = u->forward.inner;
  return ts_code(inner)->measure(inner, restore_state(u, state, length), length, which);
}

static uint64_t unmatched_letter(const struct ts *ts, const uint8_t *state, uint32_t length,
                                 uint32_t first, uint32_t n, uint32_t *fault) {
  struct unmatched *u = unmatched_of(ts);
  const struct ts *inner = u->forward.inner;
  return ts_code(inner)->letter(inner, restore_state(u, state, length), length, first, n,
                                fault);
}

static uint32_t unmatched_change(const struct ts *ts, uint8_t *state, uint32_t length,
                                 uint32_t which) {
  struct unmatched *u = unmatched_of(ts);
  const struct ts *inner = u->forward.inner;
  memcpy(state, restore_state(u, state, length), length);
  const uint32_t fault = ts_code(inner)->change(inner, state, length, which);
  record_state(u, state, length);
  return fault;
}

static uint64_t unmatched_marks(const struct ts *ts, const uint8_t *state, uint32_t length,
                                struct ts_event event) {
  struct unmatched *u = unmatched_of(ts);
  const struct ts *inner = u->forward.inner;
  return ts_code(inner)->marks(inner, restore_state(u, state, length), length, event);
}

/* ---- opening ---- */

/* Makes the model's functions see restored states. Those that compute predecessors are
 * withdrawn. */
static void override_code(struct unmatched *u, const struct ts *inner) {
  struct ts_code *code = &u->forward.code;
  forward_open(&u->forward, inner);
  code->initial = unmatched_initial;
  code->successors = unmatched_successors;
  code->violated = unmatched_violated;
  code->steps = code->steps == NULL ? NULL : unmatched_steps;
  code->ends = code->ends == NULL ? NULL : unmatched_ends;
  code->measure = code->measure == NULL ? NULL : unmatched_measure;
  code->letter = code->letter == NULL ? NULL : unmatched_letter;
  code->change = code->change == NULL ? NULL : unmatched_change;
  code->marks = code->marks == NULL ? NULL : unmatched_marks;
  code->undo = NULL;
  code->predecessors = NULL;
  code->n_predecessors = NULL;
  code->all_predecessors = NULL;
  code->n_sources = NULL;
  u->forward.ts.shape = &u->shape;
  u->forward.ts.stateful = &u->forward.ts;
  u->forward.ts.is_serial = true;
}

/* Copies the shape so that packing omits the unmatched bytes. */
static bool open_shape(struct unmatched *u, const struct ts_shape *shape) {
  const size_t bytes = (shape->n_slots + (size_t)1) * sizeof *u->slot;
  u->shape = *shape;
  u->slot = budget_alloc(u->budget, BUDGET_MODEL, bytes);
  if (u->slot == NULL)
    return false;
  memcpy(u->slot, shape->slot, shape->n_slots * sizeof *u->slot);
  for (uint32_t i = 0; i < u->n_ranges; i++)
    for (uint32_t k = 0; k < u->range[i].n; k++, u->n_bytes++)
      u->slot[u->range[i].first + k].bits = 0;
  u->shape.slot = u->slot;
  return true;
}

struct ts *unmatched_open(const struct ts *inner, const struct ts_range *range, uint32_t n,
                          struct budget *budget) {
  struct unmatched *u = budget_alloc(budget, BUDGET_MODEL, sizeof *u);
  if (u == NULL)
    return NULL;
  u->budget = budget;
  u->range = range;
  u->n_ranges = n;
  u->forward.inner = inner;
  u->forward.ts.self = u;
  const size_t stride = ts_stride(inner->shape);
  if (open_shape(u, inner->shape))
    override_code(u, inner);
  u->full = budget_alloc(budget, BUDGET_MODEL, 2 * (stride + u->n_bytes) + SLACK);
  if (u->full != NULL) {
    u->bytes = u->full + stride;
    u->packed = u->bytes + u->n_bytes;
  }
  u->pack = u->slot == NULL ? NULL : pack_open(&u->shape, budget);
  u->bucket = array_resize(budget, BUDGET_STORE, NULL, 0, INITIAL_BUCKETS * sizeof *u->bucket);
  u->n_buckets = INITIAL_BUCKETS;
  if (list_open(&u->list, inner->shape, LIST, budget) && u->full != NULL && u->pack != NULL &&
      u->bucket != NULL)
    return &u->forward.ts;
  unmatched_close(&u->forward.ts);
  return NULL;
}

void unmatched_reset(struct ts *ts, bool depth_first) {
  struct unmatched *u = unmatched_of(ts);
  memset(u->bucket, 0, u->n_buckets * sizeof *u->bucket);
  u->used = 0;
  u->n = 0;
  if (u->lacked_memory)
    clock_stop_by(u->previous_stop);
  u->lacked_memory = false;
  u->depth_first = depth_first;
}

bool unmatched_lacked_memory(const struct ts *ts) {
  return unmatched_of(ts)->lacked_memory;
}

void unmatched_close(struct ts *ts) {
  if (ts == NULL)
    return;
  struct unmatched *u = unmatched_of(ts);
  const size_t stride = ts_stride(u->forward.inner->shape);
  if (u->lacked_memory)
    clock_stop_by(u->previous_stop);
  list_free(&u->list);
  pack_close(u->pack);
  array_free(u->budget, BUDGET_STORE, u->entries, u->capacity);
  array_free(u->budget, BUDGET_STORE, u->bucket,
             u->bucket == NULL ? 0 : u->n_buckets * sizeof *u->bucket);
  budget_free(u->budget, BUDGET_MODEL, u->full, 2 * (stride + u->n_bytes) + SLACK);
  budget_free(u->budget, BUDGET_MODEL, u->slot,
              (u->forward.inner->shape->n_slots + (size_t)1) * sizeof *u->slot);
  budget_free(u->budget, BUDGET_MODEL, u, sizeof *u);
}
