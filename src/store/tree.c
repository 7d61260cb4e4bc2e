/* tree.c - tree compression: a state is a pair of numbers, each of which stands for a pair, and
 * so on down to the leaves.
 *
 * This follows Laarman, van de Pol, Weber, "Parallel recursive state compression for free"
 * (SPIN 2011), with a Cleary table at the root (cleary/cleary.h). A balanced tree is built over
 * each half of the packed state (parts/parts.h). Only the pair of numbers at their tops is
 * stored per state. Parts recur, so their tables stay small. A state of less than 64 bits needs
 * no trees: its lower and upper half are the pair.
 *
 * The differences from the paper all save memory. Each tree position has its own table, so
 * numbers count only the values seen there and the root pairs are as short as possible. Leaves
 * are up to 64 bits of the packed state, cut at component or at least slot boundaries, instead
 * of 32-bit words of the unpacked one; that gives half as many leaves, and less than half as
 * many bits. Tables grow on demand.
 *
 * A state's handle (its ref) is its pair of 32-bit numbers, which stays valid when entries of
 * the root table move.
 *
 * Removing a state removes only its pair. Unused parts are collected by mark and sweep when as
 * many states have been removed as are left, or when memory runs out.
 */
#include "store/cleary/cleary.h"
#include "store/parts/parts.h"
#include "store/store.h"

#include "base/bits.h"

#include <assert.h>

#define TREE_MIN_SWEEP     4096u /* removals before a sweep pays off */
/* When memory runs out, sweep only if at least this fraction of the states was removed. */
#define TREE_SWEEP_DIVISOR 16u

struct store {
  struct budget *budget;
  struct parts parts;
  struct cleary root;
  bool one_leaf;        /* states have less than 64 bits and are their own pairs */
  uint32_t low_bits[2]; /* bits of each number of a pair that go into the key's order */
  uint32_t order_mask;
  bool removes;        /* some state was ever removed */
  uint64_t removed;    /* states removed since the last sweep */
  uint64_t work_bytes; /* the memory of all workers, except what the parts count */
};

struct tree_worker {
  struct store_work base;
  struct parts_work parts;
};

static inline struct tree_worker *worker_of(struct store_work *work) {
  return (struct tree_worker *)(void *)work;
}

/* An invertible hash of the bits in `mask`: two rounds of multiplying and shifting for 32 bits,
 * and a single multiplication for fewer. */
static uint32_t scramble(uint32_t x, uint32_t mask) {
  if (mask != UINT32_MAX)
    return x * 0x9E3779B1u & mask;
  x = (x ^ x >> 16) * 0x7FEB352Du;
  x = (x ^ x >> 15) * 0x846CA68Bu;
  return x ^ x >> 16;
}

static uint32_t unscramble(uint32_t x, uint32_t mask) {
  if (mask != UINT32_MAX)
    return x * 0x0E8B2F51u & mask;
  x = (x ^ x >> 16) * 0x43021123u;
  x = (x ^ x >> 15 ^ x >> 30) * 0x1D69E2A5u;
  return x ^ x >> 16;
}

/* A hash of the high bits of both numbers, to be XORed into the order. */
static uint32_t hash_high(uint32_t a, uint32_t b, uint32_t mask) {
  uint64_t sum = (a * UINT64_C(0xD6E8FEB86659FD93)) ^ (b * UINT64_C(0xA0761D6478BD642F));
  sum ^= sum >> 32;
  sum *= UINT64_C(0xE7037ED1A0B428DB);
  return (uint32_t)(sum >> 32) & mask;
}

/* Turns a pair into a key of the root table. The key's `order` hashes the low bits of both
 * numbers, and its a and b are their high bits. ref_of() is the inverse. */
static inline struct cleary_key key_of(const struct store *s, uint64_t ref) {
  uint32_t left = (uint32_t)ref, right = (uint32_t)(ref >> 32);
  uint32_t low = (left & ((1u << s->low_bits[0]) - 1)) | (right & ((1u << s->low_bits[1]) - 1))
                                                             << s->low_bits[0];
  uint32_t a = left >> s->low_bits[0], b = right >> s->low_bits[1];
  return (struct cleary_key){scramble(low, s->order_mask) ^ hash_high(a, b, s->order_mask), a,
                             b};
}

static uint64_t ref_of(const struct store *s, struct cleary_key key) {
  uint32_t low = unscramble(key.order ^ hash_high(key.a, key.b, s->order_mask), s->order_mask);
  uint32_t left = (low & ((1u << s->low_bits[0]) - 1)) | key.a << s->low_bits[0];
  uint32_t right = low >> s->low_bits[0] | key.b << s->low_bits[1];
  return left | (uint64_t)right << 32;
}

static struct store *tree_open(const struct store_config *config) {
  uint32_t order = config->hash_bits == 0 || config->hash_bits > 32 ? 32 : config->hash_bits;
  struct store *s = budget_alloc(config->budget, BUDGET_STORE, sizeof *s);
  if (!s)
    return NULL;
  if (!parts_open(&s->parts, config, PARTS_PAIR)) {
    budget_free(config->budget, BUDGET_STORE, s, sizeof *s);
    return NULL;
  }
  if (!cleary_open(&s->root, config->budget, BUDGET_STORE, order, config->bits)) {
    parts_close(&s->parts);
    budget_free(config->budget, BUDGET_STORE, s, sizeof *s);
    return NULL;
  }
  s->budget = config->budget;
  s->one_leaf = s->parts.leaves == 1;
  s->low_bits[0] = order / 2;
  s->low_bits[1] = order - order / 2;
  s->order_mask = UINT32_MAX >> (32 - order);
  return s;
}

static void tree_close(struct store *s) {
  if (!s)
    return;
  parts_close(&s->parts);
  cleary_close(&s->root);
  budget_free(s->budget, BUDGET_STORE, s, sizeof *s);
}

static struct store_work *tree_begin(struct store *s) {
  struct tree_worker *worker = budget_alloc(s->budget, BUDGET_STORE, sizeof *worker);
  if (worker && !parts_begin(&worker->parts, &s->parts)) {
    budget_free(s->budget, BUDGET_STORE, worker, sizeof *worker);
    worker = NULL;
  }
  if (!worker)
    return NULL;
  worker->base.store = s;
  s->work_bytes += sizeof *worker;
  return &worker->base;
}

static void tree_end(struct store_work *work) {
  struct store *s = work->store;
  struct tree_worker *worker = worker_of(work);
  parts_end(&worker->parts);
  s->work_bytes -= sizeof *worker;
  budget_free(s->budget, BUDGET_STORE, worker, sizeof *worker);
}

/* The pair of a state of less than 64 bits. */
static inline uint64_t halves(const struct store *s, uint64_t key) {
  uint32_t half = (s->parts.bits + 1) / 2;
  return (key & ((UINT64_C(1) << half) - 1)) | key >> half << 32;
}

/* Computes the pairs of rows [from, from + n). Returns n, or the number of rows done before
 * memory ran out. */
static uint32_t pair_rows(struct tree_worker *worker, const struct ts_batch *batch,
                          uint32_t from, uint32_t n, bool add, uint64_t *ref) {
  struct parts_work *p = &worker->parts;
  parts_cut(p, batch, from, n);
  if (worker->base.store->one_leaf) {
    for (uint32_t i = 0; i < n; i++)
      ref[i] = halves(worker->base.store, p->key[i]);
    return n;
  }
  uint32_t done = parts_number(p, n, add);
  for (uint32_t i = 0; i < done; i++)
    ref[i] = parts_at(p, 0, i) | (uint64_t)parts_at(p, 1, i) << 32;
  return done;
}

/* Whether both halves have numbers. An unknown part yields NODES_NONE. */
static inline bool has_both_parts(uint64_t ref) {
  return (uint32_t)ref != NODES_NONE && ref >> 32 != NODES_NONE;
}

static bool sweep_parts(struct tree_worker *worker);

/* Looks up n rows that are about to be put, and calls the match hook. */
static void report_matches(const struct store *s, struct rows *rows, uint32_t from, uint32_t n,
                           const struct cleary_key *key) {
  for (uint32_t i = 0; i < n; i++)
    rows->answer[from + i] = cleary_has(&s->root, key[i]) ? STORE_OLD : STORE_NEW;
  rows_notify_matches(rows, from, from + n);
}

/* Puts up to PARTS_BATCH rows. Returns n, or the number done before memory ran out. */
static uint32_t put_some(struct tree_worker *worker, struct rows *rows, uint32_t from,
                         uint32_t n) {
  struct store *s = worker->base.store;
  struct cleary_key key[PARTS_BATCH];
  uint8_t *answer = rows->answer + from;
  uint64_t *ref = rows->ref + from;
  const bool has_hook = rows->on_match.notify != NULL && n > 1;
  n = pair_rows(worker, &rows->batch, from, n, true, ref);
  for (uint32_t i = 0; i < n; i++) {
    key[i] = key_of(s, ref[i]);
    cleary_prefetch(&s->root, key[i].order);
  }
  if (has_hook)
    report_matches(s, rows, from, n, key);
  for (uint32_t i = 0; i < n; i++) {
    if (has_hook && answer[i] == STORE_OLD)
      continue;
    enum cleary_answer found = cleary_put(&s->root, key[i]);
    if (found == CLEARY_NO_MEMORY)
      return i;
    answer[i] = found == CLEARY_NEW ? STORE_NEW : STORE_OLD;
  }
  return n;
}

/* If memory runs out, it sweeps and tries again. */
static uint32_t tree_put(struct store_work *work, struct rows *rows, uint32_t from,
                         uint32_t to) {
  struct tree_worker *worker = worker_of(work);
  struct store *s = work->store;
  while (from < to) {
    if (s->removed > s->root.entries + TREE_MIN_SWEEP)
      sweep_parts(worker);
    uint32_t n = MIN_OF(to - from, PARTS_BATCH);
    if (from < rows->on_match.notified) /* a retry: the hook must not see a row twice */
      n = 1;
    uint32_t done = store_was_handled(rows, from) ? 1 : put_some(worker, rows, from, n);
    from += done;
    if (done < n && !(s->removed > s->root.entries / TREE_SWEEP_DIVISOR && sweep_parts(worker)))
      break;
  }
  return from;
}

static void tree_find(struct store_work *work, struct rows *rows, uint32_t from, uint32_t to) {
  const struct store *s = work->store;
  struct cleary_key key[PARTS_BATCH];
  uint64_t *ref = rows->ref;
  for (uint32_t n; from < to; from += n) {
    n = MIN_OF(to - from, PARTS_BATCH);
    pair_rows(worker_of(work), &rows->batch, from, n, false, ref + from);
    for (uint32_t i = 0; i < n; i++) {
      key[i] = key_of(s, ref[from + i]);
      cleary_prefetch(&s->root, key[i].order);
    }
    for (uint32_t i = 0; i < n; i++) {
      bool found =
          (s->one_leaf || has_both_parts(ref[from + i])) && cleary_has(&s->root, key[i]);
      rows->answer[from + i] = found ? STORE_OLD : STORE_NEW;
      if (!found)
        ref[from + i] = STORE_NONE;
    }
  }
}

/* This store does not use the hashes. */
static void tree_prefetch(const struct store_work *, const uint64_t *, uint32_t) {
}

/* Loads the two numbers of a pair into parts_work.down, at the tops of the two trees. */
static void set_tops(const struct tree_worker *worker, uint64_t ref) {
  const struct parts_work *p = &worker->parts;
  p->down[p->parts->top[0]] = (uint32_t)ref;
  p->down[p->parts->top[1]] = (uint32_t)(ref >> 32);
}

/* Collects the leaves of a state in parts_work.leaf. False if one of its parts does not
 * exist. */
static bool assemble(const struct tree_worker *worker, uint64_t ref) {
  const struct store *s = worker->base.store;
  if (s->one_leaf) {
    parts_assemble_leaf(&worker->parts, (uint32_t)ref | ref >> 32 << (s->parts.bits + 1) / 2);
    return true;
  }
  set_tops(worker, ref);
  return parts_assemble(&worker->parts);
}

static uint32_t tree_get(struct store_work *work, uint64_t ref, uint8_t *row) {
  const struct store *s = work->store;
  if (s->removes && !cleary_has(&s->root, key_of(s, ref)))
    return 0;
  return assemble(worker_of(work), ref) ? parts_unrow(&worker_of(work)->parts, row) : 0;
}

static bool tree_remove(struct store_work *work, uint64_t ref, uint64_t) {
  struct store *s = work->store;
  if (!cleary_remove(&s->root, key_of(s, ref)))
    return false;
  s->removed++;
  s->removes = true;
  return true;
}

static uint64_t tree_bits(const struct store_work *work, uint64_t ref) {
  const struct store *s = work->store;
  return cleary_extra(&s->root, key_of(s, ref));
}

static void tree_set_bits(struct store_work *work, uint64_t ref, uint64_t bits) {
  struct store *s = work->store;
  cleary_set_extra(&s->root, key_of(s, ref), bits);
}

struct walk {
  const struct tree_worker *own;
  struct parts_marks *marks; /* for a sweep */
  uint8_t *buffer;           /* for a check */
  const char *broken;
};

static bool mark_root(void *context, const struct cleary_entry *entry) {
  struct walk *walk = context;
  set_tops(walk->own, ref_of(walk->own->base.store, entry->key));
  parts_mark(walk->marks);
  return true;
}

static void mark_roots(void *context, struct parts_marks *marks) {
  struct walk walk = {.own = context, .marks = marks};
  cleary_each(&walk.own->base.store->root, mark_root, &walk);
}

/* Frees the parts that no state uses. False if there is no memory for that, or if the root
 * table has lost a state: get() may still be called with its handle, so its parts must stay. */
static bool sweep_parts(struct tree_worker *worker) {
  struct store *s = worker->base.store;
  s->removed = 0;
  if (s->root.lost > 0)
    return false;
  return !s->one_leaf && parts_sweep(&worker->parts, mark_roots, worker);
}

static uint32_t tree_each(struct store_work *work, uint64_t *cursor, struct rows *rows,
                          uint64_t *bits) {
  assert(rows->batch.capacity >= STORE_DRAIN);
  const struct tree_worker *worker = worker_of(work);
  const struct store *s = work->store;
  struct ts_batch *batch = &rows->batch;
  struct cleary_entry entry[CLEARY_LISTED];
  uint32_t n = 1;
  batch->n = 0;
  while (n > 0 && batch->n + CLEARY_LISTED <= batch->capacity) {
    n = cleary_list(&s->root, cursor, entry);
    for (uint32_t i = 0; i < n; i++) {
      uint32_t at = batch->n++;
      rows->ref[at] = ref_of(s, entry[i].key);
      bits[at] = entry[i].extra;
      assemble(worker, rows->ref[at]);
      batch->edge[at].length = parts_unrow(&worker->parts, rows_at(rows, at));
    }
  }
  return batch->n;
}

static uint32_t tree_list(const struct store_work *work, uint64_t *cursor, uint64_t *ref,
                          uint64_t *bits) {
  struct cleary_entry entry[CLEARY_LISTED];
  const uint32_t n = cleary_list(&work->store->root, cursor, entry);
  for (uint32_t i = 0; i < n; i++)
    ref[i] = ref_of(work->store, entry[i].key);
  for (uint32_t i = 0; i < n && bits != NULL; i++)
    bits[i] = entry[i].extra;
  return n;
}

static void tree_release(struct store_work *work, uint64_t cursor, uint32_t n) {
  cleary_release(&work->store->root, cursor, n);
}

static void tree_usage(const struct store *s, struct store_usage *usage) {
  uint64_t rest = sizeof *s + s->work_bytes;
  *usage = (struct store_usage){.states = s->root.entries + s->root.lost};
  usage->index_bytes = cleary_reserved(&s->root);
  usage->vector_bytes = parts_reserved(&s->parts);
  usage->reserved = usage->index_bytes + usage->vector_bytes + rest;
  usage->bytes = usage->index_bytes + parts_used(&s->parts) + rest;
}

static bool check_root(void *context, const struct cleary_entry *entry) {
  struct walk *walk = context;
  const struct tree_worker *worker = walk->own;
  walk->broken = assemble(worker, ref_of(worker->base.store, entry->key))
                     ? parts_check_row(&worker->parts, walk->buffer)
                     : "tree: a state has a part that does not exist";
  return !walk->broken;
}

static const char *tree_check(struct store_work *work) {
  const struct store *s = work->store;
  if (s->root.draining)
    return NULL;
  const char *broken = cleary_check(&s->root);
  if (!broken && !s->one_leaf)
    broken = parts_check(&s->parts);
  if (broken)
    return broken;
  size_t size = parts_check_bytes(&s->parts);
  struct walk walk = {.own = worker_of(work),
                      .buffer = budget_alloc(s->budget, BUDGET_OTHER, size)};
  if (walk.buffer)
    cleary_each(&s->root, check_root, &walk);
  budget_free(s->budget, BUDGET_OTHER, walk.buffer, size);
  return walk.broken;
}

static void tree_save(const struct store *s, struct sink *sink) {
  sink_put_number(sink, s->removed);
  sink_put_number(sink, s->removes);
  sink_expect(sink, s->root.extra_bits, "has other bits for each state");
  parts_save(&s->parts, sink);
  cleary_save(&s->root, sink);
}

static bool tree_load(struct store *s, struct sink *sink) {
  s->removed = sink_take_number(sink);
  s->removes = sink_take_count(sink, 1) != 0;
  sink_expect(sink, s->root.extra_bits, "has other bits for each state");
  return parts_load(&s->parts, sink) && cleary_load(&s->root, sink);
}

const struct store_kind store_tree = {
    .name = "tree",
    .summary = "tree compression: states share their common parts; exact",
    .has = STORE_EXACT | STORE_HANDLES | STORE_GETS | STORE_REMOVES | STORE_KEEPS_BITS |
           STORE_DRAINS | STORE_LISTS | STORE_SAVES | STORE_PAIRS,
    .samples = 1 << 14,
    .open = tree_open,
    .close = tree_close,
    .begin = tree_begin,
    .end = tree_end,
    .put = tree_put,
    .find = tree_find,
    .prefetch = tree_prefetch,
    .get = tree_get,
    .remove = tree_remove,
    .bits = tree_bits,
    .set_bits = tree_set_bits,
    .each = tree_each,
    .release = tree_release,
    .list = tree_list,
    .usage = tree_usage,
    .check = tree_check,
    .save = tree_save,
    .load = tree_load,
};
