/* libc.c - extensions of C libraries, which Cairn can do without. See system.h. */
#include "base/system/system.h"

#include <stdlib.h>

#ifdef __GLIBC__
#include <malloc.h>
#include <stdio_ext.h>
#include <sys/resource.h>
#endif

/* Large blocks are always mapped, so that they grow without copying and return to the system
 * when freed. By default glibc raises the threshold to the largest block freed and keeps that
 * memory: an old store would still cost memory during a migration.
 *
 * Each thread's arena reserves 64 MiB of addresses, so threads share one if those are limited.
 */
void system_tune_heap(void) {
#ifdef __GLIBC__
  struct rlimit addresses;
  mallopt(M_MMAP_THRESHOLD, 32 << 10);
  if (getrlimit(RLIMIT_AS, &addresses) == 0 && addresses.rlim_cur != RLIM_INFINITY)
    mallopt(M_ARENA_MAX, 1);
#endif
}

void system_at_quick_exit(void (*handler)(void)) {
#ifdef __linux__
  at_quick_exit(handler);
#else
  (void)handler;
#endif
}

void system_trim_heap(void) {
#ifdef __GLIBC__
  malloc_trim(0);
#endif
}

#ifdef __APPLE__
static int write_through(void *filter, const char *text, int n) {
  return ((struct system_filter *)filter)->write(filter, text, (size_t)n) == n ? n : -1;
}
#endif

void system_filter_stream(FILE *standard, struct system_filter *filter) {
#if defined(__GLIBC__) || defined(__APPLE__)
#ifdef __GLIBC__
  FILE *stream = fopencookie(filter, "w", (cookie_io_functions_t){.write = filter->write});
#else
  FILE *stream = fwopen(filter, write_through);
#endif
  if (stream == NULL)
    return;
  setvbuf(stream, NULL, _IOLBF, 1u << 16);
  *(standard == stdout ? &stdout : &stderr) = stream;
#else
  (void)standard, (void)filter;
#endif
}

bool system_is_pending(FILE *stream) {
#if defined(__GLIBC__)
  return __fpending(stream) > 0;
#elif defined(__APPLE__)
  return stream->_p != stream->_bf._base;
#else
  (void)stream;
  return false;
#endif
}
