/* simulation.h - reduces a Büchi automaton by simulation relations. */
#ifndef CAIRN_LANG_LTL_SIMULATION_H
#define CAIRN_LANG_LTL_SIMULATION_H

#include "lang/ltl/buchi.h"

/* Larger automata are returned unchanged, because the relation is a quadratic bit matrix. */
#define SIMULATION_STATES 600u

/* Each function returns an equivalent automaton with no more states or edges. The input should
 * be clean (clean.h). */

/* Direct simulation. States that simulate each other are merged. If there are none, an edge
 * loses the letters of any other edge that has its marks and leads to a simulating state. */
struct buchi *simulation_forward(const struct buchi *);
/* Backward simulation: the same reduction on the reversed automaton. */
struct buchi *simulation_backward(const struct buchi *);
/* Language inclusion, approximated by a simulation that ignores marks between components. A
 * state is replaced by an equivalent one in a lower component. If there is none, edges between
 * components are pruned. */
struct buchi *simulation_redirect(const struct buchi *);

#endif
