/* arithmetic.c - arithmetic terms in normal form. See term.h.
 *
 * A sum is a constant plus a multiset of parts, and each part that can hold a constant has the
 * minimum 0. Truncation commutes with addition, so only the outermost one of a sum is kept.
 * An operator with a constant operand is applied to each value of a switch.
 */
#include "ir/symmetry/term.h"

#include "base/bits.h"

enum { MAX_ENUMERATED = 1024 };

static int32_t plus(int32_t a, int32_t b) {
  return (int32_t)((uint32_t)a + (uint32_t)b);
}

static int32_t minus(int32_t a, int32_t b) {
  return (int32_t)((uint32_t)a - (uint32_t)b);
}

/* True of a table, and of a switch of constants. */
static bool is_enumerable(const struct terms *t, uint32_t a) {
  const struct term x = term_at(t, a);
  for (uint32_t i = 1; x.kind == TERM_SWITCH && i < x.n; i += 2)
    if (!term_is_const(t, x.arg[i]))
      return false;
  return x.kind == TERM_SWITCH || x.kind == TERM_TABLE;
}

/* Applies an operator to each value of a switch, if the other operand is constant. Otherwise
 * returns TERM_NONE. */
static uint32_t distribute(struct terms *t, enum ir_expr_kind op, uint32_t a, uint32_t b) {
  const bool is_left = term_is_const(t, b);
  const struct term cases = term_at(t, is_left ? a : b);
  const uint32_t mark = t->stack.n;
  if (cases.kind != TERM_SWITCH || !term_is_const(t, is_left ? b : a))
    return TERM_NONE;
  for (uint32_t i = 0; i < cases.n; i += 2) {
    const uint32_t own = cases.arg[i + 1];
    const uint32_t value = term_apply(t, op, is_left ? own : a, is_left ? b : own);
    term_push(t, cases.arg[i]);
    term_push(t, value);
  }
  return term_switch(t, mark);
}

/* The operator on the operands from `mark` on, and for a sum also on `constant`. */
static uint32_t make_operator(struct terms *t, enum ir_expr_kind op, int32_t constant,
                              uint32_t mark) {
  struct ir_range range = term_at(t, t->stack.at[mark]).range;
  for (uint32_t i = mark + 1; i < t->stack.n; i++)
    range = ir_range_of_operator(op, range, term_at(t, t->stack.at[i]).range);
  if (op == IR_ADD)
    range = ir_range_of_operator(op, range, (struct ir_range){constant, constant});
  return term_make(
      t,
      (struct term){
          .kind = TERM_OPERATOR, .op = (uint8_t)op, .value = constant, .range = range},
      mark);
}

/* ---- sums ---- */

/* Returns the term without its constant summand, which is added to *constant. */
static uint32_t split(struct terms *t, uint32_t a, int32_t *constant) {
  const struct term x = term_at(t, a);
  const uint32_t mark = t->stack.n;
  if (x.kind == TERM_CONST || is_enumerable(t, a)) {
    *constant = plus(*constant, x.range.low);
    const uint32_t offset = term_const(t, minus(0, x.range.low));
    return x.kind == TERM_SWITCH ? distribute(t, IR_ADD, a, offset)
                                 : term_tabulate(t, IR_ADD, a, offset);
  }
  if (!term_is_operator(t, a, IR_ADD))
    return a;
  *constant = plus(*constant, x.value);
  if (x.n == 1)
    return x.arg[0];
  for (uint32_t i = 0; i < x.n; i++)
    term_push(t, x.arg[i]);
  return make_operator(t, IR_ADD, 0, mark);
}

/* Adds a summand to the parts from `mark` on, and to the constant. */
static void add_summand(struct terms *t, uint32_t mark, uint32_t a, int32_t *constant) {
  const struct term x = term_at(t, a);
  if (term_is_operator(t, a, IR_ADD)) {
    *constant = plus(*constant, x.value);
    for (uint32_t i = 0; i < x.n; i++)
      add_summand(t, mark, x.arg[i], constant);
    return;
  }
  terms_spend(t, 1 + (t->stack.n - mark) / 4);
  for (uint32_t i = mark; x.kind == TERM_TABLE && i < t->stack.n; i++) {
    const uint32_t both = term_tabulate(t, IR_ADD, a, t->stack.at[i]);
    if (both != TERM_NONE) {
      t->stack.at[i] = t->stack.at[--t->stack.n];
      a = both;
      break;
    }
  }
  a = split(t, a, constant);
  if (a != TERM_FALSE)
    term_push(t, a);
}

static uint32_t add(struct terms *t, uint32_t a, uint32_t b) {
  const uint32_t mark = t->stack.n;
  int32_t constant = 0;
  add_summand(t, mark, a, &constant);
  add_summand(t, mark, b, &constant);
  if (t->stack.n == mark)
    return term_const(t, constant);
  const uint32_t first = t->stack.at[mark];
  const enum term_kind kind = (enum term_kind)term_at(t, first).kind;
  if (t->stack.n == mark + 1 && (constant == 0 || kind == TERM_TABLE || kind == TERM_SWITCH)) {
    t->stack.n = mark;
    return constant == 0 ? first : term_apply(t, IR_ADD, first, term_const(t, constant));
  }
  term_sort(t, mark);
  return make_operator(t, IR_ADD, constant, mark);
}

/* ---- other operators ---- */

/* An operator that is associative and commutative. */
static uint32_t combine(struct terms *t, enum ir_expr_kind op, uint32_t a, uint32_t b) {
  const int32_t neutral = ir_operators[op].neutral;
  const uint32_t mark = t->stack.n, operand[] = {a, b};
  int32_t constant = neutral;
  for (uint32_t k = 0; k < 2; k++) {
    const struct term x = term_at(t, operand[k]);
    const bool is_nested = term_is_operator(t, operand[k], op);
    for (uint32_t i = 0; i < (is_nested ? x.n : 1); i++) {
      const uint32_t part = is_nested ? x.arg[i] : operand[k];
      if (term_is_const(t, part))
        ir_fold(op, constant, term_at(t, part).value, &constant);
      else
        term_push(t, part);
    }
  }
  if (constant == 0 && ir_operator_is(op, IR_ZERO_ABSORBS))
    t->stack.n = mark;
  if (constant != neutral || t->stack.n == mark)
    term_push(t, term_const(t, constant));
  if (t->stack.n == mark + 1)
    return t->stack.at[--t->stack.n];
  term_sort(t, mark);
  return make_operator(t, op, 0, mark);
}

/* Expresses an operator by others. TERM_NONE if it is a basic one. */
static uint32_t rewrite(struct terms *t, enum ir_expr_kind op, uint32_t a, uint32_t b) {
  switch (op) {
  case IR_NOT:
    return term_not(t, term_truth(t, a));
  case IR_NEG:
    return term_apply(t, IR_MUL, a, term_const(t, -1));
  case IR_CPL:
    return term_apply(t, IR_BXOR, a, term_const(t, -1));
  case IR_SUB:
    return term_apply(t, IR_ADD, a, term_apply(t, IR_NEG, b, b));
  case IR_EQ:
  case IR_LT:
    return term_compare(t, op, a, b);
  case IR_GT:
    return term_compare(t, IR_LT, b, a);
  default:
    return ir_is_comparison(op) ? term_not(t, rewrite(t, ir_negated(op), a, b)) : TERM_NONE;
  }
}

uint32_t term_apply(struct terms *t, enum ir_expr_kind op, uint32_t a, uint32_t b) {
  const uint32_t mark = t->stack.n;
  uint32_t result = term_tabulate(t, op, a, b);
  if (result == TERM_NONE)
    result = rewrite(t, op, a, b);
  if (result == TERM_NONE)
    result = distribute(t, op, a, b);
  if (result != TERM_NONE)
    return result;
  if (op == IR_ADD)
    return add(t, a, b);
  if (ir_operator_is(op, IR_ANY_ORDER))
    return combine(t, op, a, b);
  term_push(t, a);
  term_push(t, b);
  return make_operator(t, op, 0, mark);
}

/* ---- truncation ---- */

static uint32_t bits_of(struct ir_range range) {
  return bits_for((uint64_t)((int64_t)range.high - range.low) + 1);
}

/* A term with the same lowest bits, without the truncations that keep at least these. */
static uint32_t untruncated(struct terms *t, uint32_t a, uint32_t bits) {
  const struct term x = term_at(t, a);
  if (x.kind == TERM_TRUNCATE && (uint32_t)x.value >= bits)
    return x.arg[0];
  if (!term_is_operator(t, a, IR_ADD))
    return a;
  uint32_t sum = term_const(t, x.value);
  for (uint32_t i = 0; i < x.n; i++)
    sum = add(t, sum, untruncated(t, x.arg[i], bits));
  return sum;
}

uint32_t term_truncate(struct terms *t, uint32_t a, struct ir_range range) {
  const struct term x = term_at(t, a);
  const uint32_t mark = t->stack.n, bits = bits_of(range);
  const bool is_signed = range.low < 0;
  if (x.range.low >= range.low && x.range.high <= range.high)
    return a;
  if (x.kind == TERM_CONST)
    return term_const(t, ir_truncate(x.value, bits, is_signed));
  if (x.kind == TERM_TABLE) {
    for (uint32_t i = 0; i < x.n; i++)
      term_push(t, (uint32_t)ir_truncate((int32_t)x.arg[i], bits, is_signed));
    return term_table(t, (uint32_t)x.value, mark);
  }
  if (x.kind == TERM_SWITCH) {
    for (uint32_t i = 0; i < x.n; i++)
      term_push(t, i % 2 == 0 ? x.arg[i] : term_truncate(t, x.arg[i], range));
    return term_switch(t, mark);
  }
  term_push(t, untruncated(t, a, bits));
  return term_make(
      t,
      (struct term){
          .kind = TERM_TRUNCATE, .op = is_signed, .value = (int32_t)bits, .range = range},
      mark);
}

/* Sorts the parts of two sums without constants into those that both have, and the rest of
 * each. */
static uint32_t take_common(struct terms *t, uint32_t *a, uint32_t *b) {
  const uint32_t whole[] = {*a, *b};
  struct term x[2];
  uint32_t common = TERM_FALSE, i = 0, k = 0;
  for (uint32_t side = 0; side < 2; side++)
    x[side] = term_is_operator(t, whole[side], IR_ADD)
                  ? term_at(t, whole[side])
                  : (struct term){.n = 1, .arg = &whole[side]};
  *a = TERM_FALSE;
  *b = TERM_FALSE;
  while (i < x[0].n || k < x[1].n)
    if (k == x[1].n || (i < x[0].n && x[0].arg[i] < x[1].arg[k])) {
      *a = add(t, *a, x[0].arg[i++]);
    } else if (i == x[0].n || x[1].arg[k] < x[0].arg[i]) {
      *b = add(t, *b, x[1].arg[k++]);
    } else {
      common = add(t, common, x[0].arg[i++]);
      k++;
    }
  return common;
}

uint32_t term_merge(struct terms *t, uint32_t condition, uint32_t then, uint32_t otherwise,
                    struct ir_range range) {
  int32_t a = 0, b = 0;
  if (then == otherwise)
    return then;
  uint32_t own = split(t, untruncated(t, then, bits_of(range)), &a);
  uint32_t other = split(t, untruncated(t, otherwise, bits_of(range)), &b);
  const uint32_t base = take_common(t, &own, &other);
  if (base == TERM_FALSE)
    return term_choose(t, condition, then, otherwise);
  own = add(t, own, term_const(t, minus(a, b)));
  const uint32_t sum = add(t, base, term_choose(t, condition, own, other));
  return term_truncate(t, add(t, sum, term_const(t, b)), range);
}

/* ---- enumeration ---- */

/* Pushes the cases of `sum` plus the parts of x from the i-th on, under a condition. */
static void push_sums(struct terms *t, const struct term *x, uint32_t i, uint32_t condition,
                      int32_t sum) {
  if (i == x->n || condition == TERM_FALSE) {
    const uint32_t value = term_const(t, sum);
    term_push(t, condition);
    term_push(t, value);
    return;
  }
  const struct term part = term_at(t, x->arg[i]);
  for (uint32_t k = 0; part.kind == TERM_SWITCH && k < part.n; k += 2)
    push_sums(t, x, i + 1, term_and(t, condition, part.arg[k]),
              plus(sum, term_at(t, part.arg[k + 1]).value));
  for (uint32_t k = 0; part.kind == TERM_TABLE && k < part.n; k++) {
    const int32_t value = (int32_t)part.arg[k];
    const uint32_t holds = term_compare(t, IR_EQ, x->arg[i], term_const(t, value));
    push_sums(t, x, i + 1, term_and(t, condition, holds), plus(sum, value));
  }
}

uint32_t term_enumerate(struct terms *t, uint32_t a) {
  const struct term x = term_at(t, a);
  const uint32_t mark = t->stack.n;
  uint64_t cases = 1;
  if (!term_is_operator(t, a, IR_ADD))
    return a;
  for (uint32_t i = 0; i < x.n; i++) {
    const struct term part = term_at(t, x.arg[i]);
    cases *= part.kind == TERM_SWITCH ? part.n / 2 : part.n;
    if (!is_enumerable(t, x.arg[i]) || cases > MAX_ENUMERATED)
      return a;
  }
  push_sums(t, &x, 0, TERM_TRUE, x.value);
  return term_switch(t, mark);
}
