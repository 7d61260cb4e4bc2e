/* full.c - the default store: every state is kept in packed form and found by a hash index.
 *
 * With a codec, most states are encoded instead of packed, which is shorter (full/form.h).
 *
 * It consists of the packed states by id (arrays/vectors.h), the index from hashes to ids
 * (index/index.h), and two arrays that exist only if the search needs them: the opaque bits and
 * the marks of removed states.
 *
 * A batch is put in three passes. The first probes the index for all rows and prefetches the
 * states whose tags match. The second packs the rows, compares them with those states and calls
 * the match hook. The third looks up and inserts the remaining rows, which are nearly always
 * new. Thus cache misses overlap, and the unpredictable question whether a state is old selects
 * a list instead of a branch.
 *
 * The match hook serves the methods of --forget that delete a state once no further event can
 * lead to it: their removals free entries for the new rows of the same batch.
 */
#include "store/full/form.h"
#include "store/index/batch_probe.h"
#include "store/store.h"

#include "base/prefetch.h"
#include "ts/hash.h"
#include "ts/pack.h"

#include <assert.h>
#include <string.h>

#define FULL_BATCH BATCH_PROBE_ROWS /* the most rows that are handled at once */

static inline struct full_worker *worker_of(struct store_work *work) {
  return (struct full_worker *)(void *)work;
}

/* ---- operations on rows ---- */

static inline uint64_t masked_hash(const struct store *s, uint64_t hash) {
  return store_hash(s->hash_mask, hash);
}

static void full_prefetch(const struct store_work *work, const uint64_t *hash, uint32_t n) {
  const struct store *s = work->store;
  for (uint32_t i = 0; i < n; i++)
    index_prefetch(&s->index, masked_hash(s, hash[i]));
}

struct sought { /* the state being looked up, packed or encoded */
  struct full_worker *worker;
  struct codec_state state;
  bool is_encoded;
};

static inline bool is_same(const void *context, uint64_t id) {
  const struct sought *sought = context;
  const struct store *s = sought->worker->base.store;
  if (__builtin_expect(full_is_encoded(s, id) != sought->is_encoded, 0))
    return full_same_across(sought->worker, id, sought->state);
  if (sought->is_encoded)
    return encoded_equal(encoded_at(s->encoded, id - s->first_encoded), sought->state);
  return vectors_same(&s->vectors, full_vector_of(s, id), sought->state.at,
                      sought->state.bytes);
}

/* The encoding of row i, which is written to `buffer` unless the row brings it along. It has no
 * bytes if the codec does not cover the row. */
static inline struct codec_state encode_row(const struct store *s, const struct rows *rows,
                                            uint32_t i, uint8_t *buffer) {
  if (rows_is_encoded(rows, i))
    return rows->encoded[i];
  return (struct codec_state){
      buffer, codec_encode(s->codec, rows_at(rows, i), rows->batch.edge[i].length, buffer)};
}

/* Brings row i into the form of new states, if it has one, and else packs it. */
static inline struct sought pack_sought(struct full_worker *worker, struct rows *rows,
                                        uint32_t i) {
  const struct store *s = worker->base.store;
  uint8_t *buffer = worker->packed;
  if (s->encodes) {
    const struct codec_state state = encode_row(s, rows, i, buffer);
    return state.bytes > 0
               ? (struct sought){worker, state, true}
               : (struct sought){worker,
                                 {buffer, pack_row(s->pack, rows_at(rows, i),
                                                   rows->batch.edge[i].length, buffer)},
                                 false};
  }
  rows_decode(rows, i, s->codec);
  return (struct sought){worker, {buffer, packer_row(&worker->packer, rows, i, buffer)}, false};
}

struct chunk { /* the rows that are being put together */
  struct batch_probe probe;
  struct full_worker *worker;
  bool is_encoded;
  const uint8_t *at[FULL_BATCH]; /* row k in that form */
  uint32_t bytes[FULL_BATCH];    /* the size of row k */
};

/* False if the store has stopped encoding, because the codec cannot cover one of the rows. */
static bool encode_chunk(struct chunk *w, const struct rows *rows, uint32_t from, uint32_t n) {
  const struct store *s = w->worker->base.store;
  uint8_t *buffer = w->worker->packed;
  for (uint32_t k = 0, i = from; k < n; k++, i++, buffer += s->row_bytes) {
    struct codec_state state = encode_row(s, rows, i, buffer);
    if (__builtin_expect(state.bytes == 0, 0)) {
      if (!full_cover(w->worker, rows_at(rows, i), rows->batch.edge[i].length))
        return false;
      state = encode_row(s, rows, i, buffer);
    }
    w->at[k] = state.at;
    w->bytes[k] = state.bytes;
  }
  return true;
}

/* Brings n rows, starting at `from`, into the form of new states. */
static void pack_chunk(struct chunk *w, struct rows *rows, uint32_t from, uint32_t n) {
  struct full_worker *worker = w->worker;
  const struct store *s = worker->base.store;
  w->is_encoded = s->encodes && encode_chunk(w, rows, from, n);
  if (w->is_encoded)
    return;
  for (uint32_t k = 0; k < n && rows->encoded != NULL; k++)
    rows_decode(rows, from + k, s->codec);
  packer_rows(&worker->packer, rows, from, from + n, worker->packed, w->bytes);
  for (uint32_t k = 0; k < n; k++)
    w->at[k] = worker->packed + (size_t)k * s->row_bytes;
}

/* Prefetches both ends of a state: one in five vectors of 14 bytes spans two cache lines. */
static inline void prefetch_vector(const struct store *s, uint64_t id) {
  if (full_is_encoded(s, id)) {
    const struct codec_state state = encoded_at(s->encoded, id - s->first_encoded);
    prefetch_read(state.at);
    prefetch_read(state.at + state.bytes - 1);
    return;
  }
  const uint8_t *at = vectors_at(&s->vectors, full_vector_of(s, id));
  prefetch_read(at);
  prefetch_read(at + (s->vectors.fixed ? s->vectors.bytes - 1 : 64));
}

INDEX_INLINE void probe_all(const struct store *s, uint32_t n, struct batch_probe *probe,
                            bool simd) {
  batch_probe_rows(&s->index, n, probe, simd);
  for (uint32_t k = 0; k < probe->n_likely; k++)
    prefetch_vector(s, probe->id[k]);
}

/* The SIMD variants here and below are the same code, compiled for vector instructions. */
INDEX_SIMD static void probe_simd(const struct store *s, uint32_t n,
                                  struct batch_probe *probe) {
  probe_all(s, n, probe, true);
}

static inline struct sought packed_row(const struct chunk *w, uint32_t k) {
  return (struct sought){w->worker, {w->at[k], w->bytes[k]}, w->is_encoded};
}

/* Compares n rows, starting at `from`, with the candidates that the probe found. Matches are
 * answered as old. The other rows, nearly always new states, are provisionally marked new. */
static void match_candidates(uint32_t from, const struct chunk *w, uint32_t n, uint8_t *answer,
                             uint64_t *ref) {
  const struct batch_probe *probe = &w->probe;
  memset(answer + from, STORE_NEW, n);
  for (uint32_t k = 0; k < probe->n_likely; k++) {
    uint32_t i = from + probe->likely[k];
    struct sought sought = packed_row(w, probe->likely[k]);
    if (__builtin_expect(is_same(&sought, probe->id[k]), 1)) {
      answer[i] = STORE_OLD;
      ref[i] = probe->id[k];
    }
  }
}

/* Like insert(), but into the vacant entry `id`. */
static bool reuse(struct store *s, uint64_t hash, const struct sought *sought,
                  union bucket *end, uint64_t id) {
  if (!index_insert_at(&s->index, hash, id, end)) {
    vacant_add(&s->removed, id);
    return false;
  }
  memcpy((uint8_t *)(uintptr_t)vectors_at(&s->vectors, id), sought->state.at,
         sought->state.bytes);
  extra_set(&s->extra, id, 0);
  s->states++;
  return true;
}

/* The end of insert() for an encoded state. */
static inline bool insert_encoded(struct store *s, uint64_t hash, struct codec_state state,
                                  union bucket *end, uint64_t id) {
  if (!encoded_reserve(s->encoded, state.bytes) || !index_insert_at(&s->index, hash, id, end))
    return false;
  encoded_add(s->encoded, state);
  s->n_encoded++;
  s->states++;
  return true;
}

/* Stores the state and sets *ref to its id. False, and nothing changes, if memory ran out. */
INDEX_INLINE bool insert(struct store *s, uint64_t hash, const struct sought *sought,
                         union bucket *end, uint64_t *ref) {
  uint64_t id = full_ids(s);
  uint32_t bytes = sought->state.bytes, reserved = bytes;
  if (__builtin_expect(s->removed.reuses, 0)) {
    if (vacant_take(&s->removed, bytes, ref))
      return reuse(s, hash, sought, end, *ref);
    reserved = vacant_entry_bytes(&s->removed, bytes);
  }
  *ref = id;
  if (!extra_reserve(&s->extra, id))
    return false;
  if (sought->is_encoded)
    return insert_encoded(s, hash, sought->state, end, id);
  uint8_t *at = vectors_reserve(&s->vectors, reserved);
  if (!at || !index_insert_at(&s->index, hash, id, end))
    return false;
  vectors_write(at, sought->state.at, bytes);
  vectors_commit(&s->vectors, reserved);
  s->states++;
  return true;
}

/* Looks up one packed row and inserts it if it is new. False if memory ran out. */
INDEX_INLINE bool put_row(struct store *s, uint64_t hash, const struct sought *sought,
                          uint8_t *answer, uint64_t *ref, bool simd) {
  union bucket *end;
  uint64_t id = index_find(&s->index, hash, is_same, sought, simd, &end);
  *answer = id == INDEX_NONE ? STORE_NEW : STORE_OLD;
  *ref = id;
  return id != INDEX_NONE || insert(s, hash, sought, end, ref);
}

/* Puts a single row, as depth-first search does. */
INDEX_INLINE bool put_alone(struct full_worker *worker, struct rows *rows, uint32_t i,
                            bool simd) {
  struct store *s = worker->base.store;
  struct sought sought = pack_sought(worker, rows, i);
  if (__builtin_expect(sought.is_encoded != s->encodes, 0)) {
    full_cover(worker, rows_at(rows, i), rows->batch.edge[i].length);
    sought = pack_sought(worker, rows, i);
  }
  return put_row(s, masked_hash(s, rows->hash[i]), &sought, &rows->answer[i], &rows->ref[i],
                 simd);
}

INDEX_SIMD static bool put_alone_simd(struct full_worker *worker, struct rows *rows,
                                      uint32_t i) {
  return put_alone(worker, rows, i, true);
}

static bool put_alone_plain(struct full_worker *worker, struct rows *rows, uint32_t i) {
  return put_alone(worker, rows, i, false);
}

/* Puts the rows that are marked new. Returns the first unanswered row. */
INDEX_INLINE uint32_t put_rest(struct store *s, const struct chunk *w, uint32_t from,
                               uint32_t n, uint8_t *answer, uint64_t *ref, bool simd) {
  uint32_t rest[FULL_BATCH] = {0}, n_rest = 0;
  for (uint32_t i = 0; i < n; i++) {
    rest[n_rest] = i;
    n_rest += answer[from + i] == STORE_NEW ? 1 : 0;
  }
  for (uint32_t k = 0; k < n_rest; k++) {
    uint32_t i = from + rest[k];
    struct sought sought = packed_row(w, rest[k]);
    if (!put_row(s, w->probe.hash[rest[k]], &sought, &answer[i], &ref[i], simd))
      return i;
  }
  return from + n;
}

INDEX_SIMD static uint32_t put_rest_simd(struct store *s, const struct chunk *w, uint32_t from,
                                         uint32_t n, uint8_t *answer, uint64_t *ref) {
  return put_rest(s, w, from, n, answer, ref, true);
}

/* Puts rows in chunks, each in the three passes described above. */
static uint32_t put_many(struct full_worker *worker, struct rows *rows, uint32_t from,
                         uint32_t to) {
  struct store *s = worker->base.store;
  uint8_t *answer = rows->answer;
  uint64_t *ref = rows->ref;
  struct chunk w;
  w.worker = worker;
  while (from < to) {
    uint32_t n = MIN_OF(to - from, s->rows);
    for (uint32_t i = 0; i < n; i++)
      w.probe.hash[i] = masked_hash(s, rows->hash[from + i]);
    if (s->index.simd)
      probe_simd(s, n, &w.probe);
    else
      probe_all(s, n, &w.probe, false);
    pack_chunk(&w, rows, from, n);
    match_candidates(from, &w, n, answer, ref);
    rows_notify_matches(rows, from, from + n);
    uint32_t done = s->index.simd ? put_rest_simd(s, &w, from, n, answer, ref)
                                  : put_rest(s, &w, from, n, answer, ref, false);
    if (done < from + n)
      return done;
    from = done;
  }
  return to;
}

static uint32_t full_put(struct store_work *work, struct rows *rows, uint32_t from,
                         uint32_t to) {
  struct full_worker *worker = worker_of(work);
  if (__builtin_expect(work->store->states >= work->store->review_at, 0) && from < to)
    full_review(worker, rows_is_encoded(rows, from));
  if (to - from != 1)
    return put_many(worker, rows, from, to);
  bool ok = (work->store->index.simd ? put_alone_simd : put_alone_plain)(worker, rows, from);
  return ok ? to : from;
}

/* Also prefetches each likely state. */
INDEX_INLINE void guess_all(const struct store *s, const uint64_t *hash, uint32_t n,
                            uint64_t *ref, bool simd) {
  for (uint32_t i = 0; i < n; i++) {
    ref[i] = batch_probe_one(&s->index, masked_hash(s, hash[i]), simd);
    if (ref[i] != STORE_NONE)
      prefetch_vector(s, ref[i]);
  }
}

INDEX_SIMD static void guess_simd(const struct store *s, const uint64_t *hash, uint32_t n,
                                  uint64_t *ref) {
  guess_all(s, hash, n, ref, true);
}

static void full_guess(struct store_work *work, struct rows *rows, uint32_t from, uint32_t to) {
  const struct store *s = work->store;
  const uint64_t *hash = rows->hash + from;
  assert(!s->draining);
  if (s->index.simd)
    guess_simd(s, hash, to - from, rows->ref + from);
  else
    guess_all(s, hash, to - from, rows->ref + from, false);
}

/* Guessing skips the index's overflow list, so a row without a guess is certainly new only if
 * that list is empty. */
static void full_confirm(struct store_work *work, struct rows *rows, uint32_t from,
                         uint32_t to) {
  const struct store *s = work->store;
  uint8_t *answer = rows->answer;
  uint64_t *ref = rows->ref;
  union bucket *end;
  for (uint32_t i = from; i < to; i++) {
    answer[i] = STORE_NEW;
    if (ref[i] == STORE_NONE && s->index.n_overflow == 0)
      continue;
    struct sought sought = pack_sought(worker_of(work), rows, i);
    if (ref[i] == STORE_NONE || !is_same(&sought, ref[i]))
      ref[i] =
          index_find(&s->index, masked_hash(s, rows->hash[i]), is_same, &sought, false, &end);
    answer[i] = ref[i] == STORE_NONE ? STORE_NEW : STORE_OLD;
  }
}

static void full_find(struct store_work *work, struct rows *rows, uint32_t from, uint32_t to) {
  for (uint32_t end; from < to; from = end) {
    end = to - from < FULL_BATCH ? to : from + FULL_BATCH;
    full_guess(work, rows, from, end);
    full_confirm(work, rows, from, end);
  }
}

static uint32_t full_get(struct store_work *work, uint64_t ref, uint8_t *row) {
  const struct store *s = work->store;
  return ref < full_ids(s) && !vacant_has(&s->removed, ref) ? full_restore(s, ref, row) : 0;
}

static bool full_remove(struct store_work *work, uint64_t ref, uint64_t hash) {
  struct store *s = work->store;
  if (ref >= s->vectors.n || vacant_has(&s->removed, ref))
    return false;
  if (!vacant_reserve(&s->removed, ref) || !index_remove(&s->index, masked_hash(s, hash), ref))
    return false;
  s->states--;
  return vacant_add(&s->removed, ref);
}

static uint64_t full_bits(const struct store_work *work, uint64_t ref) {
  const struct store *s = work->store;
  assert(ref < full_ids(s));
  return extra_get(&s->extra, ref);
}

static void full_set_bits(struct store_work *work, uint64_t ref, uint64_t bits) {
  struct store *s = work->store;
  assert(ref < full_ids(s));
  extra_set(&s->extra, ref, bits);
}

static uint32_t full_each(struct store_work *work, uint64_t *cursor, struct rows *rows,
                          uint64_t *bits) {
  const struct store *s = work->store;
  struct ts_batch *batch = &rows->batch;
  uint32_t n = 0;
  for (uint64_t id; n < batch->capacity && (id = *cursor) < full_ids(s); ++*cursor) {
    if (vacant_has(&s->removed, id))
      continue;
    batch->edge[n].length = full_restore(s, id, rows_at(rows, n));
    rows->ref[n] = id;
    bits[n++] = full_bits(work, id);
  }
  batch->n = n;
  return n;
}

/* The index is freed at once, since it is larger than the whole of most other stores. */
static void full_release(struct store_work *work, uint64_t cursor, uint32_t n) {
  struct store *s = work->store;
  if (!s->draining)
    index_close(&s->index);
  s->draining = true;
  if (full_is_encoded(s, cursor))
    encoded_release(s->encoded, cursor - s->first_encoded);
  else if (cursor > 0 && cursor < full_ids(s))
    vectors_release(&s->vectors, full_vector_of(s, cursor));
  s->states -= n;
}

/* ---- opening, measuring, checking, saving and loading ---- */

#define FULL_PACKED (32u << 10) /* the most bytes of the rows that are packed at once */

static size_t packed_bytes(const struct store *s) {
  return (size_t)s->rows * s->row_bytes;
}

static size_t worker_bytes(const struct store *s) {
  return sizeof(struct full_worker) + packed_bytes(s) +
         (s->codec == NULL ? 0 : 2 * (size_t)pack_stride(s->pack));
}

static size_t row_buffer_bytes(const struct store *s) {
  return s->row == NULL ? 0 : pack_stride(s->pack);
}

static void full_close(struct store *s) {
  if (!s)
    return;
  vacant_close(&s->removed);
  extra_free(&s->extra);
  vectors_free(&s->vectors);
  if (s->encoded != NULL)
    encoded_free(s->encoded);
  budget_free(s->budget, BUDGET_STORE, s->encoded, sizeof *s->encoded);
  index_close(&s->index);
  budget_free(s->budget, BUDGET_STORE, s->row, row_buffer_bytes(s));
  pack_close(s->pack);
  budget_free(s->budget, BUDGET_STORE, s, sizeof *s);
}

static bool take_codec(struct store *s, const struct store_config *config) {
  s->review_at = UINT64_MAX;
  if (config->codec == NULL)
    return true;
  s->encoded = budget_alloc(s->budget, BUDGET_STORE, sizeof *s->encoded);
  if (s->encoded == NULL)
    return false;
  s->codec = config->codec;
  s->shares_codec = config->shares_codec;
  s->review_at = s->shares_codec ? 0 : FULL_FIRST_REVIEW;
  encoded_init(s->encoded, codec_max_bytes(s->codec), s->budget);
  return true;
}

static bool rehash(void *context, uint64_t id, uint64_t *hash) {
  const struct store *s = context;
  if (vacant_has(&s->removed, id))
    return false;
  const uint32_t length = full_restore(s, id, s->row);
  *hash = masked_hash(s, hash_finish(hash_raw(s->hash, s->row, length)));
  return true;
}

/* The index is narrow if ids ascend and the states can be hashed again. */
static bool narrow_index(struct store *s, const struct store_config *config) {
  if (config->hash == NULL || config->recycles)
    return true;
  s->hash = config->hash;
  s->row = budget_alloc(s->budget, BUDGET_STORE, pack_stride(s->pack));
  const uint64_t entries = INDEX_NARROW_ENTRIES / MAX_OF(config->scale, 1);
  index_make_narrow(&s->index, (struct index_widening){entries, rehash, s});
  return s->row != NULL;
}

/* Patching is unsafe if the entries of removed states are reused (`recycles`). */
static struct store *full_open(const struct store_config *config) {
  struct pack *pack = pack_open_sparse(config->shape, config->budget);
  uint32_t row_bytes = pack ? pack_spacing(pack) : 1, rows = FULL_PACKED / row_bytes;
  rows = rows < 1 ? 1 : MIN_OF(FULL_BATCH, rows);
  struct store *s = pack ? budget_alloc(config->budget, BUDGET_STORE, sizeof *s) : NULL;
  if (s && !index_open(&s->index, config->budget, BUDGET_STORE, config->hash_bits != 0)) {
    budget_free(config->budget, BUDGET_STORE, s, sizeof *s);
    s = NULL;
  }
  if (!s) {
    pack_close(pack);
    return NULL;
  }
  s->budget = config->budget;
  s->index.ample = config->ample;
  s->pack = pack;
  s->row_bytes = row_bytes;
  s->rows = rows;
  s->hash_mask = store_hash_mask(config);
  if (!config->recycles && patch_is_useful(pack, config->shape))
    s->patched = config->shape;
  vectors_init(&s->vectors, pack, s->budget);
  extra_init(&s->extra, s->budget, config->bits);
  if (!vacant_open(&s->removed, &s->vectors, s->budget, config->recycles) ||
      !take_codec(s, config) || !narrow_index(s, config)) {
    full_close(s);
    return NULL;
  }
  return s;
}

static void full_end(struct store_work *work) {
  struct store *s = work->store;
  packer_close(&worker_of(work)->packer);
  s->work_bytes -= worker_bytes(s) + packer_bytes(s->pack, s->patched);
  budget_free(s->budget, BUDGET_STORE, work, worker_bytes(s));
}

static struct store_work *full_begin(struct store *s) {
  struct full_worker *worker = budget_alloc(s->budget, BUDGET_STORE, worker_bytes(s));
  if (!worker)
    return NULL;
  worker->base.store = s;
  worker->scratch = worker->packed + packed_bytes(s);
  s->worker = worker;
  s->work_bytes += worker_bytes(s) + packer_bytes(s->pack, s->patched);
  if (packer_open(&worker->packer, &s->vectors, s->patched, s->budget))
    return &worker->base;
  full_end(&worker->base);
  return NULL;
}

static void full_usage(const struct store *s, struct store_usage *usage) {
  uint64_t rest = sizeof *s + s->work_bytes + row_buffer_bytes(s) + vacant_bytes(&s->removed);
  *usage = (struct store_usage){.states = s->states};
  usage->index_bytes = s->draining ? 0 : index_reserved(&s->index);
  usage->vector_bytes = vectors_reserved(&s->vectors);
  usage->bytes = usage->index_bytes + vectors_used(&s->vectors) + rest +
                 extra_used(&s->extra, full_ids(s));
  if (s->encoded != NULL) {
    usage->vector_bytes += sizeof *s->encoded + encoded_reserved(s->encoded);
    usage->bytes += sizeof *s->encoded + encoded_used(s->encoded);
  }
  usage->reserved = usage->index_bytes + usage->vector_bytes + extra_reserved(&s->extra) + rest;
}

struct index_audit {
  const struct store *store;
  uint64_t *found; /* bitmap of the ids found so far */
  const char *broken;
};

static bool check_entry(void *context, uint64_t id) {
  struct index_audit *c = context;
  uint64_t bit = UINT64_C(1) << (id % 64);
  if (id >= full_ids(c->store))
    c->broken = "full: the index leads to a state that does not exist";
  else if (vacant_has(&c->store->removed, id))
    c->broken = "full: the index leads to a removed state";
  else if (c->found[id / 64] & bit)
    c->broken = "full: the index leads to a state twice";
  else
    c->found[id / 64] |= bit;
  return !c->broken;
}

/* The index must lead to each stored state exactly once, except for the entries that it `lost`
 * when memory ran out while it grew. */
static const char *full_check(struct store_work *work) {
  const struct store *s = work->store;
  if (s->draining)
    return NULL;
  const char *broken = index_check(&s->index);
  if (broken)
    return broken;
  if (s->index.entries + s->index.lost != s->states)
    return "full: the index and the number of states differ";
  size_t size = full_ids(s) / 64 * 8 + 8;
  struct index_audit audit = {s, budget_alloc(s->budget, BUDGET_OTHER, size), NULL};
  if (audit.found)
    index_each(&s->index, check_entry, &audit);
  budget_free(s->budget, BUDGET_OTHER, audit.found, size);
  return audit.broken ? audit.broken : vacant_check(&s->removed);
}

/* A codec that is still learning is not saved, and neither is this part. */
static bool saves_encoded(const struct store *s) {
  return s->codec != NULL && codec_phase(s->codec) != CODEC_LEARNING;
}

static bool load_encoded(struct store *s, struct sink *sink) {
  s->first_encoded = sink_take_count(sink, s->vectors.n);
  s->encodes = sink_take_count(sink, 1) != 0;
  s->review_at = sink_take_number(sink);
  if (!encoded_load(s->encoded, codec_max_bytes(s->codec), sink))
    return false;
  s->n_encoded = s->encoded->n;
  full_note_gap(s->worker);
  return true;
}

static void full_save(const struct store *s, struct sink *sink) {
  sink_put_number(sink, s->states);
  vectors_save(&s->vectors, sink);
  if (saves_encoded(s)) {
    sink_put_number(sink, s->first_encoded);
    sink_put_number(sink, s->encodes);
    sink_put_number(sink, s->review_at);
    encoded_save(s->encoded, sink);
  }
  if (!s->draining)
    index_save(&s->index, sink);
  extra_save(&s->extra, sink, full_ids(s));
  vacant_save(&s->removed, sink);
}

static bool full_load(struct store *s, struct sink *sink) {
  s->states = sink_take_number(sink);
  return vectors_load(&s->vectors, sink) && (!saves_encoded(s) || load_encoded(s, sink)) &&
         (s->draining || index_load(&s->index, sink)) &&
         extra_load(&s->extra, sink, full_ids(s)) && vacant_load(&s->removed, sink);
}

const struct store_kind store_full = {
    .name = "full",
    .summary = "a hash table of whole, packed states; exact",
    .has = STORE_EXACT | STORE_IDS | STORE_HANDLES | STORE_GETS | STORE_REMOVES |
           STORE_KEEPS_BITS | STORE_GUESSES | STORE_DRAINS | STORE_SAVES | STORE_PATCHES |
           STORE_ENCODES,
    .open = full_open,
    .close = full_close,
    .begin = full_begin,
    .end = full_end,
    .put = full_put,
    .find = full_find,
    .prefetch = full_prefetch,
    .guess = full_guess,
    .confirm = full_confirm,
    .get = full_get,
    .remove = full_remove,
    .bits = full_bits,
    .set_bits = full_set_bits,
    .each = full_each,
    .release = full_release,
    .usage = full_usage,
    .check = full_check,
    .save = full_save,
    .load = full_load,
};
