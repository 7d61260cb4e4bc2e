/* hash.h - incremental hashing of states: the XOR of one hash per 8-byte word.
 *
 *   hash(state) = finish(seed ^ (XOR over i of mix(word[i], i)) ^ length)
 *
 * mix() is a 128-bit multiplication with a key for each position, folded to 64 bits. A
 * successor's hash can thus be computed from its parent's by reading only the components that
 * the event changed. No library hash is used, because none can be updated in this way, and this
 * one takes only a few cycles for a state of 14 bytes.
 *
 * A *raw* hash is the value before finish(), and can be updated. Stores get finished hashes, in
 * which all bits are equally well mixed.
 */
#ifndef CAIRN_TS_HASH_H
#define CAIRN_TS_HASH_H

#include "ts/ts.h"

#include "base/budget.h"

struct hash;

/* Creates a hash function for a shape; each seed gives an independent one. NULL if the budget
 * is exhausted. */
struct hash *hash_open(const struct ts_shape *, uint64_t seed, struct budget *);
void hash_close(struct hash *);

uint64_t hash_raw(const struct hash *, const uint8_t *row, uint32_t length);
/* The same, but faster for a long row that is similar to that of the previous call, which the
 * hash remembers. The row must be padded with zeros. */
uint64_t hash_raw_next(struct hash *, const uint8_t *row, uint32_t length);

static inline uint64_t hash_finish(uint64_t raw) {
  raw ^= raw >> 32;
  raw *= UINT64_C(0xD6E8FEB86659FD93);
  raw ^= raw >> 32;
  raw *= UINT64_C(0xD6E8FEB86659FD93);
  return raw ^ (raw >> 32);
}

struct hash_parent {
  const uint8_t *row;
  uint32_t length;
  uint64_t raw; /* its raw hash */
};

/* Hashes rows [from, batch->n), which are successors of one parent. Stores the raw hash of row
 * i in raw[i], and the finished one in hash[i]. */
void hash_successors(const struct hash *, const struct hash_parent *,
                     const struct ts_batch *batch, uint32_t from, uint64_t *raw,
                     uint64_t *hash);

#endif
