/* subexpr.c - searching and comparing the expression trees of a model, for its static analyses.
 *
 * The trees are the guards, indices and assigned values of the intermediate representation, to
 * which Promela and DVE are translated. A node has a kind and the operands a and b, which are
 * NULL where unused. Only a conditional expression has a third operand, ir_third().
 */
#include "ir/types.h"

/* True if `holds` is true of e or of any node below it. Analyses ask in this way whether an
 * expression reads a variable or may fail. The arguments of a channel poll are not operands, so
 * `holds` must examine them itself. */
bool ir_any_subexpr(const struct ir_expr *e,
                    bool (*holds)(const struct ir_expr *, const void *context),
                    const void *context) {
  return e != NULL &&
         (holds(e, context) || ir_any_subexpr(e->a, holds, context) ||
          ir_any_subexpr(e->b, holds, context) || ir_any_subexpr(ir_third(e), holds, context));
}

/* True if both are the same constant, the same scalar, or identical sums and differences of
 * these, and so have the same value in any state. Other expressions count as different, even if
 * they are equal. The computation of a state's predecessors uses this to recognise two array
 * indices as the same. */
bool ir_same_sum(const struct ir_expr *a, const struct ir_expr *b) {
  if (a == NULL || b == NULL || a->kind != b->kind)
    return a == b;
  if (a->kind == IR_CONST)
    return a->value == b->value;
  if (a->kind == IR_VARIABLE)
    return a->variable == b->variable;
  return (a->kind == IR_ADD || a->kind == IR_SUB) && ir_same_sum(a->a, b->a) &&
         ir_same_sum(a->b, b->b);
}
