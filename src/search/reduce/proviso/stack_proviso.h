/* stack_proviso.h - the reduced states on the depth-first stack.
 *
 * An event that leads back to the stack closes a cycle. If no state on that cycle is fully
 * expanded, another event could be postponed forever (src/search/reduce/PROOFS.md). So only
 * the states above the last fully expanded one matter. The stack is kept as segments of
 * consecutive reduced states, and fully expanded states are just gaps in the depths.
 *
 * Most segments are short, so their first states are searched linearly and only the rest are in
 * a hash table. States are compared by hash, which is safe (on_stack.h).
 */
#ifndef CAIRN_SEARCH_REDUCE_PROVISO_STACK_PROVISO_H
#define CAIRN_SEARCH_REDUCE_PROVISO_STACK_PROVISO_H

#include "search/stack/on_stack.h"

struct reduced_segment {
  uint64_t depth; /* the depth of its first state */
  uint64_t n;     /* its states; at least one */
};

/* The segments of one stack, bottom first. To initialise it, zero it and set rest.budget. */
struct stack_proviso {
  struct reduced_segment *segment;
  uint64_t n, capacity;
  uint64_t *first; /* hashes of the first few states of each segment */
  uint64_t n_first, first_capacity;
  struct path rest; /* hashes of the other states */
  uint64_t end;     /* the depth after the last recorded state; 0 if there is none */
};

void stack_proviso_free(struct stack_proviso *);

/* Removes the topmost recorded state. */
void stack_proviso_pop(struct stack_proviso *);

/* Call this before firing a state at this depth. Drops the states at that depth or deeper,
 * which have left the stack. */
static inline void stack_proviso_unwind(struct stack_proviso *s, uint64_t depth) {
  while (s->end > depth)
    stack_proviso_pop(s);
}

/* True if the hash is in a segment that ends just below `depth`, that of the current state. */
bool stack_proviso_has(const struct stack_proviso *, uint64_t depth, uint64_t raw);
/* Records that the current state was reduced. False if the budget is exhausted. */
[[nodiscard]] bool stack_proviso_add(struct stack_proviso *, uint64_t depth, uint64_t raw);

/* Saves the segments, or loads them into an empty stack. False if memory ran out or the sink
 * failed. */
[[nodiscard]] bool stack_proviso_serialize(struct stack_proviso *, struct sink *);

#endif
