/* generalised.h - converts an alternating automaton to a generalised Büchi automaton. */
#ifndef CAIRN_LANG_LTL_GENERALISED_H
#define CAIRN_LANG_LTL_GENERALISED_H

#include "lang/ltl/alternating.h"
#include "lang/ltl/buchi.h"

/* Larger automata are rejected. */
#define GENERALISED_STATES 4096u
#define GENERALISED_EDGES  65536u

/* With `suspend`, alternating subformulas are postponed while other obligations are pending.
 * Returns NULL with a reason in *why if the automaton would be too large. */
struct buchi *generalised_of(const struct alternating *, bool suspend, const char **why);

#endif
