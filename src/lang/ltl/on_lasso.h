/* on_lasso.h - evaluates a formula on a lasso by the definition of LTL, without an automaton.
 */
#ifndef CAIRN_LANG_LTL_ON_LASSO_H
#define CAIRN_LANG_LTL_ON_LASSO_H

#include "ir/ir.h"
#include "lang/ltl/syntax.h"

/* Sets holds[i] to the value of the formula at position i. False if memory ran out. */
bool ltl_on_lasso(const struct ltl_node *, const struct claim_lasso *, struct budget *,
                  bool *holds);

/* See struct claim_copies. */
struct claim_blame ltl_failing_values(const struct ltl_node *, const struct claim_lasso *,
                                      struct arena *);

#endif
