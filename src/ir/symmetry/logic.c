/* logic.c - conditions and switches in normal form. See term.h.
 *
 * Negations are pushed down to comparisons, and nested conjunctions, disjunctions and switches
 * are flattened. A loop that tests each process in turn then gives the same term in whichever
 * order it visits them.
 */
#include "ir/symmetry/term.h"

static uint32_t make_condition(struct terms *t, enum ir_expr_kind op, uint32_t mark) {
  return term_make(t, (struct term){.kind = TERM_OPERATOR, .op = (uint8_t)op, .range = {0, 1}},
                   mark);
}

static enum ir_expr_kind dual_of(enum ir_expr_kind op) {
  return op == IR_AND ? IR_OR : IR_AND;
}

static uint32_t negate(struct terms *t, uint32_t a) {
  const struct term x = term_at(t, a);
  const uint32_t mark = t->stack.n;
  if (x.kind == TERM_CONST || x.kind == TERM_TABLE)
    return term_tabulate(t, IR_NOT, a, a);
  if (term_is_operator(t, a, IR_OLD))
    return term_old(t, term_not(t, x.arg[0]));
  if (term_is_operator(t, a, IR_NOT))
    return x.arg[0];
  if (!term_is_operator(t, a, IR_AND) && !term_is_operator(t, a, IR_OR)) {
    term_push(t, a);
    return make_condition(t, IR_NOT, mark);
  }
  for (uint32_t i = 0; i < x.n; i++)
    term_push(t, term_not(t, x.arg[i]));
  term_sort(t, mark);
  return make_condition(t, dual_of((enum ir_expr_kind)x.op), mark);
}

uint32_t term_not(struct terms *t, uint32_t a) {
  if (t->term.at[a].negation == TERM_NONE) {
    const uint32_t negation = negate(t, a);
    t->term.at[a].negation = negation;
  }
  return t->term.at[a].negation;
}

/* ---- conjunctions and disjunctions ---- */

/* The operands must be sorted. */
static bool is_among(const uint32_t *operand, uint32_t n, uint32_t id) {
  uint32_t low = 0, high = n;
  while (low < high) {
    const uint32_t middle = (low + high) / 2;
    if (operand[middle] < id)
      low = middle + 1;
    else
      high = middle;
  }
  return low < n && operand[low] == id;
}

static bool is_operand(const struct terms *t, uint32_t mark, uint32_t end, uint32_t id) {
  return is_among(t->stack.at + mark, end - mark, id);
}

/* Adds an operand to those from `mark` on. Tables of one cell become one. */
static void add_operand(struct terms *t, enum ir_expr_kind op, uint32_t mark, uint32_t id) {
  const struct term x = term_at(t, id);
  if (term_is_operator(t, id, op)) {
    const bool is_first = t->stack.n == mark; /* its own operands are already distinct */
    for (uint32_t i = 0; i < x.n; i++)
      if (is_first)
        term_push(t, x.arg[i]);
      else
        add_operand(t, op, mark, x.arg[i]);
    return;
  }
  terms_spend(t, 1 + (t->stack.n - mark) / 4);
  for (uint32_t i = mark; i < t->stack.n; i++) {
    const struct term y = term_at(t, t->stack.at[i]);
    if (t->stack.at[i] == id)
      return;
    if (x.kind == TERM_TABLE && y.kind == TERM_TABLE && x.value == y.value) {
      const uint32_t both = term_tabulate(t, op, id, t->stack.at[i]);
      t->stack.at[i] = both;
      return;
    }
  }
  if (id != (op == IR_AND ? TERM_TRUE : TERM_FALSE))
    term_push(t, id);
}

/* Simplifies `a || (!a && b)` to `a || b`, and its dual. The operands are those from `mark` to
 * `end`. Returns the simplified form of one of them. */
static uint32_t absorb(struct terms *t, enum ir_expr_kind op, uint32_t mark, uint32_t end,
                       uint32_t id) {
  const struct term x = term_at(t, id);
  const uint32_t top = t->stack.n;
  if (!term_is_operator(t, id, dual_of(op)))
    return id;
  terms_spend(t, x.n / 2);
  for (uint32_t i = 0; i < x.n; i++)
    if (!is_operand(t, mark, end, term_not(t, x.arg[i])))
      term_push(t, x.arg[i]);
  if (t->stack.n - top < x.n)
    return term_junction(t, dual_of(op), top);
  t->stack.n = top;
  return id;
}

/* Replaces the stack from `mark` on by its part from `from` on. */
static void lower(struct terms *t, uint32_t mark, uint32_t from) {
  const uint32_t n = t->stack.n - from;
  for (uint32_t i = 0; i < n; i++)
    t->stack.at[mark + i] = t->stack.at[from + i];
  t->stack.n = mark + n;
}

uint32_t term_junction(struct terms *t, enum ir_expr_kind op, uint32_t mark) {
  const uint32_t decisive = op == IR_AND ? TERM_FALSE : TERM_TRUE;
  for (bool again = true; again;) {
    uint32_t end = t->stack.n;
    for (uint32_t i = mark; i < end; i++)
      add_operand(t, op, end, t->stack.at[i]);
    lower(t, mark, end);
    term_sort(t, mark);
    end = t->stack.n;
    terms_spend(t, (end - mark) / 2);
    again = false;
    for (uint32_t i = mark; i < end; i++) {
      const uint32_t id = t->stack.at[i];
      if (id == decisive ||
          (term_is_operator(t, id, IR_NOT) && is_operand(t, mark, end, term_not(t, id)))) {
        t->stack.n = mark;
        return decisive;
      }
      const uint32_t simpler = absorb(t, op, mark, end, id);
      again |= simpler != id;
      term_push(t, simpler);
    }
    lower(t, mark, end);
  }
  if (t->stack.n == mark)
    return op == IR_AND ? TERM_TRUE : TERM_FALSE;
  if (t->stack.n == mark + 1)
    return t->stack.at[--t->stack.n];
  return make_condition(t, op, mark);
}

static uint32_t join_two(struct terms *t, enum ir_expr_kind op, uint32_t a, uint32_t b) {
  const uint32_t mark = t->stack.n, neutral = op == IR_AND ? TERM_TRUE : TERM_FALSE;
  if (a == neutral || b == neutral)
    return a == neutral ? b : a;
  if (term_is_const(t, a) || term_is_const(t, b) || t->term.at[a].negation == b ||
      t->term.at[b].negation == a)
    return op == IR_AND ? TERM_FALSE : TERM_TRUE;
  struct joined *known = &t->joined[((a * 0x9E3779B1u + b) * 0x85EBCA6Bu + op) % TERMS_JOINED];
  if (known->a == a && known->b == b && known->op == op)
    return known->result;
  term_push(t, a);
  term_push(t, b);
  const uint32_t result = term_junction(t, op, mark);
  *known = (struct joined){a, b, op, result};
  return result;
}

uint32_t term_and(struct terms *t, uint32_t a, uint32_t b) {
  return join_two(t, IR_AND, a, b);
}

uint32_t term_or(struct terms *t, uint32_t a, uint32_t b) {
  return join_two(t, IR_OR, a, b);
}

/* ---- comparisons ---- */

static bool is_flag(const struct term *x) {
  return x->range.low >= 0 && x->range.high <= 1;
}

static bool is_condition(const struct term *x) {
  return x->kind != TERM_SWITCH && is_flag(x);
}

/* Compares each value of a switch, which is the left operand if `is_left`, with `other`. */
static uint32_t compare_cases(struct terms *t, enum ir_expr_kind op, struct term cases,
                              uint32_t other, bool is_left) {
  const uint32_t mark = t->stack.n;
  for (uint32_t i = 0; i < cases.n; i += 2) {
    const uint32_t value = cases.arg[i + 1];
    const uint32_t holds =
        term_compare(t, op, is_left ? value : other, is_left ? other : value);
    term_push(t, term_and(t, cases.arg[i], holds));
  }
  return term_junction(t, IR_OR, mark);
}

/* True for a table of a cell's value before or after a step. */
static bool is_any_table(const struct terms *t, uint32_t a) {
  return term_at(t, term_before(t, a) != TERM_NONE ? term_before(t, a) : a).kind == TERM_TABLE;
}

uint32_t term_compare(struct terms *t, enum ir_expr_kind op, uint32_t a, uint32_t b) {
  const struct term x = term_at(t, a), y = term_at(t, b);
  const uint32_t mark = t->stack.n;
  if (a == b)
    return op == IR_EQ ? TERM_TRUE : TERM_FALSE;
  if (x.kind == TERM_SWITCH || y.kind == TERM_SWITCH)
    return x.kind == TERM_SWITCH ? compare_cases(t, op, x, b, true)
                                 : compare_cases(t, op, y, a, false);
  /* Between two tables, the ranges would decide for some ids and not for others. */
  const struct ir_range result = ir_range_of_operator(op, x.range, y.range);
  if (result.low == result.high && (op != IR_EQ || !is_any_table(t, a) || !is_any_table(t, b)))
    return term_const(t, result.low);
  const uint32_t table = term_tabulate(t, op, a, b);
  if (table != TERM_NONE)
    return table;
  if (op == IR_EQ && (x.kind == TERM_CONST || y.kind == TERM_CONST) && is_condition(&x) &&
      is_condition(&y)) {
    const uint32_t other = x.kind == TERM_CONST ? b : a;
    return a == TERM_TRUE || b == TERM_TRUE ? other : term_not(t, other);
  }
  term_push(t, a);
  term_push(t, b);
  if (op == IR_EQ)
    term_sort(t, mark);
  return make_condition(t, op, mark);
}

uint32_t term_truth(struct terms *t, uint32_t a) {
  const struct term x = term_at(t, a);
  const uint32_t mark = t->stack.n;
  if (is_condition(&x))
    return a;
  if (x.kind != TERM_SWITCH)
    return term_not(t, term_compare(t, IR_EQ, a, TERM_FALSE));
  for (uint32_t i = 0; i < x.n; i += 2)
    term_push(t, term_and(t, x.arg[i], term_truth(t, x.arg[i + 1])));
  return term_junction(t, IR_OR, mark);
}

/* ---- switches ---- */

/* Adds a case to those from `mark` on, which are sorted by value. */
static void add_case(struct terms *t, uint32_t mark, uint32_t condition, uint32_t value) {
  const struct term x = term_at(t, value);
  if (condition == TERM_FALSE)
    return;
  if (x.kind == TERM_SWITCH) {
    for (uint32_t i = 0; i < x.n; i += 2)
      add_case(t, mark, term_and(t, condition, x.arg[i]), x.arg[i + 1]);
    return;
  }
  uint32_t at = t->stack.n;
  while (at > mark && t->stack.at[at - 1] > value)
    at -= 2;
  terms_spend(t, 1 + (t->stack.n - at) / 4);
  if (at > mark && t->stack.at[at - 1] == value) {
    const uint32_t either = term_or(t, t->stack.at[at - 2], condition);
    t->stack.at[at - 2] = either;
    return;
  }
  term_push(t, TERM_NONE);
  term_push(t, TERM_NONE);
  for (uint32_t i = t->stack.n - 1; i > at + 1; i--)
    t->stack.at[i] = t->stack.at[i - 2];
  t->stack.at[at] = condition;
  t->stack.at[at + 1] = value;
}

uint32_t term_switch(struct terms *t, uint32_t mark) {
  const uint32_t end = t->stack.n;
  struct ir_range range = {INT32_MAX, INT32_MIN};
  for (uint32_t i = mark; i < end; i += 2)
    add_case(t, end, t->stack.at[i], t->stack.at[i + 1]);
  lower(t, mark, end);
  for (uint32_t i = mark; i < t->stack.n; i += 2) {
    const uint32_t value = t->stack.at[i + 1];
    const struct ir_range own = term_at(t, value).range;
    if (t->stack.at[i] == TERM_TRUE || t->stack.n == mark + 2) {
      t->stack.n = mark;
      return value;
    }
    range.low = MIN_OF(own.low, range.low);
    range.high = MAX_OF(own.high, range.high);
  }
  if (t->stack.n == mark)
    return TERM_FALSE;
  return term_make(t, (struct term){.kind = TERM_SWITCH, .range = range}, mark);
}

/* ---- choices ---- */

/* The operands of a conjunction or disjunction. Any other condition is its own only operand. */
static struct term operands_of(const struct terms *t, enum ir_expr_kind op,
                               const uint32_t *id) {
  return term_is_operator(t, *id, op) ? term_at(t, *id) : (struct term){.n = 1, .arg = id};
}

/* Joins the operands of `a` that `b` has too, or those that it lacks. */
static uint32_t part_of(struct terms *t, enum ir_expr_kind op, uint32_t a, uint32_t b,
                        bool is_common) {
  const struct term x = operands_of(t, op, &a), y = operands_of(t, op, &b);
  const uint32_t mark = t->stack.n;
  terms_spend(t, 1 + x.n / 2);
  for (uint32_t i = 0; i < x.n; i++)
    if (is_among(y.arg, y.n, x.arg[i]) == is_common)
      term_push(t, x.arg[i]);
  if (t->stack.n - mark > 1) /* a part of a normal form is one */
    return make_condition(t, op, mark);
  if (t->stack.n > mark)
    return t->stack.at[--t->stack.n];
  return op == IR_AND ? TERM_TRUE : TERM_FALSE;
}

/* A choice between two conditions, with what they share taken out of it. Each round of `if :: c
 * -> ok = ok && d :: else fi` thus adds one operand. */
static uint32_t choose_condition(struct terms *t, uint32_t condition, uint32_t then,
                                 uint32_t otherwise) {
  const uint32_t negation = term_not(t, condition);
  if (then == otherwise)
    return then;
  if (then == TERM_TRUE || otherwise == TERM_TRUE)
    return then == TERM_TRUE ? term_or(t, otherwise, condition) : term_or(t, then, negation);
  for (uint32_t k = 0; k < 2 && then != TERM_FALSE && otherwise != TERM_FALSE; k++) {
    const enum ir_expr_kind op = k == 0 ? IR_AND : IR_OR;
    const uint32_t common = part_of(t, op, then, otherwise, true);
    if (term_is_const(t, common))
      continue;
    const uint32_t own = part_of(t, op, then, otherwise, false);
    const uint32_t other = part_of(t, op, otherwise, then, false);
    return join_two(t, op, common, choose_condition(t, condition, own, other));
  }
  const uint32_t first = term_and(t, then, condition);
  return term_or(t, first, term_and(t, otherwise, negation));
}

/* The condition under which a switch selects this value. Any other term selects itself. */
static uint32_t case_of(const struct terms *t, uint32_t id, uint32_t value) {
  const struct term x = term_at(t, id);
  for (uint32_t i = 0; x.kind == TERM_SWITCH && i < x.n; i += 2)
    if (x.arg[i + 1] == value)
      return x.arg[i];
  return id == value ? TERM_TRUE : TERM_FALSE;
}

/* Constants and tables may be ids, so only the result of an operator makes it a condition. */
uint32_t term_choose(struct terms *t, uint32_t condition, uint32_t then, uint32_t otherwise) {
  const struct term side[] = {term_at(t, then), term_at(t, otherwise)};
  const uint32_t mark = t->stack.n;
  if (then == otherwise || term_is_const(t, condition))
    return condition == TERM_FALSE ? otherwise : then;
  if (is_flag(&side[0]) && is_flag(&side[1]) &&
      (side[0].kind == TERM_OPERATOR || side[1].kind == TERM_OPERATOR)) {
    const uint32_t holds = term_truth(t, then);
    return choose_condition(t, condition, holds, term_truth(t, otherwise));
  }
  for (uint32_t k = 0; k < 2; k++) {
    const bool is_switch = side[k].kind == TERM_SWITCH;
    for (uint32_t i = 1; i < (is_switch ? side[k].n : 2); i += 2) {
      const uint32_t value = is_switch ? side[k].arg[i] : k == 0 ? then : otherwise;
      const uint32_t first = case_of(t, then, value), second = case_of(t, otherwise, value);
      terms_spend(t, 1 + side[k].n / 8);
      if (k == 1 && first != TERM_FALSE)
        continue;
      term_push(t, choose_condition(t, condition, first, second));
      term_push(t, value);
    }
  }
  return term_switch(t, mark);
}

/* ---- equal cells ---- */

/* What a condition on the cell of table `from` says of that of `to`, if they are equal. */
static uint32_t carry_table(struct terms *t, struct term condition, struct term from,
                            struct term to) {
  const uint32_t mark = t->stack.n;
  terms_spend(t, (uint64_t)from.n * to.n / 4);
  for (uint32_t k = 0; k < to.n; k++) {
    bool holds = false;
    for (uint32_t i = 0; i < from.n; i++)
      holds |= from.arg[i] == to.arg[k] && condition.arg[i] != 0;
    term_push(t, holds);
  }
  return term_table(t, (uint32_t)to.value, mark);
}

/* What a condition that compares `from` with constants says of `to`, if they are equal. True
 * for any other condition. */
static uint32_t carry(struct terms *t, uint32_t condition, uint32_t from, uint32_t to) {
  const struct term x = term_at(t, condition), source = term_at(t, from);
  if (x.kind == TERM_TABLE && source.kind == TERM_TABLE && x.value == source.value &&
      term_at(t, to).kind == TERM_TABLE)
    return carry_table(t, x, source, term_at(t, to));
  const bool is_negated = term_is_operator(t, condition, IR_NOT);
  const uint32_t test = is_negated ? x.arg[0] : condition;
  if (!term_is_operator(t, test, IR_EQ) && !term_is_operator(t, test, IR_LT))
    return TERM_TRUE;
  const struct term y = term_at(t, test);
  const uint32_t a = y.arg[0], b = y.arg[1];
  if (!(a == from && term_is_const(t, b)) && !(b == from && term_is_const(t, a)))
    return TERM_TRUE;
  const uint32_t other =
      term_compare(t, (enum ir_expr_kind)y.op, a == from ? to : a, b == from ? to : b);
  return is_negated ? term_not(t, other) : other;
}

uint32_t term_close_equalities(struct terms *t, uint32_t condition) {
  const uint32_t given = condition;
  const uint32_t n = term_is_operator(t, given, IR_AND) ? term_at(t, given).n : 0;
  for (uint32_t i = 0; i < n; i++) {
    const uint32_t equality = term_at(t, given).arg[i];
    for (uint32_t k = 0; term_is_operator(t, equality, IR_EQ) && k < 2 * n; k++) {
      const struct term x = term_at(t, equality);
      terms_spend(t, 1);
      if (k / 2 != i && !term_is_const(t, x.arg[0]) && !term_is_const(t, x.arg[1]))
        condition =
            term_and(t, condition,
                     carry(t, term_at(t, given).arg[k / 2], x.arg[k % 2], x.arg[1 - k % 2]));
    }
  }
  return condition;
}
