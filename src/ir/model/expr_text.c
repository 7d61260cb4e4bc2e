/* expr_text.c - prints expressions in the notation of C, for messages.
 *
 * Parentheses appear only where precedence needs them. The text is truncated at TEXT_MAX bytes.
 */
#include "ir/ir.h"

#include <stdio.h>
#include <string.h>

#define TEXT_MAX  2000
#define TEXT_LONG 64 /* ir_expr_shown() does not expand macros to more bytes */

struct writer {
  struct arena *arena;
  char *at;
  uint32_t n, capacity;
  bool is_inlined; /* replaces source text: unqualified locals, symbolic constants */
  bool keeps_macros;
  const struct ir_model
      *model; /* for ir_expr_shown(); other texts may identify errors in trail files */
};

static void put(struct writer *w, const char *text) {
  for (; *text && w->n < TEXT_MAX; text++)
    *ARENA_PUSH(w->arena, w) = *text;
}

static void put_expr(struct writer *w, const struct ir_expr *e, int outer);

static bool has_argument(const struct ir_expr *e) {
  return e != NULL && !e->is_form &&
         (e->is_argument || e->kind == IR_SHARED || has_argument(e->a) || has_argument(e->b) ||
          has_argument(ir_third(e)));
}

/* True if its span would not show it. A constant may keep the name of its macro. */
static bool is_misquoted(const struct ir_expr *e) {
  if (e != NULL && e->is_form)
    return e->is_argument;
  e = ir_as_written(e);
  if (e == NULL || e->kind == IR_SHARED || e->kind == IR_MESSAGE)
    return e != NULL;
  for (uint32_t i = 0; e->kind == IR_POLL && i < e->operation->n_values; i++)
    if (is_misquoted(e->operation->value[i]))
      return true;
  const bool is_term =
      e->term != IR_NO_TERM || (e->kind != IR_CONST && !ir_is_operator(e->kind));
  const struct ir_expr *a = e->kind == IR_POLL ? e->operation->channel : e->a;
  const bool is_count = e->kind == IR_LENGTH || e->kind == IR_FREE_SPACE;
  return e->is_argument || (e->is_in_macro && is_term) || (is_count && a->is_in_macro) ||
         is_misquoted(a) || is_misquoted(e->b) || is_misquoted(ir_third(e));
}

/* Prints index k of n, which `flat` combines in row-major order. */
static void put_index(struct writer *w, const struct ir_expr *flat, const uint32_t *extent,
                      uint32_t k, uint32_t n) {
  struct ir_expr part = *flat;
  const bool is_last = k + 1 == n;
  if (n > 1 && flat->kind == IR_CONST)
    part.value =
        is_last ? flat->value % (int32_t)extent[k] : flat->value / (int32_t)extent[n - 1];
  else if (n > 1 && flat->kind == IR_ADD && is_last)
    part = *flat->b;
  else if (n > 1 && flat->kind == IR_ADD)
    part = flat->a->kind == IR_MUL
               ? *flat->a->a
               : (struct ir_expr){.kind = IR_CONST,
                                  .value = flat->a->value / (int32_t)extent[n - 1]};
  if (is_last)
    put_expr(w, &part, -1);
  else
    put_index(w, &part, extent, k, n - 1);
}

/* Prints "a[i].b[j]", without the ":LINE" that tells locals of one name apart. */
static void put_declared(struct writer *w, const struct ir_expr *e) {
  const struct ir_variable *v = e->variable;
  const char *name = e->kind != IR_ELEMENT ? v->name
                     : v->element != NULL  ? v->element
                                           : arena_printf(w->arena, "%s[]", v->name);
  uint32_t n = 0, k = 0;
  for (const char *at = name; *at != '\0'; at++)
    if (*at == '[')
      n++;
  for (const char *at = name; *at != '\0'; at++) {
    if (*at == ':')
      at += strspn(at + 1, "0123456789");
    else
      put(w, (char[]){*at, '\0'});
    if (*at == '[' && at[1] == ']')
      put_index(w, e->a, v->extent, k++, n);
  }
}

static void put_variable(struct writer *w, const struct ir_expr *e) {
  if (w->model != NULL) {
    put_declared(w, e);
    return;
  }
  if (e->variable->owner && !w->is_inlined) {
    put(w, e->variable->owner->name);
    put(w, ".");
  }
  put(w, e->variable->name);
  if (e->kind == IR_ELEMENT) {
    put(w, "[");
    put_expr(w, e->a, -1);
    put(w, "]");
  }
}

static void put_leaf(struct writer *w, const struct ir_expr *e) {
  char number[16];
  switch (e->kind) {
  case IR_CONST:
    snprintf(number, sizeof number, "%d", (int)e->value);
    put(w, number);
    break;
  case IR_AT:
    put(w, e->process->name);
    put(w, ".");
    put(w, e->process->location[e->location].name);
    break;
  case IR_COUNT:
    put(w, "len(");
    put(w, e->channel->name);
    put(w, ")");
    break;
  default:
    put_variable(w, e);
    break;
  }
}

/* The name of the constant that a variable is compared with, or NULL. */
static const char *compared_name(const struct ir_expr *e) {
  const struct ir_expr *a = ir_as_written(e->a);
  if ((e->kind != IR_EQ && e->kind != IR_NE) || e->b->kind != IR_CONST ||
      (a->kind != IR_VARIABLE && a->kind != IR_ELEMENT))
    return NULL;
  const struct ir_type *type = a->variable->type;
  return type->values != NULL && (uint32_t)e->b->value < type->n_values
             ? type->values[e->b->value]
             : NULL;
}

static void put_operands(struct writer *w, const struct ir_expr *e) {
  const struct ir_operator *op = &ir_operators[e->kind];
  if (!e->b) {
    put(w, op->spelling);
    put_expr(w, e->a, op->precedence);
    return;
  }
  put_expr(w, e->a, op->precedence);
  put(w, " ");
  put(w, op->spelling);
  put(w, " ");
  const char *name = w->is_inlined ? compared_name(e) : NULL;
  if (name != NULL)
    put(w, name);
  else
    put_expr(w, e->b, op->precedence + 1);
  if (e->kind == IR_COND) {
    put(w, " : ");
    put_expr(w, e->c, op->precedence + 1);
  }
}

static void put_call(struct writer *w, const char *name, const struct ir_expr *a) {
  put(w, name);
  put(w, "(");
  if (a)
    put_expr(w, a, -1);
  put(w, ")");
}

/* A global channel variable that is never assigned has become the channel's number. */
static void put_channel(struct writer *w, const struct ir_expr *e) {
  if (e->kind == IR_EXCLUSIVE)
    e = e->a;
  if (e->kind == IR_CONST && e->value > 0 && (uint32_t)e->value <= w->model->n_channels)
    put(w, w->model->channel[e->value - 1]->name);
  else
    put_expr(w, e, -1);
}

/* Prints "P[pid]", followed by the sign and the name. */
static void put_remote(struct writer *w, const struct ir_expr *e, char sign, const char *name) {
  put(w, e->process->name);
  if (e->a != NULL) {
    put(w, "[");
    put_expr(w, e->a, -1);
    put(w, "]");
  }
  put(w, arena_printf(w->arena, "%c%s", sign, name));
}

static void put_term(struct writer *w, const struct ir_expr *e) {
  static const char *const test[] = {[IR_TERM_EMPTY] = "empty(",
                                     [IR_TERM_NEMPTY] = "nempty(",
                                     [IR_TERM_FULL] = "full(",
                                     [IR_TERM_NFULL] = "nfull("};
  if (e->term == IR_TERM_LABEL) {
    put_remote(w, ir_term_base(e), '@', e->label);
  } else if (e->term == IR_TERM_LIVE) {
    put(w, "_nr_pr");
  } else {
    put(w, test[e->term]);
    put_channel(w, ir_term_base(e)->a);
    put(w, ")");
  }
}

static void put_message(struct writer *w, const struct ir_expr *e) {
  const struct ir_message *m = e->message;
  if (m->name != NULL) {
    put(w, m->name);
    return;
  }
  put(w, m->field == TS_NONE ? "len(" : arena_printf(w->arena, "field %u in ", m->field + 1));
  put_channel(w, e->a);
  put(w, m->field == TS_NONE ? arena_printf(w->arena, ") > %u", m->position) : "");
}

/* Rebuilds a Promela-only kind. False if only its source text can show it. */
static bool put_promela(struct writer *w, const struct ir_expr *e) {
  static const char *const variable[IR_EXPR_KINDS] = {
      [IR_SELF] = "_pid",          [IR_LIVE] = "_nr_pr",     [IR_LAST] = "_last",
      [IR_PRIORITY] = "_priority", [IR_TIMEOUT] = "timeout", [IR_STUCK] = "timeout",
      [IR_NONPROGRESS] = "np_",    [IR_DROP] = "_"};
  static const char *const function[IR_EXPR_KINDS] = {[IR_MATCH] = "eval",
                                                      [IR_OLD] = "old",
                                                      [IR_ENABLED] = "enabled",
                                                      [IR_PC_VALUE] = "pc_value",
                                                      [IR_PRIORITY] = "get_priority"};
  if (e->kind == IR_CHECKED || e->kind == IR_EXCLUSIVE) {
    put_expr(w, e->a, -1);
  } else if (e->kind == IR_LENGTH || e->kind == IR_FREE_SPACE) {
    put(w, e->kind == IR_LENGTH ? "len(" : "room(");
    put_channel(w, e->a);
    put(w, ")");
  } else if (function[e->kind] != NULL && e->a != NULL) {
    put_call(w, function[e->kind], e->a);
  } else if (variable[e->kind] != NULL) {
    put(w, variable[e->kind]);
  } else if (e->kind == IR_POLL) {
    put_channel(w, e->operation->channel);
    put(w, e->operation->random ? "??[" : "?[");
    for (uint32_t i = 0; i < e->operation->n_values; i++) {
      put(w, i > 0 ? ", " : "");
      put_expr(w, e->operation->value[i], -1);
    }
    put(w, "]");
  } else if (e->kind == IR_MESSAGE) {
    put_message(w, e);
  } else if (e->kind == IR_LOCATED) {
    put_remote(w, e, '@', e->process->location[e->location].name);
  } else if (e->kind == IR_NUMBER) {
    put_remote(w, e, ':', "_pid");
  } else if (e->kind == IR_FOREIGN) {
    put_remote(w, e, ':', "");
    put_expr(w, e->b, -1);
  } else {
    return false;
  }
  return true;
}

/* Prints a Promela-only kind: its source text if there is any, or else a descriptive name. */
static void put_special(struct writer *w, const struct ir_expr *e) {
  static const char *const name[] = {
      [IR_LIVE] = "processes",    [IR_LAST] = "last",         [IR_PC_VALUE] = "place",
      [IR_ENABLED] = "enabled",   [IR_STUCK] = "stuck",       [IR_NONPROGRESS] = "np",
      [IR_ACCEPTED] = "accepted", [IR_PRIORITY] = "priority", [IR_LENGTH] = "len",
      [IR_FREE_SPACE] = "room",   [IR_POLL] = "poll",         [IR_ELSE] = "else",
      [IR_TIMEOUT] = "timeout",   [IR_SELF] = "self",         [IR_DROP] = "_",
      [IR_CHECKED] = "",          [IR_MATCH] = "eval",        [IR_LOCATED] = "at",
      [IR_FOREIGN] = "of",        [IR_NUMBER] = "number",     [IR_ALIVE] = "alive",
      [IR_OLD] = "old",           [IR_MESSAGE] = "message"};
  if (e->span.source)
    put(w, source_squeeze(w->arena, e->span, TEXT_MAX / 4));
  else if (e->kind == IR_CHECKED || e->kind == IR_EXCLUSIVE)
    put_expr(w, e->a, ir_operators[IR_NOT].precedence);
  else if (e->kind == IR_FOREIGN)
    put_expr(w, e->b, ir_operators[IR_NOT].precedence);
  else
    put_call(w, name[e->kind], e->a);
}

/* `outer` is the lowest precedence that needs no parentheses here; -1 allows all. */
static void put_expr(struct writer *w, const struct ir_expr *e, int outer) {
  if (w->n >= TEXT_MAX)
    return;
  if (w->keeps_macros && e->macro != NULL) {
    put(w, e->macro);
    return;
  }
  if (e->is_form) {
    const struct ir_form *form = w->model == NULL ? NULL : ir_form_of(&w->model->forms, e);
    put(w, form != NULL ? form->text : source_squeeze(w->arena, e->span, TEXT_MAX / 4));
    return;
  }
  e = ir_as_written(e);
  if (ir_is_identity(e->kind)) {
    put_expr(w, e->a, outer);
    return;
  }
  if (w->model != NULL && ir_is_unchanged(e)) {
    put(w, "unchanged(");
    const struct ir_expr *first = e;
    while (!first->is_unchanged)
      first = first->a;
    put_expr(w, first->a, -1);
    put(w, first == e ? ")" : ", …)");
    return;
  }
  if (w->model != NULL && e->term != IR_NO_TERM) {
    put_term(w, e);
    return;
  }
  if (ir_is_special(e->kind)) {
    if (w->model == NULL || !is_misquoted(e) || !put_promela(w, e))
      put_special(w, e);
    return;
  }
  if (!ir_is_operator(e->kind)) {
    put_leaf(w, e);
    return;
  }
  bool brackets = ir_operators[e->kind].precedence < outer;
  put(w, brackets ? "(" : "");
  put_operands(w, e);
  put(w, brackets ? ")" : "");
}

static const char *text_of(struct writer w, const struct ir_expr *e) {
  struct arena *arena = w.arena;
  put_expr(&w, e, -1);
  if (w.n >= TEXT_MAX)
    return arena_printf(arena, "%.*s…", (int)w.n, w.at);
  *ARENA_PUSH(arena, &w) = 0;
  return w.at;
}

const char *ir_expr_text(struct arena *arena, const struct ir_expr *e) {
  return text_of((struct writer){.arena = arena, .is_inlined = has_argument(e)}, e);
}

const char *ir_expr_shown(struct arena *arena, const struct ir_model *m,
                          const struct ir_expr *e, uint32_t width) {
  if (!is_misquoted(e))
    return e->span.source != NULL && e->kind != IR_AT ? source_squeeze(arena, e->span, width)
                                                      : ir_expr_text(arena, e);
  struct writer w = {.arena = arena, .is_inlined = true, .model = m};
  const char *text = text_of(w, e);
  w.keeps_macros = true;
  return strlen(text) > TEXT_LONG ? text_of(w, e) : text;
}
