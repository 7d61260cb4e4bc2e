/* c_initial.c - decides when the initial value of a c_state is computed, and what it sees.
 *
 * That of a global is computed once, from the initial values of the model's globals. A fragment
 * computes that of a local for each instance, if it may depend on the state. A search starts
 * the same instance many times, so this requires that it has no side effects.
 */
#include "lang/promela/lower/embedded.h"

#include "lang/promela/parse/remark.h"

#include <string.h>

/* Global channels are numbered from 1. */
static int initial_element(const struct promela_lower *l, const struct ir_variable *x,
                           uint32_t k) {
  for (uint32_t i = 0; i < l->channels.n && l->channels.at[i]->owner == NULL; i++)
    if (l->channels.at[i]->handle == x && l->channels.at[i]->handle_element == k)
      return (int)i + 1;
  return x->initial != NULL ? x->initial[k] : 0;
}

void embedded_preset(struct promela_lower *l, const struct ir_view *v) {
  for (uint32_t i = 0; i < v->n; i++) {
    const int value = initial_element(l, v->variable, v->first + i);
    if (value == 0)
      continue;
    const char *index = v->is_array ? arena_printf(l->arena, "[%u]", i) : "";
    *ARENA_PUSH(l->arena, &l->ir.embedded->starts) =
        arena_printf(l->arena, "%s%s = %d;\n", v->path, index, value);
  }
}

/* Whether the text names a variable of the model, or anything that its C declares. */
static bool may_read(struct promela_lower *l, const char *text) {
  for (struct embedded_word w = {.at = text}; embedded_next_word(&w);) {
    const struct embedded_name *name = embedded_name_of(l, &w);
    if (name->is_declared || name->is_replaced)
      return true;
  }
  return embedded_names_variable(l, text);
}

/* Whether the text assigns, calls a function or uses a macro of the model's C. */
static bool may_write(struct promela_lower *l, const char *text) {
  for (struct embedded_word w = {.at = text}; embedded_next_word(&w);)
    if ((*w.next == '(' && !embedded_is_word(&w, "sizeof")) ||
        embedded_name_of(l, &w)->is_replaced)
      return true;
  for (const char *at = text; *(at = embedded_skip(at)) != '\0'; at++) {
    if ((*at == ')' || *at == ']') && *embedded_skip(at + 1) == '(')
      return true; /* a call through a pointer, or a cast that looks like one */
    if (strchr("=!<>", *at) != NULL && at[1] == '=' && (at == text || at[-1] != *at))
      at++; /* a comparison */
    else if (*at == '=' || (strchr("+-", *at) != NULL && at[1] == *at))
      return true;
  }
  return false;
}

/* Whether the initial value of a c_state, or the size of a c_track, may read a variable. */
static bool reads_at_start(struct promela_lower *l) {
  for (uint32_t i = 0; i < l->model->c_globals.n; i++) {
    const struct promela_c_global *part = &l->model->c_globals.at[i];
    const char *text = part->text[part->kind == PROMELA_C_TRACK ? 1 : 2];
    if (text != NULL && may_read(l, text))
      return true;
  }
  return false;
}

/* Appends the assignment to the effects that start an instance. */
static void initialise_each(struct promela_lower *l, struct ir_process *p,
                            struct ir_c_state *c_state) {
  const char *text = arena_printf(l->arena, "%s = %s;", c_state->view->path, c_state->initial);
  struct ir_fragment *fragment = lower_fragment(l, text, NULL, c_state->span, false);
  fragment->process = p;
  fragment->initialised = c_state->view;
  struct lower_effects starts = {NULL, 0, 0};
  for (uint32_t i = 0; i < p->n_starts; i++)
    *ARENA_PUSH(l->arena, &starts) = p->start[i];
  *ARENA_PUSH(l->arena, &starts) =
      (struct ir_effect){.kind = IR_C_CODE, .span = c_state->span, .fragment = fragment};
  p->start = starts.at;
  p->n_starts = starts.n;
  c_state->initial = NULL;
}

/* One initial value may read another, so a side effect in any has them all computed once. */
static void initialise_locals(struct promela_lower *l, struct ir_process *p) {
  const struct ir_embedded *c = l->ir.embedded;
  for (uint32_t k = 0; k < c->c_states.n; k++) {
    const struct ir_c_state *s = &c->c_states.at[k];
    if (s->variable->owner == p && s->initial != NULL && may_write(l, s->initial)) {
      diag_warning(l->diag, s->span,
                   "this may have side effects, so the initial values of c_state in '%s' are "
                   "computed once, before any process exists, and not for each instance",
                   p->name);
      diag_hint(l->diag, "assign it in a c_code at the start of the process");
      return;
    }
  }
  for (uint32_t k = 0; k < c->c_states.n; k++) {
    struct ir_c_state *s = &c->c_states.at[k];
    if (s->variable->owner == p && s->initial != NULL && may_read(l, s->initial) &&
        promela_revised(l->model))
      initialise_each(l, p, s);
  }
}

void embedded_initialise(struct promela_lower *l) {
  const struct ir_embedded *c = l->ir.embedded;
  const bool reads = reads_at_start(l);
  for (uint32_t i = 0; reads && i < c->views.n; i++) {
    const struct ir_view *v = c->views.at[i];
    if (v->always_copied && !v->is_opaque && v->variable->owner == NULL &&
        promela_revised(l->model))
      embedded_preset(l, v);
  }
  for (uint32_t i = 0; i < l->ir.n_processes; i++)
    initialise_locals(l, l->ir.process[i]);
}
