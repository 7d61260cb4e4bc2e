/* filter.h - a Bloom filter of the stored states, with all bits of a state in one word.
 *
 * A candidate that it does not know is new, and is looked up in no run. Without that, each
 * state of a narrow level would cost a block of every run.
 */
#ifndef CAIRN_STORE_RUNS_FILTER_H
#define CAIRN_STORE_RUNS_FILTER_H

#include "store/runs/keys.h"

struct key_filter {
  uint64_t *word; /* NULL: there is no filter */
  uint64_t n;     /* words; at most 2^32 */
};

static inline uint64_t *filter_word(const struct key_filter *f, uint64_t hash) {
  return &f->word[(hash >> 32) * f->n >> 32];
}

/* Adds a key by its key_hash(). True if it was certainly not there. */
static inline bool filter_add(const struct key_filter *f, uint64_t hash) {
  const uint64_t bits = UINT64_C(1) << hash % 64 | UINT64_C(1) << (hash >> 6) % 64 |
                        UINT64_C(1) << (hash >> 12) % 64;
  uint64_t *word = filter_word(f, hash);
  const bool is_new = (*word & bits) != bits;
  *word |= bits;
  return is_new;
}

#endif
