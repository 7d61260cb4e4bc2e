/* operand_checks.c - prints the run-time checks of array indices, divisors and shift counts.
 *
 * They go into the C text generated for a model, and raise a model error if they fail. A check
 * is omitted if the operand's range shows that it cannot fail.
 *
 * `e` is the generator's state: statements are printed to e->out, and expression text is built
 * in e->expr, where `from` marks the start of an expression. The context `in` names the state
 * vectors that the code reads and writes, and holds the *escape*, the code that a failed
 * run-time check executes. A check that always fails leaves a harmless constant as the operand,
 * so that the text still compiles.
 */
#include "native/emit/common/operand_checks.h"

#include <stdio.h>

/* The operand's C text, which is in e->expr from position `from` on. After emit_spill(), it is
 * the name of a temporary. */
static const char *spilled(const struct emit *e, size_t from) {
  return e->expr.at && from < e->expr.length ? e->expr.at + from : "0";
}

/* Prints a check that raises the model error `message`, at x's source position, if the
 * condition holds. */
static void check_fault(struct emit *e, const struct emit_context *in, const struct ir_expr *x,
                        const char *message, const char *condition) {
  emit_check(e, in, emit_fault(e, x, EMIT_FAULT, x->span, message), "%s", condition);
}

/* Checks the index whose text starts at `from`. True if a check was printed, in which case a
 * temporary or a constant has replaced that text. */
bool emit_check_index(struct emit *e, const struct emit_context *in, const struct ir_expr *x,
                      size_t from) {
  struct ir_range r = ir_range(x->a);
  int64_t n = x->variable->length;
  if (r.low >= 0 && r.high < n)
    return false;
  char message[160], condition[64];
  snprintf(message, sizeof message, "index of '%.80s' out of range (0 to %lld)",
           x->variable->name, (long long)n - 1);
  if (r.low >= n || r.high < 0) {
    emit_drop(e, from);
    check_fault(e, in, x, message, "1");
    text_puts(&e->expr, "0");
    return true;
  }
  emit_spill(e, from);
  if (r.low >= 0)
    snprintf(condition, sizeof condition, "%s >= %lld", spilled(e, from), (long long)n);
  else if (r.high < n)
    snprintf(condition, sizeof condition, "%s < 0", spilled(e, from));
  else
    snprintf(condition, sizeof condition, "(uint32_t)%s >= %lldu", spilled(e, from),
             (long long)n);
  check_fault(e, in, x, message, condition);
  return true;
}

/* Like emit_check_index(), for the right operand of a division or shift. */
bool emit_check_operand(struct emit *e, const struct emit_context *in, const struct ir_expr *x,
                        size_t from) {
  struct ir_range r = ir_range(x->b);
  bool shift = x->kind == IR_SHL || x->kind == IR_SHR;
  bool never = shift ? r.low >= 0 && r.high <= 31 : r.low > 0 || r.high < 0;
  bool always = shift ? r.high < 0 || r.low > 31 : r.low == 0 && r.high == 0;
  if (never)
    return false;
  const char *message = shift ? "shift by less than 0 or more than 31" : "division by zero";
  if (always) {
    emit_drop(e, from);
    check_fault(e, in, x, message, "1");
    text_puts(&e->expr, "1");
    return true;
  }
  char condition[64];
  emit_spill(e, from);
  snprintf(condition, sizeof condition, shift ? "(uint32_t)%s > 31u" : "%s == 0",
           spilled(e, from));
  check_fault(e, in, x, message, condition);
  return true;
}
