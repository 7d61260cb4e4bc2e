/* on_stack.h - tests whether a state is on the depth-first stack.
 *
 * Stores do not know which states are open, so this is a separate set. It compares only hashes:
 * it never misses a state, but gives a false positive about once in 2^64 / depth events. That
 * is safe for reductions, which only become more conservative.
 */
#ifndef CAIRN_SEARCH_STACK_ON_STACK_H
#define CAIRN_SEARCH_STACK_ON_STACK_H

#include "base/budget.h"
#include "base/sink.h"

struct path {
  uint64_t *at; /* raw hashes, from the bottom of the stack up */
  uint64_t n, capacity;
  uint64_t n_indexed; /* how many hashes, from the bottom, are in the table */
  uint64_t *slot;     /* the table: a 32-bit tag and the position + 1; 0 if free */
  uint64_t slots;     /* a power of two, or 0 */
  struct budget *budget;
};

/* Frees the memory and leaves an empty, usable path. */
void path_free(struct path *);

/* False if the budget is exhausted or the depth exceeds about 2^31. */
[[nodiscard]] bool path_push(struct path *, uint64_t raw);
void path_pop(struct path *);
/* Saves the path, or loads it into an empty one. False if memory ran out or the file was
 * refused. */
[[nodiscard]] bool path_serialize(struct path *, struct sink *);
/* True if this hash is on the stack at position `from` or above; the bottom is 0. */
bool path_has_from(const struct path *, uint64_t raw, uint64_t from);

static inline bool path_has(const struct path *p, uint64_t raw) {
  return path_has_from(p, raw, 0);
}

#endif
