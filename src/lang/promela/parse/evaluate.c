/* evaluate.c - see evaluate.h. Operands that short-circuit evaluation skips need no value. */
#include "lang/promela/parse/evaluate.h"

bool promela_evaluate(const struct promela_expr *e, int32_t pid, int32_t *value) {
  const enum ir_expr_kind op = e->kind == PROMELA_IMPLIES ? IR_IMPLY : promela_operator(e);
  int32_t a, b = 0;
  if (e->kind == PROMELA_CONST || e->kind == PROMELA_PID_VALUE) {
    *value = e->kind == PROMELA_CONST ? e->value : pid;
    return e->kind == PROMELA_CONST || pid != PROMELA_NO_PID;
  }
  if (!ir_is_operator(op) || !promela_evaluate(e->a, pid, &a))
    return false;
  if (op == IR_COND)
    return promela_evaluate(a != 0 ? e->b : e->c, pid, value);
  return ir_decides(op, true, a, value) ||
         ((e->b == NULL || promela_evaluate(e->b, pid, &b)) && ir_fold(op, a, b, value));
}
