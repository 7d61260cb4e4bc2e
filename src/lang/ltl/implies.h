/* implies.h - a sound but incomplete syntactic test of implication between formulas. */
#ifndef CAIRN_LANG_LTL_IMPLIES_H
#define CAIRN_LANG_LTL_IMPLIES_H

#include "lang/ltl/core.h"

struct implies;

struct implies *implies_open(struct arena *);

/* If true, every word that satisfies a satisfies b. False means that this was not proved. */
bool implies(struct implies *, const struct core *a, const struct core *b);

#endif
