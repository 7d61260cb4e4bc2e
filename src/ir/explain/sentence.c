/* sentence.c - says in a sentence why a condition is false. See sentence.h.
 *
 * It descends through !, && and || to the operands that decide the result, and gives each of
 * them a clause.
 */
#include "ir/explain/sentence.h"

#include "ir/explain/channel_wait.h"
#include "ir/explain/reason.h"

#include <string.h>

struct speaker {
  struct arena *arena;
  const struct evaluation *e;
};

/* The clause for a test of a channel that has this result, or NULL. */
static const char *channel_clause(const struct speaker *s, const struct ir_expr *x,
                                  bool result) {
  if (x->kind == IR_POLL)
    return result ? NULL : channel_why_no_message(s->arena, s->e, x->operation);
  const struct ir_expr *base = ir_term_base(x);
  return x->term != IR_NO_TERM && (base->kind == IR_LENGTH || base->kind == IR_FREE_SPACE)
             ? channel_fill(s->arena, s->e, evaluate_channel(s->e, base->a))
             : NULL;
}

/* The clause for a variable that is used as a condition, or NULL. */
static const char *variable_clause(const struct speaker *s, const struct ir_expr *x) {
  const struct ir_expr *v = ir_as_written(x);
  const struct ir_value value = evaluate(s->e, x);
  if ((v->kind != IR_VARIABLE && v->kind != IR_ELEMENT) || !value.known)
    return NULL;
  return arena_printf(s->arena, "%s is %s", reason_name(s->arena, s->e, x),
                      v->variable->type->bits > 1 ? reason_value(s->arena, s->e, x, value.value)
                      : value.value != 0          ? "true"
                                                  : "false");
}

static const char *clause(const struct speaker *s, const struct ir_expr *x, bool result) {
  if (x->kind == IR_ELSE)
    return "else is disabled by another option";
  if ((x->kind == IR_TIMEOUT || x->kind == IR_STUCK) && !result)
    return "timeout is false, since another statement can be executed";
  if (x->kind == IR_CONST)
    return arena_printf(s->arena, "%s is never %s", reason_text(s->arena, s->e, x),
                        result ? "false" : "true");
  const char *text = channel_clause(s, x, result);
  if (text == NULL)
    text = variable_clause(s, x);
  if (text != NULL)
    return text;
  const char *values = reason_values(s->arena, s->e, x, "is");
  return arena_printf(s->arena, "%s is %s%s%s", reason_text(s->arena, s->e, x),
                      result ? "true" : "false", *values == '\0' ? "" : ": ", values);
}

/* The values begin with the result of a `let`, or with the copy that decides a quantifier. */
static const char *form_clause(const struct speaker *s, const struct ir_expr *x, bool result) {
  const struct ir_form *form = ir_form_of(&s->e->model->forms, x);
  const char *values = reason_values(s->arena, s->e, x, "is");
  if (form != NULL && form->kind == IR_LET && x->kind != IR_CONST)
    return values;
  return arena_printf(s->arena, "%s is %s%s%s", reason_text(s->arena, s->e, x),
                      result ? "true" : "false", *values == '\0' ? "" : ": ", values);
}

static bool is_known_as(const struct speaker *s, const struct ir_expr *x, bool result) {
  const struct ir_value value = evaluate(s->e, x);
  return value.known && (value.value != 0) == result;
}

/* Explains why `x` has this result. */
static const char *explain(const struct speaker *s, const struct ir_expr *x, bool result) {
  if (x->is_form)
    return form_clause(s, x, result);
  if (x->term != IR_NO_TERM || (x->kind != IR_NOT && x->kind != IR_AND && x->kind != IR_OR))
    return clause(s, x, result);
  if (x->kind == IR_NOT)
    return explain(s, x->a, !result);
  /* An operand of unknown value has the result if both must, or if the other one has not. */
  const bool both_must = (x->kind == IR_AND) == result;
  const bool a = both_must || is_known_as(s, x->a, result) || is_known_as(s, x->b, !result);
  const bool b = both_must || is_known_as(s, x->b, result) || is_known_as(s, x->a, !result);
  if (!a && !b)
    return clause(s, x, result);
  if (!a || !b)
    return explain(s, a ? x->a : x->b, result);
  const char *first = explain(s, x->a, result), *second = explain(s, x->b, result);
  return strcmp(first, second) == 0 ? first : arena_printf(s->arena, "%s; %s", first, second);
}

const char *sentence_false(struct arena *arena, const struct evaluation *e,
                           const struct ir_expr *x) {
  return explain(&(struct speaker){arena, e}, x, false);
}
