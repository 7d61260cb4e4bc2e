/* untracked_ranges.h - where the memory of users' C code lies, apart from the state. */
#ifndef CAIRN_NATIVE_UNTRACKED_RANGES_H
#define CAIRN_NATIVE_UNTRACKED_RANGES_H

#include "native/compile/users.h"

struct imports;

/* Reports memory to be watched besides the code's static variables, or with add == 0 memory to
 * be excluded. */
typedef void untracked_regions(void (*report)(void *context, const void *at, size_t bytes,
                                              int add),
                               void *context);

struct c_range {
  uintptr_t begin, end;
};

/* A part of a module's thread-local block, which has another address in each thread. */
struct c_thread_range {
  size_t module, offset, bytes;
  const uint8_t *initial; /* its contents in the thread that has found it */
};

struct c_ranges {
  struct arena *arena;
  struct {
    struct c_range *at;
    uint32_t n, capacity;
  } shared;
  struct {
    struct c_thread_range *at;
    uint32_t n, capacity;
  } of_threads;
};

/* Replaces the ranges by those of this code. `more` may be NULL. */
void untracked_ranges_find(struct c_ranges *, const struct users_code *, const struct imports *,
                           untracked_regions *more);
/* True if the calling thread's variables no longer have their initial contents. */
bool untracked_ranges_thread_has_changed(const struct c_ranges *);

#endif
