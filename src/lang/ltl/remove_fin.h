/* remove_fin.h - converts any acceptance condition to generalised Büchi acceptance. */
#ifndef CAIRN_LANG_LTL_REMOVE_FIN_H
#define CAIRN_LANG_LTL_REMOVE_FIN_H

#include "lang/ltl/acceptance.h"
#include "lang/ltl/buchi.h"

/* The limit on the automaton's size times the number of copies. */
#define REMOVE_FIN_EDGES 4000000u

/* Returns a generalised Büchi automaton equivalent to these edges under the given condition, or
 * NULL if it would be too large. Takes over the list of edges. */
struct buchi *remove_fin(struct arena *, uint32_t n_states, uint32_t initial,
                         struct buchi_edges *, const struct acceptance *);

#endif
