/* variable_uses.c - finds the users and readers of each variable.
 *
 * A variable is *private* to a template if nothing else uses it. Dead variable reduction may
 * reset only variables that are private or never read.
 *
 * A variable is private to no template if it occurs in a remote reference, a property, a claim
 * or a measure, or if it is a channel's handle. A variable that is only assigned or received
 * into is never read.
 */
#include "ir/model/variable_uses.h"

#include "ir/model/visit.h"

#include "ts/ts.h"

/* Constants are not in the vector, nor are the locals of a property automaton or of a template
 * that never has a process. */
bool uses_in_vector(const struct ir_model *m, const struct ir_variable *v) {
  return !v->is_const && v->length > 0 &&
         (v->owner == NULL ||
          (!v->owner->is_property && (!m->has_instances || v->owner->n_instances > 0)));
}

/* Records one use. `foreign` means a remote reference, which always counts as a read. */
static void note_use(struct variable_uses *n, const struct ir_variable *v, bool foreign,
                     bool reads) {
  if (!uses_in_vector(n->model, v))
    return;
  uint32_t *user = &n->user[v->variable];
  bool own = n->process != NULL && !foreign && (v->owner == NULL || v->owner == n->process);
  if (!own || (*user != USES_NONE && *user != n->process->index + 1))
    *user = USES_MANY;
  else
    *user = n->process->index + 1;
  n->read[v->variable] |= reads || foreign || n->process == NULL;
}

static void note_operation(struct variable_uses *n, const struct ir_operation *o);

/* It may note too much. */
static void note_node(void *uses, struct ir_expr *e) {
  const bool is_foreign = e->kind == IR_FOREIGN;
  if (is_foreign || e->kind == IR_VARIABLE || e->kind == IR_ELEMENT)
    note_use(uses, (is_foreign ? e->b : e)->variable, is_foreign, true);
}

static void note_expr(struct variable_uses *n, const struct ir_expr *e, bool foreign) {
  if (ir_is_vast(e))
    ir_visit_expr(e, &(struct ir_visitor){note_node, n});
  if (e == NULL || ir_is_vast(e))
    return;
  if (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT)
    note_use(n, e->variable, foreign, true);
  if (ir_polled(e) != NULL)
    note_operation(n, ir_polled(e));
  note_expr(n, e->a, false);
  note_expr(n, e->b, e->kind == IR_FOREIGN);
  note_expr(n, ir_third(e), false);
}

/* Records the target of an assignment or receive: the variable is used, but only its index is
 * read. */
static void note_target(struct variable_uses *n, const struct ir_expr *e) {
  if (e == NULL || (e->kind != IR_VARIABLE && e->kind != IR_ELEMENT)) {
    note_expr(n, e, false);
    return;
  }
  note_use(n, e->variable, false, false);
  note_expr(n, e->a, false);
}

static void note_values(struct variable_uses *n, bool is_send, struct ir_expr *const *value,
                        uint32_t count) {
  for (uint32_t i = 0; i < count; i++)
    if (is_send)
      note_expr(n, value[i], false);
    else
      note_target(n, value[i]);
}

static void note_operation(struct variable_uses *n, const struct ir_operation *o) {
  note_expr(n, o->channel, false);
  note_values(n, o->is_send, o->value, o->n_values);
}

static void note_effects(struct variable_uses *n, const struct ir_effect *effect,
                         uint32_t count) {
  for (uint32_t i = 0; i < count; i++) {
    note_target(n, effect[i].target);
    note_expr(n, effect[i].value, false);
    for (uint32_t k = 0; k < effect[i].n_arguments; k++)
      note_expr(n, effect[i].argument[k], false);
  }
}

static void note_edge(struct variable_uses *n, const struct ir_edge *e) {
  note_expr(n, e->guard, false);
  note_values(n, e->sync == IR_SEND, e->value, e->n_values);
  if (e->operation != NULL)
    note_operation(n, e->operation);
  note_effects(n, e->effect, e->n_effects);
}

/* Records the uses outside edges, which make a variable shared. */
static void note_observers(struct variable_uses *n, const struct ir_model *m) {
  n->process = NULL;
  for (uint32_t i = 0; i < m->n_properties; i++)
    note_expr(n, m->property[i].condition, false);
  for (uint32_t i = 0; i < m->atoms.n; i++)
    note_expr(n, m->atoms.at[i].condition, false);
  for (uint32_t i = 0; i < m->n_measures; i++)
    note_expr(n, m->measure[i].value, false);
  for (uint32_t i = 0; i < m->changes.n; i++)
    note_effects(n, m->changes.at[i].effect, m->changes.at[i].n_effects);
  for (uint32_t i = 0; m->trace != NULL && i < m->trace->n_edges; i++)
    for (uint32_t k = 0; k < m->trace->edge[i].n_values; k++)
      note_expr(n, m->trace->edge[i].value[k], false);
  for (uint32_t i = 0; i < m->n_processes; i++)
    note_expr(n, m->process[i]->provided, false);
  for (uint32_t i = 0; i < m->exclusives.claim.n; i++)
    note_expr(n, m->exclusives.claim.at[i].channel, false);
  for (uint32_t i = 0; i < m->n_channels; i++) /* a handle must keep the channel's number */
    if (m->channel[i]->handle != NULL)
      note_use(n, m->channel[i]->handle, true, true);
}

static void note_process(struct variable_uses *n, const struct ir_process *p) {
  n->process = p->is_property ? NULL : p;
  for (uint32_t k = 0; k < p->n_edges; k++)
    note_edge(n, &p->edge[k]);
  note_effects(n, p->start, p->n_starts);
}

void uses_find(struct variable_uses *n, const struct ir_model *m,
               const struct ts_shape *shape) {
  *n = (struct variable_uses){
      .model = m,
      .user = ARENA_ARRAY(m->arena, shape->n_variables + (size_t)1, uint32_t),
      .read = ARENA_ARRAY(m->arena, shape->n_variables + (size_t)1, bool)};
  note_observers(n, m);
  for (uint32_t i = 0; i < m->n_processes; i++)
    note_process(n, m->process[i]);
}
