/* overflow.c - makes arithmetic that wraps a model error, for --property no-overflow.
 *
 * An operation that may wrap, such as a + b, becomes EXACT(a + b, ADD_WRAPS(a, b)). These are
 * ordinary operators, so every engine and analysis treats the check like that of a divisor.
 * A value that does not fit its variable or field is found where it is truncated (faults.h).
 * src/ir/PROOFS.md has the argument.
 */
#include "ir/ir.h"

#include "base/hash_chain.h"
#include "ir/model/visit.h"

static struct ir_expr *node(struct arena *arena, struct ir_expr e) {
  struct ir_expr *copy = ARENA_NEW(arena, struct ir_expr);
  *copy = e;
  copy->is_form = false;
  copy->is_checked = true;
  return copy;
}

static struct ir_expr *equals(struct arena *arena, struct ir_expr *a, int32_t value) {
  struct ir_expr *b = node(arena, (struct ir_expr){.kind = IR_CONST, .value = value});
  return node(arena, (struct ir_expr){.kind = IR_EQ, .a = a, .b = b});
}

/* The expression without its checks. A test that repeated those of its operands would double in
 * size with each level. */
static struct ir_expr *unchecked(struct arena *arena, struct ir_expr *e) {
  if (e == NULL || e->kind == IR_SHARED)
    return e;
  e = e->kind == IR_EXACT ? e->a : e;
  struct ir_expr plain = *e;
  plain.a = unchecked(arena, e->a);
  plain.b = unchecked(arena, e->b);
  if (e->kind == IR_COND)
    plain.c = unchecked(arena, e->c);
  const bool is_same = plain.a == e->a && plain.b == e->b && ir_third(&plain) == ir_third(e);
  return is_same ? e : node(arena, plain);
}

/* The condition that the outermost operator wraps. */
static struct ir_expr *wraps(struct arena *arena, const struct ir_expr *e) {
  static const enum ir_expr_kind test[IR_EXPR_KINDS] = {[IR_ADD] = IR_ADD_WRAPS,
                                                        [IR_SUB] = IR_SUB_WRAPS,
                                                        [IR_MUL] = IR_MUL_WRAPS,
                                                        [IR_SHL] = IR_SHL_WRAPS,
                                                        [IR_DIV] = IR_AND};
  struct ir_expr *a = unchecked(arena, e->a), *b = unchecked(arena, e->b);
  if (e->kind == IR_NEG)
    return equals(arena, a, INT32_MIN);
  if (e->kind == IR_DIV) {
    a = equals(arena, a, INT32_MIN);
    b = equals(arena, b, -1);
  }
  return node(arena, (struct ir_expr){.kind = test[e->kind], .span = e->span, .a = a, .b = b});
}

/* Adds the checks to a tree of operators, in place, and returns its range. ir_range() would
 * give up on a long sum of bytes. */
static struct ir_range check(struct arena *arena, struct ir_expr *e) {
  if (e->is_checked || !ir_is_operator(e->kind) || e->kind == IR_COND || e->kind == IR_SHARED)
    return ir_range(e);
  const struct ir_range a = check(arena, e->a), b = e->b == NULL ? a : check(arena, e->b);
  const struct ir_range result = ir_range_of_operator(e->kind, a, b);
  e->is_checked = true;
  if (ir_operator_wraps(e->kind, a, b)) {
    struct ir_expr *test = wraps(arena, e), *plain = node(arena, *e);
    e->kind = IR_EXACT;
    e->a = plain;
    e->b = test;
  }
  return result;
}

static void visit(void *arena, struct ir_expr *e) {
  if (!e->is_checked && ir_is_operator(e->kind))
    check(arena, e);
}

void ir_forbid_overflow(struct ir_model *m) {
  const struct ir_visitor visitor = {visit, m->arena};
  m->forbids_overflow = true;
  m->hash = hash_chain(m->hash, 1);
  for (uint32_t i = 0; i < m->n_processes; i++)
    if (!m->process[i]->is_property)
      ir_visit_process(m->process[i], &visitor);
  for (uint32_t i = 0; i < m->n_properties; i++)
    ir_visit_expr(m->property[i].condition, &visitor);
}

/* -2147483648 is written as a negation that wraps. */
bool ir_fold_noting(struct ir_model *m, struct span span, enum ir_expr_kind kind,
                    const int32_t operand[2], int32_t *value) {
  const struct ir_range a = {operand[0], operand[0]}, b = {operand[1], operand[1]};
  if (!ir_fold(kind, a.low, b.low, value))
    return false;
  if (kind != IR_NEG && ir_operator_wraps(kind, a, b))
    ir_note_misfit(m, span);
  return true;
}
