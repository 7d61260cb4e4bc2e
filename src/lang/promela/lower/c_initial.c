/* c_initial.c - decides when the initial value of a c_state is computed, and what it sees.
 *
 * That of a global is computed once, from the initial values of the model's globals, which it
 * may change. That of a local is a c_code that runs as each instance starts, after the initial
 * values of its Promela variables.
 */
#include "lang/promela/lower/embedded.h"

#include "lang/promela/parse/remark.h"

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

/* Appends the assignment to the effects that start the instances of its process. */
static void add_start(struct promela_lower *l, struct ir_c_state *c_state,
                      struct lower_effects *starts) {
  struct ir_fragment *fragment =
      lower_fragment(l, c_state->initial, NULL, c_state->span, false);
  fragment->process = c_state->variable->owner;
  fragment->is_start = c_state->is_per_instance = true;
  *ARENA_PUSH(l->arena, starts) =
      (struct ir_effect){.kind = IR_C_CODE, .span = c_state->span, .fragment = fragment};
}

static void initialise_locals(struct promela_lower *l, struct ir_process *p) {
  const struct ir_embedded *c = l->ir.embedded;
  struct lower_effects starts = {NULL, 0, 0};
  for (uint32_t i = 0; i < p->n_starts; i++)
    *ARENA_PUSH(l->arena, &starts) = p->start[i];
  for (uint32_t k = 0; k < c->c_states.n; k++)
    if (c->c_states.at[k].variable->owner == p && c->c_states.at[k].initial != NULL)
      add_start(l, &c->c_states.at[k], &starts);
  p->start = starts.at;
  p->n_starts = starts.n;
}

/* Whether the initial values of c_state and the sizes of c_track consist of literals. */
static bool are_literal(const struct promela_lower *l) {
  for (uint32_t i = 0; i < l->model->c_globals.n; i++) {
    const struct promela_c_global *part = &l->model->c_globals.at[i];
    const char *text = part->text[part->kind == PROMELA_C_TRACK ? 1 : 2];
    if (text != NULL && embedded_has_name(text))
      return false;
  }
  return true;
}

/* Whether a "Hidden" c_state with an initial value declares a hidden global again. */
static bool sets_hidden_global(struct promela_lower *l) {
  for (uint32_t i = 0; i < l->model->c_globals.n; i++) {
    const struct promela_c_global *part = &l->model->c_globals.at[i];
    if (!embedded_is_hidden_state(part) || part->text[2] == NULL)
      continue;
    const struct promela_variable *global =
        embedded_name(l, embedded_declared_name(l->arena, part->text[0]))->global;
    if (global != NULL && l->is_in_c[global->index])
      return true;
  }
  return false;
}

/* Before IR_REVISION_3 all values were computed once and saw no variables, which makes no
 * difference to literals. */
void embedded_initialise(struct promela_lower *l) {
  const struct ir_embedded *c = l->ir.embedded;
  const bool is_literal = are_literal(l);
  const bool is_revised = promela_record_revision(l->model, IR_REVISION_3, !is_literal);
  if (!is_literal && !is_revised)
    return;
  const bool shares_globals = !is_literal || sets_hidden_global(l);
  for (uint32_t i = 0; shares_globals && i < c->views.n; i++) {
    struct ir_view *v = c->views.at[i];
    if (v->always_copied && !v->is_opaque && v->variable->owner == NULL) {
      embedded_preset(l, v);
      v->declared = v->variable->type->is_channel ? NULL : v->variable->initial;
    }
  }
  for (uint32_t i = 0; i < l->ir.n_processes; i++)
    initialise_locals(l, l->ir.process[i]);
}
