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
  if (!ir_node_may_fail(x))
    return false;
  struct ir_range r = ir_range(x->a);
  int64_t n = x->variable->length;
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
  const struct ir_failure *f = ir_operators[x->kind].failure;
  if (!ir_node_may_fail(x))
    return false;
  const char *message = f->message;
  if (ir_fails_for_all(x->kind, ir_range(x->b))) {
    emit_drop(e, from);
    check_fault(e, in, x, message, "1");
    text_puts(&e->expr, "1");
    return true;
  }
  char condition[64];
  emit_spill(e, from);
  if (f->is_inside && f->low == f->high)
    snprintf(condition, sizeof condition, "%s == %d", spilled(e, from), (int)f->low);
  else
    snprintf(condition, sizeof condition, "(uint32_t)%s%s %s %uu", spilled(e, from),
             f->low == 0 ? "" : arena_printf(e->arena, " - %uu", (uint32_t)f->low),
             f->is_inside ? "<=" : ">", (uint32_t)f->high - (uint32_t)f->low);
  check_fault(e, in, x, message, condition);
  return true;
}
