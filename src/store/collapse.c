/* collapse.c - collapse compression: each component value is stored once, and a state is the
 * tuple of their numbers.
 *
 * This follows Holzmann, "State compression in SPIN: recursive indexing and compression
 * training runs" (SPIN 1997), Spin's option COLLAPSE. Each component has a table of the values
 * seen so far (parts/parts.h); one of more than 64 bits has a small tree of tables. The tuples
 * (parts/tuples.h) are found by a hash index (index/index.h). Ids are dense, as in `full`.
 *
 * Tables are per component, not per process type. Where the type of a process can change it is
 * part of the component's value, and numbers are shorter if they do not count the values of
 * other processes.
 *
 * Most rows need no lookup in those tables. The index gives the likely state from the hash
 * alone, and the row is compared with the values that this state's numbers stand for. If the
 * row's parent is known, only the components that the event changed are compared; the others
 * must have the parent's numbers. Only rows that do not match, nearly always new states, are
 * looked up by component, and again only the changed ones.
 */
#include "store/arrays/extra.h"
#include "store/index/batch_probe.h"
#include "store/parts/relative.h"
#include "store/store.h"

#include <assert.h>
#include <string.h>

struct store {
  struct budget *budget;
  struct relative_tables tables;
  struct index index;
  uint64_t hash_mask; /* for tests; 0: all bits */
  bool simd;          /* the processor has the instructions for INDEX_SIMD and CUT_NATIVE */
  struct extra extra; /* opaque bits */

  uint64_t work_bytes; /* the memory of all workers, except what the parts count */
};

struct collapse_worker {
  struct store_work base;
  struct relative row; /* the current row */
};

static inline struct collapse_worker *worker_of(struct store_work *work) {
  return (struct collapse_worker *)(void *)work;
}

static void collapse_close(struct store *s) {
  if (!s)
    return;
  extra_free(&s->extra);
  if (s->index.bucket)
    index_close(&s->index);
  if (s->tables.parts.block)
    relative_close(&s->tables);
  budget_free(s->budget, BUDGET_STORE, s, sizeof *s);
}

static struct store *collapse_open(const struct store_config *config) {
  struct store *s = budget_alloc(config->budget, BUDGET_STORE, sizeof *s);
  if (!s)
    return NULL;
  s->budget = config->budget;
  extra_init(&s->extra, s->budget, config->bits);
  s->hash_mask = store_hash_mask(config);
  if (relative_open(&s->tables, config) &&
      index_open(&s->index, s->budget, BUDGET_STORE, config->hash_bits != 0)) {
    s->simd = s->index.simd && s->tables.parts.cut.native;
    return s;
  }
  collapse_close(s);
  return NULL;
}

static size_t worker_bytes(const struct collapse_worker *w) {
  return sizeof *w + w->row.size;
}

static struct store_work *collapse_begin(struct store *s) {
  struct collapse_worker *w = budget_alloc(s->budget, BUDGET_STORE, sizeof *w);
  if (!w)
    return NULL;
  if (!relative_begin(&w->row, &s->tables)) {
    budget_free(s->budget, BUDGET_STORE, w, sizeof *w);
    return NULL;
  }
  w->base.store = s;
  s->work_bytes += worker_bytes(w);
  return &w->base;
}

static void collapse_end(struct store_work *work) {
  struct store *s = work->store;
  struct collapse_worker *w = worker_of(work);
  s->work_bytes -= worker_bytes(w);
  relative_end(&w->row);
  budget_free(s->budget, BUDGET_STORE, w, sizeof *w);
}

static inline uint64_t masked_hash(const struct store *s, uint64_t hash) {
  return store_hash(s->hash_mask, hash);
}

static void collapse_prefetch(const struct store_work *work, const uint64_t *hash, uint32_t n) {
  const struct store *s = work->store;
  for (uint32_t i = 0; i < n; i++)
    index_prefetch(&s->index, masked_hash(s, hash[i]));
}

/* The comparison for index_find(): whether state `id` has the tuple of the current row. */
static inline bool is_same_tuple(const void *context, uint64_t id) {
  const struct relative *w = context;
  return tuples_same(&w->tables->tuples, id, w->tuple, w->stored);
}

/* Stores the current row. False, and it is not stored, if memory ran out. `end` is the free
 * bucket from index_find(). */
static bool insert(struct collapse_worker *w, enum relative_result numbered, uint64_t hash,
                   union bucket *end) {
  struct store *s = w->base.store;
  uint64_t id = s->tables.tuples.n;
  if (!extra_reserve(&s->extra, id))
    return false;
  if ((numbered == RELATIVE_WIDE || s->tables.tuples.epochs == 0) && !relative_widen(&w->row))
    return false;
  if (!tuples_reserve(&s->tables.tuples) || !index_insert_at(&s->index, hash, id, end))
    return false;
  tuples_add(&s->tables.tuples, w->row.tuple);
  return true;
}

/* Looks a row up by the numbers of its parts, and stores it if it is new. False if memory ran
 * out. */
INDEX_INLINE bool put_row(struct collapse_worker *w, struct rows *rows, uint32_t i,
                          uint64_t hash, bool simd) {
  struct store *s = w->base.store;
  struct single row = relative_select(&s->tables, &w->row, rows, i);
  enum relative_result numbered = relative_number(&s->tables, &w->row, &row, true, simd);
  union bucket *end = NULL;
  uint64_t id = INDEX_NONE;
  if (numbered == RELATIVE_NONE)
    return false;
  if (numbered == RELATIVE_FITS)
    id = index_find(&s->index, hash, is_same_tuple, &w->row, simd, &end);
  rows->answer[i] = id == INDEX_NONE ? STORE_NEW : STORE_OLD;
  rows->ref[i] = id == INDEX_NONE ? s->tables.tuples.n : id;
  return id != INDEX_NONE || insert(w, numbered, hash, end);
}

/* Probes the index for n rows, starting at `from`, and compares them with the candidates.
 * Matches are answered as old. The other rows, nearly always new states, are provisionally
 * marked new. */
INDEX_INLINE void match_candidates(struct collapse_worker *w, struct rows *rows,
                                   struct batch_probe *probe, uint32_t from, uint32_t n,
                                   bool simd) {
  const struct store *s = w->base.store;
  uint8_t *answer = rows->answer;
  uint64_t *ref = rows->ref;
  memset(answer + from, STORE_NEW, n);
  batch_probe_rows(&s->index, n, probe, simd);
  for (uint32_t k = 0; k < probe->n_likely; k++)
    tuples_prefetch(&s->tables.tuples, probe->id[k]);
  for (uint32_t k = 0; k < probe->n_likely; k++) {
    uint32_t i = from + probe->likely[k];
    struct single row = relative_select(&s->tables, &w->row, rows, i);
    if (__builtin_expect(relative_matches(&s->tables, &w->row, &row, probe->id[k], simd), 1)) {
      answer[i] = STORE_OLD;
      ref[i] = probe->id[k];
    }
  }
}

/* Puts n rows, starting at `from`, whose masked hashes are in the probe. Returns the first
 * unanswered row. */
INDEX_INLINE uint32_t put_rows(struct collapse_worker *w, struct rows *rows,
                               struct batch_probe *probe, uint32_t from, uint32_t n,
                               bool simd) {
  uint32_t rest[BATCH_PROBE_ROWS] = {0}, n_rest = 0;
  const uint8_t *answer = rows->answer;
  match_candidates(w, rows, probe, from, n, simd);
  for (uint32_t k = 0; k < n; k++) {
    rest[n_rest] = from + k;
    n_rest += answer[from + k] == STORE_NEW ? 1 : 0;
  }
  for (uint32_t k = 0; k < n_rest; k++) {
    uint32_t i = rest[k];
    if (!put_row(w, rows, i, probe->hash[i - from], simd))
      return i;
  }
  return from + n;
}

/* The SIMD variants here and below are the same code, compiled for vector instructions. */
INDEX_SIMD static uint32_t put_simd(struct collapse_worker *w, struct rows *rows,
                                    struct batch_probe *probe, uint32_t from, uint32_t n) {
  if (n == 1)
    return from + (put_row(w, rows, from, probe->hash[0], true) ? 1 : 0);
  return put_rows(w, rows, probe, from, n, true);
}

static uint32_t put_plain(struct collapse_worker *w, struct rows *rows,
                          struct batch_probe *probe, uint32_t from, uint32_t n) {
  return put_rows(w, rows, probe, from, n, false);
}

static uint32_t collapse_put(struct store_work *work, struct rows *rows, uint32_t from,
                             uint32_t to) {
  struct collapse_worker *w = worker_of(work);
  const struct store *s = work->store;
  struct batch_probe probe;
  while (from < to) {
    uint32_t n = MIN_OF(to - from, BATCH_PROBE_ROWS);
    for (uint32_t i = 0; i < n; i++)
      probe.hash[i] = masked_hash(s, rows->hash[from + i]);
    uint32_t done = (s->simd ? put_simd : put_plain)(w, rows, &probe, from, n);
    if (done < from + n)
      return done;
    from = done;
  }
  return to;
}

/* Also prefetches the tuple of each likely state. */
INDEX_INLINE void guess_all(const struct store *s, const uint64_t *hash, uint32_t n,
                            uint64_t *ref, bool simd) {
  for (uint32_t i = 0; i < n; i++) {
    ref[i] = batch_probe_one(&s->index, masked_hash(s, hash[i]), simd);
    if (ref[i] != STORE_NONE)
      tuples_prefetch(&s->tables.tuples, ref[i]);
  }
}

INDEX_SIMD static void guess_simd(const struct store *s, const uint64_t *hash, uint32_t n,
                                  uint64_t *ref) {
  guess_all(s, hash, n, ref, true);
}

static void collapse_guess(struct store_work *work, struct rows *rows, uint32_t from,
                           uint32_t to) {
  const struct store *s = work->store;
  const uint64_t *hash = rows->hash + from;
  uint64_t *ref = rows->ref + from;
  uint32_t n = to - from;
  if (s->simd)
    guess_simd(s, hash, n, ref);
  else
    guess_all(s, hash, n, ref, false);
}

/* The id of the current row, found by the numbers of its parts, or STORE_NONE. */
INDEX_INLINE uint64_t find_row(struct collapse_worker *w, const struct single *row,
                               uint64_t hash, bool simd) {
  struct store *s = w->base.store;
  union bucket *end;
  if (s->tables.tuples.n == 0 ||
      relative_number(&s->tables, &w->row, row, false, simd) != RELATIVE_FITS)
    return STORE_NONE;
  return index_find(&s->index, masked_hash(s, hash), is_same_tuple, &w->row, simd, &end);
}

/* Guessing skips the index's overflow list, so a row without a guess is certainly new only if
 * that list is empty. */
INDEX_INLINE void confirm_all(struct collapse_worker *w, struct rows *rows, uint32_t from,
                              uint32_t to, bool simd) {
  struct store *s = w->base.store;
  uint8_t *answer = rows->answer;
  uint64_t *ref = rows->ref;
  for (uint32_t i = from; i < to; i++) {
    answer[i] = STORE_NEW;
    if (ref[i] == STORE_NONE && s->index.n_overflow == 0)
      continue;
    struct single row = relative_select(&s->tables, &w->row, rows, i);
    if (ref[i] == STORE_NONE || !relative_matches(&s->tables, &w->row, &row, ref[i], simd))
      ref[i] = find_row(w, &row, rows->hash[i], simd);
    answer[i] = ref[i] == STORE_NONE ? STORE_NEW : STORE_OLD;
  }
}

INDEX_SIMD static void confirm_simd(struct collapse_worker *w, struct rows *rows, uint32_t from,
                                    uint32_t to) {
  confirm_all(w, rows, from, to, true);
}

static void collapse_confirm(struct store_work *work, struct rows *rows, uint32_t from,
                             uint32_t to) {
  struct collapse_worker *w = worker_of(work);
  if (work->store->simd)
    confirm_simd(w, rows, from, to);
  else
    confirm_all(w, rows, from, to, false);
}

static void collapse_find(struct store_work *work, struct rows *rows, uint32_t from,
                          uint32_t to) {
  for (uint32_t end; from < to; from = end) {
    end = to - from < BATCH_PROBE_ROWS ? to : from + BATCH_PROBE_ROWS;
    collapse_guess(work, rows, from, end);
    collapse_confirm(work, rows, from, end);
  }
}

static uint32_t collapse_get(struct store_work *work, uint64_t ref, uint8_t *row) {
  const struct store *s = work->store;
  if (ref >= s->tables.tuples.n || !relative_assemble(&worker_of(work)->row, ref))
    return 0;
  return parts_unrow(&worker_of(work)->row.parts, row);
}

static uint64_t collapse_bits(const struct store_work *work, uint64_t ref) {
  const struct store *s = work->store;
  assert(ref < s->tables.tuples.n);
  return extra_get(&s->extra, ref);
}

static void collapse_set_bits(struct store_work *work, uint64_t ref, uint64_t bits) {
  struct store *s = work->store;
  assert(ref < s->tables.tuples.n);
  extra_set(&s->extra, ref, bits);
}

static void collapse_usage(const struct store *s, struct store_usage *usage) {
  uint64_t rest = sizeof *s + s->work_bytes;
  *usage = (struct store_usage){.states = s->tables.tuples.n};
  usage->index_bytes = index_reserved(&s->index);
  usage->vector_bytes = tuples_reserved(&s->tables.tuples) + parts_reserved(&s->tables.parts);
  usage->reserved = usage->index_bytes + usage->vector_bytes + extra_reserved(&s->extra) + rest;
  usage->bytes = usage->index_bytes + tuples_used(&s->tables.tuples) +
                 parts_used(&s->tables.parts) + rest +
                 extra_used(&s->extra, s->tables.tuples.n);
}

static const char *collapse_check(struct store_work *work) {
  const struct store *s = work->store;
  const char *broken = index_check(&s->index);
  if (!broken && s->index.entries + s->index.lost != s->tables.tuples.n)
    broken = "collapse: the index and the number of states differ";
  return broken ? broken : relative_check(&worker_of(work)->row);
}

static void collapse_save(const struct store *s, struct sink *sink) {
  parts_save(&s->tables.parts, sink);
  tuples_save(&s->tables.tuples, sink);
  index_save(&s->index, sink);
  extra_save(&s->extra, sink, s->tables.tuples.n);
}

static bool collapse_load(struct store *s, struct sink *sink) {
  return parts_load(&s->tables.parts, sink) && tuples_restore(&s->tables.tuples, sink) &&
         index_load(&s->index, sink) && extra_load(&s->extra, sink, s->tables.tuples.n);
}

const struct store_kind store_collapse = {
    .name = "collapse",
    .summary = "collapse compression: each component is stored once, and a state is a tuple of "
               "indices; exact",
    .has = STORE_EXACT | STORE_IDS | STORE_HANDLES | STORE_GETS | STORE_KEEPS_BITS |
           STORE_GUESSES | STORE_USES_PARENTS | STORE_SAVES,
    .open = collapse_open,
    .close = collapse_close,
    .begin = collapse_begin,
    .end = collapse_end,
    .put = collapse_put,
    .find = collapse_find,
    .prefetch = collapse_prefetch,
    .guess = collapse_guess,
    .confirm = collapse_confirm,
    .get = collapse_get,
    .bits = collapse_bits,
    .set_bits = collapse_set_bits,
    .usage = collapse_usage,
    .check = collapse_check,
    .save = collapse_save,
    .load = collapse_load,
};
