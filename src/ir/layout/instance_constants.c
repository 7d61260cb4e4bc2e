/* instance_constants.c - the values that are constant for the lifetime of an instance.
 *
 * These are its process number and the local scalars that are never written after its creation,
 * typically channels and array indices passed as parameters. Their values follow from the
 * arguments of `run` (process_slots.c) and from the template's start effects.
 *
 * Reductions need this to see that two processes of one proctype use different channels or
 * elements, and so are independent.
 */
#include "ir/model/static_value.h"

#include "ir/embedded.h"

struct instance_constants {
  const struct ir_model *model;
  bool **written;           /* by template and variable: written after creation */
  struct ir_value ***value; /* by process slot and instance; NULL: not yet computed */
};

/* The context of leaf(): the evaluating instance. */
struct scope {
  const struct ir_process *process;
  const struct ir_value *value; /* by variable of `process` */
  uint32_t number;
};

/* The index of v among the variables of p, or p->n_variables if it is none of them. */
static uint32_t index_of(const struct ir_process *p, const struct ir_variable *v) {
  const uint32_t i = v->position;
  return i < p->n_variables && p->variable[i] == v ? i : p->n_variables;
}

static void note_write(struct instance_constants *b, const struct ir_expr *target) {
  if (target != NULL && target->kind == IR_FOREIGN)
    target = target->b;
  if (target == NULL || (target->kind != IR_VARIABLE && target->kind != IR_ELEMENT) ||
      target->variable->owner == NULL)
    return;
  const struct ir_process *p = target->variable->owner;
  uint32_t i = index_of(p, target->variable);
  if (i < p->n_variables)
    b->written[p->index][i] = true;
}

/* Embedded C may write any variable that it names (its views). */
static void note_fragment(struct instance_constants *b, const struct ir_fragment *fragment) {
  for (uint32_t i = 0; i < fragment->n_views; i++) {
    struct ir_expr target = {.kind = IR_VARIABLE, .variable = fragment->view[i]->variable};
    note_write(b, &target);
  }
}

static void note_edge(struct instance_constants *b, const struct ir_edge *e) {
  for (uint32_t i = 0; i < e->n_effects; i++) {
    note_write(b, e->effect[i].target);
    if (e->effect[i].kind == IR_C_CODE)
      note_fragment(b, e->effect[i].fragment);
  }
  for (uint32_t i = 0; e->sync == IR_RECEIVE && i < e->n_values; i++)
    note_write(b, e->value[i]);
  if (e->operation == NULL || e->operation->is_send)
    return;
  for (uint32_t i = 0; i < e->operation->n_values; i++)
    note_write(b, e->operation->value[i]);
}

/* Finds the locals that are written after creation. The values are computed on demand. */
struct instance_constants *instance_constants(const struct ir_model *m) {
  struct instance_constants *b = ARENA_NEW(m->arena, struct instance_constants);
  b->model = m;
  b->written = ARENA_ARRAY(m->arena, m->n_processes, bool *);
  b->value = ARENA_ARRAY(m->arena, m->n_slots, struct ir_value **);
  for (uint32_t p = 0; p < m->n_processes; p++)
    b->written[p] = ARENA_ARRAY(m->arena, m->process[p]->n_variables, bool);
  for (uint32_t i = 0; i < m->n_slots; i++)
    b->value[i] = ARENA_ARRAY(m->arena, m->slot[i].n_instances, struct ir_value *);
  for (uint32_t p = 0; p < m->n_processes; p++) {
    for (uint32_t i = 0; i < m->process[p]->n_edges; i++)
      note_edge(b, &m->process[p]->edge[i]);
    for (uint32_t i = 0; i < m->process[p]->n_starts; i++)
      if (m->process[p]->start[i].kind == IR_C_CODE)
        note_fragment(b, m->process[p]->start[i].fragment);
  }
  return b;
}

static struct ir_value leaf(const void *context, const struct ir_expr *e) {
  const struct scope *a = context;
  if (a->process == NULL)
    return ir_unknown;
  if (e->kind == IR_SELF)
    return value_known((int32_t)a->number);
  if (e->kind != IR_VARIABLE || e->variable->owner != a->process)
    return ir_unknown;
  uint32_t i = index_of(a->process, e->variable);
  return i < a->process->n_variables ? a->value[i] : ir_unknown;
}

/* The numbers of p's own channels depend on which processes are live, so their handles are
 * unknown. */
static void forget_handles(const struct ir_model *m, const struct ir_process *p,
                           struct ir_value *value) {
  for (uint32_t c = 0; c < m->n_channels; c++) {
    const struct ir_channel *channel = m->channel[c];
    uint32_t i =
        channel->owner == p && channel->handle ? index_of(p, channel->handle) : p->n_variables;
    if (i < p->n_variables)
      value[i] = ir_unknown;
  }
}

static void set_initial_values(const struct ir_instance *instance, struct ir_value *value) {
  const struct ir_process *p = instance->process;
  for (uint32_t i = 0; i < p->n_variables; i++) {
    const struct ir_variable *v = p->variable[i];
    if (i < p->n_parameters)
      value[i] = instance->argument != NULL ? instance->argument[i] : ir_unknown;
    else
      value[i] = v->is_array ? ir_unknown : value_known(v->initial ? v->initial[0] : 0);
  }
}

/* Computes the constants of an instance: starts from its arguments and initial values, applies
 * the start effects, and forgets the variables that are written later. */
static struct ir_value *compute_constants(const struct instance_constants *b,
                                          const struct ir_instance *instance, uint32_t number) {
  const struct ir_process *p = instance->process;
  struct ir_value *value =
      ARENA_ARRAY(b->model->arena, p->n_variables + (size_t)1, struct ir_value);
  struct scope own = {p, value, number};
  set_initial_values(instance, value);
  forget_handles(b->model, p, value);
  for (uint32_t i = 0; i < p->n_starts; i++) {
    const struct ir_expr *target = p->start[i].target;
    if (target == NULL || target->kind != IR_VARIABLE || target->variable->owner != p)
      continue;
    struct ir_value v =
        p->start[i].value != NULL ? value_of(p->start[i].value, leaf, &own) : ir_unknown;
    value[index_of(p, target->variable)] = value_if_fits(v, target->variable->type);
  }
  forget_handles(b->model, p, value);
  for (uint32_t i = 0; i < p->n_variables; i++)
    if (b->written[p->index][i])
      value[i] = ir_unknown;
  return value;
}

struct ir_value value_for(struct instance_constants *b, const struct ir_instance *instance,
                          uint32_t number, const struct ir_expr *e) {
  struct scope scope = {NULL, NULL, number};
  if (instance != NULL) {
    struct ir_value **value = &b->value[number][instance - b->model->slot[number].instance];
    if (*value == NULL)
      *value = compute_constants(b, instance, number);
    scope = (struct scope){instance->process, *value, number};
  }
  return value_of(e, leaf, &scope);
}

/* `e` must be a handle that is never assigned. */
const struct ir_channel *value_own_channel(struct instance_constants *b,
                                           const struct ir_instance *instance, uint32_t number,
                                           const struct ir_expr *e) {
  if (instance == NULL || (e->kind != IR_VARIABLE && e->kind != IR_ELEMENT) ||
      e->variable->owner != instance->process)
    return NULL;
  uint32_t i = index_of(instance->process, e->variable);
  struct ir_value element =
      e->kind == IR_ELEMENT ? value_for(b, instance, number, e->a) : value_known(0);
  if (i == instance->process->n_variables || b->written[instance->process->index][i] ||
      !element.known)
    return NULL;
  for (uint32_t c = 0; c < b->model->n_channels; c++) {
    const struct ir_channel *channel = b->model->channel[c];
    if (channel->owner == instance->process && channel->handle == e->variable &&
        channel->handle_element == (uint32_t)element.value)
      return channel;
  }
  return NULL;
}
