/* condition_claim.h - builds the claims of conditions, for conditions.c and goal_parts.c. */
#ifndef CAIRN_LANG_CONDITION_CLAIM_H
#define CAIRN_LANG_CONDITION_CLAIM_H

#include "lang/lang.h"
#include "lang/ltl/syntax.h"

enum { CONDITION_WIDTH = 120 }; /* the longest text of a condition in a finding */

const char *condition_text(struct arena *, const struct ltl_node *);

/* A claim for a condition of `of`, over the same atoms, and still without an automaton. */
struct claim condition_claim_begin(struct arena *, const struct claim *of,
                                   struct claim_condition);
/* Gives the claim an automaton that is violated where the formula has this value, and appends
 * it. */
void condition_claim_add(struct arena *, const struct ltl_node *, bool value, struct claim,
                         struct language_claims *out);
/* Appends the claim that is violated where an atom holds. */
void condition_claim_add_atom(struct ir_model *, uint32_t atom, struct claim of,
                              struct claim_condition, struct language_claims *out);

/* Expressions for new atoms. `b` is NULL for a unary operator. */
struct ir_expr *condition_constant(struct ir_model *, int32_t value);
struct ir_expr *condition_operation(struct ir_model *, enum ir_expr_kind, struct ir_expr *a,
                                    struct ir_expr *b);

#endif
