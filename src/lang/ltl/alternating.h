/* alternating.h - the very weak alternating automaton of a formula.
 *
 * Its states are subformulas, and a set of states stands for their conjunction. A move of a
 * state reads a letter of a cube and leads to a set of states, all of which must accept the
 * rest of the word. The only cycles are self-loops.
 *
 * An until or a [] <> f makes a promise that must not be postponed forever. Each such state has
 * an acceptance mark.
 */
#ifndef CAIRN_LANG_LTL_ALTERNATING_H
#define CAIRN_LANG_LTL_ALTERNATING_H

#include "lang/ltl/core.h"
#include "lang/ltl/label.h"

struct alternating_move {
  struct label_cube cube;
  uint64_t fulfilled;     /* marks of the promises that this move fulfils */
  const uint64_t *target; /* a bit set of states */
};

struct alternating_moves {
  struct alternating_move *at;
  uint32_t n, capacity;
};

#define ALTERNATING_UNMARKED UINT32_MAX

struct alternating {
  struct arena *arena;
  uint32_t n;     /* states: one for each subformula */
  uint32_t words; /* the length of a bit set of states */
  const struct core **state;
  struct alternating_moves *moves;
  uint32_t *mark; /* [state]: the mark of its promise, or ALTERNATING_UNMARKED */
  uint32_t n_marks;
  uint64_t *initial;
  uint64_t **reach; /* [state]: the states reachable in one or more moves */
};

/* Limits on marks and on the moves of one state. A formula that exceeds them is rejected. */
#define ALTERNATING_MARKS 64u
#define ALTERNATING_MOVES 8192u
/* With more moves than this, a pass over them is worth a look at the clock. */
#define ALTERNATING_MANY  512u

/* Returns NULL with a reason in *why if the automaton would be too large. */
struct alternating *alternating_of(struct core_set *, const struct core *, const char **why);

/* Sets *out to the pairwise conjunctions of the moves in x and y, without subsumed ones.
 * Returns false if there are too many. */
bool alternating_product(const struct alternating *a, const struct alternating_moves *x,
                         const struct alternating_moves *y, struct alternating_moves *out);

static inline bool alternating_subset(const struct alternating *a, const uint64_t *x,
                                      const uint64_t *y) {
  uint64_t rest = 0;
  for (uint32_t i = 0; i < a->words; i++)
    rest |= x[i] & ~y[i];
  return rest == 0;
}

#endif
