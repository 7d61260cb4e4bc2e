/* delta.h - encodes a state as its difference from another one.
 *
 * An event changes only a few bytes. The delta is the XOR of the two rows, so it converts
 * either one into the other. For each changed 8-byte word it has a header (the word's index,
 * its first changed byte, and the distance to its last one) followed by those bytes. The header
 * takes one byte in rows of up to four words, and two in all but the longest. Branches on which
 * words changed are unpredictable, so groups of four are compared without them; for fewer
 * words, branches are cheaper.
 */
#ifndef CAIRN_SEARCH_STACK_DELTA_H
#define CAIRN_SEARCH_STACK_DELTA_H

#include "base/bits.h"

#include <stdint.h>
#include <string.h>

enum {
  DELTA_WORD_MAX = 3 + 8, /* the most bytes that one word's change takes */
  DELTA_SLACK = 8         /* bytes after a delta that may be written and read */
};

/* The size of each word's header, for rows of this many words. */
static inline uint32_t delta_header_bytes(uint32_t words) {
  return words <= 4 ? 1 : words <= 1024 ? 2 : 3;
}

/* Writes the nonzero change of word i and returns the end of the output. */
static inline uint8_t *delta_word(uint64_t change, uint32_t i, uint32_t header_bytes,
                                  uint8_t *out) {
  uint32_t first = (uint32_t)__builtin_ctzll(change) / 8;
  uint32_t more = (63u - (uint32_t)__builtin_clzll(change)) / 8 - first;
  uint32_t header = i << 6 | more << 3 | first;
  memcpy(out, &header, sizeof header);
  out += header_bytes;
  change >>= 8 * first;
  memcpy(out, &change, sizeof change);
  return out + more + 1;
}

/* Writes the changes of four words from word i on. */
static inline uint8_t *delta_four(const uint8_t *a, const uint8_t *b, uint32_t i,
                                  uint32_t header_bytes, uint8_t *out) {
  uint32_t marks = 0;
  for (uint32_t k = 0; k < 4; k++)
    marks |= (uint32_t)(bits_load(a + 8 * k) != bits_load(b + 8 * k)) << k;
  for (; marks != 0; marks &= marks - 1) {
    uint32_t k = (uint32_t)__builtin_ctz(marks);
    out = delta_word(bits_load(a + 8 * k) ^ bits_load(b + 8 * k), i + k, header_bytes, out);
  }
  return out;
}

/* Writes the delta of two rows and returns the end of the output. */
static inline uint8_t *delta_write(const uint8_t *a, const uint8_t *b, uint32_t words,
                                   uint8_t *out) {
  uint32_t header_bytes = delta_header_bytes(words), i = 0;
  if (words == 4)
    return delta_four(a, b, 0, 1, out);
  for (; i + 4 <= words; i += 4, a += 32, b += 32)
    if (memcmp(a, b, 32) != 0)
      out = delta_four(a, b, i, header_bytes, out);
  for (; i < words; i++, a += 8, b += 8) {
    uint64_t change = bits_load(a) ^ bits_load(b);
    if (change != 0)
      out = delta_word(change, i, header_bytes, out);
  }
  return out;
}

/* Applies the delta [at, end) to a row. */
static inline void delta_apply(uint8_t *row, uint32_t words, const uint8_t *at,
                               const uint8_t *end) {
  uint32_t header_bytes = delta_header_bytes(words),
           mask = UINT32_MAX >> (32 - 8 * header_bytes);
  while (at < end) {
    uint32_t header;
    memcpy(&header, at, sizeof header);
    header &= mask;
    uint32_t bytes = (header >> 3 & 7) + 1, first = header & 7;
    uint64_t change = bits_load(at + header_bytes) & UINT64_MAX >> (64 - 8 * bytes);
    uint8_t *word = row + (size_t)8 * (header >> 6);
    change = bits_load(word) ^ change << (8 * first);
    memcpy(word, &change, sizeof change);
    at += header_bytes + bytes;
  }
}

#endif
