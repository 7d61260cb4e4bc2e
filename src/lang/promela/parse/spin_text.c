/* spin_text.c - see spin_text.h.
 *
 * Spin expands macros and inlines, and puts each operation in parentheses. Its verifier shows
 * the C to which the expression was translated, so constants are numbers there and the channel
 * tests are calls. Where that C depends on the rest of the model, the simplest form is printed.
 */
#include "lang/promela/parse/spin_text.h"

struct writer {
  struct arena *arena;
  bool is_verifier;
  char *at;
  uint32_t n, capacity;
};

/* In a pattern, $a, $b and $c stand for the operands, and $o for the operator. */
static const struct {
  const char *simulator, *verifier; /* the latter is NULL if they are equal */
} patterns[] = {[PROMELA_COND] = {"( ($a) -> ($b) : ($c) )", "( ($a) ? ($b) : ($c) )"},
                [PROMELA_NOT] = {"$o($a)", " $o($a)"},
                [PROMELA_NEG] = {"$o($a)", " $o($a)"},
                [PROMELA_CPL] = {"$o($a)", " $o($a)"},
                [PROMELA_PID_VALUE] = {"_pid", NULL},
                [PROMELA_NR_PR] = {"_nr_pr", NULL},
                [PROMELA_LAST] = {"_last", NULL},
                [PROMELA_PRIORITY] = {"_priority", NULL},
                [PROMELA_SCRATCH] = {"_", NULL},
                [PROMELA_LEN] = {"len($a)", "q_len($a)"},
                [PROMELA_EMPTY] = {"empty($a)", "(q_len($a)==0)"},
                [PROMELA_NEMPTY] = {"nempty($a)", "(q_len($a)>0)"},
                [PROMELA_FULL] = {"full($a)", "q_full($a)"},
                [PROMELA_NFULL] = {"nfull($a)", "(!q_full($a))"},
                [PROMELA_ENABLED] = {"enabled($a)", "enabled(II, $a)"},
                [PROMELA_PC_VALUE] = {"pc_value($a)", "((P0 *) Pptr($a+BASE))->_p"},
                [PROMELA_GET_PRIORITY] = {"get_priority($a)", NULL},
                [PROMELA_TIMEOUT] = {"timeout", "((trpt->tau)&1)"},
                [PROMELA_NP] = {"np_", "(!(trpt->o_pm&4))"},
                [PROMELA_EVAL] = {"eval($a)", "$a"},
                [PROMELA_EQUIVALENT] = {NULL, NULL}}; /* the last kind */

static void put(struct writer *w, const char *text) {
  for (; *text != '\0'; text++)
    *ARENA_PUSH(w->arena, w) = (unsigned char)*text < ' ' ? ' ' : *text;
}

static void put_expr(struct writer *, const struct promela_expr *);

static void put_pattern(struct writer *w, const char *pattern, const struct promela_expr *e) {
  for (const char *at = pattern; *at != '\0'; at++) {
    if (*at != '$')
      *ARENA_PUSH(w->arena, w) = *at;
    else if (*++at == 'o')
      put(w, ir_operators[promela_operator(e)].spelling);
    else
      put_expr(w, *at == 'a' ? e->a : *at == 'b' ? e->b : e->c);
  }
}

static bool is_compared(const struct promela_expr *argument) {
  return argument->kind == PROMELA_CONST || argument->kind == PROMELA_EVAL;
}

static void put_poll(struct writer *w, const struct promela_expr *e) {
  put_pattern(w, e->random ? "$a?\?[" : "$a?[", e);
  for (uint32_t i = 0; i < e->arguments.n; i++) {
    put(w, i > 0 ? "," : "");
    put_expr(w, e->arguments.at[i]);
  }
  put(w, "]");
}

static void put_poll_in_c(struct writer *w, const struct promela_expr *e) {
  put_pattern(w, e->random ? "Q_has($a" : "(q_len($a) > 0", e);
  for (uint32_t i = 0; i < e->arguments.n; i++) {
    const struct promela_expr *argument = e->arguments.at[i];
    if (!is_compared(argument)) {
      put(w, e->random ? ", 0, 0" : "");
      continue;
    }
    put_pattern(w, e->random ? ", 1, " : " \t\t&& qrecv($a", e);
    put(w, e->random ? "" : arena_printf(w->arena, ", 0, %u, 0) == ", i));
    put_expr(w, argument);
  }
  put(w, ")");
}

static void put_remote(struct writer *w, const struct promela_expr *e) {
  const bool is_label = e->kind == PROMELA_REMOTE_LABEL;
  put(w, is_label ? "(" : "");
  put(w, e->proctype->name);
  put_pattern(w, e->a != NULL ? "[$a]." : ".", e);
  if (is_label)
    put(w, arena_printf(w->arena, "_p==%s)", e->label->name));
  else
    put_expr(w, e->b);
}

static void put_expr(struct writer *w, const struct promela_expr *e) {
  const char *pattern = patterns[e->kind].simulator;
  if (e->kind == PROMELA_MESSAGE || e->kind == PROMELA_OVER ||
      (e->shared != NULL && e->shared->size > IR_VAST)) {
    put(w, "...");
    return;
  }
  if (w->is_verifier && patterns[e->kind].verifier != NULL)
    pattern = patterns[e->kind].verifier;
  switch (e->kind) {
  case PROMELA_CONST:
    put(w, e->symbol != NULL && !w->is_verifier ? e->symbol->name
                                                : arena_printf(w->arena, "%d", (int)e->value));
    break;
  case PROMELA_VARIABLE:
  case PROMELA_FIELD:
    put_pattern(w, e->b != NULL ? "$b." : "", e);
    put(w, e->variable->name);
    put_pattern(w, e->a != NULL ? "[$a]" : "", e);
    break;
  case PROMELA_POLL:
    (w->is_verifier ? put_poll_in_c : put_poll)(w, e);
    break;
  case PROMELA_REMOTE_LABEL:
  case PROMELA_REMOTE_VAR:
    put_remote(w, e);
    break;
  case PROMELA_RUN:
    put(w, arena_printf(w->arena, "run %s()", e->proctype->name));
    break;
  case PROMELA_C_EXPR:
    put(w, arena_printf(w->arena, "(%s)", e->text));
    break;
  default:
    put_pattern(w, pattern != NULL ? pattern : "($a$o$b)", e);
    break;
  }
}

const char *promela_spin_text(struct arena *arena, const struct promela_expr *e,
                              bool is_verifier) {
  struct writer w = {.arena = arena, .is_verifier = is_verifier};
  put_expr(&w, e);
  *ARENA_PUSH(arena, &w) = '\0';
  return w.at;
}
