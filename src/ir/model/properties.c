/* properties.c - adds invariants, measures, atoms, acceptance claims and variables to a model.
 * Lists live in the model's arena. */
#include "ir/ir.h"

#include <string.h>
#include <xxhash.h>

#define SHOWN_WIDTH 200u /* bytes of a text that are shown */

static const char *text_of(const struct ir_model *m, const struct source *source) {
  return source_squeeze(m->arena, (struct span){source, 0, source->length}, SHOWN_WIDTH);
}

/* Makes room for item n of a list. `*capacity` is 0 if the list was made elsewhere. */
static void *with_room(struct ir_model *m, void *list, uint32_t n, uint32_t *capacity,
                       size_t size) {
  if (n < *capacity)
    return list;
  *capacity = 2 * n + 1;
  void *all = arena_array(m->arena, *capacity, size);
  return n == 0 ? all : memcpy(all, list, n * size);
}

void ir_add_invariant(struct ir_model *m, const struct source *source,
                      struct ir_expr *condition) {
  m->property =
      with_room(m, m->property, m->n_properties, &m->property_capacity, sizeof *m->property);
  m->property[m->n_properties++] = (struct ir_property){
      .span = {source, 0, source->length}, .text = text_of(m, source), .condition = condition};
  m->hash = XXH3_64bits_withSeed(source->text, source->length, m->hash);
}

uint32_t ir_add_atom(struct ir_model *m, const char *text, struct span span,
                     struct ir_expr *condition) {
  *ARENA_PUSH(m->arena, &m->atoms) =
      (struct ir_property){.span = span, .text = text, .condition = condition};
  return m->atoms.n - 1;
}

bool ir_has_step_atoms(const struct ir_model *m) {
  for (uint32_t i = 0; i < m->atoms.n; i++)
    if (m->atoms.at[i].is_of_steps)
      return true;
  return false;
}

/* The claim has one state and two self-loops. The first is taken if the condition holds, and
 * carries the acceptance mark; the second is taken otherwise. */
void ir_add_acceptance(struct ir_model *m, const char *description, struct span span,
                       struct ir_expr *condition) {
  static const struct claim_cube cube[] = {{1, 0}, {0, 1}};
  static const struct claim_edge edge[] = {{0, 0, 1, &cube[0], 1, 0, 0},
                                           {0, 0, 0, &cube[1], 1, 0, 0}};
  static const uint32_t first[] = {0, 2};
  const uint32_t atom = ir_add_atom(m, "accept", span, condition);
  *ARENA_PUSH(m->arena, &m->claims) = (struct claim){.kind = CLAIM_ACCEPTANCE,
                                                     .name = "acceptance",
                                                     .description = description,
                                                     .n_states = 1,
                                                     .n_marks = 1,
                                                     .edge = edge,
                                                     .first = first,
                                                     .first_atom = atom,
                                                     .n_atoms = 1,
                                                     .stutter_invariant = true,
                                                     .has_cycles = true};
}

void ir_add_measure(struct ir_model *m, const struct source *source, struct ir_expr *value) {
  m->measure =
      with_room(m, m->measure, m->n_measures, &m->measure_capacity, sizeof *m->measure);
  m->measure[m->n_measures++] = (struct ir_measure){.text = text_of(m, source), .value = value};
}

void ir_add_variable(struct ir_model *m, struct ir_variable *x, struct ir_process *process) {
  struct ir_variable ***list = process != NULL ? &process->variable : &m->global;
  uint32_t *n = process != NULL ? &process->n_variables : &m->n_globals;
  struct ir_variable **all = ARENA_ARRAY(m->arena, *n + (size_t)1, struct ir_variable *);
  for (uint32_t i = 0; i < *n; i++)
    all[i] = (*list)[i];
  all[(*n)++] = x;
  *list = all;
  x->owner = process;
}
