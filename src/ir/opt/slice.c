/* slice.c - slicing: removes the data that cannot affect a verdict, and the local variables
 * that are constant.
 *
 * relevance.c finds the variables, array elements and message fields that no guard, assertion,
 * property or model error depends on. This file makes them always zero, so that states which
 * differ only in them become one. Their slots get no bits, and so take no space in a stored
 * state. See src/ir/PROOFS.md.
 *
 * The layout, the edges and the model errors keep their numbers, so that a counterexample
 * replays in the unsliced model. An expression that may raise a model error is therefore still
 * evaluated, and only its value is discarded.
 */
#include "ir/model/static_value.h"
#include "ir/model/variable_uses.h"
#include "ir/model/visit.h"
#include "ir/opt/opt.h"
#include "ir/opt/relevance.h"

#include "ts/facts.h"

#include <assert.h>

struct slicer {
  struct ir_model *model;
  const struct relevance *relevance;
};

/* ---- constants ---- */

/* Local variables whose value is fixed by the process number.
 *
 * A local scalar is *constant* if no statement writes it, and its initial value is known for
 * each process number that its template may have. That is typical of the channels and ids that
 * `run` passes.
 *
 * Slicing keeps such a variable at zero, and each read of v becomes `v ^ c`, where c is a
 * number or a table indexed by _pid. That keeps the range of v, whereas c alone would be
 * narrower. The code generator would then omit checks, and number the model errors differently
 * from the unreduced model, in which counterexamples are replayed.
 */

struct ts_facts;

enum { NUMBERS = IR_MAX_LIVE + 1 }; /* the range of _pid, so that a table needs no check */

struct constants {
  struct ir_model *model;
  const struct relevance *relevance;
  struct instance_constants *values;
  const struct ir_process *process;
  /* By variable of that template. `is_kept`: it has a use that cannot be rewritten. `value`:
   * its value by process number if it is constant, or else NULL. */
  bool *is_kept;
  int32_t **value;
  struct {
    struct ir_expr **at;
    uint32_t n, capacity;
  } reads;
};

static struct ir_expr *new_expr(struct arena *arena, struct ir_expr e) {
  struct ir_expr *copy = ARENA_NEW(arena, struct ir_expr);
  *copy = e;
  return copy;
}

/* ---- constants: finding them ---- */

static void keep(void *context, struct ir_expr *e) {
  const struct constants *c = context;
  if (e->kind == IR_VARIABLE && e->variable->owner == c->process)
    c->is_kept[e->variable->position] = true;
}

/* A remote reference reads the variable of another process, and an argument of a poll must
 * remain a variable. */
static void keep_special(void *context, struct ir_expr *e) {
  if (e->kind == IR_FOREIGN)
    keep(context, e->b);
  for (uint32_t i = 0; ir_polled(e) != NULL && i < e->operation->n_values; i++)
    keep(context, e->operation->value[i]);
}

/* An initialiser must not fail, since it is removed, nor read a variable before that has its
 * final value. */
static void keep_by_start(struct constants *c, uint32_t i) {
  const struct ir_effect *start = c->process->start;
  if (start[i].target == NULL || start[i].target->kind != IR_VARIABLE)
    return;
  bool is_kept = start[i].kind != IR_ASSIGN || ir_may_fail(start[i].value);
  for (uint32_t k = 0; k <= i && !is_kept; k++)
    is_kept =
        start[k].kind != IR_ASSIGN || ir_is_read(start[k].value, start[i].target->variable);
  if (is_kept)
    keep(c, start[i].target);
}

/* The values of a variable by process number, or NULL unless all are known. */
static int32_t *values_of(const struct constants *c, struct ir_variable *v) {
  const struct ir_model *m = c->model;
  const struct ir_expr read = {.kind = IR_VARIABLE, .variable = v};
  int32_t *value = NULL;
  for (uint32_t i = 0; i < m->n_slots; i++)
    for (uint32_t k = 0; k < m->slot[i].n_instances; k++) {
      const struct ir_instance *instance = &m->slot[i].instance[k];
      if (instance->process != c->process)
        continue;
      const struct ir_value x =
          value_if_fits(value_for(c->values, instance, i, &read), v->type);
      if (!x.known)
        return NULL;
      if (value == NULL) {
        value = ARENA_ARRAY(m->arena, NUMBERS, int32_t);
        for (uint32_t n = 0; n < NUMBERS; n++)
          value[n] = x.value;
      }
      value[i] = x.value;
    }
  return value;
}

/* Fills c->value for a template. False if it has no constant. Variables that cannot affect a
 * verdict (relevance 0) are left to slice.c, and those that properties and other observers read
 * are kept. */
static bool find(struct constants *c, const struct ir_process *p) {
  const struct ir_model *m = c->model;
  bool any = false;
  c->process = p;
  c->is_kept = ARENA_ARRAY(m->arena, p->n_variables, bool);
  c->value = ARENA_ARRAY(m->arena, p->n_variables, int32_t *);
  for (uint32_t i = 0; i < p->n_variables; i++) {
    struct ir_variable *v = p->variable[i];
    if (uses_in_vector(m, v) && !v->is_array && relevance_of(c->relevance, v) != 0)
      c->value[i] = values_of(c, v);
    any |= c->value[i] != NULL;
  }
  if (!any)
    return false;
  ir_visit_model(m, &(struct ir_visitor){keep_special, c});
  ir_visit_observers(m, &(struct ir_visitor){keep, c});
  for (uint32_t i = 0; i < p->n_starts; i++)
    keep_by_start(c, i);
  for (uint32_t i = 0; i < p->n_variables; i++)
    c->value[i] = c->is_kept[i] ? NULL : c->value[i];
  return true;
}

/* ---- constants: replacing them ---- */

/* An expression for the value of a constant: a number if all instances agree. */
static struct ir_expr *value_expr(struct arena *arena, const struct ir_variable *v,
                                  const int32_t *value) {
  uint32_t n = 1;
  while (n < NUMBERS && value[n] == value[0])
    n++;
  if (n == NUMBERS)
    return new_expr(arena, (struct ir_expr){.kind = IR_CONST, .value = value[0]});
  struct ir_variable *table = ARENA_NEW(arena, struct ir_variable);
  *table = (struct ir_variable){.name = v->name,
                                .type = v->type,
                                .length = NUMBERS,
                                .is_array = true,
                                .is_const = true,
                                .initial = value};
  return new_expr(arena,
                  (struct ir_expr){.kind = IR_ELEMENT,
                                   .variable = table,
                                   .a = new_expr(arena, (struct ir_expr){.kind = IR_SELF})});
}

/* Lists the nodes of the constants, except the targets of their initialisers. */
static void add_read(void *context, struct ir_expr *e) {
  struct constants *c = context;
  if (e->kind != IR_VARIABLE || e->variable->owner != c->process ||
      c->value[e->variable->position] == NULL)
    return;
  for (uint32_t i = 0; i < c->process->n_starts; i++)
    if (c->process->start[i].target == e)
      return;
  *ARENA_PUSH(c->model->arena, &c->reads) = e;
}

/* Rewrites the reads, and declares the constants irrelevant, so that slice.c zeroes them. */
static void replace(struct constants *c, struct relevance *relevance) {
  struct ir_model *m = c->model;
  const struct ir_process *p = c->process;
  struct ir_expr **value = ARENA_ARRAY(m->arena, p->n_variables, struct ir_expr *);
  for (uint32_t i = 0; i < p->n_variables; i++)
    if (c->value[i] != NULL) {
      value[i] = value_expr(m->arena, p->variable[i], c->value[i]);
      relevance_drop(relevance, p->variable[i]);
    }
  c->reads.n = 0;
  ir_visit_process(p, &(struct ir_visitor){add_read, c});
  for (uint32_t i = 0; i < c->reads.n; i++) {
    struct ir_expr *e = c->reads.at[i];
    if (e->kind != IR_VARIABLE) /* listed twice, because statements share it */
      continue;
    const struct ir_expr sum = {.kind = IR_BXOR,
                                .is_restored = true,
                                .span = e->span,
                                .a = new_expr(m->arena, *e),
                                .b = value[e->variable->position]};
    *(struct ir_expr *)ir_patch(m, e, sizeof *e) = sum;
  }
}

/* Makes the constants' readers independent of the stored value, provided that this becomes
 * zero, and drops them from the relevant variables, so that it does. */
static void constants_replace(struct ir_model *m, struct relevance *relevance) {
  struct constants c = {.model = m, .relevance = relevance, .values = instance_constants(m)};
  for (uint32_t i = 0; i < m->n_processes; i++)
    if (find(&c, m->process[i]))
      replace(&c, relevance);
}

/* ---- constants: facts for the self-check ---- */

/* Lists the values that constants_replace() would assume, for the self-check. A search of
 * the unreduced model tests these values. */
static void constants_facts(struct ir_model *m, const struct relevance *relevance,
                            struct ts_facts *facts) {
  struct constants c = {.model = m, .relevance = relevance, .values = instance_constants(m)};
  struct {
    struct ts_constant *at;
    uint32_t n, capacity;
  } list = {0};
  for (uint32_t t = 0; t < m->n_processes; t++) {
    const struct ir_process *p = m->process[t];
    if (!find(&c, p))
      continue;
    for (uint32_t i = 0; i < m->n_slots; i++)
      for (uint32_t k = 0; k < m->slot[i].n_instances; k++) {
        const struct ir_instance *instance = &m->slot[i].instance[k];
        for (uint32_t v = 0; instance->process == p && v < p->n_variables; v++)
          if (c.value[v] != NULL)
            *ARENA_PUSH(m->arena, &list) = (struct ts_constant){
                instance->first_slot - p->frame_slot + p->variable[v]->first_slot,
                c.value[v][i], v < p->n_parameters};
      }
  }
  facts->constant = list.at;
  facts->n_constants = list.n;
}

/* ---- expressions ---- */

static struct ir_expr *node(const struct slicer *s, enum ir_expr_kind kind, struct ir_expr *a,
                            struct ir_expr *b) {
  struct ir_expr *e = ARENA_NEW(s->model->arena, struct ir_expr);
  *e = (struct ir_expr){.kind = kind, .a = a, .b = b};
  if (a != NULL)
    e->span = a->span;
  return e;
}

static struct ir_expr *number(const struct slicer *s, uint32_t value) {
  struct ir_expr *e = node(s, IR_CONST, NULL, NULL);
  e->value = (int32_t)value;
  return e;
}

/* An expression with the value 0 and the model errors of e. */
static struct ir_expr *zeroed(const struct slicer *s, struct ir_expr *e) {
  return ir_may_fail(e) ? node(s, IR_BAND, e, number(s, 0)) : number(s, 0);
}

/* e if the index is in the set of elements, and else 0: e & -(elements >> (index & 31) & 1). */
static struct ir_expr *masked(const struct slicer *s, struct ir_expr *e, uint32_t elements,
                              struct ir_expr *index) {
  struct ir_expr *shift = node(s, IR_BAND, index, number(s, RELEVANCE_MAX_ELEMENTS - 1));
  struct ir_expr *bit =
      node(s, IR_BAND, node(s, IR_SHR, number(s, elements), shift), number(s, 1));
  return node(s, IR_BAND, e, node(s, IR_NEG, bit, NULL));
}

/* True if an assignment to the target has no relevant effect, and cannot fail. */
static bool is_needless(const struct slicer *s, const struct ir_expr *target) {
  uint32_t elements;
  const struct ir_variable *v = relevance_target(target, &elements);
  return (relevance_of(s->relevance, v) & elements) == 0 && !ir_may_fail(target);
}

static void set_entry(const struct slicer *s, struct ir_expr *const *entry, struct ir_expr *e) {
  *(struct ir_expr **)ir_patch(s->model, (const void *)entry, sizeof(struct ir_expr *)) = e;
}

/* ---- statements ---- */

static void slice_run(const struct slicer *s, const struct ir_effect *run) {
  const struct ir_process *p = run->process;
  for (uint32_t i = 0; i < run->n_arguments && i < p->n_parameters; i++)
    if (relevance_of(s->relevance, p->variable[i]) == 0)
      set_entry(s, &run->argument[i], zeroed(s, run->argument[i]));
  if (run->target != NULL && is_needless(s, run->target))
    set_entry(s, &run->target, NULL);
}

/* Returns false if the effect can be left out. */
static bool slice_effect(const struct slicer *s, const struct ir_effect *e) {
  if (e->kind == IR_RUN)
    slice_run(s, e);
  if (e->kind != IR_ASSIGN)
    return true;
  if (is_needless(s, e->target) && !ir_may_fail(e->value))
    return false;
  uint32_t elements;
  const uint32_t relevant = relevance_of(s->relevance, relevance_target(e->target, &elements));
  if ((relevant & elements) == 0)
    set_entry(s, &e->value, zeroed(s, e->value));
  else if ((relevant & elements) != elements)
    set_entry(s, &e->value, masked(s, e->value, relevant, e->target->a));
  return true;
}

/* Slices a list of effects, which other edges may share, so a shorter list is a copy. */
static void slice_effects(const struct slicer *s, const struct ir_effect *const *list,
                          const uint32_t *n) {
  struct ir_effect *kept = NULL;
  uint32_t n_kept = 0;
  for (uint32_t i = 0; i < *n; i++) {
    if (slice_effect(s, &(*list)[i])) {
      if (kept != NULL)
        kept[n_kept] = (*list)[i];
      n_kept++;
    } else if (kept == NULL) {
      kept = ARENA_ARRAY(s->model->arena, *n, struct ir_effect);
      for (uint32_t k = 0; k < i; k++)
        kept[k] = (*list)[k];
    }
  }
  if (kept == NULL)
    return;
  *(const struct ir_effect **)ir_patch(s->model, (const void *)list, sizeof(void *)) = kept;
  *(uint32_t *)ir_patch(s->model, n, sizeof *n) = n_kept;
}

/* Sends zero in the fields that are not relevant. A receive in Promela discards what is not
 * needed; one in DVE has no way to, and stores the zero. */
static void slice_message(const struct slicer *s, const struct ir_channel *c, bool is_send,
                          struct ir_expr *const *value, uint32_t n) {
  for (uint32_t i = 0; i < n; i++) {
    const enum ir_expr_kind kind = value[i]->kind;
    if (is_send && !relevance_of_field(s->relevance, c, i))
      set_entry(s, &value[i], zeroed(s, value[i]));
    else if (!is_send && s->model->has_instances &&
             (kind == IR_VARIABLE || kind == IR_ELEMENT) && is_needless(s, value[i]))
      set_entry(s, &value[i], node(s, IR_DROP, NULL, NULL));
  }
}

/* Reports need the original edges, which tell an assignment from a mere jump. */
static void slice_process(const struct slicer *s, struct ir_process *p) {
  if (p->original == NULL) {
    struct ir_edge *copy = ARENA_ARRAY(s->model->arena, p->n_edges, struct ir_edge);
    for (uint32_t i = 0; i < p->n_edges; i++)
      copy[i] = p->edge[i];
    p->original = p->edge;
    p->edge = copy;
  }
  ir_patch(s->model, (const void *)&p->start, sizeof(void *)); /* clear.c may copy the list */
  slice_effects(s, &p->start, &p->n_starts);
  for (uint32_t i = 0; i < p->n_edges; i++) {
    const struct ir_edge *e = &p->edge[i];
    const struct ir_operation *o = e->operation;
    const struct ir_channel *c = relevance_channel(s->relevance, p, i);
    if (c != NULL && o != NULL)
      slice_message(s, c, o->is_send, o->value, o->n_values);
    else if (c != NULL)
      slice_message(s, c, e->sync == IR_SEND, e->value, e->n_values);
    slice_effects(s, &e->effect, &e->n_effects);
  }
}

/* ---- variables ---- */

static void slice_initial(const struct slicer *s, const struct ir_variable *v) {
  const uint32_t relevant = relevance_of(s->relevance, v);
  if (v->initial == NULL || relevant == UINT32_MAX)
    return;
  int32_t *initial = ARENA_ARRAY(s->model->arena, v->length, int32_t);
  for (uint32_t i = 0; i < v->length; i++)
    initial[i] = relevance_has(relevant, i) ? v->initial[i] : 0;
  *(const int32_t **)ir_patch(s->model, (const void *)&v->initial, sizeof(void *)) = initial;
}

/* Later analyses must not rely on the values of arguments that are no longer passed. */
static void zero_arguments(const struct slicer *s, struct ir_instance *instance) {
  const struct ir_process *p = instance->process;
  if (instance->argument == NULL)
    return;
  struct ir_value *argument = ARENA_ARRAY(s->model->arena, p->n_parameters, struct ir_value);
  for (uint32_t i = 0; i < p->n_parameters; i++)
    argument[i] = relevance_of(s->relevance, p->variable[i]) != 0 ? instance->argument[i]
                                                                  : (struct ir_value){0, true};
  instance->argument = argument;
}

/* Flags the slots that are not relevant among those of one process, or of the globals if
 * `owner` is NULL. `slot` is shifted by the distance from the template's first instance. */
static void mark_owned(const struct ir_model *m, const struct relevance *r,
                       const struct ir_process *owner, struct ts_slot *slot) {
  for (uint32_t i = 0; i < (owner != NULL ? owner->n_variables : m->n_globals); i++) {
    const struct ir_variable *v = owner != NULL ? owner->variable[i] : m->global[i];
    const uint32_t relevant = relevance_of(r, v);
    for (uint32_t k = 0; uses_in_vector(m, v) && k < v->length; k++)
      slot[v->first_slot + k].is_inert = !relevance_has(relevant, k);
  }
  for (uint32_t i = 0; i < m->n_channels; i++) {
    const struct ir_channel *c = m->channel[i];
    for (uint32_t f = 0; c->owner == owner && f < c->n_fields; f++)
      for (uint32_t k = 0; k < c->capacity; k++)
        slot[ir_channel_cell(c, k, f).slot].is_inert = !relevance_of_field(r, c, f);
  }
}

static struct ts_slot *mark_slots(const struct ir_model *m, const struct relevance *r,
                                  struct ts_shape *shape) {
  struct ts_slot *slot = (struct ts_slot *)(uintptr_t)shape->slot;
  mark_owned(m, r, NULL, slot);
  for (uint32_t i = 0; i < m->n_processes && !m->has_instances; i++)
    mark_owned(m, r, m->process[i], slot);
  for (uint32_t i = 0; i < m->n_slots && m->has_instances; i++)
    for (uint32_t k = 0; k < m->slot[i].n_instances; k++) {
      const struct ir_instance *instance = &m->slot[i].instance[k];
      mark_owned(m, r, instance->process,
                 slot + (instance->first_slot - instance->process->frame_slot));
    }
  return slot;
}

/* ---- the pass ---- */

static bool exist_together(const struct ts_shape *shape, const struct ts_slot *a,
                           const struct ts_slot *b) {
  const struct ts_variable *v = &shape->variable[a->variable],
                           *w = &shape->variable[b->variable];
  return v->exists_slot == w->exists_slot && v->exists_min == w->exists_min &&
         v->exists_max == w->exists_max;
}

/* Records the irrelevant slots and the constants. Call before constants_replace(). */
static void add_facts(struct ir_model *m, const struct relevance *r, struct ts_shape *shape) {
  struct ts_facts *facts = ir_facts(m, shape);
  const struct ts_slot *slot = mark_slots(m, r, shape);
  for (uint32_t i = 0; i < shape->n_slots; i++) {
    if (!slot[i].is_inert)
      continue;
    if (i > 0 && slot[i - 1].is_inert && exist_together(shape, &slot[i - 1], &slot[i]))
      facts->inert.at[facts->inert.n - 1].n++;
    else
      *ARENA_PUSH(m->arena, &facts->inert) = (struct ts_range){i, 1};
  }
  if (m->has_instances)
    constants_facts(m, r, facts);
}

#ifndef NDEBUG
static bool is_irrelevant_read(const struct ir_expr *e, const void *relevance) {
  if ((e->kind != IR_VARIABLE && e->kind != IR_ELEMENT) || e->variable->is_const)
    return false;
  uint32_t elements;
  const struct ir_variable *v = relevance_target(e, &elements);
  return (elements & ~relevance_of(relevance, v)) != 0;
}

static bool reads_irrelevant(const struct relevance *relevance, const struct ir_expr *e) {
  return ir_any_subexpr(e, is_irrelevant_read, relevance);
}

/* True if no guard, assertion or property reads an element that is about to become zero. */
static bool keeps_conditions(const struct ir_model *m, const struct relevance *relevance) {
  for (uint32_t i = 0; i < m->n_properties; i++)
    if (reads_irrelevant(relevance, m->property[i].condition))
      return false;
  for (uint32_t i = 0; i < m->n_processes; i++) {
    const struct ir_process *p = m->process[i];
    if (p->is_property || (m->has_instances && p->n_instances == 0))
      continue;
    for (uint32_t k = 0; k < p->n_edges; k++) {
      const struct ir_edge *e = &p->edge[k];
      if (reads_irrelevant(relevance, e->guard))
        return false;
      for (uint32_t j = 0; j < e->n_effects; j++)
        if (e->effect[j].kind == IR_ASSERT && reads_irrelevant(relevance, e->effect[j].value))
          return false;
    }
  }
  return true;
}
#endif

void ir_slice(struct ir_model *m, struct ts_shape *shape) {
  if (ir_excludes(m, REDUCE_SLICE))
    return;
  struct relevance *relevance = relevance_find(m, shape);
  const struct slicer s = {m, relevance};
  assert(m->n_cleared == 0); /* ir_clear_dead() comes later */
  assert(keeps_conditions(m, relevance));
  add_facts(m, relevance, shape);
  if (m->has_instances)
    constants_replace(m, relevance);
  for (uint32_t i = 0; i < m->n_globals; i++)
    slice_initial(&s, m->global[i]);
  for (uint32_t i = 0; i < m->n_processes; i++) {
    struct ir_process *p = m->process[i];
    if (p->is_property || (m->has_instances && p->n_instances == 0))
      continue;
    for (uint32_t k = 0; k < p->n_variables; k++)
      slice_initial(&s, p->variable[k]);
    slice_process(&s, p);
  }
  for (uint32_t i = 0; i < m->n_slots && m->has_instances; i++)
    for (uint32_t k = 0; k < m->slot[i].n_instances; k++)
      zero_arguments(&s, &m->slot[i].instance[k]);
  struct ts_slot *slot = mark_slots(m, relevance, shape);
  for (uint32_t i = 0; i < shape->n_slots; i++)
    if (slot[i].is_inert && slot[i].bits > 0) {
      slot[i].bits = 0;
      m->applied |= REDUCE_SLICE;
    }
}

/* A cycle that a sliced search found closes in this unsliced model only if the inert slots are
 * ignored. */
void ir_mark_inert(const struct ir_model *m, struct ts_shape *shape) {
  if (!ir_excludes(m, REDUCE_SLICE))
    mark_slots(m, relevance_find(m, shape), shape);
}

void ir_slice_facts(struct ir_model *m, struct ts_shape *shape) {
  if (!ir_excludes(m, REDUCE_SLICE))
    add_facts(m, relevance_find(m, shape), shape);
}
