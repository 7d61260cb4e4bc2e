/* corrections.c - the tests for models that earlier releases got wrong, and at the end their
 * table. See corrections.h. */
#include "upgrade/corrections.h"

#include "upgrade/c_numbers.h"

#include "base/bits.h"
#include "ir/model/static_value.h"
#include "ir/model/visit.h"
#include "ts/control.h"

#include <string.h>

/* ---- values that were not evaluated ---- */

/* `_ = e` is also represented as a print. */
static bool has_failing_print(const struct ir_process *p) {
  for (uint32_t n = 0; n < p->n_edges; n++) {
    const struct ir_edge *edge = ir_original_edge(p, n);
    for (uint32_t k = 0; k < edge->n_effects; k++)
      for (uint32_t i = 0; edge->effect[k].kind == IR_PRINT && i < edge->effect[k].n_arguments;
           i++)
        if (ir_may_fail(edge->effect[k].argument[i]))
          return true;
  }
  return false;
}

static bool has_failing_start(const struct saved_search *s) {
  for (uint32_t i = 0; i < s->model->n_active; i++) {
    const struct ir_process *p = s->model->active[i];
    for (uint32_t k = 0; k < p->n_starts; k++)
      if (p->start[k].value != NULL && ir_may_fail(p->start[k].value))
        return true;
  }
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
  if (e == NULL || e->kind == IR_ELEMENT || ir_is_vast(e))
    return ir_is_vast(e);
  if ((e->kind == IR_ADD || e->kind == IR_SUB || e->kind == IR_MUL) &&
      (is_index(e->a, guard) || is_index(e->b, guard)))
    return true;
  return computes_with_index(e->a, guard) || computes_with_index(e->b, guard);
}

static bool is_computed(const struct ir_expr *guard) {
  return computes_with_index(guard, guard);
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

static bool has_folded_error(const struct saved_search *s) {
  const struct ir_model *m = s->model;
  struct folding f = {.constants = m->has_instances ? instance_constants(m) : NULL};
  for (; f.number < m->n_slots; f.number++)
    for (uint32_t k = 0; k < m->slot[f.number].n_instances; k++) {
      f.instance = &m->slot[f.number].instance[k];
      ir_visit_process(f.instance->process, &(struct ir_visitor){note_folded_error, &f});
    }
  return f.is_found;
}

/* ---- initial values ---- */

static bool any_start(const struct ir_process *p,
                      bool (*holds)(const struct ir_expr *, const void *)) {
  for (uint32_t i = 0; i < p->n_starts; i++)
    if (p->start[i].value != NULL && ir_any_subexpr(p->start[i].value, holds, NULL))
      return true;
  return false;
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

static bool starts_from_variable(const struct ir_process *p) {
  return any_start(p, has_initial_value);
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

static bool begins_with_receive(const struct ir_process *p) {
  return has_operation(p, p->initial, false);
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

static bool reads_status(const struct saved_search *s) {
  return s->model->status_use.source != NULL;
}

static bool ends_with_variables(const struct ir_process *p) {
  return p->can_end && p->n_variables > 0;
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
  return (s->uses_por ? REDUCE_POR : 0u) | s->model->reductions;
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

static bool has_trusted_automaton(const struct saved_search *s) {
  for (uint32_t i = 0; i < s->shape->n_claims; i++)
    if (s->shape->claim[i].declares_invariance && !s->shape->claim[i].stutter_invariant)
      return true;
  return false;
}

static bool has_failing_setup(const struct saved_search *s) {
  return s->model->starts.fault != NULL;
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
  MODEL,    /* nothing in the file applies to an affected model */
  SEARCH,   /* the affected searches start again */
  CONFIRMED /* they go on under the old rules; see old_checkpoint_has_old_rules() */
};

enum { ALWAYS = 0, POR = REDUCE_POR, REDUCED = REDUCE_ALL | REDUCE_STAY };

struct correction {
  enum scope scope;
  /* The last checkpoint format whose writers all lacked it. If this is 0, a writer lacked it
   * unless the file lists its revision. */
  uint32_t format;
  unsigned under;      /* enum ts_reduction: it matters only with one of these; or ALWAYS */
  const char *feature; /* ends the sentence "could miss errors under" */
  unsigned revision;   /* enum ir_revision, or 0 */
  /* What it affects. A row may have `search` and one other test, which must then both hold.
   * Without a test, it affects the models that have the revision in ir_model.revised. */
  bool (*search)(const struct saved_search *);
  bool (*process)(const struct ir_process *); /* holds for some template */
  bool (*run)(const struct ir_process *);     /* for some template that a step runs */
  bool (*guard)(const struct ir_expr *);      /* for some guard */
};

#define POR_WITH "partial order reduction with "

/* The first row that applies is reported. tests/compat/README.md describes the revisions. */
static const struct correction corrections[] = {
    {CONFIRMED, 14, .revision = IR_REVISION_1},
    {MODEL, 25, ALWAYS, "its rules of Promela", .revision = IR_REVISION_2},
    {MODEL, 27, ALWAYS, "its rules of Promela", .revision = IR_REVISION_3},
    {MODEL, 29, ALWAYS, "its rules of Promela", .revision = IR_REVISION_4},
    {MODEL, 0, ALWAYS, "its rules of Promela", .revision = IR_REVISION_5},
    {MODEL, 0, ALWAYS, "its rules of Promela", .revision = IR_REVISION_6},
    {MODEL, 0, ALWAYS, "an #include with a macro, a comment or a continued line",
     .revision = IR_REVISION_6, .search = has_indirect_header},
    {MODEL, 0, ALWAYS, "its rules for embedded C", .search = has_untested_c},
    {MODEL, 0, ALWAYS, "its rules for 'initially'", .revision = IR_REVISION_8,
     .search = has_failing_setup},
    {MODEL, 0, ALWAYS, "an automaton that declares stutter invariance",
     .revision = IR_REVISION_8, .search = has_trusted_automaton},
    {CONFIRMED, 0, .revision = IR_REVISION_7},

    {SEARCH, 17, POR, POR_WITH "a claim", .search = has_claim},
    {SEARCH, 17, POR, POR_WITH "'xr' or 'xs'", .search = has_exclusive},
    {SEARCH, 17, ALWAYS, "'provided'", .process = is_provided},
    {SEARCH, 17, ALWAYS, "enabled()", .search = reads_status},
    {SEARCH, 17, ALWAYS, "initial values, prints or '_ =' that may fail",
     .search = has_failing_start},
    {SEARCH, 17, ALWAYS, "initial values, prints or '_ =' that may fail",
     .process = has_failing_print},
    {SEARCH, 19, POR, POR_WITH "a guard that computes with an index", .guard = is_computed},
    {SEARCH, 23, ALWAYS, "priorities in an option", .search = has_priority_in_option},
    {SEARCH, 23, REDUCED, "reductions with enabled(), pc_value() or _p",
     .search = reads_status},
    {SEARCH, 23, ALWAYS, "reductions with a never claim whose conditions may fail",
     .search = reduces_failing_claim},
    {SEARCH, 23, ALWAYS, "a choice in a d_step whose options are all false",
     .search = has_empty_choice},
    {SEARCH, 23, ALWAYS, "'xr' or 'xs' with a variable index", .search = has_indexed_exclusive},
    {SEARCH, 23, REDUCE_DEAD,
     "dead variable reduction with an initial value that reads a variable",
     .process = starts_from_variable},
    {SEARCH, 23, POR, POR_WITH "a receive from a variable channel",
     .search = has_unknown_receive},
    {SEARCH, 23, POR, POR_WITH "a guard that may fail", .guard = has_partial},
    {SEARCH, 23, POR, POR_WITH "a guard that may fail", .search = has_folded_error},
    {SEARCH, 23, POR, POR_WITH "'else' or 'unless' beside a send", .search = has_rendezvous,
     .process = tests_send},
    {SEARCH, 23, POR | REDUCE_MERGE,
     "reductions with 'run' and an initial value that reads shared data",
     .run = starts_from_shared},
    {SEARCH, 23, POR | REDUCE_MERGE,
     "reductions with 'run' of a process that begins with a receive", .search = has_rendezvous,
     .run = begins_with_receive},
    {SEARCH, 23, POR, POR_WITH "'run' of a process that ends", .run = ends_with_variables},
    {SEARCH, 27, REDUCE_DEAD, "dead variable reduction in a synchronous system",
     .search = shares_synchronously},
    {SEARCH, 25, POR, POR_WITH "'run' and a rendezvous in one step", .search = meets_started},
    {SEARCH, 25, ALWAYS, "statement merging with priorities", .search = may_stall},
};

static bool affects_process(const struct correction *c, const struct ir_process *p) {
  for (uint32_t i = 0; i < p->n_edges; i++) {
    const struct ir_edge *e = &p->edge[i];
    if (c->guard != NULL && e->guard != NULL && c->guard(e->guard))
      return true;
    for (uint32_t k = 0; c->run != NULL && k < e->n_effects; k++)
      if (e->effect[k].kind == IR_RUN && c->run(e->effect[k].process))
        return true;
  }
  return c->process != NULL && c->process(p);
}

static bool applies(const struct correction *c, const struct saved_search *s) {
  const bool is_lacking =
      c->format != 0 ? s->writer->format <= c->format : !(s->writer->revisions & c->revision);
  if (!is_lacking || (c->under != ALWAYS && !(c->under & reductions_of(s))) ||
      (c->search != NULL && !c->search(s)))
    return false;
  if (c->process == NULL && c->run == NULL && c->guard == NULL)
    return c->search != NULL || (s->model->revised & c->revision) != 0;
  for (uint32_t i = 0; i < s->model->n_processes; i++)
    if (affects_process(c, s->model->process[i]))
      return true;
  return false;
}

/* The tests see an empty IR for a net or a model in C. */
static const char *first_feature(enum scope scope, struct saved_search s) {
  struct ir_model empty = {0};
  s.model = s.model == NULL ? &empty : s.model;
  for (uint32_t i = 0; i < COUNT_OF(corrections); i++)
    if (corrections[i].scope == scope && applies(&corrections[i], &s))
      return corrections[i].feature;
  return NULL;
}

const char *corrections_of_model(const struct saved_search *s) {
  return first_feature(MODEL, *s);
}

const char *corrections_of_search(const struct saved_search *s) {
  return first_feature(SEARCH, *s);
}

unsigned corrections_revisions(void) {
  unsigned all = 0;
  for (uint32_t i = 0; i < COUNT_OF(corrections); i++)
    all |= corrections[i].revision;
  return all;
}
