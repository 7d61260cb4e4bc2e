/* cut.h - cuts a batch of rows into leaves, using the differences between the rows.
 *
 * A leaf is up to 64 adjacent bits of the packed state. Consecutive rows are successors of one
 * or two states, so a long row shares nearly all words with the previous one. Only the words
 * that differ are packed, and only their leaves are updated. This works because packing only
 * moves bits: a leaf changes by the XOR of the packed difference. Short rows are packed whole.
 * See cut.c.
 */
#ifndef CAIRN_STORE_PARTS_CUT_H
#define CAIRN_STORE_PARTS_CUT_H

#include "ts/ts.h"

#include "base/budget.h"

#include <string.h>

#define CUT_ROWS 64u /* the most rows per call */

#if defined(__x86_64__)
#include <immintrin.h>
#define CUT_NATIVE __attribute__((target("avx2,bmi,bmi2")))
#endif

#define CUT_INLINE static inline __attribute__((always_inline))

/* A piece is the bits of one word of a row that go to one leaf. */
struct cut_piece {
  uint64_t mask;
  uint32_t leaf;
  uint16_t word;
  uint16_t shift; /* the offset of the bits in the leaf */
};

struct cut {
  struct budget *budget;
  uint32_t words, leaves, stride;
  bool fixed;  /* all rows have the same length, so no leaf holds it */
  bool native; /* use pext and pdep */
  bool whole;  /* there are so few pieces that rows are packed whole */
  size_t size;
  struct cut_piece *piece;   /* all pieces by word; the length counts as a final word */
  uint32_t *start;           /* [words + 2]: each word's first index in `piece` */
  struct cut_piece *by_leaf; /* the pieces by leaf, without that of the length */
  uint32_t *first;           /* [leaves + 1]: each leaf's first index in `by_leaf` */
  uint64_t length_mask;      /* the bits of the first leaf that hold the length */
};

/* The previous row and its leaves, which a caller keeps between calls. Initially all zeros. */
struct cut_previous {
  uint64_t *leaf; /* [leaves] */
  uint8_t *row;   /* [stride] */
  uint32_t length;
};

struct cut_plan {
  uint32_t header;     /* leading bits that hold a row's length */
  uint32_t leaves;     /* at least one; the first contains the header */
  const uint32_t *end; /* [leaves]: the bit at which each leaf ends, exclusive */
  /* A mask over the words of a row. These bits are packed first, and all others follow. If
   * NULL, bits are packed in their order. */
  const uint64_t *front;
  bool native; /* the processor has pext, pdep and 32-byte vectors */
};

/* False if the budget is exhausted. The plan is not used after this call. */
[[nodiscard]] bool cut_open(struct cut *, const struct ts_shape *, struct budget *,
                            const struct cut_plan *);
void cut_close(struct cut *);

/* A portable pext: the bits of `word` that `mask` selects, made contiguous. */
static inline uint64_t cut_bits_portable(uint64_t word, uint64_t mask) {
  uint64_t bits = 0;
  for (word &= mask; word; word &= word - 1) {
    uint64_t bit = word & -word;
    bits |= UINT64_C(1) << __builtin_popcountll(mask & (bit - 1));
  }
  return bits;
}

#ifdef CUT_NATIVE
CUT_NATIVE static inline uint64_t cut_bits_native(uint64_t word, uint64_t mask) {
  return _pext_u64(word, mask);
}
#else
#define cut_bits_native cut_bits_portable
#endif

/* Extracts one leaf from a row. `native` is a constant that must be false if c->native is. */
CUT_INLINE uint64_t cut_leaf(const struct cut *c, uint32_t leaf, const uint8_t *row,
                             uint32_t length, bool native) {
  const struct cut_piece *piece = c->by_leaf + c->first[leaf],
                         *end = c->by_leaf + c->first[leaf + 1];
  uint64_t bits = leaf == 0 && !c->fixed ? length : 0;
  for (; piece < end; piece++) {
    uint64_t word;
    memcpy(&word, row + 8 * piece->word, sizeof word);
    word = native ? cut_bits_native(word, piece->mask) : cut_bits_portable(word, piece->mask);
    bits |= word << piece->shift;
  }
  return bits;
}

/* Cuts rows [from, from + n), with n at most CUT_ROWS. Bit i of differs[k] says whether leaf k
 * of row from + i differs from that of the previous row, which for i = 0 is the last row of the
 * previous call. The leaf itself is written to key[k * CUT_ROWS + i] at least if it differs, if
 * i is 0, or if there is only one leaf. */
void cut_rows(const struct cut *, struct cut_previous *, const struct ts_batch *, uint32_t from,
              uint32_t n, uint64_t *key, uint64_t *differs);

/* The inverse: writes a row, up to the stride, from its leaves. Signs are not extended. */
void cut_join(const struct cut *, const uint64_t *leaf, uint8_t *row);

#endif
