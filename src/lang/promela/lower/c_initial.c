/* c_initial.c - decides when the initial value of a c_state is computed, and what it sees.
 *
 * That of a global is computed once, from the initial values of the model's globals. So is that
 * of a local, unless it may depend on the state: then a fragment computes it for each instance.
 */
#include "lang/promela/lower/embedded.h"

#include "lang/promela/parse/remark.h"

#include <string.h>

void embedded_preset(struct promela_lower *l, const struct ir_view *v) {
  for (uint32_t i = 0; v->variable->initial != NULL && i < v->n; i++) {
    const int value = v->variable->initial[v->first + i];
    if (value == 0)
      continue;
    const char *index = v->is_array ? arena_printf(l->arena, "[%u]", i) : "";
    *ARENA_PUSH(l->arena, &l->ir.embedded->starts) =
        arena_printf(l->arena, "%s%s = %d;\n", v->path, index, value);
  }
}

/* Whether the text uses a function, macro or variable of the model's C. */
static bool names_own(struct promela_lower *l, const char *text) {
  for (struct embedded_word w = {.at = text}; embedded_next_word(&w);) {
    const struct embedded_name *name = embedded_name_of(l, &w);
    if (name->is_declared || name->is_replaced)
      return true;
  }
  return false;
}

/* Whether the initial value of a c_state, or the size of a c_track, may read a variable. */
static bool reads_at_start(struct promela_lower *l) {
  for (uint32_t i = 0; i < l->model->c_globals.n; i++) {
    const struct promela_c_global *part = &l->model->c_globals.at[i];
    const char *text = part->text[part->kind == PROMELA_C_TRACK ? 1 : 2];
    if (text != NULL && (embedded_names_variable(l, text) || names_own(l, text)))
      return true;
  }
  return false;
}

/* Appends the assignment to the effects that start an instance. */
static void initialise_each(struct promela_lower *l, struct ir_c_state *c_state) {
  struct ir_process *p = l->ir.process[c_state->variable->owner->index];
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

/* A function that allocates would give another address each time that a state is built, so an
 * initial value that may call one is computed once. */
static bool is_per_instance(struct promela_lower *l, const struct ir_c_state *c_state) {
  return c_state->variable->owner != NULL &&
         (embedded_names_variable(l, c_state->initial) ||
          (!l->has_c_heap && names_own(l, c_state->initial)));
}

void embedded_initialise(struct promela_lower *l) {
  struct ir_embedded *c = l->ir.embedded;
  if (!reads_at_start(l))
    return;
  for (uint32_t i = 0; i < c->views.n; i++) {
    const struct ir_view *v = c->views.at[i];
    if (v->always_copied && !v->is_opaque && v->variable->owner == NULL &&
        promela_revised(l->model))
      embedded_preset(l, v);
  }
  for (uint32_t k = 0; k < c->c_states.n; k++) {
    struct ir_c_state *c_state = &c->c_states.at[k];
    if (c_state->initial == NULL)
      continue;
    if (strstr(c_state->initial, "++") != NULL || strstr(c_state->initial, "--") != NULL)
      diag_warning(l->diag, c_state->span,
                   "the side effects of this initial value may be lost: move them to a c_code");
    if (is_per_instance(l, c_state) && promela_revised(l->model))
      initialise_each(l, c_state);
  }
}
