/* subexpr.c - searching and comparing the expression trees of a model, for its static analyses.
 */
#include "ir/types.h"

struct search {
  bool (*holds)(const struct ir_expr *, const void *context);
  const void *context;
  struct ir_seen *seen; /* NULL outside a scope */
};

static bool any(const struct ir_expr *, const struct search *);

static __attribute__((noinline)) bool any_in_scope(const struct ir_expr *e,
                                                   const struct search *outer) {
  struct ir_seen seen = {0};
  return any(e->a, &(struct search){outer->holds, outer->context, &seen});
}

static bool any(const struct ir_expr *e, const struct search *s) {
  if (e == NULL || s->holds(e, s->context))
    return e != NULL;
  if (e->kind == IR_SHARED)
    return s->seen == NULL ? any_in_scope(e, s) : ir_see(s->seen, e) && any(e->a, s);
  return any(e->a, s) || any(e->b, s) || any(ir_third(e), s);
}

bool ir_any_subexpr(const struct ir_expr *e,
                    bool (*holds)(const struct ir_expr *, const void *context),
                    const void *context) {
  return any(e, &(struct search){holds, context, NULL});
}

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
