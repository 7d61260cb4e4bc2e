/* operand_checks.c - prints the checks of operands. See operand_checks.h.
 *
 * A check that always fails leaves a harmless constant as the operand, so that the text still
 * compiles.
 */
#include "native/emit/common/operand_checks.h"

#include <stdio.h>

static const char *spilled(const struct emit *e, size_t from) {
  return e->expr.at && from < e->expr.length ? e->expr.at + from : "0";
}

static void check_fault(struct emit *e, const struct emit_context *in, const struct ir_expr *x,
                        const char *message, const char *condition) {
  emit_check(e, in, emit_fault(e, x, STEP_FAULT, x->span, message), "%s", condition);
}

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
