/* range.c - bounds on the value of an expression, from types alone.
 *
 * This is interval arithmetic, with no knowledge of the model's runs. The code generator uses
 * it to omit checks that cannot fail, and to print arithmetic plainly where it cannot overflow.
 * Only RANGE_DEPTH levels are examined, so that a query at every node of a long expression
 * takes linear time. Deeper operands may have any value.
 *
 * Process numbers and priorities fit a byte.
 */
#include "ir/ir.h"

#define RANGE_DEPTH 24

struct wide { /* exact bounds, before wrapping */
  int64_t low, high;
};

static const struct ir_range full_range = {INT32_MIN, INT32_MAX};

static struct ir_range range_at(const struct ir_expr *, uint32_t depth);

struct ir_range ir_type_range(const struct ir_type *type) {
  if (!type)
    return full_range;
  if (type->is_signed)
    return (struct ir_range){(int32_t)-(INT64_C(1) << (type->bits - 1)),
                             (int32_t)((INT64_C(1) << (type->bits - 1)) - 1)};
  if (type->bits >= 32)
    return full_range;
  return (struct ir_range){0, (int32_t)((INT64_C(1) << type->bits) - 1)};
}

int32_t ir_truncate(int32_t value, uint32_t bits, bool is_signed) {
  if (bits >= 32)
    return value;
  const uint32_t mask = (1u << bits) - 1, kept = (uint32_t)value & mask;
  const bool negative = is_signed && bits > 0 && (kept >> (bits - 1)) != 0;
  return (int32_t)(negative ? kept | ~mask : kept);
}

/* The smallest interval that contains all four values. */
static struct wide wide_of_four(int64_t a, int64_t b, int64_t c, int64_t d) {
  struct wide w = {a, a};
  const int64_t at[3] = {b, c, d};
  for (int i = 0; i < 3; i++) {
    w.low = MIN_OF(at[i], w.low);
    w.high = MAX_OF(at[i], w.high);
  }
  return w;
}

static int64_t magnitude(struct ir_range r) {
  int64_t low = r.low < 0 ? -(int64_t)r.low : r.low;
  int64_t high = r.high < 0 ? -(int64_t)r.high : r.high;
  return MAX_OF(low, high);
}

/* If the divisor may be zero, the quotient is bounded only by the dividend's magnitude. */
static struct wide divide(struct ir_range a, struct ir_range b) {
  if (b.low > 0 || b.high < 0)
    return wide_of_four((int64_t)a.low / b.low, (int64_t)a.low / b.high,
                        (int64_t)a.high / b.low, (int64_t)a.high / b.high);
  return (struct wide){-magnitude(a), magnitude(a)};
}

/* The remainder has the sign of the dividend and is smaller than the divisor. */
static struct wide remainder_of(struct ir_range a, struct ir_range b) {
  int64_t max = magnitude(b) - 1;
  max = MAX_OF(max, 0);
  max = MIN_OF(max, magnitude(a));
  return (struct wide){a.low < 0 ? -max : 0, a.high > 0 ? max : 0};
}

/* Shift counts outside 0 to 31 are model errors and give no value, so they are left out. */
static struct wide shift(enum ir_expr_kind kind, struct ir_range a, struct ir_range b) {
  int32_t low = b.low < 0 ? 0 : MIN_OF(b.low, 31);
  int32_t high = b.high < 0 ? 0 : MIN_OF(b.high, 31);
  int64_t l = INT64_C(1) << low, h = INT64_C(1) << high;
  if (kind == IR_SHL)
    return wide_of_four(a.low * l, a.low * h, a.high * l, a.high * h);
  return wide_of_four(a.low >> low, a.low >> high, a.high >> low, a.high >> high);
}

static int32_t folded(enum ir_expr_kind kind, int32_t a, int32_t b) {
  int32_t value = 0;
  ir_fold(kind, a, b, &value);
  return value;
}

/* Exact for a total operator that is monotone in each operand, and does not wrap. */
static struct wide at_corners(enum ir_expr_kind kind, struct ir_range a, struct ir_range b) {
  return wide_of_four(folded(kind, a.low, b.low), folded(kind, a.low, b.high),
                      folded(kind, a.high, b.low), folded(kind, a.high, b.high));
}

/* Bounds are known only for constants and for non-negative operands. */
static struct wide bitwise(enum ir_expr_kind kind, struct ir_range a, struct ir_range b) {
  if (a.low == a.high && b.low == b.high)
    return at_corners(kind, a, b);
  if (kind == IR_BAND && (a.low >= 0 || b.low >= 0)) {
    int64_t max = a.low < 0 ? b.high : b.low < 0 ? a.high : MIN_OF(a.high, b.high);
    return (struct wide){0, max};
  }
  if (a.low < 0 || b.low < 0)
    return (struct wide){INT32_MIN, INT32_MAX};
  int64_t bits = 1;
  while (bits <= a.high || bits <= b.high)
    bits *= 2;
  return (struct wide){0, bits - 1};
}

static struct wide compare(enum ir_expr_kind kind, struct ir_range a, struct ir_range b) {
  const unsigned possible = (a.low < b.high ? IR_LESS : 0) | (a.high > b.low ? IR_GREATER : 0) |
                            (a.low <= b.high && a.high >= b.low ? IR_EQUAL : 0);
  return (struct wide){(possible & ~ir_outcomes(kind)) == 0,
                       (possible & ir_outcomes(kind)) != 0};
}

/* The range of `x != 0`. */
static struct ir_range truth_of(struct ir_range r) {
  return (struct ir_range){r.low > 0 || r.high < 0, r.low != 0 || r.high != 0};
}

static struct wide of_operator(enum ir_expr_kind kind, struct ir_range a, struct ir_range b) {
  if (ir_is_comparison(kind))
    return compare(kind, a, b);
  if (kind == IR_NOT || ir_operator_is(kind, IR_CONNECTIVE))
    return at_corners(kind, truth_of(a), truth_of(b));
  if (ir_operator_is(kind, IR_BOOLEAN))
    return (struct wide){0, 1};
  switch (kind) {
  case IR_NEG:
    return (struct wide){-(int64_t)a.high, -(int64_t)a.low};
  case IR_CPL:
  case IR_MIN:
  case IR_MAX:
    return at_corners(kind, a, b);
  case IR_EXACT:
  case IR_SOME:
  case IR_SHARED:
  case IR_OVER:
    return (struct wide){a.low, a.high};
  case IR_MUL:
    return wide_of_four((int64_t)a.low * b.low, (int64_t)a.low * b.high,
                        (int64_t)a.high * b.low, (int64_t)a.high * b.high);
  case IR_DIV:
    return divide(a, b);
  case IR_MOD:
    return remainder_of(a, b);
  case IR_ADD:
    return (struct wide){(int64_t)a.low + b.low, (int64_t)a.high + b.high};
  case IR_SUB:
    return (struct wide){(int64_t)a.low - b.high, (int64_t)a.high - b.low};
  case IR_SHL:
  case IR_SHR:
    return shift(kind, a, b);
  case IR_BAND:
  case IR_BXOR:
  case IR_BOR:
    return bitwise(kind, a, b);
  default:
    return (struct wide){INT32_MIN, INT32_MAX};
  }
}

/* The smallest and largest entry of a constant table. */
static struct wide table_range(const struct ir_variable *v) {
  struct wide w = {0, 0};
  for (uint32_t i = 0; v->initial && i < v->length; i++) {
    if (i == 0 || v->initial[i] < w.low)
      w.low = v->initial[i];
    if (i == 0 || v->initial[i] > w.high)
      w.high = v->initial[i];
  }
  return w;
}

/* The range of an index after the check that it is at least 0 and below e->value. */
static struct wide checked_index(const struct ir_expr *e, struct ir_range r) {
  if (r.low >= e->value || r.high < 0)
    return (struct wide){0, e->value - 1}; /* the check always fails */
  return (struct wide){MAX_OF(r.low, 0), r.high >= e->value ? e->value - 1 : r.high};
}

/* The bounds of an expression before its outermost operator wraps to 32 bits. A restored
 * expression stands for the variable in its operand a (opt/slice.c), and keeps that range. */
static struct wide wide_at(const struct ir_expr *e, uint32_t depth) {
  struct ir_range r, other;
  e = e->is_restored ? e->a : e;
  switch (e->kind) {
  case IR_CONST:
    return (struct wide){e->value, e->value};
  case IR_VARIABLE:
  case IR_ELEMENT:
    if (e->variable->is_const && e->variable->length <= RANGE_DEPTH)
      return table_range(e->variable);
    r = ir_type_range(e->variable->type);
    return (struct wide){r.low, r.high};
  case IR_COUNT:
    return (struct wide){0, MIN_OF(e->channel->capacity, INT32_MAX)};
  case IR_SHARED:
  case IR_MESSAGE:
    r = e->kind == IR_SHARED ? e->shared->range : e->message->range;
    return (struct wide){r.low, r.high};
  case IR_CHECKED:
    return checked_index(e, range_at(e->a, depth + 1));
  case IR_EXCLUSIVE:
  case IR_OLD:
    r = range_at(e->a, depth + 1);
    return (struct wide){r.low, r.high};
  case IR_SELF:
  case IR_LIVE:
  case IR_LAST:
  case IR_NUMBER:
  case IR_PRIORITY:
    return (struct wide){0, 255};
  case IR_FOREIGN:
    return wide_at(e->b, depth);
  case IR_PC_VALUE:
  case IR_LENGTH:
  case IR_FREE_SPACE:
    return (struct wide){0, 1 << 24};
  case IR_AT:
  case IR_ALIVE:
  case IR_LOCATED:
  case IR_ENABLED:
  case IR_STUCK:
  case IR_NONPROGRESS:
  case IR_ACCEPTED:
  case IR_POLL:
  case IR_ELSE:
  case IR_TIMEOUT:
    return (struct wide){0, 1};
  case IR_MATCH:
  case IR_DROP:
  case IR_C_EXPR:
    return (struct wide){INT32_MIN, INT32_MAX};
  case IR_COND:
    r = range_at(e->b, depth + 1);
    other = range_at(e->c, depth + 1);
    return wide_of_four(r.low, r.high, other.low, other.high);
  default:
    r = range_at(e->a, depth + 1);
    return of_operator(e->kind, r, ir_arity(e->kind) == 1 ? r : range_at(e->b, depth + 1));
  }
}

static bool fits(struct wide w) {
  return w.low >= INT32_MIN && w.high <= INT32_MAX;
}

static struct ir_range range_at(const struct ir_expr *e, uint32_t depth) {
  if (depth > RANGE_DEPTH)
    return full_range;
  struct wide w = wide_at(e, depth);
  return fits(w) ? (struct ir_range){(int32_t)w.low, (int32_t)w.high} : full_range;
}

struct ir_range ir_range_of_operator(enum ir_expr_kind kind, struct ir_range a,
                                     struct ir_range b) {
  const struct wide w = of_operator(kind, a, b);
  return fits(w) ? (struct ir_range){(int32_t)w.low, (int32_t)w.high} : full_range;
}

struct ir_range ir_range(const struct ir_expr *e) {
  return range_at(e, 0);
}

bool ir_operator_wraps(enum ir_expr_kind kind, struct ir_range a, struct ir_range b) {
  return !fits(of_operator(kind, a, b));
}

bool ir_wraps(const struct ir_expr *e) {
  return !fits(wide_at(e, 0));
}

bool ir_is_mask(const struct ir_expr *x) {
  if (x->kind == IR_BAND || x->kind == IR_BOR || x->kind == IR_BXOR)
    return ir_is_mask(x->a) || ir_is_mask(x->b);
  return x->kind == IR_SHL || x->kind == IR_SHR ? ir_is_mask(x->a) : x->kind == IR_CPL;
}

static bool is_within(const struct ir_expr *e, int64_t n) {
  const struct ir_range r = ir_range(e);
  return r.low >= 0 && r.high < n;
}

bool ir_node_may_fail(const struct ir_expr *e) {
  switch (e->kind) {
  case IR_ELEMENT:
    return !is_within(e->a, e->variable->length);
  case IR_CHECKED:
    return !is_within(e->a, e->value);
  case IR_LENGTH:
  case IR_FREE_SPACE:
  case IR_MESSAGE:
    return e->a->kind != IR_CONST || e->a->value == 0;
  case IR_FOREIGN:
  case IR_NUMBER:
  case IR_ENABLED:
  case IR_POLL:
  case IR_C_EXPR:
  case IR_EXCLUSIVE:
    return true;
  default:
    return ir_operators[e->kind].failure != NULL && ir_fails_for_some(e->kind, ir_range(e->b));
  }
}

static bool node_may_fail(const struct ir_expr *e, const void *) {
  return ir_node_may_fail(e);
}

bool ir_may_fail(const struct ir_expr *e) {
  return ir_any_subexpr(e, node_may_fail, NULL);
}

/* The users of a channel check `xr` and `xs` separately. */
int32_t ir_fixed_channel(const struct ir_model *m, const struct ir_expr *e) {
  const struct ir_range r = ir_range(e);
  e = e->kind == IR_EXCLUSIVE ? e->a : e;
  const bool may_fail = ir_may_fail(e) && !(m->legacy.unrevised & IR_REVISION_2);
  return r.low == r.high && !may_fail ? r.low : 0;
}
