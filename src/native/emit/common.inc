#ifndef __TINYC__ /* no warnings about the model's own expressions */
#pragma GCC diagnostic ignored "-Wtautological-compare"
#pragma GCC diagnostic ignored "-Wbool-operation"
#pragma GCC diagnostic ignored "-Woverflow"
#pragma GCC diagnostic ignored "-Wint-in-bool-context"
#pragma GCC diagnostic ignored "-Wdiv-by-zero"
#pragma GCC diagnostic ignored "-Wshift-count-negative"
#pragma GCC diagnostic ignored "-Wshift-count-overflow"
#ifdef __clang__
#pragma GCC diagnostic ignored "-Wparentheses-equality"
#else
#pragma GCC diagnostic ignored "-Wbool-compare"
#endif
#endif

void *memcpy(void *, const void *, __SIZE_TYPE__);
void *memmove(void *, const void *, __SIZE_TYPE__);
void *memset(void *, int, __SIZE_TYPE__);

#define I8(at, i)  (*(int8_t *)((at) + (i)))
#define I16(at, i) (*(int16_t *)((at) + (i)))
#define U16(at, i) (*(uint16_t *)((at) + (i)))
#define I32(at, i) (*(int32_t *)((at) + (i)))
#define ROW(n)     (run->rows + (n) * run->stride)
#define NOINLINE   __attribute__((noinline))
#define OPTIONAL   __attribute__((unused))

/* tcc does not inline memcpy(), so a few words are faster to copy by assignments (COPY_WORDS).
 * gcc turns a long copy of known length into one string instruction, which for a state is
 * slower than plain moves. */
#ifdef __TINYC__
#define copy_long memcpy
#ifdef COPY_WORDS
#define COPY(to, from) COPY_WORDS((uint64_t *)(to), (const uint64_t *)(from))
#else
#define COPY(to, from) memcpy((to), (from), STRIDE)
#endif
#else
static inline __attribute__((always_inline, unused)) void copy_long(void *to, const void *from,
                                                                    uint32_t bytes) {
  uint32_t i = 0;
  for (; i + 64 <= bytes; i += 64)
    memcpy((uint8_t *)to + i, (const uint8_t *)from + i, 64);
  memcpy((uint8_t *)to + i, (const uint8_t *)from + i, bytes % 64);
}

#if STRIDE <= 256
#define COPY(to, from) memcpy((to), (from), STRIDE)
#else
#define COPY(to, from) copy_row((to), (from))

static NOINLINE void copy_row(uint8_t *to, const uint8_t *from) {
  copy_long(to, from, STRIDE);
}
#endif
#endif
//@ BEFORE

#ifndef __TINYC__ /* some code for predecessors turns out to be unused after it is printed */
#pragma GCC diagnostic ignored "-Wunused-function"
#pragma GCC diagnostic ignored "-Wunused-variable"
#pragma GCC diagnostic ignored "-Wunused-but-set-variable"
#endif

/* Population counts: a table for sets of up to six bits, and a function for any set. tcc has no
 * builtin for this. */
static const uint8_t count_few[] =
    "\0\1\1\2\1\2\2\3\1\2\2\3\2\3\3\4\1\2\2\3\2\3\3\4\2\3\3\4\3\4\4\5"
    "\1\2\2\3\2\3\3\4\2\3\3\4\3\4\4\5\2\3\3\4\3\4\4\5\3\4\4\5\4\5\5\6";

static uint32_t count(uint64_t set) {
  set -= set >> 1 & 0x5555555555555555ull;
  set = (set & 0x3333333333333333ull) + (set >> 2 & 0x3333333333333333ull);
  set = (set + (set >> 4)) & 0x0F0F0F0F0F0F0F0Full;
  return (uint32_t)(set * 0x0101010101010101ull >> 56);
}
//@ DIVIDE

/* Differs from C only for INT32_MIN / -1, which wraps instead of trapping. */
static int32_t divide(int32_t a, int32_t b) {
  return b == -1 ? (int32_t)(0u - (uint32_t)a) : a / b;
}
//@ MODULO

static int32_t modulo(int32_t a, int32_t b) {
  return b == -1 ? 0 : a % b;
}
//@
