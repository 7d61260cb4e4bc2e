/* corrections.c - the tests for models that earlier releases got wrong, and at the end their
 * table. See corrections.h. */
#include "upgrade/corrections.h"

#include "upgrade/c_numbers.h"

#include "base/bits.h"
#include "ir/model/static_value.h"
#include "ir/model/visit.h"
#include "ts/control.h"

#include <string.h>

/* ---- parts of a model ---- */

static bool any_guard(const struct ir_model *model, bool (*holds)(const struct ir_expr *)) {
  for (uint32_t i = 0; i < model->n_processes; i++)
    for (uint32_t k = 0; k < model->process[i]->n_edges; k++)
      if (model->process[i]->edge[k].guard != NULL && holds(model->process[i]->edge[k].guard))
        return true;
  return false;
}

static bool any_process(const struct ir_model *model,
                        bool (*holds)(const struct ir_process *)) {
  for (uint32_t i = 0; i < model->n_processes; i++)
    if (holds(model->process[i]))
      return true;
  return false;
}

/* Likewise for the templates that some step runs. */
static bool any_run(const struct ir_model *m, bool (*holds)(const struct ir_process *)) {
  for (uint32_t i = 0; i < m->n_processes; i++)
    for (const struct ir_edge *e = m->process[i]->edge;
         e < m->process[i]->edge + m->process[i]->n_edges; e++)
      for (uint32_t k = 0; k < e->n_effects; k++)
        if (e->effect[k].kind == IR_RUN && holds(e->effect[k].process))
          return true;
  return false;
}

static bool any_start(const struct ir_process *p,
                      bool (*holds)(const struct ir_expr *, const void *)) {
  for (uint32_t i = 0; i < p->n_starts; i++)
    if (p->start[i].value != NULL && ir_any_subexpr(p->start[i].value, holds, NULL))
      return true;
  return false;
}

/* ---- values that were not evaluated ---- */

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
static bool has_dropped_value(const struct saved_search *s) {
  const struct ir_model *model = s->model;
  for (uint32_t i = 0; i < model->n_active; i++)
    if (has_failing_start(model->active[i]))
      return true;
  for (uint32_t i = 0; i < model->n_processes; i++)
    for (uint32_t k = 0; k < model->process[i]->n_edges; k++)
      if (has_failing_print(ir_original_edge(model->process[i], k)))
        return true;
  return false;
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

static bool is_computed(const struct ir_expr *guard) {
  return computes_with_index(guard, guard);
}

static bool has_computed_index(const struct saved_search *s) {
  return any_guard(s->model, is_computed);
}

/* ---- guards that may fail ---- */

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

static bool has_failing_guard(const struct saved_search *s) {
  const struct ir_model *m = s->model;
  if (any_guard(m, has_partial))
    return true;
  struct folding f = {.constants = m->has_instances ? instance_constants(m) : NULL};
  for (; f.number < m->n_slots; f.number++)
    for (uint32_t k = 0; k < m->slot[f.number].n_instances; k++) {
      f.instance = &m->slot[f.number].instance[k];
      ir_visit_process(f.instance->process, &(struct ir_visitor){note_folded_error, &f});
    }
  return f.is_found;
}

/* ---- initial values ---- */

static bool has_initial_value(const struct ir_expr *e, const void *unused) {
  (void)unused;
  if ((e->kind != IR_VARIABLE && e->kind != IR_ELEMENT) || e->variable->is_const)
    return false;
  for (uint32_t i = 0; e->variable->initial != NULL && i < e->variable->length; i++)
    if (e->variable->initial[i] != 0)
      return true;
  return false;
}

static bool starts_from_variable(const struct ir_process *p) {
  return any_start(p, has_initial_value);
}

static bool has_copied_start(const struct saved_search *s) {
  return any_process(s->model, starts_from_variable);
}

/* True of what denotes other data when another process evaluates it. */
static bool depends_on_process(const struct ir_expr *e, const void *unused) {
  (void)unused;
  return (e->kind == IR_ELEMENT && e->a->kind != IR_CONST) || e->kind == IR_FOREIGN ||
         e->kind == IR_LENGTH || e->kind == IR_FREE_SPACE || e->kind == IR_POLL;
}

static bool starts_from_shared(const struct ir_process *p) {
  return any_start(p, depends_on_process);
}

static bool runs_with_shared(const struct saved_search *s) {
  return any_run(s->model, starts_from_shared);
}

/* ---- channels ---- */

static bool has_exclusive(const struct saved_search *s) {
  return s->model->exclusives.claim.n > 0;
}

static bool has_indexed_exclusive(const struct saved_search *s) {
  for (uint32_t i = 0; i < s->model->exclusives.claim.n; i++)
    if (ir_any_subexpr(s->model->exclusives.claim.at[i].channel, depends_on_process, NULL))
      return true;
  return false;
}

static bool has_unknown_receive(const struct saved_search *s) {
  const struct ts_control *c = s->shape->control;
  for (uint32_t i = 0; c != NULL && c->count_slot != NULL && i < c->first_access[c->n_steps];
       i++)
    if (c->access[i].guard == TS_RECEIVE && !(c->access[i].certain & TS_RECEIVE) &&
        c->count_slot[c->access[i].item] != TS_NONE)
      return true;
  return false;
}

static bool has_rendezvous(const struct saved_search *s) {
  const struct ts_notes *notes = ts_notes(s->shape);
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
static bool tests_send(const struct ir_process *p) {
  for (const struct ir_edge *e = p->edge; e < p->edge + p->n_edges; e++)
    if ((e->escape != 0 || (e->guard != NULL && ir_any_subexpr(e->guard, is_else, NULL))) &&
        has_operation(p, e->from, true))
      return true;
  return false;
}

static bool tests_rendezvous(const struct saved_search *s) {
  return has_rendezvous(s) && any_process(s->model, tests_send);
}

static bool begins_with_receive(const struct ir_process *p) {
  return has_operation(p, p->initial, false);
}

static bool runs_receiver(const struct saved_search *s) {
  return has_rendezvous(s) && any_run(s->model, begins_with_receive);
}

static bool meets_started(const struct saved_search *s) {
  const struct ts_control *c = s->shape->control;
  for (uint32_t i = 0; c != NULL && i < c->n_steps; i++)
    if (c->step[i].meets_started)
      return true;
  return false;
}

/* ---- processes ---- */

static bool is_provided(const struct ir_process *p) {
  return p->provided != NULL;
}

static bool has_provided(const struct saved_search *s) {
  return any_process(s->model, is_provided);
}

static bool reads_status(const struct saved_search *s) {
  return s->model->status_use.source != NULL;
}

static bool ends_with_variables(const struct ir_process *p) {
  return p->can_end && p->n_variables > 0;
}

static bool runs_ending(const struct saved_search *s) {
  return any_run(s->model, ends_with_variables);
}

static bool has_empty_choice(const struct saved_search *s) {
  for (uint32_t i = 0; i < s->model->n_processes; i++) {
    const struct ir_process *p = s->model->process[i];
    const uint32_t *first = ir_edges_first(s->model->arena, p);
    for (uint32_t l = 0; l < p->n_locations; l++)
      if ((p->location[l].flags & IR_IN_DSTEP) && first[l] == first[l + 1])
        return true;
  }
  return false;
}

static bool may_stall(const struct saved_search *s) {
  return s->model->may_stall;
}

static bool shares_synchronously(const struct saved_search *s) {
  return s->model->synchronous && s->model->n_globals > 0;
}

/* ---- properties ---- */

static unsigned reductions_of(const struct saved_search *s) {
  return (s->uses_por ? REDUCE_POR : 0u) | (s->model == NULL ? 0 : s->model->reductions);
}

static bool has_claim(const struct saved_search *s) {
  return s->has_claim;
}

static bool reduces_failing_claim(const struct saved_search *s) {
  for (uint32_t i = 0; i < s->model->claims.n; i++)
    if (claim_counts_only_errors(&s->model->claims.at[i]))
      return s->names_reductions || reductions_of(s) != 0;
  return false;
}

/* An expression of the command line is known by the name of its source. */
static bool has_priority_in_option(const struct saved_search *s) {
  static const char *const names[] = {"--invariant", "--ltl",   "--reachable",
                                      "expression",  "formula", "proposition"};
  const struct source *source = s->model->priority_use.source;
  for (uint32_t i = 0; source != NULL && i < COUNT_OF(names); i++)
    if (strcmp(source->name, names[i]) == 0)
      return true;
  return false;
}

/* ---- C ---- */

static bool has_indirect_header(const struct saved_search *s) {
  return s->has_indirect_header;
}

static bool has_untested_c(const struct saved_search *s) {
  return !s->writer->has_tested_c && s->model->embedded != NULL && !c_numbers_suffice(s->model);
}

/* ---- the table ---- */

enum scope {
  MODEL,     /* nothing in the file applies to an affected model */
  SEARCH,    /* the affected searches start again */
  CONFIRMED, /* they go on under the old rules; see old_checkpoint_has_old_rules() */
};

enum { ANY_REDUCTION = REDUCE_ALL | REDUCE_STAY };

struct correction {
  enum scope scope;
  /* The last checkpoint format whose writers all lacked it. If this is 0, a writer lacked it
   * unless the file lists its revision. */
  uint32_t format;
  /* NULL: the front end has entered the revision in ir_model.revised. */
  bool (*affects)(const struct saved_search *);
  const char *feature; /* ends the sentence "could miss errors under" */
  unsigned revision;   /* enum ir_revision, or 0 */
  unsigned under;      /* enum ts_reduction: it matters only with one of these; 0: always */
  bool covers_all;     /* nets and models in C, which have no IR, are tested too */
};

#define POR "partial order reduction with "

/* The first row that applies is reported. tests/compat/README.md describes the revisions. */
static const struct correction corrections[] = {
    {CONFIRMED, 14, .revision = IR_REVISION_1},
    {MODEL, 25, NULL, "its rules of Promela", .revision = IR_REVISION_2},
    {MODEL, 27, NULL, "its rules of Promela", .revision = IR_REVISION_3},
    {MODEL, 29, NULL, "its rules of Promela", .revision = IR_REVISION_4},
    {MODEL, 0, NULL, "its rules of Promela", .revision = IR_REVISION_5},
    {MODEL, 0, NULL, "its rules of Promela", .revision = IR_REVISION_6},
    {MODEL, 0, has_indirect_header, "an #include with a macro, a comment or a continued line",
     .revision = IR_REVISION_6, .covers_all = true},
    {MODEL, 0, has_untested_c, "its rules for embedded C", .revision = 0},
    {CONFIRMED, 0, .revision = IR_REVISION_7},

    {SEARCH, 17, has_claim, POR "a claim", .under = REDUCE_POR, .covers_all = true},
    {SEARCH, 17, has_exclusive, POR "'xr' or 'xs'", .under = REDUCE_POR},
    {SEARCH, 17, has_provided, "'provided'", .under = 0},
    {SEARCH, 17, reads_status, "enabled()", .under = 0},
    {SEARCH, 17, has_dropped_value, "initial values, prints or '_ =' that may fail",
     .under = 0},
    {SEARCH, 19, has_computed_index, POR "a guard that computes with an index",
     .under = REDUCE_POR},
    {SEARCH, 23, has_priority_in_option, "priorities in an option", .under = 0},
    {SEARCH, 23, reads_status, "reductions with enabled(), pc_value() or _p",
     .under = ANY_REDUCTION},
    {SEARCH, 23, reduces_failing_claim,
     "reductions with a never claim whose conditions may fail", .under = 0},
    {SEARCH, 23, has_empty_choice, "a choice in a d_step whose options are all false",
     .under = 0},
    {SEARCH, 23, has_indexed_exclusive, "'xr' or 'xs' with a variable index", .under = 0},
    {SEARCH, 23, has_copied_start,
     "dead variable reduction with an initial value that reads a variable",
     .under = REDUCE_DEAD},
    {SEARCH, 23, has_unknown_receive, POR "a receive from a variable channel",
     .under = REDUCE_POR},
    {SEARCH, 23, has_failing_guard, POR "a guard that may fail", .under = REDUCE_POR},
    {SEARCH, 23, tests_rendezvous, POR "'else' or 'unless' beside a send", .under = REDUCE_POR},
    {SEARCH, 23, runs_with_shared,
     "reductions with 'run' and an initial value that reads shared data",
     .under = REDUCE_POR | REDUCE_MERGE},
    {SEARCH, 23, runs_receiver, "reductions with 'run' of a process that begins with a receive",
     .under = REDUCE_POR | REDUCE_MERGE},
    {SEARCH, 23, runs_ending, POR "'run' of a process that ends", .under = REDUCE_POR},
    {SEARCH, 27, shares_synchronously, "dead variable reduction in a synchronous system",
     .under = REDUCE_DEAD},
    {SEARCH, 25, meets_started, POR "'run' and a rendezvous in one step", .under = REDUCE_POR},
    {SEARCH, 25, may_stall, "statement merging with priorities", .under = 0},
};

static bool applies(const struct correction *c, const struct saved_search *s) {
  const bool is_lacking =
      c->format != 0 ? s->writer->format <= c->format : !(s->writer->revisions & c->revision);
  if (!is_lacking || (s->model == NULL && !c->covers_all) ||
      (c->under != 0 && !(c->under & reductions_of(s))))
    return false;
  return c->affects != NULL ? c->affects(s) : (s->model->revised & c->revision) != 0;
}

static const char *first_feature(enum scope scope, const struct saved_search *s) {
  for (uint32_t i = 0; i < COUNT_OF(corrections); i++)
    if (corrections[i].scope == scope && applies(&corrections[i], s))
      return corrections[i].feature;
  return NULL;
}

const char *corrections_of_model(const struct saved_search *s) {
  return first_feature(MODEL, s);
}

const char *corrections_of_search(const struct saved_search *s) {
  return first_feature(SEARCH, s);
}

unsigned corrections_revisions(void) {
  unsigned all = 0;
  for (uint32_t i = 0; i < COUNT_OF(corrections); i++)
    all |= corrections[i].revision;
  return all;
}
