/* unpack.c - restores a row from a packed state. See pack.c. */
#include "ts/pack.h"
#include "ts/pack_form.h"

#include <assert.h>

/* Reads `bits` bits, at most 64, starting at bit `from`. The higher bits of the result are
 * arbitrary. */
static inline uint64_t bits_from(const uint8_t *packed, uint32_t from, uint32_t bits) {
  const uint8_t *at = packed + from / 8;
  uint32_t shift = from % 8;
  uint64_t value = pack_load(at) >> shift;
  if (shift + bits > 64)
    value |= (uint64_t)at[8] << (64 - shift);
  return value;
}

/* Unpacks the dense form, which `packed` points to after its header. Word i of the row is
 * stored in bits [end[i], end[i + 1]). */
PACK_INLINE void scatter(const struct pack *p, const uint8_t *packed, uint32_t words,
                         uint8_t *restrict row, pack_deposit_fn *word) {
  const struct pack_word *w = p->word;
  const struct pack_moves *moves = p->moves;
  const uint32_t *end = p->end;
  for (uint32_t i = 0; i < words; i++) {
    uint64_t bits = bits_from(packed, end[i], end[i + 1] - end[i]);
    pack_store(row + 8 * i, word(w[i].mask, &moves[i], bits));
  }
}

/* Each round of the outer loop handles 64 words, which are 512 bytes of the row. */
PACK_INLINE void scatter_sparse(const struct pack *p, const uint8_t *packed, uint32_t words,
                                uint8_t *restrict row, pack_deposit_fn *word) {
  const uint8_t *at = packed + p->bitmap_bytes;
  memset(row, 0, (size_t)8 * words);
  for (uint32_t from = 0; from < words; from += 64, row += 512) {
    const struct pack_word *w = p->word + from;
    const struct pack_moves *moves = p->moves + from;
    uint64_t bitmap = 0;
    uint32_t bytes = p->bitmap_bytes - from / 8;
    memcpy(&bitmap, packed + from / 8, bytes < 8 ? bytes : 8);
    for (; bitmap != 0; bitmap &= bitmap - 1) {
      uint32_t i = (uint32_t)__builtin_ctzll(bitmap);
      pack_store(row + 8 * i, word(w[i].mask, &moves[i], pack_load(at)));
      at += w[i].bytes;
    }
  }
}

PACK_INLINE void scatter_any(const struct pack *p, const uint8_t *packed, uint32_t words,
                             uint8_t *row, pack_deposit_fn *word) {
  if (p->bitmap_bytes > 0)
    scatter_sparse(p, packed, words, row, word);
  else
    scatter(p, packed, words, row, word);
}

static void scatter_portable(const struct pack *p, const uint8_t *packed, uint32_t words,
                             uint8_t *row) {
  scatter_any(p, packed, words, row, pack_deposit_portable);
}

#ifdef PACK_BMI2
PACK_BMI2 static void scatter_native(const struct pack *p, const uint8_t *packed,
                                     uint32_t words, uint8_t *row) {
  scatter_any(p, packed, words, row, pack_deposit_native);
}
#else
#define scatter_native scatter_portable
#endif

static void extend_sign(const struct pack_narrow *slot, uint8_t *row) {
  uint32_t value = 0, sign = 1u << (slot->bits - 1);
  memcpy(&value, row + slot->offset, slot->bytes);
  assert(value >> slot->bits == 0);
  value = (value ^ sign) - sign;
  memcpy(row + slot->offset, &value, slot->bytes);
}

uint32_t pack_finish(const struct pack *p, const uint8_t *packed, uint8_t *row) {
  uint32_t length = pack_length(p, packed);
  for (uint32_t i = 0; i < p->n_narrow; i++) {
    if (p->narrow[i].offset < length)
      extend_sign(&p->narrow[i], row);
  }
  return length;
}

uint32_t pack_unrow(const struct pack *p, const uint8_t *packed, uint8_t *row) {
  uint32_t length = pack_length(p, packed), words = (length + 7) / 8;
  assert(words <= p->words);
  if (p->native)
    scatter_native(p, packed + p->header, words, row);
  else
    scatter_portable(p, packed + p->header, words, row);
  if (words < p->words)
    memset(row + 8 * words, 0, p->stride - 8 * words);
  return pack_finish(p, packed, row);
}
