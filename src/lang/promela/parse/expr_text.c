/* expr_text.c - an expression in Promela's syntax. See expr_text.h.
 *
 * An operand keeps the parentheses that it was written with, so no precedences are needed.
 */
#include "lang/promela/parse/expr_text.h"

/* The arguments of a `let` are shared, so a text could be exponentially longer than its tree.
 */
enum { MAX_UNROLLED = 400 };

struct writer {
  struct arena *arena;
  char *at;
  uint32_t n, capacity;
};

/* The operator, function or predefined name of each kind that ir/operators.def lacks. */
static const char *const words[] = {[PROMELA_PID_VALUE] = "_pid",
                                    [PROMELA_NR_PR] = "_nr_pr",
                                    [PROMELA_LAST] = "_last",
                                    [PROMELA_PRIORITY] = "_priority",
                                    [PROMELA_SCRATCH] = "_",
                                    [PROMELA_LEN] = "len",
                                    [PROMELA_EMPTY] = "empty",
                                    [PROMELA_NEMPTY] = "nempty",
                                    [PROMELA_FULL] = "full",
                                    [PROMELA_NFULL] = "nfull",
                                    [PROMELA_ENABLED] = "enabled",
                                    [PROMELA_PC_VALUE] = "pc_value",
                                    [PROMELA_GET_PRIORITY] = "get_priority",
                                    [PROMELA_TIMEOUT] = "timeout",
                                    [PROMELA_NP] = "np_",
                                    [PROMELA_EVAL] = "eval",
                                    [PROMELA_OLD] = "old",
                                    [PROMELA_IMPLIES] = "->",
                                    [PROMELA_EQUIVALENT] = "<->"};

static void put(struct writer *w, const char *text) {
  for (; text != NULL && *text != '\0'; text++)
    *ARENA_PUSH(w->arena, w) = (unsigned char)*text < ' ' ? ' ' : *text;
}

static void put_expr(struct writer *, const struct promela_expr *);

static void put_between(struct writer *w, const char *open, const struct promela_expr *e,
                        const char *close) {
  if (e == NULL)
    return;
  put(w, open);
  put_expr(w, e);
  put(w, close);
}

static void put_operand(struct writer *w, const struct promela_expr *e) {
  const bool is_operand = e->is_bound && e->b == NULL && e->variable != NULL;
  const bool has_brackets =
      e->parenthesised && e->height > 1 && e->kind != PROMELA_COND && !is_operand;
  put_between(w, has_brackets ? "(" : "", e, has_brackets ? ")" : "");
}

static void put_operator(struct writer *w, const struct promela_expr *e) {
  const char *sign = ir_operators[promela_operator(e)].spelling;
  const char *space = e->b != NULL ? " " : "";
  if (e->b != NULL)
    put_operand(w, e->a);
  put(w, space);
  put(w, sign != NULL ? sign : words[e->kind]);
  put(w, space);
  if (e->b != NULL || sign != NULL)
    put_operand(w, e->b != NULL ? e->b : e->a);
  else
    put_between(w, "(", e->a, ")");
}

static void put_expr(struct writer *w, const struct promela_expr *e) {
  const struct promela_form *form = e->form;
  while (form != NULL && form->kind == IR_COPY)
    form = form->inner;
  if (form == NULL && e->kind == PROMELA_MESSAGE) {
    put(w, e->text != NULL ? e->text : "…");
    return;
  }
  if (form != NULL || (e->is_unrolled && w->n > MAX_UNROLLED)) {
    put(w, form != NULL ? form->text : "…");
    return;
  }
  switch (e->kind) {
  case PROMELA_CONST:
    put(w, e->symbol != NULL ? e->symbol->name : arena_printf(w->arena, "%d", (int)e->value));
    break;
  case PROMELA_VARIABLE:
  case PROMELA_FIELD:
    put_between(w, "", e->b, ".");
    put(w, e->variable != NULL ? e->variable->name : e->text);
    put_between(w, "[", e->a, "]");
    for (uint32_t i = 0; i < e->arguments.n; i++)
      put_between(w, "[", e->arguments.at[i], "]");
    break;
  case PROMELA_COND:
    put_between(w, "(", e->a, " -> ");
    put_between(w, "", e->b, " : ");
    put_between(w, "", e->c, ")");
    break;
  case PROMELA_POLL:
    put_between(w, "", e->a, e->random ? "?\?[" : "?[");
    for (uint32_t i = 0; i < e->arguments.n; i++)
      put_between(w, i > 0 ? "," : "", e->arguments.at[i], "");
    put(w, "]");
    break;
  case PROMELA_REMOTE_LABEL:
  case PROMELA_REMOTE_VAR:
    put(w, e->proctype->name);
    put_between(w, "[", e->a, "]");
    put(w, e->kind == PROMELA_REMOTE_LABEL ? arena_printf(w->arena, "@%s", e->text) : "");
    put_between(w, ":", e->b, "");
    break;
  case PROMELA_UNCHANGED:
    for (uint32_t i = 0; i < e->arguments.n; i++)
      put_between(w, i > 0 ? ", " : "unchanged(", e->arguments.at[i], "");
    put(w, ")");
    break;
  case PROMELA_C_EXPR:
    put(w, arena_printf(w->arena, "c_expr { %s }", e->text));
    break;
  default:
    put_operator(w, e);
    break;
  }
}

const char *promela_expr_text(struct arena *arena, const struct promela_expr *e) {
  struct writer w = {.arena = arena};
  put_expr(&w, e);
  *ARENA_PUSH(arena, &w) = '\0';
  return w.at;
}
