/* bucket.h - the two forms of a bucket of the hash index, which is one cache line.
 *
 * A wide bucket has 8 slots of 64 bits, and a narrow one 12 slots of 40 bits. In both, a slot
 * is a number with id + 1 in its low `id_bits` and a tag above them, or 0 if it is free. The
 * used slots come first. No other file depends on where the bits of a slot are.
 */
#ifndef CAIRN_STORE_INDEX_BUCKET_H
#define CAIRN_STORE_INDEX_BUCKET_H

#include "base/bits.h"

#include <stddef.h>

/* Marks functions that compare a whole bucket with vector instructions. They may be called only
 * if index->simd is set. */
#if defined(__x86_64__)
#include <immintrin.h>
#define INDEX_SIMD __attribute__((target("avx2,bmi,bmi2")))
#else
#define INDEX_SIMD
#endif

#define INDEX_INLINE static inline __attribute__((always_inline))

enum { BUCKET_WIDE_SLOTS = 8, BUCKET_NARROW_SLOTS = 12, BUCKET_NARROW_BITS = 40 };

union bucket {
  uint64_t wide[BUCKET_WIDE_SLOTS];
  struct { /* narrow: the low 32 bits of each slot, which include the id, and the other 8 */
    uint32_t low[BUCKET_NARROW_SLOTS];
    uint8_t high[BUCKET_NARROW_SLOTS];
  };
};

static_assert(sizeof(union bucket) == 64);

static inline uint32_t bucket_slots(bool narrow) {
  return narrow ? BUCKET_NARROW_SLOTS : BUCKET_WIDE_SLOTS;
}

/* The bits that a slot has. */
static inline uint64_t bucket_slot_mask(bool narrow) {
  return narrow ? (UINT64_C(1) << BUCKET_NARROW_BITS) - 1 : UINT64_MAX;
}

static inline uint64_t bucket_get(const union bucket *b, uint32_t i, bool narrow) {
  return narrow ? (uint64_t)b->high[i] << 32 | b->low[i] : b->wide[i];
}

/* Drops the bits that the slot has no room for. */
static inline void bucket_set(union bucket *b, uint32_t i, uint64_t slot, bool narrow) {
  if (narrow) {
    b->low[i] = (uint32_t)slot;
    b->high[i] = (uint8_t)(slot >> 32);
  } else {
    b->wide[i] = slot;
  }
}

static inline bool bucket_has(const union bucket *b, uint32_t i, bool narrow) {
  return narrow ? b->low[i] != 0 : b->wide[i] != 0;
}

static inline bool bucket_is_full(const union bucket *b, bool narrow) {
  return bucket_has(b, bucket_slots(narrow) - 1, narrow);
}

/* The number of used slots in a bucket that is not full. It counts the full quarters, and then
 * the used slots of the next one, without a branch on the contents. */
static inline uint32_t bucket_first_free(const union bucket *b, bool narrow) {
  const uint32_t quarter = bucket_slots(narrow) / 4;
  const uint32_t used = quarter * (uint32_t)(bucket_has(b, quarter - 1, narrow) +
                                             bucket_has(b, 2 * quarter - 1, narrow) +
                                             bucket_has(b, 3 * quarter - 1, narrow));
  return used + (uint32_t)(bucket_has(b, used, narrow) + bucket_has(b, used + 1, narrow));
}

static inline uint32_t bucket_used(const union bucket *b, bool narrow) {
  return bucket_is_full(b, narrow) ? bucket_slots(narrow) : bucket_first_free(b, narrow);
}

/* The id in slot i, which has the tag of `want`. UINT64_MAX if the slot is free. */
static inline uint64_t bucket_id(const union bucket *b, uint32_t i, uint64_t want,
                                 bool narrow) {
  return (narrow ? b->low[i] ^ (uint32_t)want : b->wide[i] ^ want) - 1;
}

#if defined(__x86_64__)
INDEX_SIMD static inline uint32_t bucket_wide_hits(const union bucket *b, uint64_t want,
                                                   uint32_t id_bits) {
  const __m256i wanted = _mm256_set1_epi64x((long long)want), zero = _mm256_setzero_si256();
  const __m128i shift = _mm_cvtsi32_si128((int)id_bits);
  __m256i front = _mm256_load_si256((const __m256i *)(const void *)b);
  __m256i back = _mm256_load_si256((const __m256i *)(const void *)b + 1);
  front = _mm256_cmpeq_epi64(_mm256_srl_epi64(_mm256_xor_si256(front, wanted), shift), zero);
  back = _mm256_cmpeq_epi64(_mm256_srl_epi64(_mm256_xor_si256(back, wanted), shift), zero);
  return (uint32_t)_mm256_movemask_pd(_mm256_castsi256_pd(front)) |
         (uint32_t)_mm256_movemask_pd(_mm256_castsi256_pd(back)) << 4;
}

INDEX_SIMD static inline uint32_t bucket_narrow_hits(const union bucket *b, uint64_t want,
                                                     uint32_t id_bits) {
  const __m256i wanted = _mm256_set1_epi32((int)want), zero = _mm256_setzero_si256();
  const __m128i shift = _mm_cvtsi32_si128((int)id_bits);
  __m256i front = _mm256_load_si256((const __m256i *)(const void *)b);
  __m256i back = _mm256_load_si256((const __m256i *)(const void *)b + 1);
  const __m128i high = _mm_cmpeq_epi8(_mm_load_si128((const __m128i *)(const void *)b + 3),
                                      _mm_set1_epi8((char)(want >> 32)));
  front = _mm256_cmpeq_epi32(_mm256_srl_epi32(_mm256_xor_si256(front, wanted), shift), zero);
  back = _mm256_cmpeq_epi32(_mm256_srl_epi32(_mm256_xor_si256(back, wanted), shift), zero);
  const uint32_t low = (uint32_t)_mm256_movemask_ps(_mm256_castsi256_ps(front)) |
                       (uint32_t)_mm256_movemask_ps(_mm256_castsi256_ps(back)) << 8;
  return low & (uint32_t)_mm_movemask_epi8(high) & ((1u << BUCKET_NARROW_SLOTS) - 1);
}
#endif

/* Bit i is set if slot i has the tag of `want`, or is free and that tag is 0. `simd` must be a
 * constant; it selects the vector version. */
INDEX_INLINE uint32_t bucket_hits(const union bucket *b, uint64_t want, uint32_t id_bits,
                                  bool narrow, bool simd) {
#if defined(__x86_64__)
  if (simd)
    return narrow ? bucket_narrow_hits(b, want, id_bits) : bucket_wide_hits(b, want, id_bits);
#endif
  (void)simd;
  uint32_t hits = 0;
  want &= bucket_slot_mask(narrow);
  for (uint32_t i = 0; i < bucket_slots(narrow); i++)
    hits |= (uint32_t)((bucket_get(b, i, narrow) ^ want) >> id_bits == 0) << i;
  return hits;
}

#endif
