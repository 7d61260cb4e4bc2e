/* fold.c - constructors of IR expressions, with constant folding. What ir_fold() declines is
 * left for run time. */
#include "lang/promela/lower/lower.h"

struct ir_expr *lower_new(struct promela_lower *l, enum ir_expr_kind kind, struct span span) {
  struct ir_expr *e = ARENA_NEW(l->arena, struct ir_expr);
  e->kind = kind;
  e->span = span;
  return e;
}

struct ir_expr *lower_constant(struct promela_lower *l, int32_t value, struct span span) {
  struct ir_expr *e = lower_new(l, IR_CONST, span);
  e->value = value;
  return e;
}

struct ir_expr *lower_unary(struct promela_lower *l, enum ir_expr_kind kind,
                            struct ir_expr *a) {
  int32_t value;
  if (a->kind == IR_CONST && ir_fold(kind, a->value, 0, &value))
    return lower_constant(l, value, a->span);
  struct ir_expr *e = lower_new(l, kind, a->span);
  e->a = a;
  return e;
}

/* True for a condition on variables that cannot fail for a reason known only at run time. In
 * contrast to ir_may_fail(), a constant index may be out of range. */
static bool is_harmless(const struct ir_expr *e) {
  if (e == NULL || e->kind == IR_CONST || e->kind == IR_VARIABLE)
    return true;
  if (e->kind == IR_ELEMENT)
    return e->a->kind == IR_CONST;
  return ir_operator_is(e->kind, IR_BOOLEAN) && ir_is_total(e->kind) && is_harmless(e->a) &&
         is_harmless(e->b);
}

/* Whether the right operand determines the value and the left can be dropped. Models contain
 * tests like a[4] == 0 && N == 5, where `a` has N elements. Under a binder, such an index is a
 * mistake in its range. */
static bool right_decides(const struct promela_lower *l, enum ir_expr_kind kind,
                          const struct ir_expr *a, const struct ir_expr *b, int32_t *value) {
  return b->kind == IR_CONST && ir_decides(kind, false, b->value, value) && is_harmless(a) &&
         !(l->is_unrolled && ir_may_fail(a));
}

struct ir_expr *lower_binary(struct promela_lower *l, enum ir_expr_kind kind, struct ir_expr *a,
                             struct ir_expr *b) {
  struct span span = a->span;
  if (a->span.source == b->span.source && b->span.end > span.end)
    span.end = b->span.end;
  int32_t value;
  if ((a->kind == IR_CONST && ir_decides(kind, true, a->value, &value)) ||
      right_decides(l, kind, a, b, &value))
    return lower_constant(l, value, span);
  if (a->kind == IR_CONST && b->kind == IR_CONST &&
      ir_fold_noting(&l->ir, span, kind, (int32_t[]){a->value, b->value}, &value))
    return lower_constant(l, value, span);
  struct ir_expr *e = lower_new(l, kind, span);
  e->a = a;
  e->b = b;
  return e;
}

struct ir_expr *lower_both(struct promela_lower *l, struct ir_expr *a, struct ir_expr *b) {
  return a == NULL ? b : b == NULL ? a : lower_binary(l, IR_AND, a, b);
}

void lower_use(struct promela_lower *l, struct ir_expr *channel, unsigned use) {
  const bool was_fixed =
      ir_may_fail(channel) && ir_range(channel).low == ir_range(channel).high;
  lower_record_revision(l, IR_REVISION_2, was_fixed); /* see ir_fixed_channel() */
  if (l->process == NULL || l->ir.exclusives.claim.n == 0)
    return;
  *ARENA_PUSH(l->arena, &l->ir.exclusives.use) =
      (struct ir_exclusive_use){channel, *channel, l->process, use};
}

/* Up to this many operands form a chain, like those that the parser reads. */
enum { MAX_CHAIN = 256 };

struct ir_expr *lower_any(struct promela_lower *l, struct ir_expr *const *e, uint32_t n) {
  if (n == 1)
    return e[0];
  const uint32_t n_left = n <= MAX_CHAIN ? n - 1 : n / 2;
  struct ir_expr *left = lower_any(l, e, n_left);
  return lower_binary(l, IR_OR, left, lower_any(l, e + n_left, n - n_left));
}
