/* ascii.h - character tests. Unlike those of <ctype.h>, they take a plain char and ignore the
 * locale, which a client of the library may have set. */
#ifndef CAIRN_BASE_ASCII_H
#define CAIRN_BASE_ASCII_H

#include <stddef.h>

static inline bool ascii_is_digit(char c) {
  return c >= '0' && c <= '9';
}

static inline bool ascii_is_space(char c) {
  return c == ' ' || (c >= '\t' && c <= '\r');
}

/* True if an identifier of C can begin with c. */
static inline bool ascii_is_name_start(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

static inline bool ascii_is_name_part(char c) {
  return ascii_is_name_start(c) || ascii_is_digit(c);
}

/* The number of letters, digits and underscores with which the text begins. */
static inline size_t ascii_word_length(const char *text) {
  size_t n = 0;
  while (ascii_is_name_part(text[n]))
    n++;
  return n;
}

#endif
