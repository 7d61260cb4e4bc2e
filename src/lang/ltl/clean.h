/* clean.h - removes useless states and marks from a Büchi automaton. */
#ifndef CAIRN_LANG_LTL_CLEAN_H
#define CAIRN_LANG_LTL_CLEAN_H

#include "lang/ltl/buchi.h"

/* Preserves the language of every remaining state. States on no accepting run are dropped, and
 * so are marks that others imply. Marks remain only on edges inside accepting components. If
 * every cycle of a component accepts, all its edges get all marks. */
struct buchi *clean(const struct buchi *);

/* Like clean(), and also renumbers the marks within each component, so that the automaton has
 * only as many as one component needs. Individual marks lose their meaning. */
struct buchi *clean_marks(const struct buchi *);

#endif
