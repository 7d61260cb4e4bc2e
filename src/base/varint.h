/* varint.h - numbers of variable length: seven bits per byte, lowest first, with the top bit
 * set if more follow. */
#ifndef CAIRN_BASE_VARINT_H
#define CAIRN_BASE_VARINT_H

#include <stdint.h>

/* Writes up to ten bytes, and returns their end. */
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

#endif
