/* untracked_ranges.c - see untracked_ranges.h. */
#include "native/untracked_ranges.h"

#include "native/imports.h"

#include "base/bits.h"
#include "base/system/object.h"

#include <string.h>

static void add_range(struct c_ranges *all, uintptr_t begin, uintptr_t end) {
  if (begin < end)
    *ARENA_PUSH(all->arena, &all->shared) = (struct c_range){begin, end};
}

static void remove_range(struct c_ranges *all, uintptr_t begin, uintptr_t end) {
  for (uint32_t i = 0, n = all->shared.n; i < n; i++) {
    const struct c_range r = all->shared.at[i];
    if (end <= r.begin || r.end <= begin)
      continue;
    all->shared.at[i].end = MAX_OF(begin, r.begin);
    add_range(all, end, r.end);
  }
}

/* Adds a range, or with add == 0 excludes it. */
static void note_range(void *ranges, const void *at, size_t bytes, int add) {
  const uintptr_t begin = (uintptr_t)at;
  if (add)
    add_range(ranges, begin, begin + bytes);
  else
    remove_range(ranges, begin, begin + bytes);
}

static void add_thread_block(void *ranges, size_t module, size_t bytes) {
  note_range(ranges, object_thread_block(module), bytes, 1);
}

/* Moves what has not been excluded of this thread's block from `shared` to `of_threads`. */
static void take_thread_block(void *ranges, size_t module, size_t bytes) {
  struct c_ranges *all = ranges;
  const uintptr_t block = (uintptr_t)object_thread_block(module);
  for (uint32_t i = 0; i < all->shared.n; i++) {
    const uintptr_t begin = MAX_OF(all->shared.at[i].begin, block);
    const uintptr_t end = MIN_OF(all->shared.at[i].end, block + bytes);
    if (begin < end)
      *ARENA_PUSH(all->arena, &all->of_threads) = (struct c_thread_range){
          module, begin - block, end - begin,
          memcpy(arena_alloc(all->arena, end - begin), (const void *)begin, end - begin)};
  }
  remove_range(all, block, block + bytes);
}

/* Starts with all writable data of the compiled code: a shared object from the system compiler
 * (cc), or the memory block of libtcc. */
void untracked_ranges_find(struct c_ranges *all, const struct users_code *code,
                           const struct imports *imports, untracked_regions *more) {
  const void *object = code->cc.symbol;
  all->shared.n = all->of_threads.n = 0;
  if (object != NULL) {
    object_variables(object, note_range, all);
    object_thread_blocks(object, add_thread_block, all);
  } else {
    note_range(all, code->tcc.memory, code->tcc.bytes, 1);
  }
  if (imports->own_errno != NULL)
    note_range(all, imports->own_errno, sizeof(int), 1);
  const struct environment *e = imports->environment;
  for (uint32_t i = 0; e != NULL && i < e->n; i++)
    note_range(all, e->at[i].text, e->at[i].bytes, 1);
  if (more != NULL)
    more(note_range, all);
  if (object != NULL)
    object_thread_blocks(object, take_thread_block, all);
}

bool untracked_ranges_thread_has_changed(const struct c_ranges *all) {
  for (uint32_t i = 0; i < all->of_threads.n; i++) {
    const struct c_thread_range *r = &all->of_threads.at[i];
    if (memcmp(object_thread_block(r->module) + r->offset, r->initial, r->bytes) != 0)
      return true;
  }
  return false;
}
