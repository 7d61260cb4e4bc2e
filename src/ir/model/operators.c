/* operators.c - expands operators.def to a table and an evaluator. See ir/operators.h. */
#include "ir/operators.h"

#include <assert.h>

#define FAILS_NEVER      NULL
#define FAILURE(id, ...) static const struct ir_failure FAILS_##id[] = {{__VA_ARGS__}};
/* NOLINTBEGIN(clang-analyzer-core.DivideZero): ir_fold() tests the failure first */
#define OPERATOR(id, spelling, arity, precedence, failure, facts, neutral, inverse, ...)       \
  static int32_t apply_##id(int32_t a, int32_t b) {                                            \
    (void)a, (void)b;                                                                          \
    __VA_ARGS__                                                                                \
  }
#include "ir/operators.def"
/* NOLINTEND(clang-analyzer-core.DivideZero) */

const struct ir_operator ir_operators[IR_EXPR_KINDS] = {
#define FAILURE(...)
#define OPERATOR(id, spelling, arity, precedence, failure, facts, neutral, inverse, ...)       \
  [IR_##id] = {#id,        spelling, #__VA_ARGS__, FAILS_##failure, arity,                     \
               precedence, facts,    neutral,      inverse},
#include "ir/operators.def"
};

/* Inlined, so that each case of ir_fold() tests only its own constants. */
static inline __attribute__((always_inline)) bool fails(const struct ir_failure *f, int32_t b) {
  return f != NULL && (b >= f->low && b <= f->high) == f->is_inside;
}

bool ir_fold(enum ir_expr_kind kind, int32_t a, int32_t b, int32_t *value) {
  switch (kind) {
#define FAILURE(...)
#define OPERATOR(id, spelling, arity, precedence, failure, ...)                                \
  case IR_##id:                                                                                \
    if ((arity) == 3 || fails(FAILS_##failure, b))                                             \
      return false;                                                                            \
    *value = apply_##id(a, b);                                                                 \
    return true;
#include "ir/operators.def"
  default:
    return false;
  }
}

bool ir_decides(enum ir_expr_kind kind, bool is_left, int32_t operand, int32_t *value) {
  int32_t other = 0;
  return ir_operator_is(kind, IR_CONNECTIVE) &&
         ir_fold(kind, is_left ? operand : 0, is_left ? 0 : operand, value) &&
         ir_fold(kind, is_left ? operand : 1, is_left ? 1 : operand, &other) && *value == other;
}

/* True if the range has a value inside the failure's interval, or else one outside it. */
static bool has_value(const struct ir_failure *f, bool is_inside, struct ir_range b) {
  return is_inside ? b.low <= f->high && b.high >= f->low : b.low < f->low || b.high > f->high;
}

bool ir_fails_for_some(enum ir_expr_kind kind, struct ir_range b) {
  const struct ir_failure *f = ir_operators[kind].failure;
  return f != NULL && has_value(f, f->is_inside, b);
}

bool ir_fails_for_all(enum ir_expr_kind kind, struct ir_range b) {
  const struct ir_failure *f = ir_operators[kind].failure;
  return f != NULL && !has_value(f, !f->is_inside, b);
}

static enum ir_expr_kind comparison_with(unsigned outcomes) {
  assert(outcomes != 0 && outcomes != IR_OUTCOMES);
  enum ir_expr_kind kind = IR_CONST;
  while (ir_outcomes(kind) != outcomes)
    kind++;
  return kind;
}

enum ir_expr_kind ir_negated(enum ir_expr_kind kind) {
  return comparison_with(ir_outcomes(kind) ^ IR_OUTCOMES);
}

enum ir_expr_kind ir_mirrored(enum ir_expr_kind kind) {
  return comparison_with(ir_outcomes(kind) ^ (ir_is_order(kind) ? IR_LESS | IR_GREATER : 0));
}
