/* stack_proviso.h - the states on a depth-first stack since the last one that was fired in
 * full.
 *
 * An event that leads back to one of them closes a cycle on which something may be put off for
 * ever (the stack proviso; docs/methods/por.md). Any other cycle through the stack has a state
 * that was fired in full, so such states are not kept at all: a gap in the depths says where
 * they are. Most streaks are a few states long, and are gone through; only what a streak has
 * beyond its first states is in a table. Hashes are compared, with the consequences of
 * on_stack.h.
 */
#ifndef CAIRN_SEARCH_REDUCE_PROVISO_STACK_PROVISO_H
#define CAIRN_SEARCH_REDUCE_PROVISO_STACK_PROVISO_H

#include "search/stack/on_stack.h"

struct streak {
  uint64_t depth; /* of its first state */
  uint64_t n;     /* states, one at least */
};

/* All of one stack, the lowest first. Empty: zero but for rest.budget. */
struct streaks {
  struct streak *at;
  uint64_t n, room;
  uint64_t *first; /* hashes of the first states of each, */
  uint64_t n_first, first_room;
  struct path rest; /* and of the others */
  uint64_t end;     /* the depth after the last state; 0: there is none */
};

void streaks_free(struct streaks *);

/* The last state goes. */
void streaks_pop(struct streaks *);

/* A state at this depth is about to be fired: what was there and deeper has left the stack. */
static inline void streaks_come_to(struct streaks *s, uint64_t depth) {
  while (s->end > depth)
    streaks_pop(s);
}

/* Whether a state with this hash is in the streak just below the state that was come to. */
bool streaks_have(const struct streaks *, uint64_t depth, uint64_t raw);
/* The state that was come to was not fired in full. False if the budget is exhausted. */
bool streaks_add(struct streaks *, uint64_t depth, uint64_t raw);

/* Saves them, or loads them into empty ones. False if memory ran out or the sink refused. */
bool streaks_pass(struct streaks *, struct sink *);

#endif
