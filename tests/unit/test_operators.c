/* test_operators.c - the facts in ir/operators.def, and what is derived from them, against the
 * evaluator on boundary values. */
#include "ir/values/value_set.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

static const int32_t samples[] = {
    INT32_MIN, INT32_MIN + 1, -256,          -2,       -1, 0, 1, 2, 3, 31, 32,
    255,       65536,         INT32_MAX - 1, INT32_MAX};
enum { N = sizeof samples / sizeof *samples };
#define FAILED INT64_MIN

#define EXPECT(condition)                                                                      \
  do {                                                                                         \
    if (!(condition))                                                                          \
      fail_msg("%s of %d and %d: %s", ir_operators[op].name, a, b, #condition);                \
  } while (0)

static int64_t result(enum ir_expr_kind op, int64_t a, int64_t b) {
  int32_t value = 0;
  return a != FAILED && b != FAILED && ir_fold(op, (int32_t)a, (int32_t)b, &value) ? value
                                                                                   : FAILED;
}

static void check_algebra(enum ir_expr_kind op, int32_t a, int32_t b) {
  const int64_t r = result(op, a, b);
  if (ir_arity(op) == 1)
    EXPECT(r != FAILED && r == result(op, a, 0));
  if (ir_operator_is(op, IR_BOOLEAN))
    EXPECT(r == 0 || r == 1 || r == FAILED);
  if (ir_operator_is(op, IR_COMMUTATIVE))
    EXPECT(r == result(op, b, a));
  if (ir_operator_is(op, IR_ZERO_ABSORBS))
    EXPECT(result(op, a, 0) == 0 && result(op, 0, b) == 0);
  for (uint32_t i = 0; i < N && ir_operator_is(op, IR_ASSOCIATIVE); i++) {
    EXPECT(result(op, r, samples[i]) == result(op, a, result(op, b, samples[i])));
    EXPECT(result(op, a, ir_operators[op].neutral) == a);
  }
}

static void check_comparison(enum ir_expr_kind op, int32_t a, int32_t b) {
  const int64_t r = result(op, a, b);
  if (!ir_is_comparison(op))
    return;
  EXPECT(r == ir_operator_is(op, a < b ? IR_LESS : a == b ? IR_EQUAL : IR_GREATER));
  EXPECT(result(ir_negated(op), a, b) == !r && ir_negated(ir_negated(op)) == op);
  EXPECT(result(ir_mirrored(op), b, a) == r);
}

static void check_inverse(enum ir_expr_kind op, int32_t a, int32_t b) {
  const enum ir_expr_kind inverse = ir_operators[op].inverse;
  for (uint32_t bits = 1; bits <= 32 && inverse != IR_CONST; bits++) {
    const int64_t mask = (INT64_C(1) << bits) - 1, r = result(op, a, b) & mask;
    EXPECT(ir_is_total(op) && ir_is_total(inverse) && ir_operator_is(inverse, IR_IN_C));
    EXPECT((result(inverse, r, b) & mask) == (a & mask));
    if (ir_arity(op) == 2 && !ir_operator_is(op, IR_COMMUTATIVE))
      EXPECT(ir_operator_is(op, IR_IN_C) && (result(op, a, r) & mask) == (b & mask));
  }
}

/* The evaluators have a case for each lazy operator. */
static void check_short_circuit(enum ir_expr_kind op, int32_t a, int32_t b) {
  int32_t value = 0;
  EXPECT(ir_operator_is(op, IR_LAZY) == (op == IR_AND || op == IR_OR || op == IR_IMPLY));
  EXPECT(ir_operator_is(op, IR_LAZY) ==
         (ir_decides(op, true, 0, &value) != ir_decides(op, true, 2, &value)));
  EXPECT(!ir_decides(op, true, a, &value) || value == result(op, a, b));
  EXPECT(!ir_decides(op, false, b, &value) || value == result(op, a, b));
}

static struct ir_range hull(int32_t a, int32_t b) {
  return (struct ir_range){a < b ? a : b, a < b ? b : a};
}

static void check_failure(enum ir_expr_kind op, int32_t a, int32_t b) {
  const bool fails = result(op, a, b) == FAILED;
  EXPECT(ir_fails_for_some(op, hull(b, b)) == fails &&
         ir_fails_for_all(op, hull(b, b)) == fails);
  for (uint32_t i = 0; i < N; i++) {
    const struct ir_range around = {hull(a, b).low, hull(b, samples[i]).high};
    EXPECT(fails ? ir_fails_for_some(op, around) : !ir_fails_for_all(op, around));
  }
}

static void check_ranges(enum ir_expr_kind op, int32_t a, int32_t b) {
  const int64_t r = result(op, a, b);
  for (uint32_t i = 0; i < N * N && r != FAILED; i++) {
    const struct ir_range range =
        ir_range_of_operator(op, hull(a, samples[i / N]), hull(b, samples[i % N]));
    EXPECT(r >= range.low && r <= range.high);
  }
  const struct values x = values_one(a), y = values_between(hull(a, b).low, hull(a, b).high);
  const struct values all = values_of_operator(op, &x, &y);
  EXPECT(r == FAILED || values_contain(&all, (int32_t)r));
}

static void test_facts(void **state) {
  (void)state;
  for (enum ir_expr_kind op = IR_CONST; op < IR_EXPR_KINDS; op++)
    for (uint32_t i = 0; i < N * N; i++) {
      const int32_t a = samples[i / N], b = samples[i % N];
      if (!ir_is_operator(op) || op == IR_COND) {
        assert_true(result(op, a, b) == FAILED);
        continue;
      }
      check_algebra(op, a, b);
      check_comparison(op, a, b);
      check_inverse(op, a, b);
      check_short_circuit(op, a, b);
      check_failure(op, a, b);
      check_ranges(op, a, b);
    }
}

static void test_limits(void **state) {
  (void)state;
  assert_true(result(IR_DIV, INT32_MIN, -1) == INT32_MIN && result(IR_MOD, INT32_MIN, -1) == 0);
  assert_true(result(IR_DIV, -7, 2) == -3 && result(IR_MOD, -7, 2) == -1);
  assert_true(result(IR_DIV, 1, 0) == FAILED && result(IR_MOD, 1, 0) == FAILED);
  assert_true(result(IR_SHL, 1, 31) == INT32_MIN && result(IR_SHR, INT32_MIN, 31) == -1);
  assert_true(result(IR_SHL, 1, 32) == FAILED && result(IR_SHR, 1, -1) == FAILED);
}

/* The head of operators.def says why these must stay. */
static void test_numbers(void **state) {
  (void)state;
  assert_int_equal(IR_NOT, 5);
  assert_int_equal(IR_COND, 27);
}

int main(void) {
  const struct CMUnitTest tests[] = {cmocka_unit_test(test_facts),
                                     cmocka_unit_test(test_limits),
                                     cmocka_unit_test(test_numbers)};
  return cmocka_run_group_tests(tests, NULL, NULL);
}
