/* components.h - the strongly connected components of a Büchi automaton, and which of them
 * accept. */
#ifndef CAIRN_LANG_LTL_COMPONENTS_H
#define CAIRN_LANG_LTL_COMPONENTS_H

#include "lang/ltl/buchi.h"

struct components {
  uint32_t n;
  uint32_t *of;            /* [state]: its component; edges never lead to a higher number */
  bool *cyclic;            /* [component]: has an internal edge */
  bool *accepting;         /* [component]: is cyclic, and each mark is on an internal edge */
  bool *all_cycles_accept; /* [component]: every cycle passes all marks; true without cycles */
};

/* The result is in the automaton's arena. Unreachable states are included. */
struct components *components_of(const struct buchi *);

static inline bool components_inside(const struct components *c, const struct buchi_edge *e) {
  return c->of[e->from] == c->of[e->to];
}

#endif
