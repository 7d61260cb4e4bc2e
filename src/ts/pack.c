/* pack.c - builds the packing tables, packs rows, and restores them.
 *
 * Slots are naturally aligned and at most four bytes long, so none crosses an 8-byte word. A
 * row is therefore packed word by word: the bits under the word's mask move to the low end and
 * are appended to a bit buffer. The instructions pext and pdep do this if the processor has
 * them and does not emulate them in microcode, as AMD's Zen 1 and Zen 2 do. Otherwise a word
 * takes six rounds. Round i shifts by 2^i those bits whose total distance has bit i set
 * (Warren, Hacker's Delight, sections 7-4 and 7-5). The masks for these rounds are precomputed.
 *
 * A packed state is a little-endian bit string without gaps between words, so two states are
 * equal exactly if their packed bytes are.
 *
 * In the sparse form each word takes whole bytes, so it needs just one store and one addition.
 * Which words are zero is unpredictable, so no branch depends on it.
 */
#include "ts/pack.h"

#include "ts/pack_form.h"

#include <assert.h>
#include <string.h>

/* Rows of at least this many words may use the sparse form. */
#define PACK_LONG     17u
/* Rows of at most this many words are packed by unrolled code. */
#define PACK_UNROLLED 8u
#define PACK_NOINLINE __attribute__((noinline))

static bool is_narrow(const struct ts_slot *slot) {
  return slot->is_signed && slot->bits > 0 && slot->bits < 8 * slot->bytes;
}

/* Precomputes the six rounds of the portable pext for a mask. Each bit moves right by `gap`,
 * the number of zeros below it in the mask. */
struct pack_moves pack_moves_for(uint64_t mask) {
  struct pack_moves moves = {{0}};
  uint32_t gap = 0;
  for (uint32_t bit = 0; bit < 64; bit++) {
    if (!(mask >> bit & 1)) {
      gap++;
      continue;
    }
    uint32_t position = bit;
    for (uint32_t i = 0; i < 6; i++) {
      if (gap >> i & 1) {
        moves.step[i] |= UINT64_C(1) << position;
        position -= 1u << i;
      }
    }
  }
  return moves;
}

static void add_slot(struct pack *p, const struct ts_slot *slot) {
  assert(slot->offset % 8 + slot->bytes <= 8);
  assert(slot->bits <= 8 * slot->bytes && slot->offset / 8 < p->words);
  p->word[slot->offset / 8].mask |= pack_slot_mask(slot);
  if (is_narrow(slot))
    p->narrow[p->n_narrow++] = (struct pack_narrow){slot->offset, slot->bytes, slot->bits};
}

bool pack_has_native(void) {
#ifdef PACK_BMI2
  return __builtin_cpu_supports("avx2") && __builtin_cpu_supports("bmi2") &&
         __builtin_cpu_supports("bmi") && !__builtin_cpu_is("znver1") &&
         !__builtin_cpu_is("znver2");
#else
  return false;
#endif
}

static uint32_t whole_bytes(uint32_t bits) {
  return bits == 0 ? 1 : (bits + 7) / 8;
}

static uint32_t dense_size(const struct pack *p, uint32_t length);

/* Derives the remaining tables and the maximum packed size from the masks. In the dense form,
 * word i starts at bit end[i], which is bit `fill` of a 64-bit output word. If it completes
 * that output word, `spill` is the number of its bits that fit there; otherwise it is 0. */
static void finish_words(struct pack *p, bool sparse) {
  p->bitmap_bytes = sparse ? (p->words + 7) / 8 : 0;
  p->max_packed = p->header + p->bitmap_bytes;
  for (uint32_t i = 0; i < p->words; i++) {
    uint32_t bits = (uint32_t)__builtin_popcountll(p->word[i].mask);
    p->moves[i] = pack_moves_for(p->word[i].mask);
    p->end[i + 1] = p->end[i] + bits;
    p->word[i].fill = p->end[i] % 64;
    p->word[i].spill = (uint8_t)(p->end[i] % 64 + bits < 64 ? 0 : 64 - p->end[i] % 64);
    p->word[i].bytes = (uint8_t)((bits + 7) / 8);
    p->max_packed += p->word[i].bytes;
  }
  if (!sparse)
    p->max_packed = dense_size(p, p->max_bytes);
}

/* Allocates the tables in one block. */
static struct pack *open_form(const struct ts_shape *shape, struct budget *budget,
                              bool sparse) {
  size_t words = ts_stride(shape) / 8, narrow = 0;
  for (uint32_t i = 0; i < shape->n_slots; i++)
    narrow += is_narrow(&shape->slot[i]) ? 1 : 0;
  size_t size = sizeof(struct pack) +
                words * (sizeof(struct pack_word) + sizeof(struct pack_moves)) +
                narrow * sizeof(struct pack_narrow) + (words + 1) * sizeof(uint32_t);
  struct pack *p = budget_alloc(budget, BUDGET_MODEL, size);
  if (!p)
    return NULL;
  p->budget = budget;
  p->size = size;
  p->stride = ts_stride(shape);
  p->words = (uint32_t)words;
  p->max_bytes = shape->max_bytes;
  p->header = shape->fixed_length ? 0 : shape->max_bytes < 0xFFFF ? 2 : 4;
  p->native = pack_has_native();
  p->word = (struct pack_word *)(p + 1);
  p->moves = (struct pack_moves *)(p->word + words);
  p->narrow = (struct pack_narrow *)(p->moves + words);
  p->end = (uint32_t *)(p->narrow + narrow);
  for (uint32_t i = 0; i < shape->n_slots; i++)
    add_slot(p, &shape->slot[i]);
  finish_words(p, sparse);
  return p;
}

struct pack *pack_open(const struct ts_shape *shape, struct budget *budget) {
  return open_form(shape, budget, false);
}

struct pack *pack_open_sparse(const struct ts_shape *shape, struct budget *budget) {
  return open_form(shape, budget, ts_stride(shape) / 8 >= PACK_LONG);
}

void pack_close(struct pack *p) {
  if (p)
    budget_free(p->budget, BUDGET_MODEL, p, p->size);
}

void pack_force_portable(struct pack *p) {
  p->native = false;
}

/* The size of the dense form of a state of `length` bytes. */
static uint32_t dense_size(const struct pack *p, uint32_t length) {
  return p->header + whole_bytes(p->end[(length + 7) / 8]);
}

uint32_t pack_bytes(const struct pack *p) {
  return p->max_packed;
}

bool pack_is_sparse(const struct pack *p) {
  return p->bitmap_bytes > 0;
}

bool pack_is_native(const struct pack *p) {
  return p->native;
}

/* There are 8 spare bytes, because packing stores whole words. */
uint32_t pack_spacing(const struct pack *p) {
  return (p->max_packed + 8 + 7) & ~7u;
}

uint32_t pack_stride(const struct pack *p) {
  return p->stride;
}

uint32_t pack_header(const struct pack *p) {
  return p->header + p->bitmap_bytes;
}

uint32_t pack_size(const struct pack *p, const uint8_t *packed) {
  if (p->bitmap_bytes == 0)
    return dense_size(p, pack_length(p, packed));
  uint32_t size = p->header + p->bitmap_bytes;
  for (uint32_t i = 0; i < p->bitmap_bytes; i++)
    for (unsigned left = packed[p->header + i]; left != 0; left &= left - 1)
      size += p->word[8 * i + (uint32_t)__builtin_ctz(left)].bytes;
  return size;
}

/* Writes the dense form of a row, without its header. `words` may exceed the state's length. */
PACK_INLINE void gather(const struct pack *p, const uint8_t *row, uint32_t words, uint8_t *out,
                        pack_extract_fn *word) {
  const struct pack_word *w = p->word;
  const struct pack_moves *moves = p->moves;
  uint64_t buffer = 0;
  for (uint32_t i = 0; i < words; i++) {
    uint64_t value = word(w[i].mask, &moves[i], bits_load(row + 8 * i));
    buffer |= value << w[i].fill;
    if (w[i].spill > 0) { /* depends only on the layout, so it is predictable */
      pack_store(out, buffer);
      out += 8;
      buffer = value >> 1 >> (w[i].spill - 1);
    }
  }
  pack_store(out, buffer);
}

typedef uint32_t pack_row_fn(const struct pack *, const uint8_t *row, uint32_t length,
                             uint8_t *packed);

/* Writes the bitmap and the nonzero words of the sparse form. Returns their total size. */
PACK_INLINE uint32_t gather_sparse(const struct pack *p, const uint8_t *row, uint32_t words,
                                   uint8_t *out, pack_extract_fn *word,
                                   pack_bitmap_fn *find_nonzero) {
  const struct pack_moves *moves = p->moves;
  uint8_t *at = out + p->bitmap_bytes;
  for (uint32_t from = 0; from < p->words; from += 64, row += 512) {
    const struct pack_word *w = p->word + from;
    uint64_t bitmap = find_nonzero(row, words <= from ? 0 : MIN_OF(words - from, 64));
    for (uint64_t left = bitmap; left != 0; left &= left - 1) {
      uint32_t i = (uint32_t)__builtin_ctzll(left);
      pack_store(at, word(w[i].mask, &moves[from + i], bits_load(row + 8 * i)));
      at += w[i].bytes;
    }
    for (uint32_t i = from / 8; i < p->bitmap_bytes && i < from / 8 + 8; i++, bitmap >>= 8)
      out[i] = (uint8_t)bitmap;
  }
  return (uint32_t)(at - out);
}

/* Packs one row in either form, with its header. Returns the packed size. */
PACK_INLINE uint32_t pack_one(const struct pack *p, const uint8_t *row, uint32_t length,
                              uint8_t *packed, pack_extract_fn *word,
                              pack_bitmap_fn *find_nonzero) {
  uint8_t *out = packed + p->header;
  memcpy(packed, &length, 4); /* partly or wholly overwritten if the header is shorter */
  if (p->bitmap_bytes > 0)
    return p->header + gather_sparse(p, row, (length + 7) / 8, out, word, find_nonzero);
  gather(p, row, (length + 7) / 8, out, word);
  return dense_size(p, length);
}

/* Packs rows in the dense form. `words` is a constant, so that gather() is unrolled. */
PACK_INLINE void pack_short(const struct pack *p, const struct ts_batch *batch, uint32_t from,
                            uint32_t to, uint8_t *packed, uint32_t *bytes, uint32_t words,
                            pack_extract_fn *word) {
  uint32_t spacing = pack_spacing(p), header = p->header, max = p->max_packed;
  const uint8_t *row = batch->rows + from * batch->stride;
  for (uint32_t i = from; i < to; i++, packed += spacing, row += batch->stride) {
    uint32_t length = batch->edge[i].length;
    memcpy(packed, &length, 4);
    gather(p, row, words, packed + header, word);
    *bytes++ = header == 0 ? max : dense_size(p, length);
  }
}

PACK_INLINE void pack_all(const struct pack *p, const struct ts_batch *batch, uint32_t from,
                          uint32_t to, uint8_t *packed, uint32_t *bytes, pack_extract_fn *word,
                          pack_bitmap_fn *find_nonzero) {
  static_assert(PACK_UNROLLED == 8, "one case each");
  switch (p->bitmap_bytes > 0 ? 0 : p->words) {
  case 1:
    pack_short(p, batch, from, to, packed, bytes, 1, word);
    return;
  case 2:
    pack_short(p, batch, from, to, packed, bytes, 2, word);
    return;
  case 3:
    pack_short(p, batch, from, to, packed, bytes, 3, word);
    return;
  case 4:
    pack_short(p, batch, from, to, packed, bytes, 4, word);
    return;
  case 5:
    pack_short(p, batch, from, to, packed, bytes, 5, word);
    return;
  case 6:
    pack_short(p, batch, from, to, packed, bytes, 6, word);
    return;
  case 7:
    pack_short(p, batch, from, to, packed, bytes, 7, word);
    return;
  case 8:
    pack_short(p, batch, from, to, packed, bytes, 8, word);
    return;
  default:
    for (uint32_t i = from; i < to; i++, packed += pack_spacing(p))
      *bytes++ = pack_one(p, batch->rows + i * batch->stride,
                          p->header == 0 ? p->max_bytes : batch->edge[i].length, packed, word,
                          find_nonzero);
  }
}

static void pack_all_portable(const struct pack *p, const struct ts_batch *batch, uint32_t from,
                              uint32_t to, uint8_t *packed, uint32_t *bytes) {
  pack_all(p, batch, from, to, packed, bytes, pack_extract_portable, pack_bitmap_portable);
}

#ifdef PACK_BMI2
PACK_BMI2 static void pack_all_native(const struct pack *p, const struct ts_batch *batch,
                                      uint32_t from, uint32_t to, uint8_t *packed,
                                      uint32_t *bytes) {
  pack_all(p, batch, from, to, packed, bytes, pack_extract_native, pack_bitmap_native);
}
#else
#define pack_all_native pack_all_portable
#endif

void pack_rows(const struct pack *p, const struct ts_batch *batch, uint32_t from, uint32_t to,
               uint8_t *packed, uint32_t *bytes) {
  assert(from <= to);
  assert(batch->stride >= p->stride);
  if (p->native)
    pack_all_native(p, batch, from, to, packed, bytes);
  else
    pack_all_portable(p, batch, from, to, packed, bytes);
}

/* Packs a single row. For dense rows of a few words everything fits into registers, which keeps
 * the call cheap for searches that pack one row at a time. Other rows are passed to `rest`. */
PACK_INLINE uint32_t pack_single(const struct pack *p, const uint8_t *row, uint32_t length,
                                 uint8_t *packed, pack_extract_fn *word, pack_row_fn *rest) {
  uint8_t *out = packed + p->header;
  memcpy(packed, &length, 4);
  switch (p->bitmap_bytes > 0 ? 0 : p->words) {
  case 1:
    gather(p, row, 1, out, word);
    break;
  case 2:
    gather(p, row, 2, out, word);
    break;
  case 3:
    gather(p, row, 3, out, word);
    break;
  case 4:
    gather(p, row, 4, out, word);
    break;
  default:
    return rest(p, row, length, packed);
  }
  return p->header == 0 ? p->max_packed : dense_size(p, length);
}

static PACK_NOINLINE uint32_t pack_rest_portable(const struct pack *p, const uint8_t *row,
                                                 uint32_t length, uint8_t *packed) {
  return pack_one(p, row, p->header == 0 ? p->max_bytes : length, packed, pack_extract_portable,
                  pack_bitmap_portable);
}

static uint32_t pack_row_portable(const struct pack *p, const uint8_t *row, uint32_t length,
                                  uint8_t *packed) {
  return pack_single(p, row, length, packed, pack_extract_portable, pack_rest_portable);
}

#ifdef PACK_BMI2
PACK_BMI2 static PACK_NOINLINE uint32_t pack_rest_native(const struct pack *p,
                                                         const uint8_t *row, uint32_t length,
                                                         uint8_t *packed) {
  return pack_one(p, row, p->header == 0 ? p->max_bytes : length, packed, pack_extract_native,
                  pack_bitmap_native);
}

PACK_BMI2 static uint32_t pack_row_native(const struct pack *p, const uint8_t *row,
                                          uint32_t length, uint8_t *packed) {
  return pack_single(p, row, length, packed, pack_extract_native, pack_rest_native);
}
#else
#define pack_row_native pack_row_portable
#endif

uint32_t pack_row(const struct pack *p, const uint8_t *row, uint32_t length, uint8_t *packed) {
  assert(p->header == 0 || length <= p->max_bytes);
  return (p->native ? pack_row_native : pack_row_portable)(p, row, length, packed);
}

/* ---- unpacking ---- */

/* Reads `bits` bits, at most 64, starting at bit `from`. The higher bits of the result are
 * arbitrary. */
static inline uint64_t bits_from(const uint8_t *packed, uint32_t from, uint32_t bits) {
  const uint8_t *at = packed + from / 8;
  uint32_t shift = from % 8;
  uint64_t value = bits_load(at) >> shift;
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
    memcpy(&bitmap, packed + from / 8, MIN_OF(bytes, 8));
    for (; bitmap != 0; bitmap &= bitmap - 1) {
      uint32_t i = (uint32_t)__builtin_ctzll(bitmap);
      pack_store(row + 8 * i, word(w[i].mask, &moves[i], bits_load(at)));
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
