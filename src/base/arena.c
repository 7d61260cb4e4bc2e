/* arena.c - a bump allocator over a list of chunks.
 *
 * Chunks double in size up to a bound, so that a small model costs little memory and a large
 * one few calls. A block that would waste much of a fresh chunk gets a chunk of its own after
 * the current one, which stays in use. If such a block is a growing array, its chunk is
 * reallocated, so no old copy is left behind.
 */
#include "base/arena.h"

#include "base/exit_status.h"
#include "base/phase.h"

#include <stdckdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ARENA_ALIGN     ((size_t)16)
#define ARENA_FIRST     ((size_t)8 << 10)
#define ARENA_MAX_CHUNK ((size_t)1 << 20)
#define ARENA_POLL      64u /* allocations between two polls */

struct chunk {
  struct chunk *next;
  size_t bytes;  /* header included */
  bool is_alone; /* holds exactly one block */
  alignas(16) char data[];
};

struct cleanup {
  struct cleanup *next;
  void (*end)(void *);
  void *context;
};

struct arena {
  struct budget *budget;
  enum budget_purpose purpose;
  struct chunk *chunk; /* the current chunk comes first */
  char *at;            /* the start of its free space */
  size_t available;
  size_t next_bytes;
  unsigned allocations;
  jmp_buf *guard, *fallback;
  const struct source *sources;
  struct cleanup *cleanup;
  struct arena *outer, *child, *sibling; /* parent, first nested arena, next sibling */
};

struct arena *arena_open(struct budget *budget, enum budget_purpose purpose) {
  struct arena *arena = budget_alloc(budget, purpose, sizeof *arena);
  if (arena == NULL)
    return NULL;
  arena->budget = budget;
  arena->purpose = purpose;
  arena->next_bytes = ARENA_FIRST;
  return arena;
}

struct arena *arena_open_nested(struct arena *outer) {
  struct arena *arena = arena_open(outer->budget, outer->purpose);
  if (arena == NULL)
    arena_fail(outer);
  arena->outer = outer;
  arena->sibling = outer->child;
  outer->child = arena;
  return arena;
}

struct arena *arena_outer(const struct arena *arena) {
  return arena->outer;
}

static void leave_outer(struct arena *arena) {
  struct arena **link = &arena->outer->child;
  while (*link != arena)
    link = &(*link)->sibling;
  *link = arena->sibling;
}

void arena_close(struct arena *arena) {
  if (arena == NULL)
    return;
  while (arena->child != NULL)
    arena_close(arena->child);
  for (struct cleanup *cleanup = arena->cleanup; cleanup != NULL; cleanup = cleanup->next)
    cleanup->end(cleanup->context);
  if (arena->outer != NULL)
    leave_outer(arena);
  struct budget *budget = arena->budget;
  const enum budget_purpose purpose = arena->purpose;
  for (struct chunk *chunk = arena->chunk, *next; chunk != NULL; chunk = next) {
    next = chunk->next;
    budget_free(budget, purpose, chunk, chunk->bytes);
  }
  budget_free(budget, purpose, arena, sizeof *arena);
}

jmp_buf *arena_guard(struct arena *arena, jmp_buf *at) {
  jmp_buf *before = arena->guard;
  arena->guard = at;
  return before;
}

jmp_buf *arena_guard_fallback(struct arena *arena, jmp_buf *at) {
  jmp_buf *before = arena->fallback;
  arena->fallback = at;
  return before;
}

void arena_at_close(struct arena *arena, void (*end)(void *), void *context) {
  struct cleanup *cleanup = ARENA_NEW(arena, struct cleanup);
  *cleanup = (struct cleanup){arena->cleanup, end, context};
  arena->cleanup = cleanup;
}

struct budget *arena_budget(const struct arena *arena) {
  return arena->budget;
}

const struct source **arena_sources(struct arena *arena) {
  return &arena->sources;
}

[[noreturn]] void arena_fail(struct arena *arena) {
  while (arena->guard == NULL && arena->fallback == NULL && arena->outer != NULL)
    arena = arena->outer;
  jmp_buf *at = arena->guard != NULL ? arena->guard : arena->fallback;
  if (at != NULL)
    longjmp(*at, 1);
  fputs("cairn: the memory budget is exhausted\n", stderr);
  exit(EXIT_INCONCLUSIVE);
}

void arena_poll(struct arena *arena) {
  if (phase_must_end())
    arena_fail(arena);
}

static struct chunk *new_chunk(struct arena *arena, size_t bytes) {
  struct chunk *chunk = budget_alloc(arena->budget, arena->purpose, bytes);
  if (chunk == NULL)
    arena_fail(arena);
  chunk->bytes = bytes;
  return chunk;
}

static void *own_chunk(struct arena *arena, size_t bytes) {
  struct chunk *chunk = new_chunk(arena, sizeof *chunk + bytes);
  chunk->is_alone = true;
  struct chunk **link = arena->chunk == NULL ? &arena->chunk : &arena->chunk->next;
  chunk->next = *link;
  *link = chunk;
  return chunk->data;
}

void *arena_alloc(struct arena *arena, size_t bytes) {
  if (bytes > SIZE_MAX / 2)
    arena_fail(arena);
  arena->allocations++;
  if (arena->allocations % ARENA_POLL == 0)
    arena_poll(arena);
  bytes = ((bytes == 0 ? 1 : bytes) + ARENA_ALIGN - 1) & ~(ARENA_ALIGN - 1);
  if (bytes > arena->available) {
    if (bytes > arena->next_bytes / 4)
      return own_chunk(arena, bytes);
    struct chunk *chunk = new_chunk(arena, arena->next_bytes);
    chunk->next = arena->chunk;
    arena->chunk = chunk;
    arena->at = chunk->data;
    arena->available = chunk->bytes - sizeof *chunk;
    if (arena->next_bytes < ARENA_MAX_CHUNK)
      arena->next_bytes *= 2;
  }
  void *block = arena->at;
  arena->at += bytes;
  arena->available -= bytes;
  return block;
}

void *arena_array(struct arena *arena, size_t count, size_t size) {
  size_t bytes = 0;
  if (ckd_mul(&bytes, count, size))
    arena_fail(arena);
  return arena_alloc(arena, bytes);
}

char *arena_text(struct arena *arena, const char *text, size_t length) {
  char *copy = arena_alloc(arena, length + 1);
  if (length > 0)
    memcpy(copy, text, length);
  return copy;
}

char *arena_vprintf(struct arena *arena, const char *format, va_list arguments) {
  va_list again;
  va_copy(again, arguments);
  const int length = vsnprintf(NULL, 0, format, again);
  va_end(again);
  if (length < 0)
    return arena_text(arena, "", 0);
  char *text = arena_alloc(arena, (size_t)length + 1);
  vsnprintf(text, (size_t)length + 1, format, arguments);
  return text;
}

char *arena_printf(struct arena *arena, const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  char *text = arena_vprintf(arena, format, arguments);
  va_end(arguments);
  return text;
}

/* The link to the chunk that holds only this block, or NULL. */
static struct chunk **find_alone(struct arena *arena, const void *at) {
  for (struct chunk **link = &arena->chunk; *link != NULL; link = &(*link)->next)
    if ((*link)->data == at)
      return (*link)->is_alone ? link : NULL;
  return NULL;
}

/* Enlarges a block that has a chunk to itself. NULL if it does not. */
static void *grow_alone(struct arena *arena, void *at, size_t bytes) {
  struct chunk **link = bytes > arena->next_bytes / 4 ? find_alone(arena, at) : NULL;
  if (link == NULL)
    return NULL;
  const size_t size = sizeof **link + bytes;
  struct chunk *chunk =
      budget_realloc(arena->budget, arena->purpose, *link, (*link)->bytes, size);
  if (chunk == NULL)
    arena_fail(arena);
  chunk->bytes = size;
  *link = chunk;
  return chunk->data;
}

/* Doubles the capacity of an array that holds `n` items of `size` bytes. */
void *arena_grow(struct arena *arena, void *at, uint32_t n, uint32_t *capacity, size_t size) {
  if (*capacity > UINT32_MAX / 2)
    arena_fail(arena);
  const uint32_t more = *capacity == 0 ? 8 : *capacity * 2;
  void *grown =
      n > 0 && more <= SIZE_MAX / 4 / size ? grow_alone(arena, at, more * size) : NULL;
  if (grown == NULL) {
    grown = arena_array(arena, more, size);
    if (n > 0)
      memcpy(grown, at, n * size);
  }
  *capacity = more;
  return grown;
}
