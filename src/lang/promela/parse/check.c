/* check.c - semantic checks of Promela statements and of the whole model.
 *
 * Promela has few type rules, and all numeric types mix. What is wrong in every execution is
 * reported here; what depends on the execution is left to the search.
 */
#include "lang/promela/parse/parser.h"

/* ---- expressions ---- */

static bool check_list(struct promela_parser *p, const struct promela_exprs *list) {
  for (uint32_t i = 0; i < list->n; i++)
    if (!promela_check_value(p, list->at[i], false))
      return false;
  return true;
}

bool promela_check_value(struct promela_parser *p, const struct promela_expr *e, bool may_run) {
  if (e->kind == PROMELA_SCRATCH) {
    promela_error(p, promela_position_of(e), "'_' has no value: it can only be written");
    return false;
  }
  if (e->shared != NULL && e->shared->is_checked && e->kind != PROMELA_RUN)
    return true;
  if (e->shared != NULL)
    e->shared->is_checked = true;
  promela_note_expr(p, e);
  if (e->kind == PROMELA_POLL) {
    promela_warn_of_message(p, e->a, &e->arguments);
    return promela_check_value(p, e->a, false);
  }
  if (e->kind == PROMELA_EQ || e->kind == PROMELA_NE)
    promela_warn_of_comparison(p, e);
  if (ir_is_comparison(promela_operator(e)))
    promela_warn_of_constant(p, e);
  if (e->kind == PROMELA_RUN && !may_run) {
    if (promela_error(p, promela_position_of(e), "'run' must be the whole of its expression"))
      promela_hint(p, "it starts a process; write x = run P(); and use x");
    return false;
  }
  const struct promela_expr *const parts[] = {e->a, e->b, e->c};
  for (size_t i = 0; i < COUNT_OF(parts); i++)
    if (parts[i] != NULL && !promela_check_value(p, parts[i], false))
      return false;
  return check_list(p, &e->arguments);
}

/* ---- statements ---- */

/* Whether `e` is a literal or a negated literal. */
static bool is_literal(const struct promela_expr *e, int64_t *value) {
  const bool is_negative = e->kind == PROMELA_NEG;
  const struct promela_expr *number = is_negative ? e->a : e;
  *value = is_negative ? -(int64_t)number->value : number->value;
  return number->kind == PROMELA_CONST && number->symbol == NULL;
}

/* Warns if an assigned literal does not fit its target. Promela truncates it, so it is no
 * error. */
static void warn_of_truncation(struct promela_parser *p, const struct promela_stmt *stmt) {
  static const char *const names[] = {[PROMELA_BIT] = "bit",
                                      [PROMELA_BYTE] = "byte",
                                      [PROMELA_SHORT] = "short",
                                      [PROMELA_UNSIGNED] = "unsigned"};
  const struct promela_type *type = &stmt->target->type;
  int64_t value;
  if (type->base >= COUNT_OF(names) || names[type->base] == NULL || type->bits >= 32 ||
      type->is_bool || stmt->call != NULL || !is_literal(stmt->a, &value))
    return;
  const int64_t size = INT64_C(1) << type->bits, low = type->is_signed ? -size / 2 : 0;
  if (value >= low && value < low + size)
    return;
  const int64_t truncated = ((value - low) % size + size) % size + low;
  diag_warning(p->diag, stmt->a->span, "%lld does not fit in %s: it is truncated to %lld",
               (long long)value, names[type->base], (long long)truncated);
  diag_hint(p->diag, "values from %lld to %lld fit", (long long)low,
            (long long)(low + size - 1));
}

/* Checks an assignment, ++ or --. */
static bool check_assigned(struct promela_parser *p, const struct promela_stmt *stmt) {
  const struct promela_expr *target = stmt->target;
  if (target == NULL || (target->kind != PROMELA_VARIABLE && target->kind != PROMELA_FIELD))
    return true;
  const struct promela_mtype *set = target->type.mtype;
  if (target->type.base == PROMELA_CHAN && stmt->a == NULL) {
    promela_error(p, promela_position_of(target), "a channel cannot be used in arithmetic");
    return false;
  }
  if (stmt->a == NULL)
    return true;
  if (target->type.base == PROMELA_CHAN && stmt->a->kind == PROMELA_CONST &&
      target->kind == PROMELA_VARIABLE) {
    promela_error(p, promela_position_of(stmt->a), "a number cannot be assigned to a channel");
    return false;
  }
  if (target->type.base == PROMELA_MTYPE && set != NULL && set->name != NULL &&
      stmt->a->symbol != NULL && stmt->a->symbol->mtype != set) {
    promela_error(p, promela_position_of(stmt->a), "'%s' does not belong to 'mtype:%s'",
                  stmt->a->symbol->name, set->name);
    return false;
  }
  warn_of_truncation(p, stmt);
  promela_warn_of_value(p, target->variable, stmt->a);
  return true;
}

/* Checks the channel and the number of fields of a send or receive. A channel's value is its
 * number, so an integer variable may stand for one. The fields are known only if the variable
 * has an initialiser (`channel`). A trace may omit fields; only those given are compared. */
static bool check_message(struct promela_parser *p, const struct promela_stmt *stmt,
                          bool in_trace) {
  if (stmt->a == NULL)
    return true;
  if (stmt->a->variable == NULL) {
    promela_error(p, promela_position_of(stmt->a), "a predefined variable is not a channel");
    return false;
  }
  const struct promela_channel *channel = stmt->a->variable->channel;
  if (stmt->a->type.base != PROMELA_CHAN && stmt->a->type.base != PROMELA_BYTE &&
      stmt->a->type.base != PROMELA_PID && stmt->a->type.base != PROMELA_SHORT &&
      stmt->a->type.base != PROMELA_INT) {
    promela_error(p, promela_position_of(stmt->a), "'%s' is not a channel",
                  stmt->a->variable->name);
    return false;
  }
  promela_warn_of_message(p, stmt->a, &stmt->arguments);
  uint64_t n = 0;
  for (uint32_t i = 0; i < stmt->arguments.n; i++)
    n += promela_count_scalars(&stmt->arguments.at[i]->type);
  if (channel == NULL || n == channel->n_scalars || (in_trace && n < channel->n_scalars))
    return true;
  const bool sends = stmt->kind == PROMELA_SEND;
  const struct span span = stmt->span;
  if (sends && n > channel->n_scalars) {
    if (promela_error(p, (struct promela_position){.span = span, .call = stmt->call},
                      "a message of channel '%s' has %u field%s, but %llu are sent",
                      stmt->a->variable->name, channel->n_scalars,
                      channel->n_scalars == 1 ? "" : "s", (unsigned long long)n))
      diag_add(p->diag, DIAG_NOTE, channel->span, "declared here");
    return false;
  }
  diag_warning(p->diag, span, "a message of channel '%s' has %u field%s, but %llu %s %s",
               stmt->a->variable->name, channel->n_scalars, channel->n_scalars == 1 ? "" : "s",
               (unsigned long long)n, n == 1 ? "is" : "are", sends ? "sent" : "received");
  return true;
}

/* Whether the statement may occur in a trace or notrace assertion. */
static bool is_event(enum promela_stmt_kind kind) {
  return kind == PROMELA_SEND || kind == PROMELA_RECEIVE || kind == PROMELA_GOTO ||
         kind == PROMELA_BREAK || kind == PROMELA_ELSE;
}

bool promela_check_stmt(struct promela_parser *p, const struct promela_stmt *stmt) {
  const enum promela_process_kind process = p->proctype->kind;
  const bool in_trace = process == PROMELA_TRACE || process == PROMELA_NOTRACE;
  const struct promela_position position = {.span = stmt->span, .call = stmt->call};
  if (in_trace && !is_event(stmt->kind)) {
    if (promela_error(p, position,
                      "this is not an event: only sends and receives can be in a trace"))
      promela_hint(p, "a trace describes the order of messages on global channels");
    return false;
  }
  const bool may_run = stmt->kind == PROMELA_EXPR || stmt->kind == PROMELA_ASSIGN;
  if (stmt->target != NULL && stmt->target->kind != PROMELA_SCRATCH &&
      !promela_check_value(p, stmt->target, false))
    return false;
  p->in_assertion = stmt->kind == PROMELA_ASSERT;
  const bool is_valid = stmt->a == NULL || promela_check_value(p, stmt->a, may_run);
  p->in_assertion = false;
  if (!is_valid)
    return false;
  if (stmt->b != NULL && !promela_check_value(p, stmt->b, false))
    return false;
  if (stmt->kind != PROMELA_RECEIVE && !in_trace && !check_list(p, &stmt->arguments))
    return false;
  if (stmt->kind == PROMELA_ASSIGN || stmt->kind == PROMELA_INCREMENT ||
      stmt->kind == PROMELA_DECREMENT)
    return check_assigned(p, stmt);
  if (stmt->kind == PROMELA_SEND || stmt->kind == PROMELA_RECEIVE)
    return check_message(p, stmt, in_trace);
  return true;
}

/* ---- the model ---- */

/* Checks that the initial state has 1 to 255 processes. */
void promela_check_model(struct promela_parser *p) {
  uint64_t n_active = 0;
  for (uint32_t i = 0; i < p->model->proctypes.n; i++) {
    const struct promela_proctype *proctype = p->model->proctypes.at[i];
    n_active += proctype->n_active;
    if (n_active > 255) {
      promela_soft_error(p, (struct promela_position){.span = proctype->span},
                         "there are more than 255 processes at the start");
      return;
    }
  }
  if (n_active > 0)
    return;
  const struct source *source = p->model->source;
  struct span span = {source, source->length, source->length};
  if (p->model->proctypes.n > 0)
    span = p->model->proctypes.at[0]->span;
  if (promela_soft_error(p, (struct promela_position){.span = span}, "no process ever runs"))
    promela_hint(p, "write 'active' before a proctype, or an init that runs one");
}
