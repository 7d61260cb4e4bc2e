/* prefetch.h - hints that memory will soon be used.
 *
 * GCC finds no effect in a function that only prefetches, and may delete the calls to it. The
 * empty asm statement is such an effect.
 */
#ifndef CAIRN_BASE_PREFETCH_H
#define CAIRN_BASE_PREFETCH_H

static inline void prefetch_read(const void *at) {
  __builtin_prefetch(at, 0);
  __asm__ volatile("");
}

static inline void prefetch_write(const void *at) {
  __builtin_prefetch(at, 1);
  __asm__ volatile("");
}

#endif
