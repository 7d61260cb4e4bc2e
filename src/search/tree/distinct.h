/* distinct.h - estimates the number of distinct states reached.
 *
 * A search that deletes states cannot tell a revisited state from a new one. A sketch of 16,384
 * bytes gives the number with a standard error of 0.8 %.
 */
#ifndef CAIRN_SEARCH_TREE_DISTINCT_H
#define CAIRN_SEARCH_TREE_DISTINCT_H

#include "base/bits.h"

#include <stdint.h>

#define DISTINCT_REGISTERS 16384u

/* Adds a finished hash to the sketch: DISTINCT_REGISTERS bytes, initially zero. */
static inline void distinct_note(uint8_t *registers, uint64_t hash) {
  hash *= UINT64_C(0x9E3779B97F4A7C15); /* decorrelate from the high bits that the store uses */
  uint8_t rank = (uint8_t)(__builtin_clzll((hash << 14) | 1u << 13) + 1);
  uint8_t *at = &registers[hash >> 50];
  *at = (uint8_t)MAX_OF(rank, *at);
}

uint64_t distinct_count(const uint8_t *registers);

#endif
