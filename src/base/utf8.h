/* utf8.h - UTF-8 helpers that accept arbitrary bytes. */
#ifndef CAIRN_BASE_UTF8_H
#define CAIRN_BASE_UTF8_H

#include "base/bits.h"

#include <stddef.h>
#include <stdint.h>
#include <string.h>

/* The length of the UTF-8 sequence at `text`, or 0 if it is invalid (RFC 3629). */
static inline uint32_t utf8_length(const unsigned char *text) {
  unsigned char a = text[0];
  if (a < 0x80)
    return 1;
  if (a < 0xC2 || a > 0xF4)
    return 0;
  uint32_t length = a < 0xE0 ? 2 : a < 0xF0 ? 3 : 4;
  unsigned char low = a == 0xE0 ? 0xA0 : a == 0xF0 ? 0x90 : 0x80;
  unsigned char high = a == 0xED ? 0x9F : a == 0xF4 ? 0x8F : 0xBF;
  if (text[1] < low || text[1] > high)
    return 0;
  for (uint32_t i = 2; i < length; i++)
    if (text[i] < 0x80 || text[i] > 0xBF)
      return 0;
  return length;
}

/* Like utf8_length(), but reads at most `length` bytes, which must be at least 1. */
static inline uint32_t utf8_length_within(const char *text, size_t length) {
  unsigned char copy[5] = {0};
  memcpy(copy, text, MIN_OF(length, 4));
  return utf8_length(copy);
}

static inline bool utf8_begins(char byte) {
  return ((unsigned char)byte & 0xC0) != 0x80;
}

/* The number of characters in the text, which is its width if each takes one column. */
static inline int utf8_width(const char *text) {
  int n = 0;
  for (; *text != '\0'; text++)
    n += utf8_begins(*text) ? 1 : 0;
  return n;
}

#endif
