/* operators.h - queries of the table of operators, operators.def.
 *
 * They accept any kind of expression. One that is no operator has arity 0 and no facts.
 */
#ifndef CAIRN_IR_OPERATORS_H
#define CAIRN_IR_OPERATORS_H

#include "ir/types.h"

enum ir_operator_fact {
  /* The *outcomes* of comparing a with b. A comparison lists those for which it is true, and
   * its negation and mirror image follow from them. */
  IR_LESS = 1,
  IR_EQUAL = 2,
  IR_GREATER = 4,
  IR_BOOLEAN = 8,        /* the result is 0 or 1 */
  IR_LAZY = 16,          /* a decides whether the other operands are evaluated */
  IR_COMMUTATIVE = 32,   /* in its result; the order of evaluation may still matter */
  IR_ASSOCIATIVE = 64,   /* it also has a neutral element */
  IR_ZERO_ABSORBS = 128, /* the result is 0 if either operand is */
  IR_IN_C = 256,         /* C has it, with this spelling */
  IR_OUTCOMES = IR_LESS | IR_EQUAL | IR_GREATER,
  IR_CONNECTIVE = IR_BOOLEAN | IR_LAZY,
  IR_ANY_ORDER = IR_COMMUTATIVE | IR_ASSOCIATIVE
};

struct ir_failure {
  bool is_inside;
  int32_t low, high;
  const char *message;
};

struct ir_operator {
  const char *name, *spelling, *code;
  const struct ir_failure *failure; /* NULL: it never fails */
  uint8_t arity, precedence;
  uint16_t facts;
  int32_t neutral;
  enum ir_expr_kind inverse; /* IR_CONST: none */
};

extern const struct ir_operator ir_operators[IR_EXPR_KINDS];

static inline uint32_t ir_arity(enum ir_expr_kind kind) {
  return ir_operators[kind].arity;
}

static inline bool ir_is_operator(enum ir_expr_kind kind) {
  return ir_arity(kind) > 0;
}

/* True if it has all of these facts. */
static inline bool ir_operator_is(enum ir_expr_kind kind, unsigned facts) {
  return (ir_operators[kind].facts & facts) == facts;
}

/* True for an operator that has a result for all operands. */
static inline bool ir_is_total(enum ir_expr_kind kind) {
  return ir_is_operator(kind) && ir_operators[kind].failure == NULL;
}

static inline unsigned ir_outcomes(enum ir_expr_kind kind) {
  return ir_operators[kind].facts & IR_OUTCOMES;
}

static inline bool ir_is_comparison(enum ir_expr_kind kind) {
  return ir_outcomes(kind) != 0;
}

/* True for the comparisons other than == and !=. */
static inline bool ir_is_order(enum ir_expr_kind kind) {
  return ir_is_comparison(kind) && !ir_operator_is(kind, IR_COMMUTATIVE);
}

/* The comparison with the opposite result: >= for <. */
enum ir_expr_kind ir_negated(enum ir_expr_kind comparison);
/* The comparison with the same result for swapped operands: > for <. */
enum ir_expr_kind ir_mirrored(enum ir_expr_kind comparison);

/* Applies a unary or binary operator to constants; a unary one ignores b. False for any other
 * kind, or if it fails. The expression must then be kept, so that it fails at run time. */
bool ir_fold(enum ir_expr_kind, int32_t a, int32_t b, int32_t *value);
/* True for a connective whose result, *value, follows from its left or right operand alone. */
bool ir_decides(enum ir_expr_kind, bool is_left, int32_t operand, int32_t *value);

/* Whether the operator fails for some right operand in the range, and whether for each. */
bool ir_fails_for_some(enum ir_expr_kind, struct ir_range b);
bool ir_fails_for_all(enum ir_expr_kind, struct ir_range b);

#endif
