/* summary.c - one outcome for a whole job. See summary.h. */
#include "driver/summary.h"

#include "driver/attempt/judge.h"
#include "driver/job/state.h"
#include "driver/observe/queries.h"

#include "report/result/symmetry.h"
#include "report/trail/cycle.h"
#include "search/frontier/frontier.h"

#include <string.h>

/* The safety task that is added to a formula or an invariant may prove needless. It is then
 * neither done nor open, and is left out. */
static bool is_reported(const struct job_tasks *tasks, uint32_t task) {
  return tasks->at[task].is_done || tasks_is_open(tasks, task) ||
         (tasks->plan->queries.n > 0 && tasks->at[task].attempt != NULL);
}

/* The limit that left an open task undecided. */
static enum search_limit limit_of(const struct job_stop *stop, const struct job_task *task) {
  if (stop->ended_by != SEARCH_NO_LIMIT)
    return stop->ended_by;
  return task->failure != NULL ? SEARCH_MEMORY : SEARCH_TIME;
}

/* A parallel search may find its error in the round in which it is abandoned. */
static enum search_limit why_abandoned(const struct job *job, const struct job_task *task) {
  if (job->plan->queries.n > 0 && tasks_count_open(&job->tasks) == 0)
    return SEARCH_ANSWERED;
  const bool has_ended = task->is_done && task->attempt->result.error.kind != SEARCH_NO_ERROR &&
                         !job->plan->config->limits.keeps_going;
  return has_ended ? SEARCH_NO_LIMIT : limit_of(&job->stop, task);
}

static const char *why_unsearched(const struct job *job, const struct job_task *task) {
  if (job->plan->tests_guesses && job->tasks.violation != NULL &&
      job->stop.ended_by == SEARCH_NO_LIMIT)
    return "another property rests on a guess";
  return task->failure != NULL ? task->failure : search_limit_text(limit_of(&job->stop, task));
}

/* The reductions that took effect. */
static unsigned reductions_of(const struct attempt *a) {
  const struct ir_model *model = a->variant->loaded->model;
  return (a->result.stats.por.is_used ? REDUCE_POR : 0u) |
         (symmetry_is_applied(a->outcome.symmetry) ? REDUCE_SYMMETRY : 0u) |
         (model != NULL ? model->applied : 0u);
}

/* A report does not print the witness, so it says if that may rest on an overflow. */
static void analyse_witness(const struct loaded *l, const struct attempt *a,
                            struct outcome_claim *answer) {
  jmp_buf out_of_memory;
  jmp_buf *const outer = arena_guard(l->arena, &out_of_memory);
  if (setjmp(out_of_memory) == 0)
    answer->witness_wrap =
        details_wrapped_condition(a->system.base, &a->result.error.trail, l->arena);
  arena_guard(l->arena, outer);
}

/* A shared task was answered by the search of another. */
static void answer_all(struct summary *s, struct job *job, const struct job_sets *sets) {
  const struct plan *plan = job->plan;
  s->answer = ARENA_ARRAY(plan->loaded->arena, plan->n_tasks, struct outcome_claim);
  for (uint32_t i = 0; i < plan->n_tasks; i++) {
    const struct job_task *task = &job->tasks.at[i];
    struct attempt *a = tasks_for_report(&job->tasks, i);
    if (!is_reported(&job->tasks, i))
      continue;
    struct outcome_claim *answer = &s->answer[s->n_answers++];
    if (a == NULL) {
      *answer = judge_unsearched(plan->loaded, &plan->task[i], why_unsearched(job, task));
      answer->limit = task->failure != NULL ? SEARCH_MEMORY : limit_of(&job->stop, task);
      continue;
    }
    tasks_settle(&job->tasks, i, why_abandoned(job, task));
    if (job->audit.has_disagreement && a->result.error.kind == SEARCH_NO_ERROR &&
        a->outcome.reason == NULL)
      tasks_doubt(
          &job->tasks, i,
          "no error was confirmed, but the interpreter and the compiled model disagree");
    if (a->task->claim == TS_NONE && a->outcome.verdict == OUTCOME_INCONCLUSIVE &&
        job->audit.failure == NULL)
      a->outcome.faultless = sets->faultless;
    *answer = judge_task(plan->loaded, a->task, &a->outcome);
    if (attempt_has_witness(a) && a->outcome.trail_file != NULL)
      answer->witness_command = a->rerun.trail_command;
    if (attempt_has_witness(a))
      analyse_witness(plan->loaded, a, answer);
    answer->limit = a->result.limit;
    answer->is_shared = task->effort.is_shared != 0;
    answer->stage = plan->is_automatic ? plan_stage_name(a->stage, reductions_of(a)) : NULL;
  }
}

static int severity(const struct attempt *a) {
  return a->outcome.verdict == OUTCOME_VIOLATED   ? 2
         : a->outcome.verdict != OUTCOME_VERIFIED ? 1
                                                  : 0;
}

/* If the attempt has a lasso, describes its cycle in the answer. It may give up. */
static void analyse_lasso(const struct loaded *l, const struct attempt *a,
                          struct outcome_claim *answer) {
  jmp_buf out_of_memory;
  if (!attempt_has_trail(a) || a->result.error.kind == SEARCH_UNBOUNDED)
    return;
  if (setjmp(out_of_memory) == 0) {
    struct cycle cycle;
    arena_guard(l->arena, &out_of_memory);
    if (cycle_analyse(a->system.base, &a->result.error.trail, l->budget, l->arena, true,
                      &cycle)) {
      answer->excluded_by = cycle.excluded_by;
      answer->ends_in_deadlock = cycle.is_deadlock;
      answer->stops = cycle.stops;
    }
  }
  arena_guard(l->arena, NULL);
}

/* Violations by how much they tell the reader, the most useful first. */
enum usefulness {
  FAILED_STEP,
  BAD_STATE,
  FAIR_LASSO,
  UNREACHABLE_GOAL,
  WEAKLY_FAIR_LASSO,
  UNFAIR_LASSO
};

static enum usefulness usefulness_of(const struct outcome_claim *c) {
  if (c->error == SEARCH_ASSERTION || c->error == SEARCH_MODEL_ERROR ||
      c->error == SEARCH_EXCLUSIVE)
    return FAILED_STEP;
  if (c->error == SEARCH_NO_ERROR)
    return UNREACHABLE_GOAL;
  if (c->error != SEARCH_ACCEPTANCE && c->error != SEARCH_NONPROGRESS)
    return BAD_STATE;
  return c->excluded_by == SEARCH_WEAK     ? UNFAIR_LASSO
         : c->excluded_by == SEARCH_STRONG ? WEAKLY_FAIR_LASSO
                                           : FAIR_LASSO;
}

/* Lower is better. An error of the system that a claim's search has met comes after one with a
 * trail of its own from the search for safety, whose run is not stretched by the claim. */
static uint32_t order_of(const struct outcome_claim *c, const struct attempt *a) {
  const bool has_own_trail = a->rerun.loaded != NULL;
  return 2 * usefulness_of(c) + (c->is_undecided || !has_own_trail ? 1 : 0);
}

/* The most useful violation, and of equally useful ones the first that was found. The errors
 * that answer queries are no violations, so they have no order. */
static const struct attempt *choose_violation(struct summary *s,
                                              const struct job_tasks *tasks) {
  const struct plan *plan = tasks->plan;
  const struct job_task *best = NULL;
  uint32_t best_order = 0, n_violations = 0;
  for (uint32_t i = 0; i < s->n_answers; i++)
    n_violations +=
        s->answer[i].verdict == OUTCOME_VIOLATED || s->answer[i].is_undecided ? 1 : 0;
  if (n_violations < 2 || plan->queries.n > 0)
    return tasks->violation;
  for (uint32_t i = 0, k = 0; i < plan->n_tasks; i++) {
    const struct job_task *task = &tasks->at[i];
    struct outcome_claim *answer = is_reported(tasks, i) ? &s->answer[k++] : NULL;
    if (answer == NULL || !task->is_done || task->attempt->outcome.verdict != OUTCOME_VIOLATED)
      continue;
    analyse_lasso(plan->loaded, task->attempt, answer);
    const uint32_t order = order_of(answer, task->attempt);
    if (best == NULL || order < best_order ||
        (order == best_order && task->rank < best->rank)) {
      best = task;
      best_order = order;
    }
  }
  return best != NULL ? best->attempt : tasks->violation;
}

/* Chooses a counterexample, else the first goal that is not reachable, else the first
 * inconclusive attempt, else the first task's. */
static const struct attempt *choose_shown(struct summary *s, const struct job_tasks *tasks) {
  const struct attempt *shown = NULL;
  if (tasks->violation != NULL)
    return choose_violation(s, tasks);
  if (plan_is_for_queries(tasks->plan, tasks->plan->task) && tasks->at[0].attempt != NULL)
    return tasks->at[0].attempt;
  for (uint32_t i = 0; i < tasks->plan->n_tasks; i++) {
    const struct attempt *a = is_reported(tasks, i) ? tasks->at[i].attempt : NULL;
    const bool wins_ties = plan_is_refinement(tasks->plan, &tasks->plan->task[i]);
    if (a != NULL && (shown == NULL || severity(a) + wins_ties > severity(shown)))
      shown = a;
  }
  return shown;
}

static void mark_shown(struct summary *s, const struct job_tasks *tasks) {
  for (uint32_t i = 0, k = 0; i < tasks->plan->n_tasks; i++)
    if (is_reported(tasks, i))
      s->answer[k++].is_shown = s->shown != NULL && tasks->at[i].attempt == s->shown;
}

static bool is_cut(const struct attempt *a) {
  const enum search_limit limit = a->result.limit;
  return a->outcome.verdict == OUTCOME_INCONCLUSIVE && limit != SEARCH_NO_LIMIT &&
         limit != SEARCH_ANSWERED && limit != SEARCH_STEP_LIMIT;
}

/* May be NULL. */
static struct profile *profile_of(const struct attempt *a) {
  return a->descent.profile != NULL ? a->descent.profile : a->variant->profile;
}

/* The largest search, or the largest that ended at a limit; or NULL. */
static const struct attempt *choose_largest(const struct job_tasks *tasks) {
  const struct attempt *best = NULL;
  for (uint32_t i = 0; i < tasks->plan->n_tasks; i++) {
    const struct attempt *a = is_reported(tasks, i) ? tasks->at[i].attempt : NULL;
    if (a != NULL && profile_of(a) != NULL &&
        (best == NULL ||
         (is_cut(a) != is_cut(best) ? is_cut(a) : a->result.work > best->result.work)))
      best = a;
  }
  return best;
}

static struct outcome_profile choose_profile(const struct job_tasks *tasks) {
  struct outcome_profile p = {.is_requested = tasks->plan->config->output.has_profile};
  const struct attempt *best = choose_largest(tasks);
  p.is_cut = best != NULL && is_cut(best);
  if (best == NULL || !(p.is_cut || p.is_requested))
    return p;
  const struct loaded *l = best->variant->loaded;
  p.table = profile_rank(profile_of(best), p.is_cut && !loaded_runs_c(l) ? l->ts : NULL);
  return p;
}

/* A property that was not searched for leaves the job inconclusive. */
static void record_unsearched(struct summary *s, const struct job *job,
                              struct outcome *outcome) {
  for (uint32_t i = 0; i < job->plan->n_tasks; i++)
    if (is_reported(&job->tasks, i) && job->tasks.at[i].attempt == NULL &&
        (outcome->result == NULL || outcome->verdict == OUTCOME_VERIFIED)) {
      outcome->verdict = OUTCOME_INCONCLUSIVE;
      outcome->reason = why_unsearched(job, &job->tasks.at[i]);
      s->blames_claim = job->tasks.at[i].has_large_claim;
      return;
    }
}

/* ---- the plan ---- */

static void add_obstacle(struct plan_report *report, struct plan_obstacle *list,
                         const struct plan_obstacle *o) {
  for (uint32_t i = 0; i < report->n_obstacles; i++)
    if (list[i].claim == o->claim && strcmp(list[i].cause, o->cause) == 0)
      return;
  list[report->n_obstacles++] = *o;
}

/* What the symbolic engine has covered matters only if no engine has decided. */
static void report_engine(struct plan_report *report, const struct plan *plan,
                          const struct job_sets *sets, const struct attempt *a) {
  enum { FAR_FACTOR = 4 };
  report->is_symbolic = a->result.stats.sets.is_used;
  if (plan->config->plan.is_symbolic || sets->stats.stored <= 1 ||
      sets->state == SETS_ANSWERED || a->outcome.verdict != OUTCOME_INCONCLUSIVE)
    return;
  report->covered = arena_printf(plan->loaded->arena, "%s", outcome_states(&sets->stats).at);
  report->n_covered = sets->stats.stored;
  report->covers_all = sets->is_complete;
  report->favours_sets =
      sets->lacked_time && plan->ranks == NULL &&
      (sets->is_complete || sets->stats.stored / FAR_FACTOR > a->result.stats.stored);
}

/* The report describes the search whose statistics are shown, or for queries the largest. Tasks
 * that fit into a first search contribute no obstacles. If the key asks for `control` and the
 * shape has no such facts, their analysis gave up. */
static void report_plan(struct summary *s, const struct job *job, const struct job_sets *sets) {
  static const struct plan_obstacle no_memory = {REDUCE_ALL, "the memory budget", NULL, {0}};
  const struct ts_exclusion *sequences = &ts_exclusions[FEATURE_LONG_SEQUENCES];
  const struct plan_obstacle too_large = {sequences->excluded, sequences->cause, NULL, {0}};
  const struct plan *plan = job->plan;
  const uint64_t small = plan->config->plan.first_states;
  struct plan_obstacle *list =
      ARENA_ARRAY(plan->loaded->arena, plan->n_tasks + 2, struct plan_obstacle);
  struct plan_report *report = &s->plan;
  const struct attempt *a = s->shown;
  for (uint32_t i = 0; i < plan->n_tasks; i++) {
    const struct job_task *task = &job->tasks.at[i];
    const struct attempt *b = task->attempt;
    if (task->effort.is_shared != 0)
      report->n_shared++;
    if (b == NULL ||
        (task->effort.first == 0 && b->stage != PLAN_PROBE && b->result.stats.stored <= small))
      continue;
    if (plan->queries.n > 0 && job->tasks.violation == NULL &&
        b->result.work > a->result.work &&
        b->result.stats.sets.is_used == a->result.stats.sets.is_used)
      a = b;
    if (b->result.stats.sets.is_used)
      continue;
    if (task->reductions.obstacle.reductions != 0 && !b->drops_fairness && !b->uses_closure)
      add_obstacle(report, list, &task->reductions.obstacle);
    else if (b->variant->key.control && b->variant->loaded->ts->shape->control == NULL)
      add_obstacle(report, list, &too_large);
  }
  if (job->settings.is_unreduced || tasks_of(&job->tasks, a)->effort.is_unreduced)
    add_obstacle(report, list, &no_memory);
  if (job->settings.distrusted != 0)
    add_obstacle(report, list,
                 &(struct plan_obstacle){.reductions = job->settings.distrusted,
                                         .cause = "a failed audit"});
  const struct job_effort *effort = &tasks_of(&job->tasks, a)->effort;
  const bool had_first = a->stage != PLAN_FIRST && effort->first > 0;
  report_engine(report, job->plan, sets, a);
  report->obstacle = list;
  report->probes = effort->probes;
  report->slow_threads = (uint32_t)effort->slow_threads;
  report->stage = a->stage;
  report->reductions = reductions_of(a);
  report->symmetry = a->outcome.symmetry;
  report->order = a->search.order.kind->name;
  report->first_states = had_first ? tasks_first_states(&job->tasks, effort) : 0;
  report->has_trail = attempt_has_trail(s->shown);
  report->is_shortest = job_has_shortest(s->shown);
}

static const struct outcome *find_unfinished(struct job *job, const struct job_sets *sets) {
  const struct attempt *a = choose_largest(&job->tasks);
  if (a == NULL || !is_cut(a) || job->tasks.violation == NULL || job->stop.has_failed_fast ||
      job->plan->queries.n > 0)
    return NULL;
  struct summary *s = ARENA_NEW(job->plan->loaded->arena, struct summary);
  s->shown = tasks_for_report(&job->tasks, attempt_task(a));
  report_plan(s, job, sets);
  s->shown->outcome.plan = &s->plan;
  return &a->outcome;
}

/* True if --reduce auto would add a reduction to the search. */
static bool could_reduce(const struct job *job, const struct attempt *a) {
  if (job->plan->is_automatic || job->plan->queries.n > 0)
    return false;
  const struct stages_reductions r = stages_reductions(job->plan, a->task);
  return r.kind != NULL || (r.of_model & REDUCE_MERGE);
}

void summary_make(struct summary *s, struct job *job, const struct job_sets *sets) {
  const struct plan *plan = job->plan;
  const struct checkpoint *c = job->checkpoint;
  answer_all(s, job, sets);
  const struct attempt *shown = choose_shown(s, &job->tasks);
  s->shown = shown == NULL ? NULL : tasks_for_report(&job->tasks, attempt_task(shown));
  mark_shown(s, &job->tasks);
  struct outcome *outcome = s->shown == NULL ? &job->blank : &s->shown->outcome;
  if (s->shown == NULL || plan->queries.n == 0)
    record_unsearched(s, job, outcome);
  if (s->shown == NULL && plan->answer != NULL)
    queries_report(plan, &job->audit, outcome);
  if (s->shown == NULL)
    return;
  outcome->checkpoints = (struct outcome_checkpoints){c->written, c->bytes, c->seconds};
  outcome->cuts = &job->tasks.cuts;
  outcome->profile = choose_profile(&job->tasks);
  outcome->could_reduce = could_reduce(job, s->shown);
  if (s->shown->variant->loaded->native != NULL) {
    native_stats(s->shown->variant->loaded->native, &s->native);
    outcome->compiler = s->native.swapped ? "cc" : s->native.is_interpreted ? "none" : "tcc";
  }
  if (plan->is_automatic) {
    report_plan(s, job, sets);
    outcome->plan = &s->plan;
    outcome->unfinished = find_unfinished(job, sets);
  }
  if (plan->queries.n > 0) {
    outcome->n_claims = plan->beside_queries != NULL; /* the first task or the second */
    outcome->claim =
        s->answer +
        (plan->beside_queries == plan->task + 1 && is_reported(&job->tasks, 0) ? 1 : 0);
    queries_report(plan, &job->audit, outcome);
    outcome_judge(outcome);
  } else if (s->n_answers > 1 || plan->task[0].claim != TS_NONE) {
    outcome->claim = s->answer;
    outcome->n_claims = s->n_answers;
  }
}
