/* index.h - a hash table that maps a hash to the ids of the entries that may have it.
 *
 * The index holds no keys. index_find() calls a function of the store, which the compiler
 * inlines, to test whether entry `id` is the one sought. index.c describes the structure and
 * how it grows.
 */
#ifndef CAIRN_STORE_INDEX_INDEX_H
#define CAIRN_STORE_INDEX_INDEX_H

#include "store/index/place.h"

#include "base/prefetch.h"
#include "base/sink.h"

#include <assert.h>

/* Marks functions that compare a whole bucket with vector instructions. They may be called only
 * if index->simd is set. */
#if defined(__x86_64__)
#include <immintrin.h>
#define INDEX_SIMD __attribute__((target("avx2,bmi,bmi2")))
#else
#define INDEX_SIMD
#endif

#define INDEX_INLINE static inline __attribute__((always_inline))

/* Starts with one page. `skewed` says that hashes may be far from uniform, which makes growing
 * slower and can fill the overflow list. False if the budget is exhausted. */
bool index_open(struct index *, struct budget *, enum budget_purpose, bool skewed);
void index_close(struct index *);

/* Bytes taken from the budget. */
uint64_t index_reserved(const struct index *);

/* The size that the table will have with this many entries, if memory allows every growth step.
 * It is never less than the current size. */
uint64_t index_bytes_for(const struct index *, uint64_t entries);

/* Adds an entry that index_find() did not find. False, with the entry not added, if memory ran
 * out. Once an entry has been lost while growing, it always fails. */
bool index_insert(struct index *, uint64_t hash, uint64_t id);

/* Changes an entry's id to `to`, or removes the entry if that is INDEX_NONE. False, and nothing
 * changes, if no entry has this hash and id, or `to` is too large for a table of this size. */
bool index_rename(struct index *, uint64_t hash, uint64_t id, uint64_t to);

/* Removes an entry; false if none has this hash and id. */
static inline bool index_remove(struct index *index, uint64_t hash, uint64_t id) {
  return index_rename(index, hash, id, INDEX_NONE);
}

/* See arrays/save.h. */
void index_save(const struct index *, struct sink *);
bool index_load(struct index *, struct sink *);

/* A description of the first broken invariant, or NULL. */
const char *index_check(const struct index *);

/* Calls `visit` with the id of every entry until it returns false. */
bool index_each(const struct index *, bool (*visit)(void *context, uint64_t id), void *context);

/* Prefetches the bucket `reach` after the home. */
static inline void index_prefetch_at(const struct index *index, uint64_t hash, uint32_t reach) {
  prefetch_read(index->bucket[index_home(index, index_top(hash)) + reach]);
}

static inline void index_prefetch(const struct index *index, uint64_t hash) {
  index_prefetch_at(index, hash, 0);
}

#if defined(__x86_64__)
/* Bit i is set if slot i has the tag of `want`, or is free and that tag is 0. */
INDEX_SIMD static inline uint32_t index_hits_simd(const uint64_t *bucket, uint64_t want,
                                                  uint32_t id_bits) {
  const __m256i wanted = _mm256_set1_epi64x((long long)want), zero = _mm256_setzero_si256();
  const __m128i shift = _mm_cvtsi32_si128((int)id_bits);
  __m256i low = _mm256_load_si256((const __m256i *)(const void *)bucket);
  __m256i high = _mm256_load_si256((const __m256i *)(const void *)(bucket + 4));
  low = _mm256_cmpeq_epi64(_mm256_srl_epi64(_mm256_xor_si256(low, wanted), shift), zero);
  high = _mm256_cmpeq_epi64(_mm256_srl_epi64(_mm256_xor_si256(high, wanted), shift), zero);
  return (uint32_t)_mm256_movemask_pd(_mm256_castsi256_pd(low)) |
         (uint32_t)_mm256_movemask_pd(_mm256_castsi256_pd(high)) << 4;
}
#endif

/* A bit for each slot of the bucket that may hold an entry with the tag of `want`. Free slots
 * may be included; they follow the used ones and yield the id INDEX_NONE. `simd` must be a
 * constant; it selects the vector version. */
INDEX_INLINE uint32_t index_hits(const uint64_t *bucket, uint64_t want, uint32_t id_bits,
                                 bool simd) {
#if defined(__x86_64__)
  if (simd)
    return index_hits_simd(bucket, want, id_bits);
#endif
  (void)simd;
  uint32_t hits = 0;
  for (uint32_t i = 0; i < INDEX_SLOTS; i++)
    hits |= (uint32_t)((bucket[i] ^ want) >> id_bits == 0) << i;
  return hits;
}

/* The first id with this hash's tag in the bucket `reach` after the home, or INDEX_NONE. Sets
 * *further if the search must continue in the next bucket. It is branch-free. */
INDEX_INLINE uint64_t index_peek(const struct index *index, uint64_t hash, uint32_t reach,
                                 bool simd, bool *further) {
  uint64_t top = index_top(hash), want = top << index->id_bits;
  const uint64_t *bucket = index->bucket[index_home(index, top) + reach];
  uint32_t hits = index_hits(bucket, want, index->id_bits, simd);
  uint32_t first = (uint32_t)__builtin_ctz(hits | 1u << INDEX_SLOTS) % INDEX_SLOTS;
  *further = !hits & (bucket[INDEX_SLOTS - 1] != 0);
  return hits ? (bucket[first] ^ want) - 1 : INDEX_NONE;
}

/* The id of the entry with this hash for which `same` holds, or INDEX_NONE. In that case *end
 * is the first bucket within reach that is not full, or NULL if there is none. */
INDEX_INLINE uint64_t index_find(const struct index *index, uint64_t hash,
                                 bool (*same)(const void *, uint64_t id), const void *context,
                                 bool simd, uint64_t **end) {
  uint64_t top = index_top(hash), home = index_home(index, top);
  uint64_t want = top << index->id_bits;
  *end = NULL;
  for (uint32_t reach = 0; reach < INDEX_REACH; reach++) {
    uint64_t *bucket = index->bucket[home + reach];
    for (uint32_t hits = index_hits(bucket, want, index->id_bits, simd); hits;
         hits &= hits - 1) {
      uint64_t id = (bucket[__builtin_ctz(hits)] ^ want) - 1;
      if (__builtin_expect(id != INDEX_NONE && same(context, id), 1))
        return id;
    }
    if (__builtin_expect(bucket[INDEX_SLOTS - 1] == 0, 1)) {
      *end = bucket;
      return INDEX_NONE;
    }
  }
  for (uint64_t i = 0; i < index->n_overflow; i++) {
    if (index->overflow[i].top == top && same(context, index->overflow[i].id))
      return index->overflow[i].id;
  }
  return INDEX_NONE;
}

/* A faster index_insert() after a failed index_find(), given the `end` that it set. */
static inline bool index_insert_at(struct index *index, uint64_t hash, uint64_t id,
                                   uint64_t *end) {
  if (!end || index->entries >= index->grow_at || (id + 1) >> index->id_bits)
    return index_insert(index, hash, id);
  assert(!place_is_full(end));
  end[index_used(end)] = index_top(hash) << index->id_bits | (id + 1);
  index->entries++;
  return true;
}

#endif
