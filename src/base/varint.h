/* varint.h - numbers of variable length: seven bits per byte, lowest first, with the top bit
 * set if more follow. */
#ifndef CAIRN_BASE_VARINT_H
#define CAIRN_BASE_VARINT_H

#include <stdint.h>

enum { VARINT_MAX = 10 }; /* bytes */

/* Returns the end of what it has written. */
static inline uint8_t *varint_put(uint8_t *at, uint64_t number) {
  for (; number >= 0x80; number >>= 7)
    *at++ = (uint8_t)(number | 0x80);
  *at++ = (uint8_t)number;
  return at;
}

static inline uint64_t varint_take(const uint8_t **at) {
  uint64_t number = 0;
  for (uint32_t shift = 0;; shift += 7) {
    const uint8_t byte = *(*at)++;
    number |= (uint64_t)(byte & 0x7F) << shift % 64;
    if (byte < 0x80)
      return number;
  }
}

/* A difference of two numbers, which may have wrapped, with its sign as the lowest bit. */
static inline uint8_t *varint_put_difference(uint8_t *at, uint64_t difference) {
  return varint_put(at, difference << 1 ^ (0 - (difference >> 63)));
}

static inline uint64_t varint_take_difference(const uint8_t **at) {
  const uint64_t number = varint_take(at);
  return number >> 1 ^ (0 - (number & 1));
}

#endif
