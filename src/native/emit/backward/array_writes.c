/* array_writes.c - alias analysis for actions that write several elements of one array.
 *
 * An index is known only at run time, but whether two indexes are equal usually follows from
 * their expressions: the two elements in `a[i] = a[i + 1]` differ for every i. Otherwise the
 * generator splits into two cases and emits the code for each, with a test that rejects the
 * other. Within each case, the changed elements of an array are therefore all distinct.
 *
 * Indexes are compared as linear combinations of subexpressions, modulo 2^32 like all
 * arithmetic.
 */
#include "native/emit/backward/predecessors.h"

#include <stdio.h>

/* Limits on the terms of a sum and on recursion. Beyond them, two indexes may alias. */
enum { MAX_PARTS = 16, MAX_DEPTH = 64 };

/* The sum of `constant` and of each part's factor times its expression. */
struct sum {
  struct {
    const struct ir_expr *expr;
    uint32_t factor;
  } part[MAX_PARTS];
  uint32_t n, constant;
  bool is_too_long;
};

/* ---- parts of expressions ---- */

static bool is_of(const struct ir_expr *e, const void *variable) {
  return (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT) && e->variable == variable;
}

bool pred_mentions(const struct ir_expr *e, const struct ir_variable *v) {
  return ir_any_subexpr(e, is_of, v);
}

static bool is_at(const struct ir_expr *e, const void *) {
  return e->kind == IR_AT;
}

bool pred_reads_location(const struct ir_expr *e) {
  return ir_any_subexpr(e, is_at, NULL);
}

/* True if the expressions are structurally equal, and so have the same value in every state.
 * Promela's special kinds never count as equal. */
static bool is_same(const struct ir_expr *a, const struct ir_expr *b, uint32_t depth) {
  if (a == NULL || b == NULL)
    return a == b;
  if (a->kind != b->kind || ir_is_special(a->kind) || depth == MAX_DEPTH)
    return false;
  switch (a->kind) {
  case IR_CONST:
    return a->value == b->value;
  case IR_AT:
    return a->process == b->process && a->location == b->location;
  case IR_COUNT:
    return a->channel == b->channel;
  case IR_VARIABLE:
  case IR_ELEMENT:
    if (a->variable != b->variable)
      return false;
    break;
  default:
    break;
  }
  return is_same(a->a, b->a, depth + 1) && is_same(a->b, b->b, depth + 1) &&
         is_same(ir_third(a), ir_third(b), depth + 1);
}

/* ---- sums ---- */

static void add_part(struct sum *sum, const struct ir_expr *e, uint32_t factor) {
  for (uint32_t i = 0; i < sum->n; i++)
    if (is_same(sum->part[i].expr, e, 0)) {
      sum->part[i].factor += factor;
      return;
    }
  if (sum->n == MAX_PARTS) {
    sum->is_too_long = true;
    return;
  }
  sum->part[sum->n].expr = e;
  sum->part[sum->n++].factor = factor;
}

/* Adds factor * e to the sum. Subexpressions that are not linear become parts. */
static void add_to(struct sum *sum, const struct ir_expr *e, uint32_t factor, uint32_t depth) {
  if (depth == MAX_DEPTH) {
    sum->is_too_long = true;
    return;
  }
  switch (e->kind) {
  case IR_CONST:
    sum->constant += factor * (uint32_t)e->value;
    return;
  case IR_NEG:
    add_to(sum, e->a, 0 - factor, depth + 1);
    return;
  case IR_ADD:
  case IR_SUB:
    add_to(sum, e->a, factor, depth + 1);
    add_to(sum, e->b, e->kind == IR_ADD ? factor : 0 - factor, depth + 1);
    return;
  case IR_MUL:
    if (e->a->kind == IR_CONST)
      add_to(sum, e->b, factor * (uint32_t)e->a->value, depth + 1);
    else if (e->b->kind == IR_CONST)
      add_to(sum, e->a, factor * (uint32_t)e->b->value, depth + 1);
    else
      add_part(sum, e, factor);
    return;
  default:
    add_part(sum, e, factor);
    return;
  }
}

/* Compares a sum with 0. */
static enum pred_relation to_zero(const struct sum *sum) {
  if (sum->is_too_long)
    return PRED_MAY_ALIAS;
  for (uint32_t i = 0; i < sum->n; i++)
    if (sum->part[i].factor != 0)
      return PRED_MAY_ALIAS;
  return sum->constant == 0 ? PRED_SAME : PRED_DIFFERENT;
}

/* Compares the changed slot with the element at `index` or, if that is NULL, with number
 * `element`. It forms the difference of the two indexes; the factor UINT32_MAX is -1. If just
 * one of them is constant, the range of the other may still separate them. */
static enum pred_relation relate(const struct pred_slot *c, const struct ir_variable *v,
                                 const struct ir_expr *index, uint32_t element) {
  struct sum sum = {.constant = index == NULL ? element : 0};
  if (c->array != NULL && c->expr == NULL)
    return PRED_MAY_ALIAS;
  if (index != NULL)
    add_to(&sum, index, 1, 0);
  if (c->array != NULL)
    add_to(&sum, c->expr, UINT32_MAX, 0);
  else
    sum.constant -= c->slot - v->first_slot;
  const enum pred_relation relation = to_zero(&sum);
  if (relation != PRED_MAY_ALIAS || (c->array == NULL) == (index == NULL))
    return relation;
  const struct ir_range r = ir_range(index != NULL ? index : c->expr);
  const int64_t one = index != NULL ? (int64_t)c->slot - v->first_slot : element;
  return one < r.low || one > r.high ? PRED_DIFFERENT : PRED_MAY_ALIAS;
}

enum pred_relation pred_relate(const struct pred_slot *c, const struct ir_expr *e) {
  return relate(c, e->variable, e->kind == IR_ELEMENT ? e->a : NULL, 0);
}

/* ---- cases ---- */

/* Returns whether the current case assumes two C expressions equal, and emits the test of that
 * assumption. A new decision starts as "different". */
static bool decide(struct pred_gen *b, const char *one, const char *other) {
  if (b->decided == PRED_MAX_DECISIONS) {
    b->unsupported = true;
    return false;
  }
  if (b->decided == b->n_decisions)
    b->decision[b->n_decisions++] = false;
  const bool is_same_one = b->decision[b->decided++];
  pred_reject(b, "%s %s %s", one, is_same_one ? "!=" : "==", other);
  return is_same_one;
}

/* Advances b->decision like a binary counter. */
bool pred_next_case(struct pred_gen *b) {
  uint32_t n = b->decided;
  while (n > 0 && b->decision[n - 1])
    n--;
  b->n_decisions = n;
  if (n == 0)
    return false;
  b->decision[n - 1] = true;
  return true;
}

/* Writes C code for an index: a literal, or the generated variable i<number> that holds it. */
static void print_number(char text[16], bool is_constant, uint32_t number) {
  if (is_constant)
    snprintf(text, 16, "%u", number);
  else
    snprintf(text, 16, "i%u", number);
}

/* The entries of v with a run-time index (n_unknown) are limited, since each may add a
 * condition to the tests of the array's elements. */
struct pred_slot *pred_find_alias(struct pred_gen *b, const struct ir_variable *v,
                                  const struct ir_expr *index, uint32_t element) {
  char mine[16], other[16];
  uint32_t n_unknown = 0;
  print_number(mine, index == NULL, element);
  for (uint32_t i = 0; i < b->changed.n && !b->unsupported; i++) {
    struct pred_slot *c = &b->changed.at[i];
    if (c->slot < v->first_slot || c->slot >= v->first_slot + v->length)
      continue;
    if (c->array != NULL)
      n_unknown++;
    print_number(other, c->array == NULL,
                 c->array == NULL ? c->slot - v->first_slot : c->index);
    const enum pred_relation relation = relate(c, v, index, element);
    if (relation == PRED_SAME || (relation == PRED_MAY_ALIAS && decide(b, mine, other)))
      return c;
  }
  b->unsupported |= n_unknown >= PRED_MAX_INDEXED;
  return NULL;
}

/* ---- reads ---- */

struct element {
  const struct ir_variable *variable;
  uint32_t at;
};

static bool may_read(const struct ir_expr *e, const void *context) {
  const struct element *one = context;
  if (!is_of(e, one->variable))
    return false;
  const struct ir_range r = e->kind == IR_ELEMENT ? ir_range(e->a) : (struct ir_range){0, 0};
  return (int64_t)one->at >= r.low && (int64_t)one->at <= r.high;
}

/* True if an expression of the step may read the element. A store writes its `expr`, and so
 * reads only the index in it. */
static bool step_reads(const struct small_step *s, const struct element *one) {
  if (s->kind == SMALL_STORE)
    return s->expr->kind == IR_ELEMENT && ir_any_subexpr(s->expr->a, may_read, one);
  for (uint32_t i = 0; s->kind == SMALL_OPERATE && i < s->operation->n_values; i++)
    if (ir_any_subexpr(s->operation->value[i], may_read, one))
      return true;
  return ir_any_subexpr(s->expr, may_read, one);
}

/* Steps are undone from last to first, so the code inside the open loops belongs to the steps
 * after b->step, up to first_loop_step. */
bool pred_was_read(const struct pred_gen *b, const struct ir_variable *v, uint32_t element) {
  const struct element one = {v, element};
  for (uint32_t k = b->step + 1; b->loops > 0 && k <= b->first_loop_step; k++)
    if (step_reads(&b->steps->at[k - 1], &one))
      return true;
  return false;
}
