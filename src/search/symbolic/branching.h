/* branching.h - evaluates the temporal conditions of ts/stepper.h, which are CTL. */
#ifndef CAIRN_SEARCH_SYMBOLIC_BRANCHING_H
#define CAIRN_SEARCH_SYMBOLIC_BRANCHING_H

#include "search/symbolic/graph.h"

/* The states of a set in which the condition holds. It may collect garbage. */
dd branching_select(struct graph *, dd set, const struct ts_condition *);

#endif
