/* invariants.c - walks a model of the IR and tests its invariants. See invariants.h.
 *
 * Each require() states one invariant. The walk goes on after a failure, but never through a
 * pointer or index that it has found to be wrong.
 */
#include "ir/model/invariants.h"

#include "ir/model/visit.h"

#include <stdio.h>

struct inspection {
  const struct ir_model *model;
  bool has_open_lengths; /* the C compiler has yet to give the sizes of `c_state` variables */
  const char *broken;    /* the first broken invariant */
};

/* Returns `holds`. */
static bool require(struct inspection *in, bool holds, const char *invariant) {
  if (!holds && in->broken == NULL)
    in->broken = invariant;
  return holds;
}

static bool has_process(const struct ir_model *m, const struct ir_process *p) {
  return p != NULL && p->index < m->n_processes && m->process[p->index] == p;
}

static bool has_channel(const struct ir_model *m, const struct ir_channel *c) {
  return c != NULL && c->index < m->n_channels && m->channel[c->index] == c;
}

/* ---- variables and channels ---- */

static void check_variable(struct inspection *in, const struct ir_variable *v,
                           const struct ir_process *owner) {
  require(in, v->owner == owner, "a variable is listed by its owner");
  require(in, v->is_array ? v->length > 0 || in->has_open_lengths : v->length == 1,
          "a scalar has one element, and an array at least one");
  const bool has_type = v->type != NULL && v->type->bits >= 1 && v->type->bits <= 32;
  require(in, has_type, "a variable has a type of 1 to 32 bits");
  if (!has_type)
    return;
  for (uint32_t i = 0; v->initial != NULL && i < v->length; i++)
    require(in, v->initial[i] == ir_truncate(v->initial[i], v->type->bits, v->type->is_signed),
            "an initial value fits its type");
}

static void check_channel(struct inspection *in, const struct ir_channel *c, uint32_t index) {
  require(in, c->index == index, "a channel knows its index");
  require(in, c->owner == NULL || has_process(in->model, c->owner),
          "the owner of a channel is in the model");
  require(in, c->handle == NULL || c->handle_element < c->handle->length,
          "the handle of a channel is an element of its variable");
}

/* ---- expressions ---- */

static void check_operands(struct inspection *in, const struct ir_expr *e) {
  const uint32_t arity = ir_arity(e->kind);
  require(in, e->a != NULL && (e->b != NULL) == (arity >= 2) && (arity < 3 || e->c != NULL),
          "an operator has as many operands as its arity");
}

static void check_access(struct inspection *in, const struct ir_expr *e) {
  const struct ir_variable *v = e->variable;
  if (!require(in, v != NULL, "an access names a variable"))
    return;
  require(in, v->owner == NULL || has_process(in->model, v->owner),
          "the owner of a variable is in the model");
  if (e->kind == IR_ELEMENT)
    require(in, v->is_array && e->a != NULL, "an element has an array and an index");
  else
    require(in, !v->is_array, "an array is accessed by element");
}

static void check_process_reference(struct inspection *in, const struct ir_expr *e) {
  if (!require(in, has_process(in->model, e->process),
               "an expression names a process of the model"))
    return;
  if (e->kind == IR_AT || e->kind == IR_LOCATED)
    require(in, e->location < e->process->n_locations,
            "an expression names a location of its process");
  if (e->kind == IR_FOREIGN)
    require(in,
            e->b != NULL && (e->b->kind == IR_VARIABLE || e->b->kind == IR_ELEMENT) &&
                e->b->variable != NULL && e->b->variable->owner == e->process,
            "a remote reference is to a variable of its template");
}

/* Checks one node. The visitor calls it before it descends. */
static void check_node(void *inspection, struct ir_expr *e) {
  struct inspection *in = inspection;
  if (!require(in, e->kind < IR_EXPR_KINDS, "an expression has a known kind"))
    return;
  switch (e->kind) {
  case IR_VARIABLE:
  case IR_ELEMENT:
    check_access(in, e);
    break;
  case IR_AT:
  case IR_LOCATED:
  case IR_FOREIGN:
    check_process_reference(in, e);
    break;
  case IR_COUNT:
    require(in, has_channel(in->model, e->channel) && e->channel->capacity > 0,
            "a count is of a buffered channel of the model");
    break;
  case IR_POLL:
    require(in, e->operation != NULL && e->operation->channel != NULL && !e->operation->is_send,
            "a poll has a receive");
    break;
  case IR_CHECKED:
  case IR_PC_VALUE:
  case IR_ENABLED:
  case IR_LENGTH:
  case IR_FREE_SPACE:
  case IR_MESSAGE:
  case IR_MATCH:
  case IR_EXCLUSIVE:
  case IR_OLD:
    require(in, e->a != NULL, "a special expression has its operand");
    break;
  default:
    if (ir_is_operator(e->kind))
      check_operands(in, e);
  }
}

/* ---- effects and edges ---- */

static bool is_assignable(const struct ir_expr *e) {
  if (e != NULL && e->kind == IR_FOREIGN)
    e = e->b;
  return e != NULL && (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT) &&
         e->variable != NULL && !e->variable->is_const;
}

static void check_effect(struct inspection *in, const struct ir_effect *e) {
  switch (e->kind) {
  case IR_ASSIGN:
    require(in, is_assignable(e->target) && e->value != NULL,
            "an assignment has a variable and a value");
    break;
  case IR_ASSERT:
    require(in, e->value != NULL, "an assertion has a condition");
    break;
  case IR_PRINT:
    break;
  case IR_RUN:
    require(in, in->model->has_instances && has_process(in->model, e->process),
            "a run starts an instance of a template of the model");
    require(in, e->target == NULL || is_assignable(e->target),
            "a run assigns its number to a variable");
    break;
  case IR_C_CODE:
    require(in, e->fragment != NULL, "embedded code has a fragment");
    break;
  case IR_SET_PRIORITY:
    require(in, e->n_arguments == 1 && e->value != NULL,
            "set_priority has a process and a value");
    break;
  }
}

static void check_effects(struct inspection *in, const struct ir_effect *effect, uint32_t n) {
  for (uint32_t i = 0; i < n; i++)
    check_effect(in, &effect[i]);
}

static void check_operation(struct inspection *in, const struct ir_operation *o) {
  require(in, o->channel != NULL, "an operation has a channel");
  for (uint32_t i = 0; i < o->n_values; i++) {
    const struct ir_expr *e = o->value[i];
    if (!require(in, e != NULL, "an operation has its values"))
      return;
    const bool is_pattern = e->kind == IR_MATCH || e->kind == IR_DROP;
    if (o->is_send)
      require(in, !is_pattern, "only a receive matches or drops a field");
    else
      require(in, is_pattern || e->kind == IR_CONST || is_assignable(e),
              "a receive matches, drops or assigns each field");
  }
}

static void check_edge(struct inspection *in, const struct ir_process *p,
                       const struct ir_edge *e) {
  require(in, e->from < p->n_locations && e->to < p->n_locations,
          "an edge connects locations of its process");
  require(in, e->operation == NULL || e->sync == IR_NO_SYNC,
          "an edge has at most one channel operation");
  require(in, !(e->flags & IR_ENDS) || in->model->has_instances, "only an instance can end");
  if (e->sync != IR_NO_SYNC &&
      require(in, has_channel(in->model, e->channel), "an edge uses a channel of the model"))
    require(in, e->n_values == 0 || e->n_values == e->channel->n_fields,
            "a message has no values, or one for each field");
  if (e->operation != NULL)
    check_operation(in, e->operation);
  check_effects(in, e->effect, e->n_effects);
}

/* Trails and reports identify an edge by its index, whatever the optimisations. These may only
 * change expressions and effects, and let the process keep control. */
static void check_against_original(struct inspection *in, const struct ir_edge *e,
                                   const struct ir_edge *original) {
  require(in,
          e->from == original->from && e->to == original->to && e->escape == original->escape,
          "an optimisation keeps the control graph");
  require(in, e->flags == original->flags || e->flags == (original->flags | IR_KEEPS_CONTROL),
          "an optimisation changes no flag of an edge, except to keep control");
  require(in,
          e->sync == original->sync && e->channel == original->channel &&
              e->operation == original->operation,
          "an optimisation keeps the channel operations");
}

static void check_process(struct inspection *in, const struct ir_process *p, uint32_t index) {
  require(in, p->index == index, "a template knows its index");
  require(in, p->initial < p->n_locations, "a template has its initial location");
  require(in, p->n_parameters <= p->n_variables, "the parameters are among the variables");
  require(in, p->n_cleared <= p->n_starts,
          "the clearing of variables is among the start effects");
  for (uint32_t i = 0; i < p->n_variables; i++)
    check_variable(in, p->variable[i], p);
  check_effects(in, p->start, p->n_starts);
  for (uint32_t i = 0; i < p->n_edges; i++) {
    check_edge(in, p, &p->edge[i]);
    check_against_original(in, &p->edge[i], ir_original_edge(p, i));
  }
}

/* ---- the layout ---- */

/* As ts.h requires of every transition system. */
static void check_slots(struct inspection *in, const struct ts_shape *shape) {
  require(in, shape->max_bytes <= TS_MAX_BYTES, "a state has at most TS_MAX_BYTES");
  for (uint32_t i = 0; i < shape->n_slots; i++) {
    const struct ts_slot *slot = &shape->slot[i];
    if (!require(in, slot->bytes == 1 || slot->bytes == 2 || slot->bytes == 4,
                 "a slot has 1, 2 or 4 bytes"))
      return;
    require(in, slot->offset % slot->bytes == 0, "a slot is naturally aligned");
    require(in, slot->offset + slot->bytes <= shape->max_bytes, "a slot is within the state");
    require(in, slot->bits <= 8 * slot->bytes, "the bits of a slot fit its bytes");
    require(in, slot->variable < shape->n_variables, "a slot belongs to a variable");
  }
}

/* A variable that is missing from its list, or was added after the layout, has no slots. */
static void check_is_laid_out(void *inspection, struct ir_expr *e) {
  struct inspection *in = inspection;
  if ((e->kind != IR_VARIABLE && e->kind != IR_ELEMENT) || e->variable->is_const)
    return;
  const struct ir_variable *v = e->variable;
  const struct ir_process *owner = v->owner;
  if (owner != NULL && owner->n_instances == 0)
    return;
  struct ir_variable *const *list = owner != NULL ? owner->variable : in->model->global;
  const uint32_t n = owner != NULL ? owner->n_variables : in->model->n_globals;
  require(in, v->position < n && list[v->position] == v, "an accessed variable is laid out");
}

static void check_instances(struct inspection *in) {
  const struct ir_model *m = in->model;
  require(in, m->n_active <= m->n_slots, "each initial process has a process slot");
  for (uint32_t i = 0; i < m->n_slots; i++) {
    bool has_initial = i >= m->n_active;
    for (uint32_t k = 0; k < m->slot[i].n_instances; k++) {
      const struct ir_process *p = m->slot[i].instance[k].process;
      require(in, has_process(m, p), "an instance is of a template of the model");
      has_initial = has_initial || p == m->active[i];
    }
    require(in, has_initial, "a process slot has an instance for its initial process");
  }
  ir_visit_model(m, &(struct ir_visitor){check_is_laid_out, in});
}

/* A pass may replace the edges of a template by copies, which outdates the actions. */
static void check_actions(struct inspection *in, const struct ir_actions *actions) {
  for (uint32_t i = 0; i < actions->n; i++)
    for (uint32_t k = 0; k < actions->at[i].n_moves; k++) {
      const struct ir_move *move = &actions->at[i].move[k];
      if (!require(in, has_process(in->model, move->process),
                   "a move is of a template of the model"))
        return;
      const uintptr_t offset = (uintptr_t)move->edge - (uintptr_t)move->process->edge;
      require(in, offset / sizeof *move->edge < move->process->n_edges,
              "a move has a current edge of its template");
    }
}

/* ---- the model ---- */

static void check_model(struct inspection *in) {
  const struct ir_model *m = in->model;
  require(in, m->has_instances || (m->trace == NULL && m->monitor == NULL),
          "traces and monitors need instances");
  require(in, !m->has_instances || m->n_processes <= IR_MAX_TEMPLATES,
          "a tag can name each template");
  for (uint32_t i = 0; i < m->n_globals; i++)
    check_variable(in, m->global[i], NULL);
  for (uint32_t i = 0; i < m->n_channels; i++)
    check_channel(in, m->channel[i], i);
  for (uint32_t i = 0; i < m->n_processes; i++)
    check_process(in, m->process[i], i);
  for (uint32_t i = 0; i < m->n_active; i++)
    require(in, has_process(m, m->active[i]),
            "an initial process is of a template of the model");
  for (uint32_t i = 0; i < m->n_properties; i++)
    require(in, m->property[i].condition != NULL, "a property has a condition");
  for (uint32_t i = 0; i < m->changes.n; i++)
    check_effects(in, m->changes.at[i].effect, m->changes.at[i].n_effects);
  if (in->broken == NULL)
    ir_visit_model(m, &(struct ir_visitor){check_node, in});
}

const char *ir_broken_invariant(const struct ir_model *m, const struct ts_shape *shape,
                                const struct ir_actions *actions) {
  struct inspection in = {.model = m, .has_open_lengths = m->embedded != NULL && shape == NULL};
  check_model(&in);
  if (in.broken == NULL && shape != NULL)
    check_slots(&in, shape);
  if (in.broken == NULL && shape != NULL && m->has_instances)
    check_instances(&in);
  if (in.broken == NULL && actions != NULL)
    check_actions(&in, actions);
  return in.broken;
}

bool ir_is_well_formed(const struct ir_model *m, const struct ts_shape *shape,
                       const struct ir_actions *actions, const char *pass) {
  const char *broken = ir_broken_invariant(m, shape, actions);
  if (broken != NULL)
    fprintf(stderr, "after %s, this invariant of the IR is broken: %s\n", pass, broken);
  return broken == NULL;
}
