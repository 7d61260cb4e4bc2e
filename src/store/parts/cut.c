/* cut.c - computes the leaves of packed states without packing the whole state. See cut.h.
 *
 * The pieces of each word are computed once: which of its bits go to which leaf, and where. For
 * a row, vector instructions find the words that differ from the previous row. Each piece of
 * such a difference is moved into position (by pext, or bit by bit, since few are set) and
 * XORed into its leaf. So a state of thirty packed words costs only as much as the three that
 * changed.
 *
 * Which words differ is unpredictable. For short rows in a batch that is not small, it is
 * therefore cheaper to extract every piece for all rows, leaf by leaf, and compare the leaves.
 *
 * If the bits are split into two halves by a mask, a word has pieces in both. The packed state
 * is then the front bits of all words, followed by the other bits of all words.
 */
#include "store/parts/cut.h"

#include <assert.h>
#include <string.h>

#define CUT_WHOLE 24u /* rows of at most this many pieces are packed whole, */
#define CUT_MANY  6u  /* if the batch has at least this many rows */

/* The bits that a slot's value needs, within its word of the row. */
static uint64_t mask_of(const struct ts_slot *slot) {
  uint64_t low = slot->bits == 0 ? 0 : UINT64_MAX >> (64 - slot->bits);
  return low << (slot->offset % 8 * 8);
}

/* The lowest n set bits. */
static uint64_t lowest(uint64_t mask, uint32_t n) {
  uint64_t rest = mask;
  for (; n > 0 && rest; n--)
    rest &= rest - 1;
  return mask ^ rest;
}

static uint32_t bits_in(uint64_t mask) {
  return (uint32_t)__builtin_popcountll(mask);
}

static uint64_t front_of(const struct cut_plan *plan, uint32_t word) {
  return plan->front == NULL ? UINT64_MAX : plan->front[word];
}

/* Appends the pieces of a word whose bits are packed from bit `at` on. Returns the new number
 * of pieces. */
static uint32_t add_pieces(struct cut *c, uint32_t n, uint32_t word, uint64_t mask, uint32_t at,
                           const uint32_t *end) {
  uint32_t leaf = 0;
  while (mask) {
    while (end[leaf] <= at)
      leaf++;
    uint32_t begin = leaf == 0 ? 0 : end[leaf - 1];
    uint64_t bits = lowest(mask, end[leaf] - at);
    c->piece[n++] = (struct cut_piece){bits, leaf, (uint16_t)word, (uint16_t)(at - begin)};
    at += bits_in(bits);
    mask ^= bits;
  }
  return n;
}

/* Fills `by_leaf` and `first` from the first n pieces, by a stable counting sort. */
static void sort_pieces(struct cut *c, uint32_t n) {
  for (uint32_t i = 0; i < n; i++)
    c->first[c->piece[i].leaf + 1]++;
  for (uint32_t leaf = 0; leaf < c->leaves; leaf++)
    c->first[leaf + 1] += c->first[leaf];
  for (uint32_t i = 0; i < n; i++)
    c->by_leaf[c->first[c->piece[i].leaf]++] = c->piece[i];
  for (uint32_t leaf = c->leaves; leaf > 0; leaf--)
    c->first[leaf] = c->first[leaf - 1];
  c->first[0] = 0;
  c->whole = c->native && n <= CUT_WHOLE;
}

/* Fills c->piece and c->start. `mask` is zeroed scratch memory of the size of a row. */
static void find_pieces(struct cut *c, const struct ts_shape *shape,
                        const struct cut_plan *plan, uint64_t *mask) {
  uint32_t n = 0, slots = shape->n_slots, front = plan->header, back = front;
  for (uint32_t i = 0; i < slots; i++)
    mask[shape->slot[i].offset / 8] |= mask_of(&shape->slot[i]);
  for (uint32_t w = 0; w < c->words; w++)
    back += bits_in(mask[w] & front_of(plan, w));
  for (uint32_t w = 0; w < c->words; w++) {
    uint64_t first = mask[w] & front_of(plan, w), second = mask[w] ^ first;
    c->start[w] = n;
    n = add_pieces(c, n, w, first, front, plan->end);
    n = add_pieces(c, n, w, second, back, plan->end);
    front += bits_in(first);
    back += bits_in(second);
  }
  assert(plan->header <= plan->end[0]);
  c->start[c->words] = n;
  c->start[c->words + 1] = add_pieces(c, n, 0, (UINT64_C(1) << plan->header) - 1, 0, plan->end);
  sort_pieces(c, n);
}

bool cut_open(struct cut *c, const struct ts_shape *shape, struct budget *budget,
              const struct cut_plan *plan) {
  uint32_t stride = ts_stride(shape), words = stride / 8, leaves = plan->leaves;
  /* A piece per word and half, and one for the header; each leaf's end may split one. */
  size_t pieces = (size_t)words * (plan->front == NULL ? 1 : 2) + 1 + leaves;
  *c = (struct cut){.budget = budget,
                    .words = words,
                    .leaves = leaves,
                    .stride = stride,
                    .fixed = plan->header == 0,
                    .native = plan->native,
                    .length_mask = (UINT64_C(1) << plan->header) - 1};
  c->size = 2 * pieces * sizeof *c->piece + (words + 2) * sizeof *c->start +
            (leaves + 1) * sizeof *c->first;
  uint64_t *mask = budget_alloc(budget, BUDGET_OTHER, stride);
  if (mask != NULL)
    c->piece = budget_alloc(budget, BUDGET_STORE, c->size);
  if (mask != NULL && c->piece != NULL) {
    c->by_leaf = c->piece + pieces;
    c->start = (uint32_t *)(c->by_leaf + pieces);
    c->first = c->start + words + 2;
    find_pieces(c, shape, plan, mask);
  }
  budget_free(budget, BUDGET_OTHER, mask, stride);
  return c->piece != NULL;
}

void cut_close(struct cut *c) {
  if (c->piece)
    budget_free(c->budget, BUDGET_STORE, c->piece, c->size);
  *c = (struct cut){0};
}

/* Moves bits as a mask says: either pext (extract) or pdep (deposit). */
typedef uint64_t deposit_fn(uint64_t word, uint64_t mask);

/* Applies the XOR difference of word w of row i to the leaves. `before` holds the previous
 * row's leaves and is updated. */
CUT_INLINE void flip(const struct cut *c, uint64_t *before, uint32_t w, uint64_t difference,
                     uint32_t i, uint64_t *key, uint64_t *differs, deposit_fn *bits) {
  const struct cut_piece *piece = c->piece + c->start[w], *end = c->piece + c->start[w + 1];
  for (; piece < end; piece++) {
    uint64_t flips = bits(difference, piece->mask) << piece->shift;
    uint64_t now = before[piece->leaf] ^ flips;
    before[piece->leaf] = now;
    key[piece->leaf * CUT_ROWS + i] = now;
    differs[piece->leaf] |= (uint64_t)(flips != 0) << i;
  }
}

/* Handles words [from, words) without vector instructions. */
CUT_INLINE void cut_words(const struct cut *c, uint64_t *before, const uint8_t *row,
                          const uint8_t *last, uint32_t from, uint32_t i, uint64_t *key,
                          uint64_t *differs, deposit_fn *bits) {
  for (uint32_t w = from; w < c->words; w++) {
    uint64_t difference = bits_load(row + 8 * w) ^ bits_load(last + 8 * w);
    if (difference != 0)
      flip(c, before, w, difference, i, key, differs, bits);
  }
}

typedef void cut_of(const struct cut *, uint64_t *before, const uint8_t *row,
                    const uint8_t *last, uint32_t i, uint64_t *key, uint64_t *differs);

static inline void cut_portable(const struct cut *c, uint64_t *before, const uint8_t *row,
                                const uint8_t *last, uint32_t i, uint64_t *key,
                                uint64_t *differs) {
  cut_words(c, before, row, last, 0, i, key, differs, cut_bits_portable);
}

#ifdef CUT_NATIVE
CUT_NATIVE static inline void cut_native(const struct cut *c, uint64_t *before,
                                         const uint8_t *row, const uint8_t *last, uint32_t i,
                                         uint64_t *key, uint64_t *differs) {
  uint32_t w = 0;
  for (; w + 4 <= c->words; w += 4) {
    __m256i a = _mm256_loadu_si256((const __m256i *)(const void *)(row + 8 * w));
    __m256i b = _mm256_loadu_si256((const __m256i *)(const void *)(last + 8 * w));
    __m256d same = _mm256_castsi256_pd(_mm256_cmpeq_epi64(a, b));
    for (uint32_t on = ~(uint32_t)_mm256_movemask_pd(same) & 15; on; on &= on - 1) {
      uint32_t at = w + (uint32_t)__builtin_ctz(on);
      flip(c, before, at, bits_load(row + 8 * at) ^ bits_load(last + 8 * at), i, key, differs,
           cut_bits_native);
    }
  }
  cut_words(c, before, row, last, w, i, key, differs, cut_bits_native);
}
#else
#define cut_native cut_portable
#endif

/* Cuts n rows, each by its difference from the previous one. `one` is the native or portable
 * code for a row. Unchanged leaves are written only for row 0, or if there is just one leaf,
 * because the tree store then reads the keys of all rows directly. */
CUT_INLINE void cut_all(const struct cut *c, struct cut_previous *b,
                        const struct ts_batch *batch, uint32_t from, uint32_t n, uint64_t *key,
                        uint64_t *differs, cut_of *one) {
  const uint8_t *last = b->row;
  uint64_t *before = b->leaf;
  for (uint32_t i = 0; i < n; i++) {
    const uint8_t *row = batch->rows + (from + i) * batch->stride;
    uint32_t length = c->fixed ? 0 : batch->edge[from + i].length;
    if (length != b->length)
      flip(c, before, c->words, length ^ b->length, i, key, differs, cut_bits_portable);
    one(c, before, row, last, i, key, differs);
    for (uint32_t k = 0; k < c->leaves && (i == 0 || c->leaves == 1); k++)
      key[k * CUT_ROWS + i] = before[k];
    b->length = length;
    last = row;
  }
  if (n > 0)
    memcpy(b->row, last, c->stride);
}

static void all_portable(const struct cut *c, struct cut_previous *b,
                         const struct ts_batch *batch, uint32_t from, uint32_t n, uint64_t *key,
                         uint64_t *differs) {
  cut_all(c, b, batch, from, n, key, differs, cut_portable);
}

#ifdef CUT_NATIVE
CUT_NATIVE static void all_native(const struct cut *c, struct cut_previous *b,
                                  const struct ts_batch *batch, uint32_t from, uint32_t n,
                                  uint64_t *key, uint64_t *differs) {
  cut_all(c, b, batch, from, n, key, differs, cut_native);
}
#else
#define all_native all_portable
#endif

#ifdef CUT_NATIVE
/* ORs two pieces into the column of their leaf, for n rows. */
CUT_NATIVE static void gather_two(const struct cut_piece *piece, const uint8_t *row,
                                  size_t stride, uint32_t n, uint64_t *key) {
  const uint8_t *a = row + 8 * piece[0].word, *b = row + 8 * piece[1].word;
  uint64_t a_mask = piece[0].mask, b_mask = piece[1].mask;
  uint32_t a_shift = piece[0].shift, b_shift = piece[1].shift;
  for (uint32_t i = 0; i < n; i++, a += stride, b += stride)
    key[i] |= _pext_u64(bits_load(a), a_mask) << a_shift | _pext_u64(bits_load(b), b_mask)
                                                               << b_shift;
}

/* Initialises the column of a leaf from its first one or two pieces. */
CUT_NATIVE static void gather_first(const struct cut_piece *piece, uint32_t pieces,
                                    const uint8_t *row, size_t stride, uint32_t n,
                                    uint64_t *key) {
  struct cut_piece two[2] = {piece[0], piece[pieces > 1 ? 1 : 0]};
  const uint8_t *a = row + 8 * two[0].word, *b = row + 8 * two[1].word;
  uint64_t a_mask = two[0].mask, b_mask = two[1].mask;
  uint32_t a_shift = two[0].shift, b_shift = two[1].shift;
  for (uint32_t i = 0; i < n; i++, a += stride, b += stride)
    key[i] = _pext_u64(bits_load(a), a_mask) << a_shift | _pext_u64(bits_load(b), b_mask)
                                                              << b_shift;
}

/* A bit for each of n keys that differs from its predecessor. */
CUT_NATIVE static uint64_t compare_keys(const uint64_t *key, uint64_t before, uint32_t n) {
  uint64_t differs = key[0] != before;
  uint32_t i = 1;
  for (; i + 4 <= n; i += 4) {
    __m256i a = _mm256_loadu_si256((const __m256i *)(const void *)(key + i));
    __m256i b = _mm256_loadu_si256((const __m256i *)(const void *)(key + i - 1));
    __m256d same = _mm256_castsi256_pd(_mm256_cmpeq_epi64(a, b));
    differs |= (uint64_t)(~(uint32_t)_mm256_movemask_pd(same) & 15) << i;
  }
  for (; i < n; i++)
    differs |= (uint64_t)(key[i] != key[i - 1]) << i;
  return differs;
}

/* Extracts all leaves of n rows; n must be at least 1. Pieces are taken in pairs. For an odd
 * number, one piece is taken twice, which does no harm because they are ORed. */
CUT_NATIVE static void gather(const struct cut *c, struct cut_previous *b,
                              const struct ts_batch *batch, uint32_t from, uint32_t n,
                              uint64_t *key, uint64_t *differs) {
  const uint8_t *row = batch->rows + from * batch->stride;
  for (uint32_t k = 0; k < c->leaves; k++, key += CUT_ROWS) {
    const struct cut_piece *piece = c->by_leaf + c->first[k],
                           *end = c->by_leaf + c->first[k + 1];
    if (piece == end)
      memset(key, 0, n * sizeof *key);
    else
      gather_first(piece, (uint32_t)(end - piece), row, batch->stride, n, key);
    for (piece += 2; piece < end; piece += 2)
      gather_two(piece - (piece + 1 == end ? 1 : 0), row, batch->stride, n, key);
    for (uint32_t i = 0; i < n && k == 0 && !c->fixed; i++)
      key[i] |= batch->edge[from + i].length;
    differs[k] = compare_keys(key, b->leaf[k], n);
    b->leaf[k] = key[n - 1];
  }
  b->length = c->fixed ? 0 : batch->edge[from + n - 1].length;
  memcpy(b->row, row + (n - 1) * batch->stride, c->stride);
}
#endif

void cut_rows(const struct cut *c, struct cut_previous *b, const struct ts_batch *batch,
              uint32_t from, uint32_t n, uint64_t *key, uint64_t *differs) {
  assert(n <= CUT_ROWS);
#ifdef CUT_NATIVE
  if (c->whole && n >= CUT_MANY) {
    gather(c, b, batch, from, n, key, differs);
    return;
  }
#endif
  memset(differs, 0, c->leaves * sizeof *differs);
  if (c->native)
    all_native(c, b, batch, from, n, key, differs);
  else
    all_portable(c, b, batch, from, n, key, differs);
}

/* A portable pdep: deposits the low bits where the mask has ones. It works by runs of ones,
 * which are few. */
static inline uint64_t spread_portable(uint64_t bits, uint64_t mask) {
  uint64_t word = 0;
  while (mask != 0) {
    uint32_t low = (uint32_t)__builtin_ctzll(mask);
    uint64_t above = ~(mask >> low); /* its lowest one marks the end of the run */
    uint32_t run = above == 0 ? 64 : (uint32_t)__builtin_ctzll(above);
    uint64_t ones = UINT64_MAX >> (64 - run);
    word |= (bits & ones) << low;
    bits = run == 64 ? 0 : bits >> run;
    mask &= ~(ones << low);
  }
  return word;
}

#ifdef CUT_NATIVE
CUT_NATIVE static inline uint64_t spread_native(uint64_t bits, uint64_t mask) {
  return _pdep_u64(bits, mask);
}
#endif

CUT_INLINE void join(const struct cut *c, const uint64_t *leaf, uint8_t *row,
                     deposit_fn *spread) {
  const struct cut_piece *piece = c->piece;
  for (uint32_t w = 0; w < c->words; w++) {
    uint64_t word = 0;
    for (const struct cut_piece *end = c->piece + c->start[w + 1]; piece < end; piece++)
      word |= spread(leaf[piece->leaf] >> piece->shift, piece->mask);
    memcpy(row + 8 * w, &word, sizeof word);
  }
}

static void join_portable(const struct cut *c, const uint64_t *leaf, uint8_t *row) {
  join(c, leaf, row, spread_portable);
}

#ifdef CUT_NATIVE
CUT_NATIVE static void join_native(const struct cut *c, const uint64_t *leaf, uint8_t *row) {
  join(c, leaf, row, spread_native);
}
#else
#define join_native join_portable
#endif

void cut_join(const struct cut *c, const uint64_t *leaf, uint8_t *row) {
  if (c->native)
    join_native(c, leaf, row);
  else
    join_portable(c, leaf, row);
}
