/* big.h - natural numbers of any size, as arrays of n words, lowest first. */
#ifndef CAIRN_BASE_SYSTEM_BIG_H
#define CAIRN_BASE_SYSTEM_BIG_H

#include <stddef.h>
#include <stdint.h>

typedef unsigned long big_word;
static_assert(sizeof(big_word) == sizeof(uint64_t), "Cairn needs a 64-bit long");

/* Adds a number of m <= n words. False if the sum does not fit. */
bool big_add(big_word *sum, size_t n, const big_word *term, size_t m);

/* Writes it in decimal, into big_digit_bytes(n) bytes. */
void big_digits(const big_word *, size_t n, char *digits);
static inline size_t big_digit_bytes(size_t n) {
  return 20 * n + 3;
}

#endif
