/* corrections.c - decides whether a checkpoint of an earlier release can be trusted. See
 * corrections.h.
 *
 * The *writer* of a checkpoint is the release that saved it. A *correction* mends a mistake by
 * which a search could miss errors, or by which a model had another meaning. If the writer
 * lacked it, the saved search may have skipped states, and resuming could end in a false proof.
 *
 * Most mistakes needed a rare construct. So each correction has a *test*, which looks for that
 * construct in the model as the present release compiles it. A test must hold for every
 * affected model. It may hold for others too, which only costs a search that starts again. Do
 * not narrow one without reading the writer's source, since the mistake is no longer here.
 *
 * The tests come first. Read the table at the end before them, since it says when each is used.
 */
#include "upgrade/corrections.h"

#include "upgrade/c_numbers.h"

#include "base/bits.h"
#include "ir/model/static_value.h"
#include "ir/model/visit.h"
#include "ts/control.h"

#include <string.h>

/* ---- values that were not evaluated ---- */

/* An expression *may fail* if it can raise a model error, as `a[i]` and `1 / n` can. */

/* True if an argument of a print may fail. The IR also represents `_ = e` as a print. The edges
 * are read as they were before optimisation. */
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

/* True if the initial value of a local may fail, in a process that is active from the start. */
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

/* True if e is an array element whose index reads the variable. */
static bool has_in_index(const struct ir_expr *e, const void *variable) {
  return e->kind == IR_ELEMENT && ir_is_read(e->a, variable);
}

/* True if e is a variable that some index in the guard reads. */
static bool is_index(const struct ir_expr *e, const void *guard) {
  return e->kind == IR_VARIABLE && ir_any_subexpr(guard, has_in_index, e->variable);
}

/* True if e, a part of the guard, applies +, - or * to such a variable outside all indices. An
 * expression that is too large to traverse is assumed to do so. */
static bool computes_with_index(const struct ir_expr *e, const struct ir_expr *guard) {
  if (ir_is_vast(e))
    return true;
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

/* ---- guards that may fail ---- */

/* Partial order reduction evaluates a guard for each value of a variable that it reads. An
 * expression is *partial* if that evaluation may fail or give no answer: an element whose index
 * reads its own array, as in `a[a[0]]`; an element of a constant array whose index may be out
 * of range; and a division or remainder by anything but a constant. */
static bool is_partial(const struct ir_expr *e, const void *) {
  if (e->kind == IR_ELEMENT)
    return ir_is_read(e->a, e->variable) || (e->variable->is_const && ir_may_fail(e));
  return (e->kind == IR_DIV || e->kind == IR_MOD) && e->b->kind != IR_CONST;
}

static bool has_partial(const struct ir_expr *guard) {
  return ir_any_subexpr(guard, is_partial, NULL);
}

/* The context in which has_folded_error() visits the expressions of one process instance. */
struct folding {
  struct instance_constants *constants;
  const struct ir_instance *instance;
  uint32_t slot; /* the number of the instance's process slot */
  bool is_found;
};

/* To *fold* an expression is to replace it by the value that static analysis finds. The writer
 * folded two kinds of expression, and thereby lost the error that they may raise:
 *   - the test of a channel in an array, as in `len(q[i])`, whose index may be out of range
 *     and is not a constant of the instance;
 *   - a logical operator with a known value, whose left operand may fail: `a[i] && false`. */
static bool is_folded_error(const struct folding *f, const struct ir_expr *e) {
  if (e->kind == IR_LENGTH || e->kind == IR_FREE_SPACE)
    return e->a != NULL && e->a->kind == IR_ELEMENT && ir_may_fail(e->a) &&
           !value_for(f->constants, f->instance, f->slot, e->a->a).known;
  return (e->kind == IR_AND || e->kind == IR_OR || e->kind == IR_IMPLY) && ir_may_fail(e->a) &&
         value_for(f->constants, f->instance, f->slot, e).known;
}

static void note_folded_error(void *folding, struct ir_expr *e) {
  struct folding *f = folding;
  f->is_found |= is_folded_error(f, e);
}

/* True if some process instance has such an expression. */
static bool has_folded_error(const struct saved_search *s) {
  const struct ir_model *m = s->model;
  struct folding f = {.constants = m->has_instances ? instance_constants(m) : NULL};
  for (; f.slot < m->n_slots; f.slot++)
    for (uint32_t k = 0; k < m->slot[f.slot].n_instances; k++) {
      f.instance = &m->slot[f.slot].instance[k];
      ir_visit_process(f.instance->process, &(struct ir_visitor){note_folded_error, &f});
    }
  return f.is_found;
}

/* ---- initial values ---- */

/* True if the predicate holds for some part of the initial value of one of the process's
 * locals. */
static bool any_initialiser(const struct ir_process *p,
                            bool (*holds)(const struct ir_expr *, const void *)) {
  for (uint32_t i = 0; i < p->n_starts; i++)
    if (p->start[i].value != NULL && ir_any_subexpr(p->start[i].value, holds, NULL))
      return true;
  return false;
}

/* True if e is a variable, or an element of an array, that is not all zero at first. */
static bool is_initially_nonzero(const struct ir_expr *e, const void *) {
  if ((e->kind != IR_VARIABLE && e->kind != IR_ELEMENT) || e->variable->is_const)
    return false;
  for (uint32_t i = 0; e->variable->initial != NULL && i < e->variable->length; i++)
    if (e->variable->initial[i] != 0)
      return true;
  return false;
}

/* As in `byte copy = n`, after `byte n = 3`. */
static bool initialises_from_nonzero(const struct ir_process *p) {
  return any_initialiser(p, is_initially_nonzero);
}

/* True if the data that e reads can depend on the process that evaluates it: e has a variable
 * index, refers to another process's local, or tests a channel. */
static bool depends_on_process(const struct ir_expr *e, const void *) {
  return (e->kind == IR_ELEMENT && e->a->kind != IR_CONST) || e->kind == IR_FOREIGN ||
         e->kind == IR_LENGTH || e->kind == IR_FREE_SPACE || e->kind == IR_POLL;
}

/* As in `byte mine = a[_pid]`. */
static bool initialises_by_process(const struct ir_process *p) {
  return any_initialiser(p, depends_on_process);
}

/* ---- channels ---- */

/* True if the model declares exclusive access to a channel, by `xr` or `xs`. */
static bool has_exclusive(const struct saved_search *s) {
  return s->model->exclusives.claim.n > 0;
}

/* As in `xr q[i]`. */
static bool has_indexed_exclusive(const struct saved_search *s) {
  for (uint32_t i = 0; i < s->model->exclusives.claim.n; i++)
    if (ir_any_subexpr(s->model->exclusives.claim.at[i].channel, depends_on_process, NULL))
      return true;
  return false;
}

/* True if a step waits to receive from a buffered channel, but which one is not certain, as
 * with `q[i]?x`. ts/control.h explains the table of accesses. */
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

/* True if some edge from the location is a send or, without `is_send`, a receive. */
static bool has_operation(const struct ir_process *p, uint32_t location, bool is_send) {
  for (const struct ir_edge *e = p->edge; e < p->edge + p->n_edges; e++)
    if (e->from == location && e->operation != NULL && e->operation->is_send == is_send)
      return true;
  return false;
}

static bool is_else(const struct ir_expr *e, const void *) {
  return e->kind == IR_ELSE;
}

/* True if a location has a send, and also an `else` or the escape of an `unless`. Whether one
 * of its edges is executable then depends on another, as in `if :: q!1 :: else fi`. */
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

/* True if one event can both start a process and have a rendezvous with it. */
static bool meets_started(const struct saved_search *s) {
  const struct ts_control *c = s->shape->control;
  for (uint32_t i = 0; c != NULL && i < c->n_steps; i++)
    if (c->step[i].meets_started)
      return true;
  return false;
}

/* ---- processes ---- */

static bool has_provided_clause(const struct ir_process *p) {
  return p->provided != NULL;
}

/* True if the model uses enabled() or pc_value(). */
static bool reads_status(const struct saved_search *s) {
  return s->model->status_use.source != NULL;
}

/* True if the process can reach its end, and has locals or parameters. */
static bool ends_with_variables(const struct ir_process *p) {
  return p->can_end && p->n_variables > 0;
}

/* True if a location within a d_step has no edge. That is what remains of a choice whose
 * options are all constantly false. */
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

/* True if a process may block those of lower priority without moving itself, by a rendezvous
 * send that has no receiver (ir/opt/stall.c). Merging statements is unsound then. */
static bool may_stall(const struct saved_search *s) {
  return s->model->may_stall;
}

/* True for DVE's `system sync` with global variables. */
static bool shares_synchronously(const struct saved_search *s) {
  return s->model->synchronous && s->model->n_globals > 0;
}

/* ---- properties ---- */

/* The reductions of the search, as a set of enum ts_reduction. */
static unsigned reductions_of(const struct saved_search *s) {
  return (s->uses_por ? REDUCE_POR : 0u) | s->model->reductions;
}

static bool has_claim(const struct saved_search *s) {
  return s->has_claim;
}

/* True if the search may have had a reduction, and the number of steps can decide whether a
 * condition of some never claim fails. A reduction may change that number. --reduce counts by
 * itself, since the present release may refuse a reduction that the writer applied. */
static bool reduces_failing_claim(const struct saved_search *s) {
  for (uint32_t i = 0; i < s->model->claims.n; i++)
    if (claim_counts_only_errors(&s->model->claims.at[i]))
      return s->names_reductions || reductions_of(s) != 0;
  return false;
}

/* True if the first use of a priority is not in the model, but in an expression that was given
 * with it, as by --invariant. The source of such an expression has one of these names in place
 * of a path. */
static bool has_priority_in_option(const struct saved_search *s) {
  static const char *const names[] = {"--invariant", "--ltl",   "--reachable",
                                      "expression",  "formula", "proposition"};
  const struct source *source = s->model->priority_use.source;
  for (uint32_t i = 0; source != NULL && i < COUNT_OF(names); i++)
    if (strcmp(source->name, names[i]) == 0)
      return true;
  return false;
}

/* True if the file of an automaton declares it stutter-invariant, and the present release
 * cannot confirm that. The writer believed the file. */
static bool has_trusted_automaton(const struct saved_search *s) {
  for (uint32_t i = 0; i < s->shape->n_claims; i++)
    if (s->shape->claim[i].declares_invariance && !s->shape->claim[i].stutter_invariant)
      return true;
  return false;
}

/* True if `initially` raises a model error. */
static bool has_failing_setup(const struct saved_search *s) {
  return s->model->starts.fault != NULL;
}

/* ---- C ---- */

/* True if the C code includes a header that is found only through a macro, a comment or the
 * like. */
static bool has_indirect_header(const struct saved_search *s) {
  return s->has_indirect_header;
}

/* True if the states may depend on C memory outside them, which the writer did not test for
 * (c_numbers.h). */
static bool has_untested_c(const struct saved_search *s) {
  return !s->writer->has_tested_c && s->model->embedded != NULL && !c_numbers_suffice(s->model);
}

/* ---- the table ---- */

/* What becomes of a checkpoint that a correction affects. */
enum scope {
  MODEL,  /* the model had another meaning, so all searches start again */
  SEARCH, /* the affected searches start again, and the others go on */
  /* The searches go on under the old rules, and a fresh check must confirm their proofs.
   * old_checkpoint_has_old_rules() decides that, so only the row's revision is read. */
  CONFIRMED
};

/* In place of a format: the writer lacked the correction unless the checkpoint lists the row's
 * revision. If the row has none, its test alone decides. */
enum { ANY_FORMAT = 0 };

/* Values of `under`, besides those of enum ts_reduction. */
enum { ALWAYS = 0, POR = REDUCE_POR, ANY_REDUCTION = REDUCE_ALL | REDUCE_STAY };

/* A row applies to a search if the writer lacked the correction, the search has one of the
 * reductions in `under`, and the tests hold. For example,
 *
 *   {SEARCH, 17, POR, "partial order reduction with a claim", .search = has_claim}
 *
 * starts a search again if it was saved in a format up to 17, with partial order reduction and
 * a claim. */
struct correction {
  enum scope scope;
  uint32_t last_format; /* all writers of checkpoint formats up to this one lacked it */
  unsigned under;       /* it matters only under one of these reductions; or ALWAYS */
  const char *feature; /* ends the note "the version that wrote FILE could miss errors under" */
  /* A *revision* is a numbered set of corrections to the meaning of models (enum ir_revision).
   * This is the one that the row belongs to, or 0. */
  unsigned revision;
  /* The tests. A row may have `search` and one of the other three. Without any, it affects the
   * models that the front end has marked with its revision, in ir_model.revised. */
  bool (*search)(const struct saved_search *);
  bool (*process)(const struct ir_process *); /* must hold for some process type */
  bool (*run)(const struct ir_process *);     /* for some type that a `run` statement starts */
  bool (*guard)(const struct ir_expr *);      /* for the guard of some edge */
};

#define POR_WITH "partial order reduction with "

/* The first row that applies is reported. tests/compat/README.md describes the revisions. */
static const struct correction corrections[] = {
    {CONFIRMED, 14, .revision = IR_REVISION_1},
    {MODEL, 25, ALWAYS, "its rules of Promela", .revision = IR_REVISION_2},
    {MODEL, 27, ALWAYS, "its rules of Promela", .revision = IR_REVISION_3},
    {MODEL, 29, ALWAYS, "its rules of Promela", .revision = IR_REVISION_4},
    {MODEL, ANY_FORMAT, ALWAYS, "its rules of Promela", .revision = IR_REVISION_5},
    {MODEL, ANY_FORMAT, ALWAYS, "its rules of Promela", .revision = IR_REVISION_6},
    {MODEL, ANY_FORMAT, ALWAYS, "an #include with a macro, a comment or a continued line",
     .revision = IR_REVISION_6, .search = has_indirect_header},
    {MODEL, ANY_FORMAT, ALWAYS, "its rules for embedded C", .search = has_untested_c},
    {MODEL, ANY_FORMAT, ALWAYS, "its rules for 'initially'", .revision = IR_REVISION_8,
     .search = has_failing_setup},
    {MODEL, ANY_FORMAT, ALWAYS, "an automaton that declares stutter invariance",
     .revision = IR_REVISION_8, .search = has_trusted_automaton},
    {CONFIRMED, ANY_FORMAT, .revision = IR_REVISION_7},

    {SEARCH, 17, POR, POR_WITH "a claim", .search = has_claim},
    {SEARCH, 17, POR, POR_WITH "'xr' or 'xs'", .search = has_exclusive},
    {SEARCH, 17, ALWAYS, "'provided'", .process = has_provided_clause},
    {SEARCH, 17, ALWAYS, "enabled()", .search = reads_status},
    {SEARCH, 17, ALWAYS, "initial values, prints or '_ =' that may fail",
     .search = has_failing_start},
    {SEARCH, 17, ALWAYS, "initial values, prints or '_ =' that may fail",
     .process = has_failing_print},
    {SEARCH, 19, POR, POR_WITH "a guard that computes with an index", .guard = is_computed},
    {SEARCH, 23, ALWAYS, "priorities in an option", .search = has_priority_in_option},
    {SEARCH, 23, ANY_REDUCTION, "reductions with enabled(), pc_value() or _p",
     .search = reads_status},
    {SEARCH, 23, ALWAYS, "reductions with a never claim whose conditions may fail",
     .search = reduces_failing_claim},
    {SEARCH, 23, ALWAYS, "a choice in a d_step whose options are all false",
     .search = has_empty_choice},
    {SEARCH, 23, ALWAYS, "'xr' or 'xs' with a variable index", .search = has_indexed_exclusive},
    {SEARCH, 23, REDUCE_DEAD,
     "dead variable reduction with an initial value that reads a variable",
     .process = initialises_from_nonzero},
    {SEARCH, 23, POR, POR_WITH "a receive from a variable channel",
     .search = has_unknown_receive},
    {SEARCH, 23, POR, POR_WITH "a guard that may fail", .guard = has_partial},
    {SEARCH, 23, POR, POR_WITH "a guard that may fail", .search = has_folded_error},
    {SEARCH, 23, POR, POR_WITH "'else' or 'unless' beside a send", .search = has_rendezvous,
     .process = tests_send},
    {SEARCH, 23, POR | REDUCE_MERGE,
     "reductions with 'run' and an initial value that reads shared data",
     .run = initialises_by_process},
    {SEARCH, 23, POR | REDUCE_MERGE,
     "reductions with 'run' of a process that begins with a receive", .search = has_rendezvous,
     .run = begins_with_receive},
    {SEARCH, 23, POR, POR_WITH "'run' of a process that ends", .run = ends_with_variables},
    {SEARCH, 27, REDUCE_DEAD, "dead variable reduction in a synchronous system",
     .search = shares_synchronously},
    {SEARCH, 25, POR, POR_WITH "'run' and a rendezvous in one step", .search = meets_started},
    {SEARCH, 25, ALWAYS, "statement merging with priorities", .search = may_stall},
};

/* True if the row's test `process`, `run` or `guard` holds within this process type. */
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

static bool was_lacking(const struct correction *c, const struct checkpoint_writer *writer) {
  if (c->last_format == ANY_FORMAT)
    return (writer->revisions & c->revision) == 0;
  return writer->format <= c->last_format;
}

static bool applies(const struct correction *c, const struct saved_search *s) {
  const bool has_reduction = c->under == ALWAYS || (c->under & reductions_of(s)) != 0;
  if (!was_lacking(c, s->writer) || !has_reduction || (c->search != NULL && !c->search(s)))
    return false;
  const bool tests_processes = c->process != NULL || c->run != NULL || c->guard != NULL;
  if (!tests_processes)
    return c->search != NULL || (s->model->revised & c->revision) != 0;
  for (uint32_t i = 0; i < s->model->n_processes; i++)
    if (affects_process(c, s->model->process[i]))
      return true;
  return false;
}

/* The feature of the first row with this scope that applies, or NULL. A net and a model in C
 * have no IR, so the tests get an empty one. */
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
