/* pack_form.h - the packing tables and word operations. Private to this folder. */
#ifndef CAIRN_TS_PACK_FORM_H
#define CAIRN_TS_PACK_FORM_H

#include "ts/ts.h"

#include "base/budget.h"

#include <string.h>

#if defined(__x86_64__)
#include <immintrin.h>
#define PACK_BMI2 __attribute__((target("avx2,bmi,bmi2")))
#endif

#define PACK_INLINE static inline __attribute__((always_inline))

/* For the portable pext and pdep: step[i] has the bits that move right by 2^i in round i. */
struct pack_moves {
  uint64_t step[6];
};

struct pack_word {
  uint64_t mask;
  uint8_t fill; /* dense: bits that earlier words take in the current output word */
  /* dense: if the output word becomes full, the bits of this word that fit; else 0 */
  uint8_t spill;
  uint8_t bytes; /* sparse: the bits of `mask`, rounded up to bytes */
};

struct pack_narrow { /* a signed slot with fewer bits than its bytes hold */
  uint32_t offset;
  uint8_t bytes, bits;
};

struct pack {
  struct budget *budget;
  size_t size;           /* the size of this block, all tables included */
  uint32_t stride;       /* the stride of rows */
  uint32_t words;        /* the words of the longest row */
  uint32_t max_bytes;    /* the largest size of a row */
  uint32_t header;       /* bytes of the length prefix; 0: fixed length */
  uint32_t bitmap_bytes; /* bytes of the bitmap that follows it; 0: dense form */
  uint32_t max_packed;   /* bytes of the longest packed row */
  uint32_t n_narrow;
  bool native;                /* use pext and pdep */
  struct pack_word *word;     /* [words] */
  struct pack_moves *moves;   /* [words] */
  struct pack_narrow *narrow; /* [n_narrow], in any order */
  uint32_t *end;              /* [words + 1]: total bits of all earlier words */
};

static inline void pack_store(uint8_t *at, uint64_t word) {
  memcpy(at, &word, sizeof word);
}

/* The bits of a slot within its word. */
static inline uint64_t pack_slot_mask(const struct ts_slot *slot) {
  return (slot->bits == 0 ? 0 : UINT64_MAX >> (64 - slot->bits)) << (slot->offset % 8 * 8);
}

/* True if the functions for PACK_BMI2 work on this processor, and are fast. */
bool pack_has_native(void);
struct pack_moves pack_moves_for(uint64_t mask);

/* pext moves the bits under `mask` to the low end of the word, and pdep moves them back. The
 * portable forms take the rounds of pack_moves_for(mask). */
typedef uint64_t pack_extract_fn(uint64_t mask, const struct pack_moves *, uint64_t word);
typedef uint64_t pack_deposit_fn(uint64_t mask, const struct pack_moves *, uint64_t bits);

PACK_INLINE uint64_t pack_extract_portable(uint64_t mask, const struct pack_moves *moves,
                                           uint64_t word) {
  word &= mask;
  for (uint32_t i = 0; i < 6; i++) {
    uint64_t moved = word & moves->step[i];
    word = (word ^ moved) | moved >> (1u << i);
  }
  return word;
}

PACK_INLINE uint64_t pack_deposit_portable(uint64_t mask, const struct pack_moves *moves,
                                           uint64_t word) {
  uint32_t bits = (uint32_t)__builtin_popcountll(mask);
  word &= bits == 0 ? 0 : UINT64_MAX >> (64 - bits);
  for (uint32_t i = 6; i-- > 0;) {
    uint64_t moved = word & moves->step[i] >> (1u << i);
    word = (word ^ moved) | moved << (1u << i);
  }
  return word;
}

#ifdef PACK_BMI2
PACK_BMI2 static inline uint64_t pack_extract_native(uint64_t mask, const struct pack_moves *,
                                                     uint64_t word) {
  return _pext_u64(word, mask);
}

PACK_BMI2 static inline uint64_t pack_deposit_native(uint64_t mask, const struct pack_moves *,
                                                     uint64_t bits) {
  return _pdep_u64(bits, mask);
}
#else
#define pack_extract_native pack_extract_portable
#define pack_deposit_native pack_deposit_portable
#endif

/* A bitmap of the words that differ between two rows, among the first n <= 64. */
typedef uint64_t pack_differences_fn(const uint8_t *a, const uint8_t *b, uint32_t n);

static inline uint64_t pack_differences_portable(const uint8_t *a, const uint8_t *b,
                                                 uint32_t n) {
  uint64_t bitmap = 0;
  for (uint32_t i = 0; i < n; i++)
    bitmap |= (uint64_t)(bits_load(a + 8 * i) != bits_load(b + 8 * i)) << i;
  return bitmap;
}

#ifdef PACK_BMI2
PACK_BMI2 static inline __m256i pack_load_four(const void *at) {
  return _mm256_loadu_si256((const __m256i *)at);
}

PACK_BMI2 static inline __m256i pack_equal_four(const uint8_t *a, const uint8_t *b, size_t i) {
  return _mm256_cmpeq_epi64(pack_load_four(a + 8 * i), pack_load_four(b + 8 * i));
}

/* A bitmap of the differences in the four words from i on, and then in those from k on. */
PACK_BMI2 static inline uint64_t pack_differ_eight(const uint8_t *a, const uint8_t *b, size_t i,
                                                   size_t k) {
  const __m256i both = _mm256_packs_epi32(pack_equal_four(a, b, i), pack_equal_four(a, b, k));
  const __m256i ordered = _mm256_permute4x64_epi64(both, 0xD8);
  return (uint32_t)_mm256_movemask_ps(_mm256_castsi256_ps(ordered)) ^ 255;
}

/* The last words may overlap the ones before them. */
PACK_BMI2 static inline uint64_t pack_differences_native(const uint8_t *a, const uint8_t *b,
                                                         uint32_t n) {
  if (n < 4)
    return pack_differences_portable(a, b, n);
  if (n < 8) {
    const uint64_t ends = pack_differ_eight(a, b, 0, n - 4);
    return (ends & 15) | ends >> 4 << (n - 4);
  }
  uint64_t bitmap = pack_differ_eight(a, b, n - 8, n - 4) << (n - 8);
  for (size_t i = 0; i < n - 8; i += 8)
    bitmap |= pack_differ_eight(a, b, i, i + 4) << i;
  return bitmap;
}
#else
#define pack_differences_native pack_differences_portable
#endif

/* A bitmap of the nonzero words among [from, n), where n <= 64. No mask is needed: the bits
 * outside it are zero, or copies of a sign bit inside it. */
PACK_INLINE uint64_t pack_bitmap_range(const uint8_t *row, uint32_t from, uint32_t n) {
  uint64_t bitmap = 0;
  for (uint32_t i = from; i < n; i++)
    bitmap |= (uint64_t)(bits_load(row + 8 * i) != 0) << i;
  return bitmap;
}

static inline uint64_t pack_bitmap_portable(const uint8_t *row, uint32_t n) {
  return pack_bitmap_range(row, 0, n);
}

#ifdef PACK_BMI2
PACK_BMI2 static inline uint64_t pack_bitmap_native(const uint8_t *row, uint32_t n) {
  const __m256i zero = _mm256_setzero_si256();
  uint64_t bitmap = 0;
  uint32_t i = 0;
  for (; i + 4 <= n; i += 4) {
    __m256i four = pack_load_four(row + 8 * i);
    __m256d same = _mm256_castsi256_pd(_mm256_cmpeq_epi64(four, zero));
    bitmap |= (uint64_t)(~(uint32_t)_mm256_movemask_pd(same) & 15) << i;
  }
  return bitmap | pack_bitmap_range(row, i, n);
}
#else
#define pack_bitmap_native pack_bitmap_portable
#endif

typedef uint64_t pack_bitmap_fn(const uint8_t *row, uint32_t n);

/* The length in bytes of the state when it is unpacked. */
static inline uint32_t pack_length(const struct pack *p, const uint8_t *packed) {
  uint32_t length = 0;
  if (p->header == 0)
    return p->max_bytes;
  memcpy(&length, packed, p->header);
  return length;
}

#endif
