/* sentence.c - says in a sentence why a condition is false. See sentence.h.
 *
 * Each part that decides the result gets a clause.
 */
#include "ir/explain/sentence.h"

#include "ir/explain/channel_wait.h"
#include "ir/explain/deciding.h"
#include "ir/explain/reason.h"

#include <string.h>

enum { MAX_CLAUSES = 8 };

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

/* NULL unless the part needs no list of values. */
static const char *short_clause(const struct speaker *s, const struct ir_expr *x, bool result) {
  if (x->kind == IR_ELSE)
    return "else is disabled by another option";
  if ((x->kind == IR_TIMEOUT || x->kind == IR_STUCK) && !result)
    return "timeout is false, since another statement can be executed";
  if (x->kind == IR_CONST)
    return arena_printf(s->arena, "%s is never %s", reason_text(s->arena, s->e, x),
                        result ? "false" : "true");
  const char *text = channel_clause(s, x, result);
  return text != NULL ? text : variable_clause(s, x);
}

/* The values of a `let` begin with its result. */
static const char *clause(const struct speaker *s, const struct deciding_part *part) {
  const struct ir_expr *x = part->x;
  const char *text = x->is_form ? NULL : short_clause(s, x, part->result);
  if (text != NULL)
    return text;
  const char *values = reason_values(s->arena, s->e, x, "is");
  if (reason_is_call(s->e, x) && x->kind != IR_CONST)
    return values;
  return arena_printf(s->arena, "%s%s%s", reason_part(s->arena, s->e, part),
                      *values == '\0' ? "" : ": ", values);
}

const char *sentence_false(struct arena *arena, const struct evaluation *e,
                           const struct ir_expr *x) {
  const struct speaker s = {arena, e};
  if (x->is_form)
    return clause(&s, &(struct deciding_part){.x = x});
  const struct deciding parts = deciding_parts(arena, e, x, false, true);
  const char *text = NULL, *last = "";
  for (uint32_t i = 0; i < parts.n && i < MAX_CLAUSES; i++) {
    const char *next = clause(&s, &parts.at[i]);
    if (strcmp(next, last) != 0)
      text = text == NULL ? next : arena_printf(arena, "%s; %s", text, next);
    last = next;
  }
  return parts.n <= MAX_CLAUSES
             ? text
             : arena_printf(arena, "%s; and %u more", text, parts.n - MAX_CLAUSES);
}
