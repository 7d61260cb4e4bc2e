/* job_audit.c - audits each reduced search before its result is believed, and withdraws the
 * reductions whose facts fail. See job.h and state.h.
 *
 * A counterexample needs no audit, since it is replayed in the unreduced model. A fact belongs
 * to the model and not to one search, so its failure also takes back the proofs that used the
 * same reduction.
 *
 * Any proof of a compiled model is also compared with the interpreter. If the two disagree, it
 * is unknown which is right, and no task is verified.
 */
#include "driver/job/state.h"

#include "driver/refine/refinement.h"

#include "base/bits.h"
#include "search/reduce/reduce.h"
#include "ts/check/audit.h"
#include "ts/facts.h"
#include "ts/quotient.h"
#include "ts/stepper.h"

enum {
  /* In nanoseconds of search_cost(). All tasks share the base, which a user does not notice. */
  BASE_COST = 15000000,
  PLAN_COST = 25000000,   /* the most that the plan adds, after searching for as long */
  STEPPER_COST = 4000000, /* the base for the interpreter */
  UNSAMPLED_PART = 8,     /* it gets this part of its base if there are only walks */
  SEARCH_PART = 50,       /* an audit adds this part of the search's cost per thread */
  MAX_COST = 2000000000,  /* by then, all samples have had long walks */
  /* A unit of the audit's work costs this, and more for the bytes of a state, and for each fact
   * and atom that is looked up in it. */
  WORK_COST = 160,
  BYTES_PER_COST = 3,
  FACT_COST = 5
};

/* The reductions that rely on each kind of fact. Partial order reduction and merging use one
 * analysis of accesses. Symmetry reduction assumes that dead variables are zero, and may keep
 * ended processes. */
static const unsigned relying[] = {
    [CHECK_SETS] = REDUCE_POR | REDUCE_MERGE,
    [CHECK_MERGED] = REDUCE_POR | REDUCE_MERGE,
    [CHECK_DATA] = REDUCE_DEAD | REDUCE_SLICE | REDUCE_SYMMETRY,
    [CHECK_REMOVALS] = REDUCE_CALLS | REDUCE_SYMMETRY | REDUCE_STAY,
    [CHECK_RENAMINGS] = REDUCE_SYMMETRY,
    [CHECK_CODE] = (REDUCE_ALL & ~REDUCE_POR) | REDUCE_STAY,
    [CHECK_RESULT] = REDUCE_ALL | REDUCE_STAY,
};

static bool is_interpreted(const struct plan *plan, const struct attempt *a) {
  const struct loaded *l = a->variant->loaded;
  return plan->config->checks.audits && l->model != NULL && l->ts->stepper != NULL &&
         l->ts->stepper->obstacle == NULL;
}

/* Sampling would slow a long unreduced search, so only a first one does it. */
bool job_audits(const struct job *job, const struct attempt *a) {
  const struct config *config = job->plan->config;
  const struct loaded *l = job->plan->loaded;
  if (!config->checks.audits || loaded_runs_c(l))
    return false;
  if (a->role != ATTEMPT_ASIDE && (config->checks.named != 0 || config->checks.of_model))
    return l->checked != 0 && a->task->claim == TS_NONE;
  return attempt_assumptions(a) != 0 ||
         (a->stage == PLAN_FIRST && a->role == ATTEMPT_LEADING && is_interpreted(job->plan, a));
}

/* ---- after a failure ---- */

/* Reopens their tasks or, if no search can follow, makes them inconclusive; summary.c does that
 * after a disagreement. The answers to queries stay: the slice of each has facts of its own. */
static void take_back_proofs(struct job *job) {
  job->n_failures++;
  const uint32_t n = job->plan->queries.n > 0 ? 0 : job->plan->n_tasks;
  for (uint32_t i = 0; i < n; i++) {
    const struct attempt *a = job->tasks.at[i].attempt;
    if (!job->tasks.at[i].is_done || a->result.error.kind != SEARCH_NO_ERROR)
      continue;
    const bool is_distrusted = settings_distrust(&job->settings, a);
    if (!job->tasks.is_finished && (is_distrusted || job->audit.has_disagreement))
      tasks_reopen(&job->tasks, i);
    else if (is_distrusted && a->result.verdict == SEARCH_VERIFIED)
      tasks_doubt(&job->tasks, i,
                  "no error was found, but a reduction of this search has failed a later "
                  "audit: check again with --plan none and without --reduce");
  }
}

void job_note_failure(struct job *job, const char *complaint, const char *methods) {
  struct arena *arena = job->plan->loaded->arena;
  struct audit_summary *audit = &job->audit;
  const bool is_first = audit->switched_off == NULL;
  if (methods != NULL)
    audit->switched_off = arena_printf(arena, "%s%s%s", is_first ? "" : audit->switched_off,
                                       is_first ? "" : ", ", methods);
  if (audit->failure == NULL)
    audit->failure = arena_printf(arena, "%s", complaint);
  audit->has_withdrawn |= job->tasks.is_finished;
  progress_end(&job->reporter.line);
  audit_summary_warn(complaint, job->tasks.is_finished ? NULL : methods,
                     job->plan->o->messages);
}

void job_distrust(struct job *job, const struct attempt *a, enum check_fact fact,
                  const char *complaint) {
  const unsigned used = attempt_assumptions(a);
  const unsigned blamed = used & relying[fact] ? used & relying[fact] : used;
  const bool disagrees = fact == CHECK_MEANING;
  job->audit.has_disagreement |= disagrees;
  job->settings.distrusted |= disagrees ? 0 : blamed;
  job_note_failure(job, complaint, disagrees ? NULL : ts_reductions_text(blamed, " and ").at);
  take_back_proofs(job);
}

void job_distrust_abstraction(struct job *job, const char *complaint) {
  if (!job->settings.distrusts_abstraction)
    job_note_failure(job, complaint, "abstraction");
  job->settings.distrusts_abstraction = true;
  take_back_proofs(job);
}

void job_dispute(struct job *job, const char *complaint) {
  job->audit.has_disagreement = true;
  job_note_failure(job, complaint, job->tasks.is_finished ? NULL : "the symbolic engine");
}

/* ---- statements ---- */

/* The statements outside of which, by this result, nothing is executed; or NULL. */
static const uint8_t *all_reached(const struct attempt *a) {
  if (a->task->claim != TS_NONE || a->is_restricted || a->result.verdict != SEARCH_VERIFIED ||
      a->result.reached == NULL)
    return NULL;
  if (a->system.quotient != NULL)
    quotient_complete_reached(a->system.quotient, a->result.reached);
  return a->result.reached;
}

/* Adds what the attempt has executed, and compares the sum with each reduced proof of safety. A
 * representative or an abstract state need not be reachable, so their searches add nothing. */
static void compare_executed(struct job *job, const struct attempt *a) {
  const struct ts_notes *notes = ts_notes(job->plan->loaded->ts->shape);
  char complaint[CHECK_SENTENCE];
  bool has_grown = false;
  if (a->result.reached != NULL && a->system.quotient == NULL && a->outcome.abstracted == NULL)
    for (uint32_t i = 0; i < notes->n_statements; i++) {
      has_grown |= (a->result.reached[i] & ~job->executed[i]) != 0;
      job->executed[i] |= a->result.reached[i];
    }
  for (uint32_t i = 0; i <= (has_grown ? job->plan->n_tasks : 0); i++) {
    const struct attempt *b = i == 0 ? a : job->tasks.at[i - 1].attempt;
    if (b != NULL && b->search.reduce.is_audited && attempt_assumptions(b) != 0 &&
        !settings_distrust(&job->settings, b) && all_reached(b) != NULL &&
        check_find_unreached(notes, job->executed, b->result.reached, complaint))
      job_distrust(job, b, CHECK_RESULT, complaint);
  }
}

/* ---- the audit of one search ---- */

static uint64_t credit_of(const struct plan *plan, const struct attempt *a, uint64_t base) {
  const struct ts_shape *shape = a->system.base->shape;
  const uint32_t threads =
      a->search.parallel.partitions > 0 ? a->search.parallel.partitions : 1;
  const uint64_t tasks = a->role == ATTEMPT_ASIDE ? plan->n_tasks
                         : a->joint != NULL ? a->joint->joint->n
                                            : 1 + (uint64_t)__builtin_popcountll(a->riders.all);
  const uint64_t cost =
      base * tasks / plan->n_tasks +
      search_cost(shape, &a->result.stats, a->result.work) / SEARCH_PART / threads;
  const struct ts_shape *model = a->variant->loaded->ts->shape;
  const uint64_t facts =
      model->n_atoms + (model->facts == NULL ? 0 : facts_count(model->facts));
  return MIN_OF(cost, MAX_COST) /
         (WORK_COST + ts_stride(shape) / BYTES_PER_COST + FACT_COST * facts);
}

static struct audit_task task_of(struct job *job, const struct attempt *a) {
  const struct search_reduce_options *reduce = &a->search.reduce;
  const struct search_result *r = &a->result;
  const struct loaded *l = a->variant->loaded;
  const bool chooses = reduce->kind != NULL && (reduce->kind->traits & REDUCTION_CHOOSES);
  /* The symbolic engine samples the model, and no product. */
  const struct claim *claim = r->stats.sets.is_used ? NULL : a->system.base->shape->product_of;
  const uint64_t planned = job->plan->is_automatic ? job->costs.cost : 0;
  return (struct audit_task){
      .subject = {l->ts, claim, a->riders.shown,
                  a->riders.view != NULL ? a->riders.n_shown : 0},
      .n_riders = a->riders.n_shown,
      .group = a->system.base->shape->renamings,
      .samples = r->samples,
      .has_sets = r->stats.por.is_used && reduce->secondary == NULL,
      .skips_commuting = reduce->secondary != NULL || (reduce->kind != NULL && !chooses),
      .is_fair =
          claim != NULL && a->search.engine != NULL && a->search.fairness != SEARCH_UNFAIR,
      .is_complete = r->guarantee == SEARCH_EXACT &&
                     (r->error.kind == SEARCH_NO_ERROR || a->search.keep_going),
      .errors_are_limits = loaded_net(l) != NULL,
      .is_error_free = a->role != ATTEMPT_ASIDE && a->system.base->shape->product_of == NULL &&
                       r->verdict == SEARCH_VERIFIED && !a->search.ignores_assertions,
      .reached = all_reached(a),
      .is_deadlock_free = r->guarantee == SEARCH_EXACT && !a->is_restricted &&
                          (a->search.deadlock_is_error || r->stats.deadlocks == 0),
      .credit = credit_of(job->plan, a, BASE_COST + MIN_OF(planned, PLAN_COST)),
      .stepper_credit =
          is_interpreted(job->plan, a) ? credit_of(job->plan, a, STEPPER_COST) : 0,
      .must_stop = stop_callback,
      .context = &job->stop};
}

static bool changes_model(const struct loaded *l) {
  return l->model != NULL && (l->model->applied != 0 || l->ts->shape->facts != NULL);
}

/* Without the unreduced model, a proof about conditions does not count. */
static void run_audit(struct job *job, struct attempt *a, struct audit_result *result) {
  struct audit_task task = task_of(job, a);
  const struct loaded *l = a->variant->loaded;
  const struct variant_key key = {.layout_size = a->variant->key.layout_size,
                                  .is_brief = 1,
                                  .conditions = a->variant->key.conditions};
  struct variant *full =
      !changes_model(l) ? NULL
      : key.conditions  ? variants_take(&job->variants, key)
                        : variants_take_brief(&job->variants, 0, key.layout_size, l->observed);
  task.unreduced = full != NULL ? full->loaded->ts : changes_model(l) ? NULL : l->ts;
  audit_run(&task, l->budget, result);
  if (task.unreduced == NULL)
    job->audit.missed++;
  if (task.unreduced == NULL && key.conditions)
    a->outcome.reason = LOADED_NO_MEMORY;
  variants_release(&job->variants, full);
}

/* Under --check, the search has tested the facts of a reduction without applying it. What
 * remains is to compare the model to which it is applied. */
static void audit_checked(struct job *job, struct attempt *a) {
  const struct loaded *l = a->variant->loaded;
  struct variant *full =
      variants_take_brief(&job->variants, 0, a->variant->key.layout_size, l->observed);
  struct variant *reduced = variants_take_brief(&job->variants, l->reductions | l->checked,
                                                a->variant->key.layout_size, l->observed);
  struct audit_result result = {0};
  if (full != NULL && reduced != NULL)
    audit_run(&(struct audit_task){.subject.system = reduced->loaded->ts,
                                   .unreduced = full->loaded->ts,
                                   .samples = a->result.samples,
                                   .credit = credit_of(job->plan, a, BASE_COST),
                                   .must_stop = stop_callback,
                                   .context = &job->stop},
              l->budget, &result);
  variants_release(&job->variants, full);
  variants_release(&job->variants, reduced);
  if (result.failed != CHECK_NOTHING)
    a->system.complaint = arena_printf(job->plan->loaded->arena, "%s", result.complaint);
}

/* True unless the result is inconclusive, or one error that will be replayed. */
static bool needs_audit(const struct attempt *a) {
  const struct search_result *r = &a->result;
  return r->limit == SEARCH_MAX_ERRORS ||
         (r->limit == SEARCH_NO_LIMIT &&
          (a->search.keep_going || r->error.trail.initial == TS_NONE));
}

/* An unreduced search relies only on the compiled code. The symbolic engine has compared that.
 */
static void audit_plain(struct job *job, const struct attempt *a, struct audit_result *result) {
  struct audit_task task = task_of(job, a);
  task.unreduced = task.subject.system;
  task.is_plain = true;
  task.is_error_free = false;
  task.reached = NULL;
  task.credit = task.stepper_credit;
  task.stepper_credit /= task.samples == NULL ? UNSAMPLED_PART : 1;
  if (task.credit > 0 && !a->result.stats.sets.is_used)
    audit_run(&task, a->variant->loaded->budget, result);
}

static void audit_search(struct job *job, struct attempt *a) {
  struct audit_result result = {0};
  struct audit_summary *sum = &job->audit;
  const bool is_plain = !a->result.stats.por.is_used && !changes_model(a->variant->loaded) &&
                        a->system.quotient == NULL && !task_of(job, a).skips_commuting;
  if (is_plain)
    audit_plain(job, a, &result);
  if (!is_plain && loaded_runs_c(job->plan->loaded) && job->plan->config->checks.audits)
    sum->missed++;
  if (is_plain ? result.failed == CHECK_NOTHING : !a->search.reduce.is_audited)
    return;
  if (!is_plain &&
      (a->result.samples != NULL || a->role == ATTEMPT_RESTORED || a->role == ATTEMPT_ASIDE))
    run_audit(job, a, &result);
  if (result.sampled == 0 && result.failed == CHECK_NOTHING)
    sum->missed++;
  sum->audits++;
  if (!result.is_whole)
    sum->partial++;
  sum->sampled += result.sampled;
  sum->walked += result.walked;
  if (result.failed != CHECK_NOTHING)
    job_distrust(job, a, result.failed, result.complaint);
}

static bool job_audit(struct job *job, struct attempt *a) {
  job->audit.lacks_compiled |= a->result.verdict == SEARCH_VERIFIED &&
                               job->plan->config->checks.audits &&
                               loaded_is_interpreted(a->variant->loaded);
  if (a->variant->loaded->checked != 0 && a->result.samples != NULL)
    audit_checked(job, a);
  else if (needs_audit(a) && !settings_distrust(&job->settings, a) &&
           !job->audit.has_disagreement)
    audit_search(job, a);
  if (a->variant->key.observed && a->result.verdict == SEARCH_VERIFIED &&
      job->plan->config->checks.audits && !refinement_audit(a->variant->loaded))
    job_distrust(job, a, CHECK_DATA,
                 "the reduced specification allows an observation that the whole one does not");
  if (job->audit.has_disagreement && a->result.verdict == SEARCH_VERIFIED)
    a->result.internal_error = "the interpreter and the compiled model disagree";
  samples_close(a->result.samples, a->result.budget);
  a->result.samples = NULL;
  if (job->plan->loaded->checked == 0 && a->role != ATTEMPT_ASIDE && !a->variant->key.observed)
    compare_executed(job, a);
  return !settings_distrust(&job->settings, a) ||
         (!needs_audit(a) &&
          (a->result.error.kind != SEARCH_NO_ERROR || stop_is_due(&job->stop)));
}

bool job_vouch(struct job *job, struct attempt *a) {
  const bool stands = job_audit(job, a);
  if (a->role != ATTEMPT_ASIDE)
    TASKS_SET(&job->tasks, attempt_task(a), is_unaudited, !job->plan->config->checks.audits);
  a->outcome.evidence = stands && !settings_distrust(&job->settings, a) ? GATE_AUDITED : 0u;
  return stands;
}
