/* hash_chain.h - a hash of a sequence of numbers, which is the same on all machines. */
#ifndef CAIRN_BASE_HASH_CHAIN_H
#define CAIRN_BASE_HASH_CHAIN_H

#include "base/bits.h"

/* Extends the hash by one number. */
static inline uint64_t hash_chain(uint64_t hash, uint64_t number) {
  hash = bits_next_random(&hash) ^ number;
  return bits_next_random(&hash);
}

#endif
