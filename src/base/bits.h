/* bits.h - small helpers for numbers, arrays and bit sets. */
#ifndef CAIRN_BASE_BITS_H
#define CAIRN_BASE_BITS_H

#include <stdint.h>
#include <string.h>

/* The number of elements of an array. */
#define COUNT_OF(array) (sizeof(array) / sizeof((array)[0]))

/* The minimum and the maximum. Each operand is evaluated once, and the result is no constant
 * expression. It has the type of a + b, so operands of mixed signedness get a warning. If
 * either is a NaN, the result is b. */
#define MIN_OF(a, b) BITS_BY_TYPE(bits_min, (a) + (b))(a, b)
#define MAX_OF(a, b) BITS_BY_TYPE(bits_max, (a) + (b))(a, b)

/* clang-format off */
#define BITS_BY_TYPE(f, x) \
  _Generic(x, int: f##_i, long: f##_l, long long: f##_ll, unsigned: f##_u, \
           unsigned long: f##_ul, unsigned long long: f##_ull, float: f##_f, double: f##_d)
#define BITS_MIN_MAX(suffix, type) \
  static inline type bits_min_##suffix(type a, type b) { return a < b ? a : b; } \
  static inline type bits_max_##suffix(type a, type b) { return a > b ? a : b; }
/* clang-format on */
BITS_MIN_MAX(i, int)
BITS_MIN_MAX(l, long)
BITS_MIN_MAX(ll, long long)
BITS_MIN_MAX(u, unsigned)
BITS_MIN_MAX(ul, unsigned long)
BITS_MIN_MAX(ull, unsigned long long)
BITS_MIN_MAX(f, float)
BITS_MIN_MAX(d, double)

#define BITS_WORDS(n) (((n) + 63u) / 64u)

/* Reads eight bytes at any alignment. */
static inline uint64_t bits_load(const uint8_t *at) {
  uint64_t word;
  memcpy(&word, at, sizeof word);
  return word;
}

/* Bits needed to distinguish `values` values; 0 for one value or none. */
static inline uint32_t bits_for(uint64_t values) {
  uint32_t bits = 0;
  while (bits < 64 && (UINT64_C(1) << bits) < values)
    bits++;
  return bits;
}

static inline bool bits_test(const uint64_t *set, uint64_t i) {
  return (set[i >> 6] >> (i & 63)) & 1;
}

static inline void bits_set(uint64_t *set, uint64_t i) {
  set[i >> 6] |= UINT64_C(1) << (i & 63);
}

static inline void bits_clear(uint64_t *set, uint64_t i) {
  set[i >> 6] &= ~(UINT64_C(1) << (i & 63));
}

/* Adds the set `from` to the set `to`. */
static inline void bits_unite(uint32_t words, uint64_t *to, const uint64_t *from) {
  for (uint32_t w = 0; w < words; w++)
    to[w] |= from[w];
}

/* The lowest n bits, n from 0 to 64. */
static inline uint64_t bits_lowest(uint32_t n) {
  return n >= 64 ? UINT64_MAX : (UINT64_C(1) << n) - 1;
}

/* The number of set bits. Written out, because the CPU may lack a popcount instruction. */
static inline uint32_t bits_count(uint64_t set) {
  set -= set >> 1 & UINT64_C(0x5555555555555555);
  set = (set & UINT64_C(0x3333333333333333)) + (set >> 2 & UINT64_C(0x3333333333333333));
  set = (set + (set >> 4)) & UINT64_C(0x0F0F0F0F0F0F0F0F);
  return (uint32_t)((set * UINT64_C(0x0101010101010101)) >> 56);
}

/* splitmix64: the next of a sequence of well-mixed numbers. */
static inline uint64_t bits_next_random(uint64_t *state) {
  uint64_t z = (*state += UINT64_C(0x9E3779B97F4A7C15));
  z = (z ^ (z >> 30)) * UINT64_C(0xBF58476D1CE4E5B9);
  z = (z ^ (z >> 27)) * UINT64_C(0x94D049BB133111EB);
  return z ^ (z >> 31);
}

/* A seed for XXH3. With a short input, a seed that differs in a few bits can cancel a
 * difference in the input. */
static inline uint64_t bits_seed(uint64_t number) {
  return bits_next_random(&number);
}

#endif
