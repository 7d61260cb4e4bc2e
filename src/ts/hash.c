/* hash.c - hashes a state with one multiplication per word. See hash.h.
 *
 *   mix(word, i) = fold((word ^ add[i]) * multiply[i]) ^ fold(add[i] * multiply[i])
 *
 * fold() is the XOR of the two halves of the 128-bit product, and the keys add[i] and
 * multiply[i] come from the seed. The second term makes mix(0, i) zero. So the words beyond a
 * state's end contribute nothing, and a hash can be updated word by word even if the length
 * changes.
 *
 * A short successor is hashed from scratch, which is cheaper than finding out what changed. In
 * a long one, only the words that differ from the parent's are rehashed. In a very long one,
 * only those that the event may have changed are compared.
 */
#include "ts/hash.h"

#include "ts/pack_form.h"
#include "ts/words.h"

#include "base/bits.h"

#include <assert.h>
#include <string.h>

/* Rows of at most this many words are hashed from scratch. */
#define HASH_SHORT    8u
/* The same, if the actions do not list the words that they change. */
#define HASH_UNLISTED 16u
/* Rows of at most this many words are compared whole, with vector instructions. */
#define HASH_MEDIUM   64u
/* From this many words on, a state's hash is derived from that of the previous one. */
#define HASH_LONG     24u

struct hash_key {
  uint64_t add, multiply;
};

struct hash {
  struct budget *budget;
  size_t size;
  uint64_t start; /* the seed's contribution, and all constant terms if `fixed` */
  uint32_t words; /* the words of the longest row */
  bool fixed, native;
  bool ordered; /* components ascend, so mix_parts() visits no word twice */
  struct words_range part[WORDS_PARTS];
  struct ts_rows listed; /* ts_shape.words */
  uint64_t *zero;        /* [words + 1]: XOR of fold(0) over all earlier words */
  struct hash_key *key;  /* [words] */
  /* For hash_raw_next(): the previous row, and the XOR of mix() over its words. */
  uint64_t *last, last_sum;
};

static inline uint64_t fold(uint64_t word, struct hash_key key) {
  unsigned __int128 product = (unsigned __int128)(word ^ key.add) * key.multiply;
  return (uint64_t)product ^ (uint64_t)(product >> 64);
}

struct hash *hash_open(const struct ts_shape *shape, uint64_t seed, struct budget *budget) {
  size_t words = ts_stride(shape) / 8;
  size_t size = sizeof(struct hash) + words * sizeof(struct hash_key) +
                (2 * words + 1) * sizeof(uint64_t);
  struct hash *h = budget_alloc(budget, BUDGET_MODEL, size);
  if (!h)
    return NULL;
  h->budget = budget;
  h->size = size;
  h->words = (uint32_t)words;
  h->fixed = shape->fixed_length;
  h->native = pack_has_native();
  h->key = (struct hash_key *)(h + 1);
  h->zero = (uint64_t *)(h->key + words);
  h->last = h->zero + words + 1;
  h->start = bits_next_random(&seed);
  for (uint32_t i = 0; i < h->words; i++) {
    h->key[i].add = bits_next_random(&seed);
    h->key[i].multiply = bits_next_random(&seed) | 1;
    h->zero[i + 1] = h->zero[i] ^ fold(0, h->key[i]);
  }
  if (h->fixed)
    h->start ^= h->zero[h->words] ^ shape->max_bytes;
  h->ordered = words_of_parts(shape, h->words, h->part);
  h->listed = shape->words;
  return h;
}

void hash_close(struct hash *h) {
  if (h)
    budget_free(h->budget, BUDGET_MODEL, h, h->size);
}

static inline uint64_t mix_all(const struct hash *h, const uint8_t *row, uint32_t words) {
  uint64_t sum = 0;
  for (uint32_t i = 0; i < words; i++)
    sum ^= fold(bits_load(row + 8 * i), h->key[i]);
  return sum;
}

uint64_t hash_raw(const struct hash *h, const uint8_t *row, uint32_t length) {
  if (h->fixed)
    return h->start ^ mix_all(h, row, h->words);
  uint32_t words = (length + 7) / 8;
  return h->start ^ length ^ h->zero[words] ^ mix_all(h, row, words);
}

static inline uint64_t mix_change(const struct hash *h, const uint8_t *old, const uint8_t *new,
                                  uint32_t i) {
  uint64_t a = bits_load(old + 8 * (size_t)i), b = bits_load(new + 8 * (size_t)i);
  return fold(a, h->key[i]) ^ fold(b, h->key[i]);
}

/* The change of the hash that is due to words [from, to). */
PACK_INLINE uint64_t mix_changes(const struct hash *h, const uint8_t *old, const uint8_t *new,
                                 uint32_t from, uint32_t to, pack_differences_fn *differences) {
  uint64_t sum = 0;
  for (; from < to; from += 64)
    for (uint64_t left =
             differences(old + 8 * (size_t)from, new + 8 * (size_t)from, MIN_OF(to - from, 64));
         left != 0; left &= left - 1)
      sum ^= mix_change(h, old, new, from + (uint32_t)__builtin_ctzll(left));
  return sum;
}

/* The change of the hash that is due to the words listed for an action. */
static inline uint64_t mix_listed(const struct hash *h, const uint8_t *old, const uint8_t *new,
                                  uint32_t action) {
  uint64_t sum = 0;
  for (uint32_t i = h->listed.start[action]; i < h->listed.start[action + 1]; i++)
    sum ^= mix_change(h, old, new, h->listed.item[i]);
  return sum;
}

/* The change of the hash that is due to the changed components. A word that two of them share
 * counts once. */
PACK_INLINE uint64_t mix_parts(const struct hash *h, const uint8_t *old, const uint8_t *new,
                               uint64_t changed, pack_differences_fn *differences) {
  uint64_t sum = 0;
  uint32_t done = 0;
  for (; changed; changed &= changed - 1) {
    struct words_range part = h->part[__builtin_ctzll(changed)];
    sum ^= mix_changes(h, old, new, MAX_OF(part.from, done), part.to, differences);
    done = MAX_OF(done, part.to);
  }
  return sum;
}

/* Hashes long rows by what differs from their parent, found from the most precise information
 * there is. */
PACK_INLINE void hash_long(const struct hash *h, const struct hash_parent *parent,
                           const struct ts_batch *batch, uint32_t from, uint64_t *raw,
                           uint64_t *hash, pack_differences_fn *differences) {
  const uint8_t *row = batch->rows + from * batch->stride, *old = parent->row;
  const bool by_parts = h->ordered && (h->words > HASH_MEDIUM || !h->native);
  for (uint32_t i = from; i < batch->n; i++, row += batch->stride) {
    const struct ts_edge *edge = &batch->edge[i];
    if (edge->kind == TS_MODEL_ERROR) {
      raw[i] = 0;
      hash[i] = 0;
      continue;
    }
    uint64_t sum = h->fixed ? parent->raw : parent->raw ^ parent->length ^ edge->length;
    sum ^= h->listed.start != NULL ? mix_listed(h, old, row, edge->event.action)
           : by_parts              ? mix_parts(h, old, row, edge->changed, differences)
                                   : mix_changes(h, old, row, 0, h->words, differences);
    raw[i] = sum;
    hash[i] = hash_finish(sum);
  }
}

#ifdef PACK_BMI2
PACK_BMI2 static void hash_long_native(const struct hash *h, const struct hash_parent *parent,
                                       const struct ts_batch *batch, uint32_t from,
                                       uint64_t *raw, uint64_t *hash) {
  hash_long(h, parent, batch, from, raw, hash, pack_differences_native);
}

/* Updates the memo to this row, word by word. */
PACK_BMI2 static void follow_native(struct hash *h, const uint8_t *row) {
  uint8_t *last = (uint8_t *)h->last;
  uint64_t sum = h->last_sum;
  for (uint32_t from = 0; from < h->words; from += 64)
    for (uint64_t left = pack_differences_native(
             last + 8 * (size_t)from, row + 8 * (size_t)from, MIN_OF(h->words - from, 64));
         left != 0; left &= left - 1) {
      const uint32_t i = from + (uint32_t)__builtin_ctzll(left);
      sum ^= mix_change(h, last, row, i);
      h->last[i] = bits_load(row + 8 * (size_t)i);
    }
  h->last_sum = sum;
}
#endif

uint64_t hash_raw_next(struct hash *h, const uint8_t *row, uint32_t length) {
#ifdef PACK_BMI2
  if (h->native && h->words >= HASH_LONG) {
    follow_native(h, row);
    return h->start ^ h->last_sum ^ (h->fixed ? h->zero[h->words] : length);
  }
#endif
  return hash_raw(h, row, length);
}

/* Hashes short rows from scratch. If `words` is a constant, the inner loop is unrolled. It may
 * exceed a state's length, since zero words contribute nothing. */
static inline __attribute__((always_inline)) void hash_short(const struct hash *h,
                                                             const struct ts_batch *batch,
                                                             uint32_t from, uint64_t *raw,
                                                             uint64_t *hash, uint32_t words) {
  const uint8_t *row = batch->rows + from * batch->stride;
  const struct hash_key *key = h->key;
  bool fixed = h->fixed;
  uint64_t start = fixed ? h->start : h->start ^ h->zero[words];
  for (uint32_t i = from; i < batch->n; i++, row += batch->stride) {
    uint64_t sum = fixed ? start : start ^ batch->edge[i].length;
    for (uint32_t k = 0; k < words; k++)
      sum ^= fold(bits_load(row + 8 * k), key[k]);
    raw[i] = sum;
    hash[i] = hash_finish(sum);
  }
}

/* The row of a model error holds no state, so its hash means nothing. */
void hash_successors(const struct hash *h, const struct hash_parent *parent,
                     const struct ts_batch *batch, uint32_t from, uint64_t *raw,
                     uint64_t *hash) {
  static_assert(HASH_SHORT == 8, "one case each");
  switch (h->words) {
  case 1:
    hash_short(h, batch, from, raw, hash, 1);
    return;
  case 2:
    hash_short(h, batch, from, raw, hash, 2);
    return;
  case 3:
    hash_short(h, batch, from, raw, hash, 3);
    return;
  case 4:
    hash_short(h, batch, from, raw, hash, 4);
    return;
  case 5:
    hash_short(h, batch, from, raw, hash, 5);
    return;
  case 6:
    hash_short(h, batch, from, raw, hash, 6);
    return;
  case 7:
    hash_short(h, batch, from, raw, hash, 7);
    return;
  case 8:
    hash_short(h, batch, from, raw, hash, 8);
    return;
  default:
    break;
  }
  if (h->words <= HASH_UNLISTED && h->listed.start == NULL) {
    hash_short(h, batch, from, raw, hash, h->words);
    return;
  }
#ifdef PACK_BMI2
  if (h->native) {
    hash_long_native(h, parent, batch, from, raw, hash);
    return;
  }
#endif
  hash_long(h, parent, batch, from, raw, hash, pack_differences_portable);
}
