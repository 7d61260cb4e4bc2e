/* conditions.c - the search for the conditions of verified properties. See vacuity.h.
 *
 * The searches for the properties cannot tell whether a condition is ever true: a claim follows
 * only some runs, and reductions preserve only what it observes. So the model is loaded again
 * with a claim `[] !condition` for each. A search ends as soon as it has met all conditions,
 * which a short plain one usually does. Otherwise a reduced search follows.
 *
 * That treats the claims as the riders of a shared search (sharing.h), and is sound for the
 * same reason: their atoms are visible, and the symmetry group preserves each claim. Only a
 * complete search without an error shows that a condition is never true. That is a proof, so it
 * is audited and judged by search/gate.h.
 */
#include "driver/vacuity/vacuity.h"

#include "driver/job/sets.h"
#include "driver/job/state.h"
#include "driver/methods/reductions.h"
#include "driver/plan/scale.h"
#include "driver/plan/threads.h"

#include "search/frontier/frontier.h"
#include "ts/check/audit.h"
#include "ts/product/claim_steps.h"
#include "ts/product/invariant.h"

#include <string.h>

enum {
  /* The reduced search may store this multiple of the states of the job, and this many more:
   * its visible atoms weaken the reductions, but the model may also be infinite. */
  STATES_FACTOR = 4,
  MIN_STATES = 400000,
  MIN_COST = 1000000000, /* a second or two, which any job can spare */
  SETS_FACTOR = 2,       /* times the cost, since sets prove nothing until they are complete */
  AUDIT_COST = 15000000,
  COST_WORK = 1024 /* between two looks at the cost */
};

struct tests {
  struct job *job;
  const struct job_sets *sets;
  struct outcome_vacuity *out;
  struct loaded model, unreduced; /* the second only during an audit */
  struct system system;
  struct ts *view;
  uint32_t n;
  uint8_t *is_met; /* by condition: a state satisfies it, or it is not wanted */
  uint64_t cost_left;
};

/* ---- in each state ---- */

static bool is_satisfied(const struct claim *claim, uint64_t letter) {
  for (uint32_t i = claim->first[claim->initial]; i < claim->first[claim->initial + 1]; i++)
    if (claim->edge[i].to != claim->initial && product_edge_enabled(&claim->edge[i], letter))
      return true;
  return false;
}

/* Marks the conditions that hold in a state. True if one is new. An atom that raises a model
 * error counts as false. */
static bool mark(const void *tests, void *block, const uint8_t *state, uint32_t length) {
  const struct ts *ts = ((const struct tests *)tests)->model.ts;
  const struct claim *last = NULL;
  uint8_t *is_met = block;
  uint64_t letter = 0;
  bool is_new = false;
  for (uint32_t i = 0; i < ts->shape->n_claims; i++) {
    const struct claim *claim = &ts->shape->claim[i];
    uint32_t fault;
    if (is_met[i])
      continue;
    if (claim->n_atoms > 0 &&
        (last == NULL || last->first_atom != claim->first_atom || last->n_atoms == 0))
      letter =
          ts_code(ts)->letter(ts, state, length, claim->first_atom, claim->n_atoms, &fault);
    last = claim;
    is_met[i] = is_satisfied(claim, letter);
    is_new |= is_met[i];
  }
  return is_new;
}

static bool has_open(const struct tests *t) {
  return memchr(t->is_met, 0, t->n) != NULL;
}

static bool visit(void *tests, const struct search_visited *visited) {
  struct tests *t = tests;
  return !mark(t, t->is_met, visited->state, visited->length) || has_open(t);
}

static void begin_block(const void *tests, void *block) {
  const struct tests *t = tests;
  memcpy(block, t->is_met, t->n);
}

static bool merge_block(void *tests, const void *block) {
  struct tests *t = tests;
  for (uint32_t i = 0; i < t->n; i++)
    t->is_met[i] |= ((const uint8_t *)block)[i];
  return has_open(t);
}

static bool may_continue(void *tests, const struct search_stats *stats) {
  struct job *job = ((struct tests *)tests)->job;
  progress_search(&job->reporter.line, "vacuity", stats, &(struct search_limit_options){0});
  reporter_update_now(&job->reporter);
  return !stop_is_due(&job->stop);
}

/* ---- the audit ---- */

/* Loads the model with the conditions as its claims. */
static bool load_copy(const struct tests *t, struct loaded *copy, unsigned reductions,
                      bool wants_control) {
  const struct job *job = t->job;
  const struct plan *plan = job->plan;
  struct loaded original = *plan->loaded;
  original.how.lists_conditions = original.shares_searches = true;
  original.how.backward = original.how.lists_predecessors = false;
  original.how.condition = plan->invariant;
  original.how.n_conditions = plan->n_invariants;
  original.merges_unless_counted = false;
  original.checked = 0;
  original.reductions = reductions;
  original.wants_control = wants_control;
  const uint32_t of_sets = t->sets->saved.layout_size;
  const uint32_t layout_size =
      of_sets > job->settings.layout_size ? of_sets : job->settings.layout_size;
  if (layout_size != job->variants.first.key.layout_size)
    original.process_slots = layout_size;
  return loaded_copy(copy, &original, false) && loaded_compile(copy, original.o, false);
}

static void close_copy(const struct plan *plan, struct loaded *copy) {
  if (copy->arena != NULL && copy->arena != plan->loaded->arena)
    loaded_close_copy(copy);
  copy->arena = NULL;
}

static bool is_audited(const struct tests *t) {
  return !t->job->plan->o->value[OPTION_NO_AUDIT].given;
}

/* Tests the reductions of a complete search in its samples, and returns its evidence. */
static unsigned audit(struct tests *t, const struct samples *samples, bool has_sets) {
  const struct ts_shape *shape = t->model.ts->shape;
  const bool is_changed = t->model.reductions != 0;
  if (!is_audited(t) || !(is_changed || has_sets) || memchr(t->is_met, 0, t->n) == NULL)
    return GATE_AUDITED;
  if (is_changed && !load_copy(t, &t->unreduced, 0, false))
    return 0;
  const struct claim **open =
      ARENA_ARRAY(t->job->plan->loaded->arena, t->n, const struct claim *);
  for (uint32_t i = 0; i < t->n; i++)
    open[i] = t->is_met[i] ? NULL : &shape->claim[i];
  struct audit_result result;
  audit_run(&(struct audit_task){.subject = {t->model.ts, NULL, open, t->n},
                                 .unreduced = is_changed ? t->unreduced.ts : t->model.ts,
                                 .group = t->system.base->shape->renamings,
                                 .samples = samples,
                                 .has_sets = has_sets,
                                 .is_complete = true,
                                 .errors_are_limits = loaded_net(&t->model) != NULL,
                                 .credit = job_audit_credit(shape, shape, AUDIT_COST),
                                 .must_stop = stop_callback,
                                 .context = &t->job->stop},
            t->model.budget, &result);
  close_copy(t->job->plan, &t->unreduced);
  if (result.failed == CHECK_NOTHING)
    return GATE_AUDITED;
  const unsigned blamed =
      job_blame(t->model.reductions | (has_sets ? REDUCE_POR : 0u), result.failed);
  t->job->settings.distrusted |= blamed;
  job_withdraw(t->job, result.complaint, ts_reductions_text(blamed, " and ").at);
  t->cost_left = 0;
  return 0;
}

/* False if one of the symbolic engine's own checks has failed. `proof` may be a coarse run's.
 */
static bool audit_sets(struct tests *t, const struct symbolic_report *r,
                       const struct symbolic_report *proof) {
  const char *of_abstraction =
      r->coarse_complaint != NULL ? r->coarse_complaint : proof->complaint;
  if (r->complaint != NULL) {
    t->job->audit.has_disagreement = true;
    job_withdraw(t->job, r->complaint, NULL);
  } else if (of_abstraction != NULL) {
    t->job->settings.distrusts_abstraction = true;
    job_withdraw(t->job, of_abstraction, "abstraction");
  } else {
    return true;
  }
  t->cost_left = 0;
  return false;
}

/* ---- searches ---- */

static bool has_time(const struct tests *t) {
  return !stop_is_due(&t->job->stop) && t->cost_left > 0;
}

static bool is_affordable(void *tests, const struct search_stats *stats, uint64_t work,
                          uint64_t *due) {
  const struct tests *t = tests;
  if (work < *due)
    return true;
  *due = work + COST_WORK;
  return search_cost(t->system.ts->shape, stats, work) < t->cost_left;
}

/* True if the search settles all conditions. */
static bool search(struct tests *t, struct search_options options) {
  const struct search_summary summary = {(t->n + (size_t)7) & ~(size_t)7, begin_block, mark,
                                         merge_block};
  struct search_result result;
  if (!has_open(t) || !has_time(t))
    return !has_open(t);
  options.store = (struct search_store_options){.kind = store_kinds[0], .migrates = true};
  options.limit.seconds = stop_seconds_left(&t->job->stop);
  options.pause = (struct search_pause_options){
      .call = is_affordable, .context = t, .ticks = attempt_ticks(t->cost_left)};
  options.as_found = true;
  options.reduce.is_audited =
      is_audited(t) && (t->model.reductions != 0 || options.reduce.kind != NULL);
  options.progress = may_continue;
  options.visit = visit;
  options.context = options.visitor = t;
  options.summary = &summary;
  search_run_once(t->view != NULL ? t->view : t->system.ts, &options, t->model.budget, &result);
  const uint64_t cost = search_cost(t->system.ts->shape, &result.stats, result.work);
  t->cost_left -= cost < t->cost_left ? cost : t->cost_left;
  const unsigned evidence =
      result.verdict != SEARCH_VERIFIED
          ? 0
          : GATE_COMPLETE | GATE_EXACT | audit(t, result.samples, result.stats.por.is_used);
  t->out->lacks_memory |= result.limit == SEARCH_MEMORY;
  search_result_free(&result);
  return gate_verdict(evidence) == SEARCH_VERIFIED || !has_open(t);
}

static bool load(struct tests *t, unsigned reductions, bool wants_control) {
  const bool is_loaded = load_copy(t, &t->model, reductions, wants_control) &&
                         system_open(&t->system, &t->model, NULL) == NULL;
  t->out->lacks_memory |= !is_loaded && !stop_is_due(&t->job->stop);
  return is_loaded;
}

static void unload(struct tests *t) {
  invariant_view_close(t->view);
  system_close(&t->system);
  close_copy(t->job->plan, &t->model);
  close_copy(t->job->plan, &t->unreduced);
  t->view = NULL;
}

/* Depth-first at random for deep states, then breadth-first for those that this passes by. */
static bool search_plain(struct tests *t) {
  struct search_options options = {
      .order = {.kind = frontier_by_name("dfs"), .siblings = SEARCH_SHUFFLED},
      .limit.states = scale_first_states(t->job->plan->o)};
  if (search(t, options))
    return true;
  options.order = (struct search_order_options){.kind = frontier_by_name("bfs")};
  return search(t, options);
}

/* Makes the atoms of the open conditions visible. False if memory ran out. */
static bool open_view(struct tests *t) {
  const struct ts_shape *shape = t->model.ts->shape;
  const size_t bytes = t->n * sizeof(const struct claim *);
  const struct claim **open = budget_alloc(t->model.budget, BUDGET_OTHER, bytes);
  uint32_t n = 0;
  if (open == NULL)
    return false;
  for (uint32_t i = 0; i < t->n; i++)
    if (!t->is_met[i])
      open[n++] = &shape->claim[i];
  t->view = invariant_view_atoms(t->system.ts, shape, open, n, t->model.budget);
  budget_free(t->model.budget, BUDGET_OTHER, open, bytes);
  return t->view != NULL;
}

/* Uses the reductions that the user named, or else those of a search for safety, and as many
 * threads as any task had. */
static bool search_reduced(struct tests *t) {
  struct job *job = t->job;
  struct plan *plan = job->plan;
  struct stages_reductions r = stages_reductions(plan, &(struct plan_task){.claim = TS_NONE});
  struct search_options options = {.order.kind = frontier_by_name("bfs"),
                                   .limit.states =
                                       STATES_FACTOR * (job->costs.totals.states < INT32_MAX
                                                            ? job->costs.totals.states
                                                            : INT32_MAX) +
                                       MIN_STATES};
  if (plan->o->value[OPTION_REDUCE].given) {
    r.of_model = plan->loaded->reductions;
    r.kind = plan->loaded->wants_control ? reductions_automatic() : NULL;
  }
  r.of_model &= ~job->settings.distrusted;
  r.kind = job->settings.distrusted & REDUCE_POR ? NULL : r.kind;
  unload(t);
  if (!has_time(t) || !load(t, r.of_model, r.kind != NULL))
    return false;
  if (r.kind != NULL && t->model.ts->shape->control != NULL) {
    options.reduce = (struct search_reduce_options){.kind = r.kind, .automatic = true};
    if (!open_view(t))
      return false;
  }
  const bool has_threads =
      plan->ranks == NULL || (plan->threads.n > 1 && !t->model.ts->is_serial);
  for (uint32_t i = 0; i < plan->n_tasks && has_threads; i++)
    if (job->tasks.at[i].attempt != NULL &&
        job->tasks.at[i].attempt->result.parallel.partitions > 0)
      options.parallel =
          (struct search_parallel_options){.partitions = plan->threads.n,
                                           .threads = plan->threads.n,
                                           .stack_bytes = threads_stack_bytes(&t->model)};
  return search(t, options);
}

/* An attempt with which the symbolic engine has answered a task; or NULL. */
static const struct attempt *attempt_of_sets(const struct job_tasks *tasks) {
  for (uint32_t i = 0; i < tasks->plan->n_tasks; i++)
    if (tasks->at[i].is_done && tasks->at[i].attempt->result.stats.sets.is_used)
      return tasks->at[i].attempt;
  return NULL;
}

/* Uses the variable order that has won the race. A condition is met if its claim fails. */
static bool search_sets(struct tests *t, const struct attempt *a) {
  struct job *job = t->job;
  if (memchr(t->is_met, 0, t->n) == NULL)
    return true;
  if (!has_time(t))
    return false;
  struct symbolic_question *open =
      ARENA_ARRAY(job->plan->loaded->arena, t->n + 1u, struct symbolic_question);
  unload(t);
  if (!load(t, a->variant->key.reductions & ~job->settings.distrusted, false))
    return false;
  struct symbolic_options options = sets_options(job->plan, &t->model);
  options.question = open;
  options.is_audited = is_audited(t);
  options.abstracts = a->outcome.abstracted != NULL;
  options.is_for_claims = open[options.n_questions++].omits_path = true;
  options.order = t->sets->stats.sets.is_used ? t->sets->stats.sets.order + 1 : 0;
  for (uint32_t i = 0; i < t->n; i++)
    if (!t->is_met[i])
      open[options.n_questions++] =
          (struct symbolic_question){.kind = SYMBOLIC_INVARIANT,
                                     .claim = &t->model.ts->shape->claim[i],
                                     .omits_path = true};
  struct symbolic *s = symbolic_open(t->model.ts, &options, t->model.budget);
  if (s == NULL)
    return false;
  const struct symbolic_report *r = symbolic_report(s);
  const uint64_t work = t->cost_left / SYMBOLIC_WORK_COST * SETS_FACTOR;
  while (r->end == SYMBOLIC_RUNNING && r->work < work)
    sets_work(&job->reporter, s, work - r->work, 0);
  bool is_complete = r->end == SYMBOLIC_ANSWERED && r->answer[0].verdict != SYMBOLIC_FAILS;
  const struct symbolic_report *proof = r;
  for (uint32_t i = 1; i < options.n_questions && is_complete; i++) {
    proof = r->answer[i].proof != NULL ? r->answer[i].proof : proof;
    t->is_met[open[i].claim - t->model.ts->shape->claim] =
        r->answer[i].verdict != SYMBOLIC_HOLDS;
  }
  is_complete = audit_sets(t, r, proof) && is_complete &&
                gate_verdict(GATE_COMPLETE | GATE_EXACT | audit(t, proof->samples, false)) ==
                    SEARCH_VERIFIED;
  t->cost_left = is_complete || r->end != SYMBOLIC_RUNNING ? t->cost_left : 0;
  t->out->lacks_memory |= r->end == SYMBOLIC_NO_MEMORY;
  symbolic_close(s);
  return is_complete;
}

/* ---- all conditions ---- */

static bool test_all(struct tests *t, const struct conditions_client *client) {
  if (!load(t, 0, false))
    return false;
  const struct ts_shape *shape = t->model.ts->shape;
  t->n = shape->n_claims;
  t->is_met = ARENA_ARRAY(t->job->plan->loaded->arena, t->n + 1, uint8_t);
  const struct attempt *sets = attempt_of_sets(&t->job->tasks);
  bool are_known = true;
  for (uint32_t i = 0; i < t->n; i++) {
    const struct claim_condition *c = shape->claim[i].condition;
    const bool is_wanted = client->is_wanted(client->context, c);
    are_known &= !is_wanted || c->finding != NULL;
    t->is_met[i] = !is_wanted || c->finding == NULL || !invariant_is(shape, &shape->claim[i]);
  }
  /* An abstraction can show that a condition is never true, but not that it is met. */
  const bool is_settled = (sets == NULL || sets->outcome.abstracted != NULL) && search_plain(t);
  if (!is_settled && !(sets != NULL && search_sets(t, sets)) && !search_reduced(t))
    return false;
  for (uint32_t i = 0; i < t->n; i++)
    if (!t->is_met[i])
      client->report(client->context, &t->model.ts->shape->claim[i]);
  return are_known;
}

/* The author's C code is not run more often than the verdict needs. */
bool conditions_test(const struct job_sets *sets, struct outcome_vacuity *out, uint64_t cost,
                     const struct conditions_client *client) {
  struct job *job = sets->job;
  const struct loaded *l = job->plan->loaded;
  if (loaded_runs_c(l) || ts_notes(l->ts->shape)->claim_start != 0 || stop_is_due(&job->stop) ||
      job->audit.has_disagreement)
    return false;
  struct tests *t = ARENA_NEW(l->arena, struct tests);
  volatile bool is_complete = false;
  jmp_buf out_of_memory;
  *t = (struct tests){
      .job = job, .sets = sets, .out = out, .cost_left = cost > MIN_COST ? cost : MIN_COST};
  if (l->o->value[OPTION_FAIL_VACUOUS].given)
    t->cost_left = UINT64_MAX;
  jmp_buf *const outer = arena_guard(l->arena, &out_of_memory);
  if (setjmp(out_of_memory) == 0)
    is_complete = test_all(t, client);
  else
    out->lacks_memory = true;
  unload(t);
  arena_guard(l->arena, outer);
  return is_complete;
}
