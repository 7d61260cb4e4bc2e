/* bad_steps.h - finds the states of a set from which an event violates a property of steps.
 * Call this under dd_run(). README.md has the argument. */
#ifndef CAIRN_SEARCH_SYMBOLIC_BAD_STEPS_H
#define CAIRN_SEARCH_SYMBOLIC_BAD_STEPS_H

#include "search/symbolic/questions.h"

struct bad_steps {
  struct questions *questions;
  /* Set if an atomic sequence had too many paths, so that states may be missing from a result.
   * The user clears it. */
  bool has_given_up;
  struct step_search *own; /* private */
};

/* Some of those states; none only if there is none. The property must hold for standing still
 * in all of the set. `stuck` has the states in which `timeout` holds. */
dd bad_steps_find(struct bad_steps *, dd set, dd stuck, const struct claim *);

#endif
