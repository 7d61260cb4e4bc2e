/* vacuity.c - looks for the reasons why a pass can be vacuous.
 *
 * Empty ranges and labels at which no process can be are known from the front end, and
 * assertions that are never executed from the search for safety. Whether the initial state
 * decides a claim takes one evaluation. Only the conditions of formulas and invariants need a
 * search (conditions.c), and only if none of the other reasons applies to their property.
 */
#include "driver/examine/examine.h"

#include "ts/starts.h"

#include "driver/refine/refinement.h"

#include "lang/conditions.h"
#include "ts/product/claim_steps.h"

#include "base/system/sort.h"

#include <string.h>

enum { TEXT_WIDTH = 60 };

struct findings {
  const struct job_sets *sets;
  const struct job_tasks *tasks;
  struct loaded *l;
  struct outcome_vacuity *out;
  struct {
    struct outcome_finding *at;
    uint32_t n, capacity;
  } list;
  uint64_t cost;   /* the most that the searches for conditions may cost */
  bool *asks;      /* by task: its conditions are to be tested */
  uint32_t safety; /* the task that has verified the assertions and invariants, or TS_NONE */
  bool asks_safety;
  const char *untested; /* a formula with a condition that cannot be tested, or NULL */
};

static void add(struct findings *f, struct outcome_finding finding) {
  for (uint32_t i = f->list.n; i-- > 0 && f->list.at[i].property == finding.property;)
    if (finding.kind < OUTCOME_ASSERTION && strcmp(f->list.at[i].text, finding.text) == 0)
      return;
  *ARENA_PUSH(f->l->arena, &f->list) = finding;
  f->out->at = f->list.at;
  f->out->n = f->list.n;
}

/* ---- labels and the initial state ---- */

static void find_labels(struct findings *f, uint32_t task) {
  const struct ir_model *m = f->l->model;
  for (uint32_t i = 0; m != NULL && i < m->dead_labels.n; i++) {
    const struct ir_dead_label *label = &m->dead_labels.at[i];
    if (label->claim == f->tasks->plan->task[task].claim)
      add(f, (struct outcome_finding){
                 OUTCOME_LABEL, task,
                 arena_printf(f->l->arena, "no process can be at the label %s", label->name),
                 ir_position(label->span)});
  }
}

/* True if the claim cannot read the first state of any run. `row` is scratch memory. */
static bool blocks_at_once(const struct ts *ts, const struct claim *claim, uint8_t *row) {
  for (uint32_t i = 0; i < ts->shape->n_initial; i++) {
    uint32_t fault = TS_NONE;
    memset(row, 0, ts_stride(ts->shape));
    const uint32_t length = ts_code(ts)->initial(ts, i, row);
    const uint64_t letter = claim_letter_at(ts, claim, claim->initial, row, length, &fault);
    for (uint32_t k = claim->first[claim->initial]; k < claim->first[claim->initial + 1]; k++)
      if (fault != TS_NONE || product_edge_enabled(&claim->edge[k], letter))
        return false;
  }
  return true;
}

/* A claim's variables, and the memory of embedded C, have their initial values only in a
 * search. */
static void find_initial(struct findings *f, uint32_t task, const struct claim *claim) {
  const struct ts *ts = f->l->ts;
  if (claim->first_transient != 0 || ts_notes(ts->shape)->claim_start != 0 ||
      ts->fragments != NULL || !starts_are_listed(ts->shape->starts) ||
      !blocks_at_once(ts, claim, arena_alloc(f->l->arena, ts_stride(ts->shape))))
    return;
  const bool is_empty = claim->first[claim->initial] == claim->first[claim->initial + 1];
  add(f, (struct outcome_finding){
             OUTCOME_INITIAL, task,
             is_empty ? "it holds in every model"
             : conditions_cover_all_states(claim)
                 ? "the initial state alone decides it"
                 : "the initial state alone decides it; to cover all states, write [] (...)",
             claim->position});
}

/* ---- assertions ---- */

static bool is_assertion(const struct ts_statement *s) {
  return s->position.file != NULL && (s->is_check || s->is_assert);
}

struct assertion {
  const struct ts_statement *statement;
  bool is_executed;
};

static int by_position(const void *a, const void *b) {
  const struct ts_position *p = &((const struct assertion *)a)->statement->position,
                           *q = &((const struct assertion *)b)->statement->position;
  const int order = strcmp(p->file, q->file);
  if (order != 0 || p->line != q->line)
    return order != 0 ? order : p->line < q->line ? -1 : 1;
  return (p->column > q->column) - (p->column < q->column);
}

/* An assertion in an inline counts as executed if it is in any call. Symmetry reduction may
 * mark too many statements as executed, but never too few. */
static void find_assertions(struct findings *f, uint32_t task) {
  const struct attempt *a = f->tasks->at[task].attempt;
  const struct ts_notes *notes = ts_notes(a->outcome.shape);
  uint32_t n = 0;
  if (a->result.reached == NULL)
    return;
  f->out->is_complete &= !a->outcome.may_omit_unreached;
  for (uint32_t i = 0; i < notes->n_statements; i++)
    if (is_assertion(&notes->statement[i]))
      n++;
  struct assertion *list = ARENA_ARRAY(f->l->arena, n + 1, struct assertion);
  n = 0;
  for (uint32_t i = 0; i < notes->n_statements; i++)
    if (is_assertion(&notes->statement[i]))
      list[n++] = (struct assertion){&notes->statement[i], a->result.reached[i] != 0};
  sort_items(list, n, sizeof *list, by_position);
  for (uint32_t i = 0, k; i < n; i = k) {
    bool is_executed = false, is_check = false;
    for (k = i; k < n && by_position(&list[i], &list[k]) == 0; k++) {
      is_executed |= list[k].is_executed;
      is_check |= list[k].statement->is_check;
    }
    const struct ts_statement *s = list[i].statement;
    const char *macro = s->is_assert ? "" : "the assertion in ";
    if (is_check && !is_executed)
      add(f, (struct outcome_finding){
                 OUTCOME_ASSERTION, task,
                 arena_printf(f->l->arena, "%s'%s' is never executed", macro, s->text),
                 s->position});
  }
}

static void find_empty_ranges(struct findings *f, uint32_t task) {
  const struct ir_model *m = f->l->model;
  for (uint32_t i = 0; m != NULL && i < m->empty_ranges.n; i++)
    add(f, (struct outcome_finding){
               OUTCOME_ASSERTION, task,
               arena_printf(f->l->arena, "'%s' asserts nothing: its range has no values",
                            source_squeeze(f->l->arena, m->empty_ranges.at[i], TEXT_WIDTH)),
               ir_position(m->empty_ranges.at[i])});
}

/* Such as one with a quantifier over an empty range. */
static void find_constant_invariants(struct findings *f, uint32_t task) {
  const struct ir_model *m = f->l->model;
  for (uint32_t i = 0; m != NULL && i < m->n_properties; i++) {
    const struct ir_property *p = &m->property[i];
    if (!p->is_assertion && p->condition->kind == IR_CONST && p->condition->is_form)
      add(f, (struct outcome_finding){
                 .kind = OUTCOME_CONDITION,
                 .property = task,
                 .text = arena_printf(f->l->arena, "'%s' holds in every model", p->text)});
  }
}

/* ---- refinement ---- */

static void find_unmatched(struct findings *f, uint32_t task) {
  const struct refinement_statements list =
      refinement_unmatched(f->tasks->at[task].attempt->variant->loaded);
  for (uint32_t i = 0; i < list.n; i++)
    add(f, (struct outcome_finding){
               OUTCOME_UNMATCHED, task,
               arena_printf(f->l->arena, "no step of the model matches '%s'", list.at[i]->text),
               list.at[i]->position});
}

/* ---- conditions ---- */

static bool safety_has_conditions(const struct findings *f) {
  const struct plan *plan = f->tasks->plan;
  const struct ts_shape *shape = f->l->ts->shape;
  for (uint32_t i = 0; i < shape->n_properties && f->l->model != NULL; i++)
    if (shape->property[i].kind == TS_PROPERTY_ASSERTION)
      return true;
  for (uint32_t i = 0; i < plan->n_invariants; i++)
    if (conditions_exist_in(f->l->arena, plan->invariant[i]))
      return true;
  return false;
}

/* The task whose property has the condition, if that is to be tested; otherwise TS_NONE. */
static uint32_t task_of(const struct findings *f, const struct claim_condition *c) {
  if (c->subject == TS_NONE)
    return f->asks_safety ? f->safety : TS_NONE;
  for (uint32_t i = 0; i < f->tasks->plan->n_tasks; i++)
    if (f->asks[i] && f->tasks->plan->task[i].claim == c->subject)
      return i;
  return TS_NONE;
}

static bool is_wanted(void *findings, const struct claim_condition *c) {
  struct findings *f = findings;
  if (task_of(f, c) == TS_NONE)
    return false;
  if (c->finding == NULL && c->subject != TS_NONE)
    f->untested = f->l->ts->shape->claim[c->subject].name;
  return true;
}

/* The texts of the claim do not outlive the call. */
static void add_condition(void *findings, const struct claim *claim) {
  struct findings *f = findings;
  struct arena *arena = f->l->arena;
  const bool is_of_dve = claim->condition->subject == TS_NONE && claim->position.file != NULL;
  struct ts_position position = claim->position;
  position.file = position.file == NULL ? NULL : arena_printf(arena, "%s", position.file);
  add(f, (struct outcome_finding){
             is_of_dve ? OUTCOME_ASSERTION : OUTCOME_CONDITION, task_of(f, claim->condition),
             arena_printf(arena, "%s", claim->condition->finding), position});
}

/* ---- all properties ---- */

static bool is_verified(const struct job_tasks *tasks, uint32_t task) {
  return tasks->at[task].is_done &&
         tasks->at[task].attempt->outcome.verdict == OUTCOME_VERIFIED;
}

/* Without a search for safety, one for a claim that follows all runs takes its place. */
static uint32_t safety_task(const struct job_tasks *tasks) {
  uint32_t found = TS_NONE;
  for (uint32_t i = tasks->plan->n_tasks; i-- > 0;) {
    if (tasks->plan->task[i].claim == TS_NONE && tasks->at[i].is_done)
      return is_verified(tasks, i) ? i : TS_NONE;
    if (is_verified(tasks, i) && !tasks->at[i].attempt->outcome.is_partial)
      found = i;
  }
  return found;
}

/* Finds the reasons that need no search. True if the task's claim has conditions to test. */
static bool examine(struct findings *f, uint32_t task) {
  const uint32_t number = f->tasks->plan->task[task].claim, before = f->list.n;
  const struct claim *claim = number == TS_NONE ? NULL : &f->l->ts->shape->claim[number];
  if (!is_verified(f->tasks, task) ||
      (claim != NULL && (claim->question != NULL || claim_is_label(claim))))
    return false;
  if (plan_is_refinement(f->tasks->plan, &f->tasks->plan->task[task])) {
    find_unmatched(f, task);
    return false;
  }
  find_labels(f, task);
  if (claim != NULL && f->list.n == before)
    find_initial(f, task, claim);
  return claim != NULL && f->list.n == before && conditions_exist(f->l->arena, claim);
}

static void find_all(struct findings *f) {
  f->safety = safety_task(f->tasks);
  if (f->safety != TS_NONE) {
    find_assertions(f, f->safety);
    find_empty_ranges(f, f->safety);
    find_constant_invariants(f, f->safety);
  }
  bool asks = f->asks_safety = f->safety != TS_NONE && safety_has_conditions(f);
  f->asks = ARENA_ARRAY(f->l->arena, f->tasks->plan->n_tasks, bool);
  for (uint32_t i = 0; i < f->tasks->plan->n_tasks; i++)
    asks |= f->asks[i] = examine(f, i);
  if (asks && !conditions_test(f->sets, f->out, f->cost,
                               &(struct conditions_client){.context = f,
                                                           .listing = LANGUAGE_CONDITIONS,
                                                           .is_wanted = is_wanted,
                                                           .report = add_condition}))
    f->out->is_complete = false;
}

static void explain_cut(const struct findings *f, FILE *out) {
  fputs("note: " OUTCOME_VACUITY_CUT, out);
  if (f->untested != NULL)
    fprintf(out, " of '%s': check that formula without this option\n", f->untested);
  else if (f->out->lacks_memory || stop_is_due(f->tasks->stop))
    fputs(": raise --time or --memory\n", out);
  else
    fputs(" in every state: to accept the pass, leave this option out\n", out);
}

void vacuity_test(const struct job_sets *sets, uint64_t cost, struct outcome_vacuity *out) {
  const struct job_tasks *tasks = sets->tasks;
  const struct options *o = tasks->plan->o;
  struct findings f = {
      .sets = sets, .tasks = tasks, .l = tasks->plan->loaded, .out = out, .cost = cost};
  jmp_buf out_of_memory;
  *out = (struct outcome_vacuity){.fails = tasks->plan->config->properties.fails_if_vacuous};
  if (tasks->plan->queries.n > 0 || tasks->plan->config->properties.skips_vacuity)
    return;
  out->is_complete = true;
  if (setjmp(out_of_memory) == 0) {
    arena_guard(tasks->plan->loaded->arena, &out_of_memory);
    find_all(&f);
  } else {
    out->is_complete = false;
    out->lacks_memory = true;
  }
  arena_guard(tasks->plan->loaded->arena, NULL);
  out->is_cut = out->fails && !out->is_complete;
  if (out->is_cut)
    explain_cut(&f, o->messages);
}
