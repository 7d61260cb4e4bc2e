/* rewrite.h - simplifies formulas without changing their meaning. */
#ifndef CAIRN_LANG_LTL_REWRITE_H
#define CAIRN_LANG_LTL_REWRITE_H

#include "lang/ltl/core.h"

/* Returns an equivalent formula. */
const struct core *rewrite_simplify(struct core_set *, const struct core *);

#endif
