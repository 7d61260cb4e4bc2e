/* static_value.c - evaluates expressions over partly known values.
 *
 * An operation that would be a model error, such as a division by zero, gives unknown.
 */
#include "ir/model/static_value.h"

struct ir_value value_known(int32_t value) {
  return (struct ir_value){value, true};
}

struct ir_value value_if_fits(struct ir_value v, const struct ir_type *type) {
  struct ir_range r = ir_type_range(type);
  return v.known && v.value >= r.low && v.value <= r.high ? v : ir_unknown;
}

static struct ir_value folded(enum ir_expr_kind kind, int32_t a, int32_t b) {
  int32_t value;
  return ir_fold(kind, a, b, &value) ? value_known(value) : ir_unknown;
}

/* An element of a constant array. */
static struct ir_value entry(const struct ir_variable *v, struct ir_value index) {
  if (!index.known || index.value < 0 || (uint32_t)index.value >= v->length)
    return ir_unknown;
  return value_known(v->initial ? v->initial[index.value] : 0);
}

/* One known operand, on either side, may decide a logical operator. */
struct ir_value value_of(const struct ir_expr *e,
                         struct ir_value (*leaf)(const void *context, const struct ir_expr *),
                         const void *context) {
  if (e->kind == IR_CONST)
    return value_known(e->value);
  if (e->kind == IR_VARIABLE && e->variable->is_const)
    return value_known(e->variable->initial ? e->variable->initial[0] : 0);
  if (e->kind == IR_ELEMENT && e->variable->is_const)
    return entry(e->variable, value_of(e->a, leaf, context));
  if (e->kind == IR_CHECKED) {
    struct ir_value v = value_of(e->a, leaf, context);
    return v.known && v.value >= 0 && v.value < e->value ? v : ir_unknown;
  }
  if (e->kind == IR_EXCLUSIVE)
    return value_of(e->a, leaf, context);
  if (ir_is_vast(e))
    return ir_unknown;
  if (!ir_is_operator(e->kind))
    return leaf(context, e);
  struct ir_value a = value_of(e->a, leaf, context), b;
  if (e->kind == IR_COND && !a.known)
    return ir_unknown;
  if (e->kind == IR_COND)
    return value_of(a.value ? e->b : e->c, leaf, context);
  if (ir_arity(e->kind) == 1)
    return a.known ? folded(e->kind, a.value, 0) : ir_unknown;
  b = value_of(e->b, leaf, context);
  if (a.known == b.known)
    return a.known ? folded(e->kind, a.value, b.value) : ir_unknown;
  int32_t value;
  return ir_decides(e->kind, a.known, a.known ? a.value : b.value, &value) ? value_known(value)
                                                                           : ir_unknown;
}
