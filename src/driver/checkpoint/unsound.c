/* unsound.c - recognises models in which older versions could miss errors. See unsound.h.
 *
 * Continuing such a search from a checkpoint would give a false proof, so it starts again.
 */
#include "driver/checkpoint/unsound.h"

#include "base/bits.h"
#include "ir/embedded.h"
#include "ir/model/static_value.h"
#include "ir/model/visit.h"
#include "ts/control.h"

#include <string.h>

/* The last checkpoint formats whose writers had each group of faults. */
enum {
  SEVERAL_FAULTS = 17,
  COMPUTED_CONSTANTS = 19,
  UNAUDITED = 23,
  UNINTERPRETED = 25,
  RESETTING = 27
};

static bool has_provided(const struct ir_model *model) {
  for (uint32_t i = 0; i < model->n_processes; i++)
    if (model->process[i]->provided != NULL)
      return true;
  return false;
}

/* `_ = e` is also represented as a print. */
static bool has_failing_print(const struct ir_edge *edge) {
  for (uint32_t k = 0; k < edge->n_effects; k++) {
    const struct ir_effect *e = &edge->effect[k];
    for (uint32_t i = 0; e->kind == IR_PRINT && i < e->n_arguments; i++)
      if (ir_may_fail(e->argument[i]))
        return true;
  }
  return false;
}

static bool has_failing_start(const struct ir_process *p) {
  for (uint32_t i = 0; i < p->n_starts; i++)
    if (p->start[i].value != NULL && ir_may_fail(p->start[i].value))
      return true;
  return false;
}

/* True if an initial value or the argument of a print may fail to evaluate. */
static bool has_dropped_value(const struct ir_model *model) {
  for (uint32_t i = 0; i < model->n_active; i++)
    if (has_failing_start(model->active[i]))
      return true;
  for (uint32_t i = 0; i < model->n_processes; i++)
    for (uint32_t k = 0; k < model->process[i]->n_edges; k++)
      if (has_failing_print(ir_original_edge(model->process[i], k)))
        return true;
  return false;
}

/* The faults of the formats up to SEVERAL_FAULTS. */
static const char *early_feature(const struct ir_model *model, bool has_claim, bool uses_por) {
  if (uses_por && has_claim)
    return "partial order reduction with a claim";
  if (uses_por && model != NULL && model->exclusives.claim.n > 0)
    return "partial order reduction with 'xr' or 'xs'";
  if (model != NULL && has_provided(model))
    return "'provided'";
  if (model != NULL && model->status_use.source != NULL)
    return "enabled()";
  if (model != NULL && has_dropped_value(model))
    return "initial values, prints or '_ =' that may fail";
  return NULL;
}

/* ---- guards that compute with an index, such as a[i] == i + 5 ---- */

static bool has_in_index(const struct ir_expr *e, const void *variable) {
  return e->kind == IR_ELEMENT && ir_is_read(e->a, variable);
}

static bool is_index(const struct ir_expr *e, const void *guard) {
  return e->kind == IR_VARIABLE && ir_any_subexpr(guard, has_in_index, e->variable);
}

/* True if e applies arithmetic to a variable that the guard uses in an index. */
static bool computes_with_index(const struct ir_expr *e, const struct ir_expr *guard) {
  if (e == NULL || e->kind == IR_ELEMENT)
    return false;
  if ((e->kind == IR_ADD || e->kind == IR_SUB || e->kind == IR_MUL) &&
      (is_index(e->a, guard) || is_index(e->b, guard)))
    return true;
  return computes_with_index(e->a, guard) || computes_with_index(e->b, guard);
}

static bool has_computed_constant(const struct ir_expr *guard) {
  return computes_with_index(guard, guard);
}

static bool any_guard(const struct ir_model *model, bool (*holds)(const struct ir_expr *)) {
  for (uint32_t i = 0; i < model->n_processes; i++)
    for (uint32_t k = 0; k < model->process[i]->n_edges; k++)
      if (model->process[i]->edge[k].guard != NULL && holds(model->process[i]->edge[k].guard))
        return true;
  return false;
}

/* ---- the faults of the formats up to UNAUDITED ---- */

static bool has_unknown_receive(const struct ts_control *c) {
  for (uint32_t i = 0; c != NULL && c->count_slot != NULL && i < c->first_access[c->n_steps];
       i++)
    if (c->access[i].guard == TS_RECEIVE && !(c->access[i].certain & TS_RECEIVE) &&
        c->count_slot[c->access[i].item] != TS_NONE)
      return true;
  return false;
}

/* True of what may have no known value for some value of a single variable. */
static bool is_partial(const struct ir_expr *e, const void *unused) {
  (void)unused;
  if (e->kind == IR_ELEMENT)
    return ir_is_read(e->a, e->variable) || (e->variable->is_const && ir_may_fail(e));
  return (e->kind == IR_DIV || e->kind == IR_MOD) && e->b->kind != IR_CONST;
}

static bool has_partial(const struct ir_expr *guard) {
  return ir_any_subexpr(guard, is_partial, NULL);
}

struct folding {
  struct instance_constants *constants;
  const struct ir_instance *instance;
  uint32_t number;
  bool is_found;
};

/* True of what was folded although it may fail: a logical operator, or the test of a channel.
 */
static bool is_folded_error(const struct folding *f, const struct ir_expr *e) {
  if (e->kind == IR_LENGTH || e->kind == IR_FREE_SPACE)
    return e->a != NULL && e->a->kind == IR_ELEMENT && ir_may_fail(e->a) &&
           !value_for(f->constants, f->instance, f->number, e->a->a).known;
  return (e->kind == IR_AND || e->kind == IR_OR || e->kind == IR_IMPLY) && ir_may_fail(e->a) &&
         value_for(f->constants, f->instance, f->number, e).known;
}

static void note_folded_error(void *folding, struct ir_expr *e) {
  struct folding *f = folding;
  f->is_found |= is_folded_error(f, e);
}

static bool has_folded_error(const struct ir_model *m) {
  struct folding f = {.constants = m->has_instances ? instance_constants(m) : NULL};
  for (; f.number < m->n_slots; f.number++)
    for (uint32_t k = 0; k < m->slot[f.number].n_instances; k++) {
      f.instance = &m->slot[f.number].instance[k];
      ir_visit_process(f.instance->process, &(struct ir_visitor){note_folded_error, &f});
    }
  return f.is_found;
}

static bool has_initial_value(const struct ir_expr *e, const void *unused) {
  (void)unused;
  if ((e->kind != IR_VARIABLE && e->kind != IR_ELEMENT) || e->variable->is_const)
    return false;
  for (uint32_t i = 0; e->variable->initial != NULL && i < e->variable->length; i++)
    if (e->variable->initial[i] != 0)
      return true;
  return false;
}

/* True of what denotes other data when another process evaluates it. */
static bool depends_on_process(const struct ir_expr *e, const void *unused) {
  (void)unused;
  return (e->kind == IR_ELEMENT && e->a->kind != IR_CONST) || e->kind == IR_FOREIGN ||
         e->kind == IR_LENGTH || e->kind == IR_FREE_SPACE || e->kind == IR_POLL;
}

static bool any_start(const struct ir_process *p,
                      bool (*holds)(const struct ir_expr *, const void *)) {
  for (uint32_t i = 0; i < p->n_starts; i++)
    if (p->start[i].value != NULL && ir_any_subexpr(p->start[i].value, holds, NULL))
      return true;
  return false;
}

static bool has_rendezvous(const struct loaded *l) {
  const struct ts_notes *notes = ts_notes(l->ts->shape);
  for (uint32_t i = 0; i < notes->n_channels; i++)
    if (notes->channel[i].capacity == 0)
      return true;
  return false;
}

static bool has_operation(const struct ir_process *p, uint32_t location, bool is_send) {
  for (const struct ir_edge *e = p->edge; e < p->edge + p->n_edges; e++)
    if (e->from == location && e->operation != NULL && e->operation->is_send == is_send)
      return true;
  return false;
}

static bool is_else(const struct ir_expr *e, const void *unused) {
  (void)unused;
  return e->kind == IR_ELSE;
}

/* True if a step is executable only while a send is not. */
static bool tests_send(const struct ir_model *m) {
  for (uint32_t i = 0; i < m->n_processes; i++) {
    const struct ir_process *p = m->process[i];
    for (const struct ir_edge *e = p->edge; e < p->edge + p->n_edges; e++)
      if ((e->escape != 0 || (e->guard != NULL && ir_any_subexpr(e->guard, is_else, NULL))) &&
          has_operation(p, e->from, true))
        return true;
  }
  return false;
}

/* The faults that concern a template which is run. Merging used the same accesses as partial
 * order reduction. */
static const char *run_feature(const struct loaded *l, const struct ir_process *p,
                               bool uses_por) {
  if (any_start(p, depends_on_process))
    return "reductions with 'run' and an initial value that reads shared data";
  if (has_operation(p, p->initial, false) && has_rendezvous(l))
    return "reductions with 'run' of a process that begins with a receive";
  if (uses_por && p->can_end && p->n_variables > 0)
    return "partial order reduction with 'run' of a process that ends";
  return NULL;
}

static const char *any_run_feature(const struct loaded *l, bool uses_por) {
  const struct ir_model *m = l->model;
  const char *feature = NULL;
  for (uint32_t i = 0; i < m->n_processes; i++)
    for (const struct ir_edge *e = m->process[i]->edge;
         e < m->process[i]->edge + m->process[i]->n_edges; e++)
      for (uint32_t k = 0; k < e->n_effects && feature == NULL; k++)
        if (e->effect[k].kind == IR_RUN)
          feature = run_feature(l, e->effect[k].process, uses_por);
  return feature;
}

static bool has_indexed_claim(const struct ir_model *m) {
  for (uint32_t i = 0; i < m->exclusives.claim.n; i++)
    if (ir_any_subexpr(m->exclusives.claim.at[i].channel, depends_on_process, NULL))
      return true;
  return false;
}

/* True if the span is in an expression of the command line, by the name of its source. */
static bool is_in_option(struct span span) {
  static const char *const names[] = {"--invariant", "--ltl",   "--reachable",
                                      "expression",  "formula", "proposition"};
  for (uint32_t i = 0; span.source != NULL && i < COUNT_OF(names); i++)
    if (strcmp(span.source->name, names[i]) == 0)
      return true;
  return false;
}

static bool has_empty_dstep_choice(const struct ir_model *m) {
  for (uint32_t i = 0; i < m->n_processes; i++) {
    const struct ir_process *p = m->process[i];
    const uint32_t *first = ir_edges_first(m->arena, p);
    for (uint32_t l = 0; l < p->n_locations; l++)
      if ((p->location[l].flags & IR_IN_DSTEP) && first[l] == first[l + 1])
        return true;
  }
  return false;
}

static const char *unaudited_feature(const struct loaded *l, bool uses_por) {
  const struct ir_model *m = l->model;
  const bool uses_accesses = uses_por || (m->reductions & REDUCE_MERGE);
  if (is_in_option(m->priority_use))
    return "priorities in an option";
  if (m->status_use.source != NULL && (uses_por || m->reductions != 0))
    return "reductions with enabled(), pc_value() or _p";
  for (uint32_t i = 0;
       i < m->claims.n && (uses_por || l->o->value[OPTION_REDUCE].given || m->reductions != 0);
       i++)
    if (claim_counts_only_errors(&m->claims.at[i]))
      return "reductions with a never claim whose conditions may fail";
  if (has_empty_dstep_choice(m))
    return "a choice in a d_step whose options are all false";
  if (has_indexed_claim(m))
    return "'xr' or 'xs' with a variable index";
  for (uint32_t i = 0; i < m->n_processes && (m->reductions & REDUCE_DEAD); i++)
    if (any_start(m->process[i], has_initial_value))
      return "dead variable reduction with an initial value that reads a variable";
  if (uses_por && has_unknown_receive(l->ts->shape->control))
    return "partial order reduction with a receive from a variable channel";
  if (uses_por && (any_guard(m, has_partial) || has_folded_error(m)))
    return "partial order reduction with a guard that may fail";
  if (uses_por && has_rendezvous(l) && tests_send(m))
    return "partial order reduction with 'else' or 'unless' beside a send";
  return uses_accesses ? any_run_feature(l, uses_por) : NULL;
}

/* ---- the faults of the formats up to UNINTERPRETED ---- */

static const char *uninterpreted_feature(const struct loaded *l, bool uses_por) {
  const struct ts_control *c = l->ts->shape->control;
  for (uint32_t i = 0; uses_por && c != NULL && i < c->n_steps; i++)
    if (c->step[i].meets_started)
      return "partial order reduction with 'run' and a rendezvous in one step";
  return l->model->may_stall ? "statement merging with priorities" : NULL;
}

/* ---- embedded C ---- */

const char *unsound_embedded(const struct loaded *l) {
  const struct ir_embedded *c = l->model == NULL ? NULL : l->model->embedded;
  return c != NULL && (!c->has_only_numbers || c->hidden.n > 0) ? "its rules for embedded C"
                                                                : NULL;
}

/* ---- the decision ---- */

const char *unsound_feature(uint32_t format, const struct loaded *l, bool has_claim,
                            bool uses_por) {
  const struct ir_model *model = l->model;
  const char *feature =
      format <= SEVERAL_FAULTS ? early_feature(model, has_claim, uses_por) : NULL;
  if (feature != NULL || model == NULL)
    return feature;
  if (format <= COMPUTED_CONSTANTS && uses_por && any_guard(model, has_computed_constant))
    return "partial order reduction with a guard that computes with an index";
  if (format <= UNAUDITED && (feature = unaudited_feature(l, uses_por)) != NULL)
    return feature;
  if (format <= RESETTING && model->synchronous && model->n_globals > 0 &&
      (model->reductions & REDUCE_DEAD))
    return "dead variable reduction in a synchronous system";
  return format <= UNINTERPRETED ? uninterpreted_feature(l, uses_por) : NULL;
}
