/* evaluate.c - see evaluate.h. Operands that short-circuit evaluation skips need no value. */
#include "lang/promela/parse/evaluate.h"

/* `misfit` may be NULL. As in ir_fold_noting(), a negation never counts as one. */
static bool evaluate(const struct promela_expr *, int32_t pid, int32_t *value,
                     struct span *misfit);

static bool evaluate_shared(struct promela_shared *s, int32_t pid, int32_t *value) {
  if (!s->evaluated.is_valid || s->evaluated.pid != pid)
    s->evaluated.is_known = evaluate(s->value, pid, &s->evaluated.value, NULL);
  s->evaluated.is_valid = true;
  s->evaluated.pid = pid;
  *value = s->evaluated.value;
  return s->evaluated.is_known;
}

static bool evaluate(const struct promela_expr *e, int32_t pid, int32_t *value,
                     struct span *misfit) {
  if (e->shared != NULL)
    return evaluate_shared(e->shared, pid, value);
  const enum ir_expr_kind op = e->kind == PROMELA_IMPLIES ? IR_IMPLY : promela_operator(e);
  int32_t a, b = 0;
  if (e->kind == PROMELA_CONST || e->kind == PROMELA_PID_VALUE) {
    *value = e->kind == PROMELA_CONST ? e->value : pid;
    return e->kind == PROMELA_CONST || pid != PROMELA_NO_PID;
  }
  if (!ir_is_operator(op) || !evaluate(e->a, pid, &a, misfit))
    return false;
  if (op == IR_COND)
    return evaluate(a != 0 ? e->b : e->c, pid, value, misfit);
  if (ir_decides(op, true, a, value))
    return true;
  if ((e->b != NULL && !evaluate(e->b, pid, &b, misfit)) || !ir_fold(op, a, b, value))
    return false;
  if (misfit != NULL && misfit->source == NULL && e->b != NULL &&
      ir_operator_wraps(op, (struct ir_range){a, a}, (struct ir_range){b, b}))
    *misfit = e->span;
  return true;
}

bool promela_evaluate(const struct promela_expr *e, int32_t pid, int32_t *value) {
  return evaluate(e, pid, value, NULL);
}

bool promela_evaluate_noting(const struct promela_expr *e, int32_t *value,
                             struct span *misfit) {
  struct span first = *misfit;
  if (!evaluate(e, PROMELA_NO_PID, value, &first))
    return false;
  *misfit = first;
  return true;
}
