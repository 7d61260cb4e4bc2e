/* stutter.h - decides stutter invariance: whether repeating a letter can change acceptance. */
#ifndef CAIRN_LANG_LTL_STUTTER_H
#define CAIRN_LANG_LTL_STUTTER_H

#include "lang/ltl/buchi.h"
#include "lang/ltl/syntax.h"

/* True if the formula has no X, which makes it stutter-invariant. */
bool stutter_is_obvious(const struct ltl_node *);

/* Decides stutter invariance from the automata of a formula and of its negation. Also returns
 * false if they are too large to decide it. */
bool stutter_is_invariant(const struct buchi *yes, const struct buchi *no);

/* Decides it from one automaton. The result is unknown unless the automaton is small and
 * deterministic, and so easy to complement. */
enum stutter { STUTTER_UNKNOWN, STUTTER_INVARIANT, STUTTER_SENSITIVE };
enum stutter stutter_of(const struct buchi *);

#endif
