/* arena.h - an allocator for many small blocks that are freed together.
 *
 * The front end allocates from one arena. Allocation never returns NULL: when the budget is
 * exhausted it jumps to the handler set by arena_guard(), so that parsers and passes need no
 * checks on every node. Blocks are zeroed and aligned to 16.
 */
#ifndef CAIRN_BASE_ARENA_H
#define CAIRN_BASE_ARENA_H

#include "base/budget.h"

#include <setjmp.h>
#include <stdarg.h>

struct arena;

struct arena *arena_open(struct budget *, enum budget_purpose);
void arena_close(struct arena *);
/* Opens a nested arena for temporary data. It may be closed before `outer`, and is otherwise
 * closed with it, so it does not leak after a jump to the outer guard. */
struct arena *arena_open_nested(struct arena *outer);
/* The enclosing arena, or NULL. */
struct arena *arena_outer(const struct arena *);

/* Sets the target of the jump when memory runs out: `jmp_buf at; if (setjmp(at)) …out of
 * memory…; arena_guard(arena, &at);`. Without a guard the process ends with a message and
 * status 3. Returns the previous guard, so that a handler can clean up, restore it and call
 * arena_fail(). */
jmp_buf *arena_guard(struct arena *, jmp_buf *);
/* Sets a fallback that is used while no guard is set; meant for the outermost caller. Returns
 * the previous one. */
jmp_buf *arena_guard_fallback(struct arena *, jmp_buf *);
/* Jumps to the guard of this arena or, if it has none, of the nearest enclosing one. */
[[noreturn]] void arena_fail(struct arena *);
/* Jumps to the guard if the current phase must end (phase.h). Allocation does so too; call this
 * in long loops that do not allocate. */
void arena_poll(struct arena *);

/* Registers a callback that releases an outside resource when the arena is closed, before its
 * memory is freed. Callbacks run in reverse order of registration. */
void arena_at_close(struct arena *, void (*end)(void *), void *context);

struct budget *arena_budget(const struct arena *);

/* The head of the list of sources that were read into the arena (source.h). */
const struct source **arena_sources(struct arena *);

void *arena_alloc(struct arena *, size_t bytes);
/* For arrays: count * size, checked for overflow. */
void *arena_array(struct arena *, size_t count, size_t size);
char *arena_text(struct arena *, const char *text, size_t length); /* copy, NUL added */
char *arena_printf(struct arena *, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
char *arena_vprintf(struct arena *, const char *format, va_list)
    __attribute__((format(printf, 2, 0)));

#define ARENA_NEW(arena, type)          ((type *)arena_alloc((arena), sizeof(type)))
#define ARENA_ARRAY(arena, count, type) ((type *)arena_array((arena), (count), sizeof(type)))

/* A growing array inside an arena: struct { T *at; uint32_t n, capacity; }.
 * ARENA_PUSH gives a pointer to the new, zeroed last element. */
void *arena_grow(struct arena *, void *at, uint32_t n, uint32_t *capacity, size_t size);
#define ARENA_PUSH(arena, vec)                                                                 \
  ((vec)->at = (vec)->n == (vec)->capacity ? arena_grow((arena), (vec)->at, (vec)->n,          \
                                                        &(vec)->capacity, sizeof *(vec)->at)   \
                                           : (vec)->at,                                        \
   &(vec)->at[(vec)->n++])

#endif
