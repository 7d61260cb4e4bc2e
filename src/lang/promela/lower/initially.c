/* initially.c - refuses the parts of `initially` that need a process. */
#include "lang/promela/lower/lower.h"

static void refuse(struct promela_lower *l, struct span span, const char *what) {
  diag_error(l->diag, span, "'initially' cannot %s", what);
  diag_hint(l->diag,
            "it only sets globals and fills their channels, before any process exists");
  l->has_failed = true;
}

void lower_check_initially_expr(struct promela_lower *l, const struct promela_expr *e) {
  const bool is_of_process = (e->kind >= PROMELA_PID_VALUE && e->kind <= PROMELA_PRIORITY) ||
                             (e->kind >= PROMELA_RUN && e->kind <= PROMELA_REMOTE_VAR);
  if (is_of_process)
    refuse(l, e->span, "refer to processes");
  else if (e->kind == PROMELA_C_EXPR)
    refuse(l, e->span, "have embedded C");
}

void lower_check_initially_target(struct promela_lower *l, const struct promela_expr *e) {
  if (e->variable->channel != NULL)
    refuse(l, e->span, "assign to a variable that is declared with a channel");
}

void lower_check_initially_stmt(struct promela_lower *l, const struct promela_stmt *s) {
  if (s->kind == PROMELA_PRINTF || s->kind == PROMELA_PRINTM)
    l->initial_print = s->span;
  if (s->kind == PROMELA_C_CODE)
    refuse(l, s->span, "have embedded C");
  if (s->kind == PROMELA_SET_PRIORITY || s->kind == PROMELA_EXCLUSIVE)
    refuse(l, s->span, "refer to processes");
  for (uint32_t i = 0; s->kind == PROMELA_DECLARE && i < s->variables.n; i++)
    if (s->variables.at[i]->channel != NULL)
      refuse(l, s->span, "create a channel");
}
