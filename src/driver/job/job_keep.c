/* job_keep.c - keeps the attempt that answers a task, and publishes its counterexample. See
 * job.h and state.h. */
#include "driver/job/state.h"

#include "driver/attempt/judge.h"
#include "driver/output/outputs.h"
#include "driver/plan/expect.h"

#include "base/clock.h"
#include "report/trail/claim_end.h"

#include <assert.h>

/* Of the time that is left, for the replay without merging. The trail has yet to be written. */
static const double COMPARING_PART = 0.25;

static bool is_same_error(const struct attempt *a, const struct attempt *b) {
  const struct search_error *x = &a->result.error, *y = &b->result.error;
  return x->kind == y->kind && x->index == y->index && x->in_last_event == y->in_last_event &&
         a->variant->loaded->observed == b->variant->loaded->observed;
}

/* An attempt that was completed before, with the same error in the system (not in a claim); or
 * NULL. */
static const struct attempt *same_violation(const struct job_tasks *tasks,
                                            const struct attempt *a) {
  const struct search_error *error = &a->result.error;
  const uint32_t rank = tasks_of(tasks, a)->is_done ? tasks_of(tasks, a)->rank : tasks->n_done;
  for (uint32_t i = 0; i < tasks->plan->n_tasks && judge_is_of_system(a->outcome.system, error);
       i++) {
    const struct attempt *b = tasks->at[i].is_done ? tasks->at[i].attempt : NULL;
    if (b != NULL && tasks->at[i].rank < rank && attempt_has_trail(b) && is_same_error(a, b))
      return b;
  }
  return NULL;
}

/* Makes the counterexample end where its error first shows. */
static void trim(const struct plan *plan, struct attempt *a) {
  const struct claim *claim = plan_claim(plan, a->task);
  if (plan->config->properties.prefers_claim_errors &&
      (claim == NULL || claim->question == NULL) &&
      judge_is_of_system(a->outcome.system, &a->result.error))
    claim_end_blame(a->system.base, &a->result.error, a->n_merged > 0, plan->loaded->budget);
  else
    claim_end_trim(a->system.base, &a->result.error, plan->loaded->budget);
}

/* Writes the trail. An error that another task has found shares that task's file; violations
 * after the job's first get names of their own. */
static void publish(struct job *job, struct attempt *a) {
  const struct plan *plan = job->plan;
  const char *suffix = plan->mode.test_suffix;
  const bool writes = suffix != NULL ? !expect_violation(plan, a->task)
                                     : job->writes_trail || plan->config->output.trail != NULL;
  const uint32_t number = attempt_task(a) + 1;
  const struct claim *claim = plan_claim(plan, a->task);
  const bool is_first = job->tasks.violation == NULL || job->tasks.violation == a;
  const struct attempt *same = same_violation(&job->tasks, a);
  if (same != NULL)
    a->outcome.trail_file = same->outcome.trail_file;
  if (same != NULL || (!is_first && !writes))
    return;
  a->rerun = *job->rerun;
  if (suffix != NULL)
    rerun_suffix(&a->rerun, is_first ? suffix
                                     : arena_printf(plan->loaded->arena, "%s.property-%u",
                                                    suffix, number));
  else if (!is_first && !rerun_name(&a->rerun, claim == NULL ? NULL : claim->name, number))
    return;
  if (writes)
    outputs_write_trail(plan, attempt_shown(a), a->system.base, &a->rerun, &a->outcome);
}

/* Judges the attempt. False if the task needs another search. A replay keeps the merged steps,
 * so it cannot confirm an error in one that the claim might not follow. */
static bool confirm(struct job *job, struct attempt *a) {
  const bool is_retried = a->search.reduce.is_audited && attempt_assumptions(a) != 0;
  if (judge_overruns_claim(a->variant->loaded, a->system.base->shape->product_of,
                           &a->result.error))
    return false;
  if (a->result.verdict == SEARCH_VIOLATED && !a->is_unreduced)
    replay_prepare(&a->replay, a->result.error.trail.n_events);
  job_shorten_found(job, a);
  const double began = clock_now();
  if (job->stop.deadline > 0)
    a->replay.samples_from = began + COMPARING_PART * (job->stop.deadline - began);
  if (!attempt_judge(a) && (a->role == ATTEMPT_NESTED || a->role == ATTEMPT_ANSWER))
    return false;
  if (a->is_spurious && is_retried) {
    job_distrust(job, a, CHECK_CODE, a->outcome.reason);
    return false;
  }
  if (a->is_spurious)
    fprintf(job->plan->o->messages, "internal error: %s\n", a->outcome.reason);
  a->postponed.replay_seconds = clock_now() - began;
  if (attempt_has_run(a))
    job_shorten(job, a, a->postponed.replay_seconds);
  if (attempt_has_trail(a))
    trim(job->plan, a);
  return true;
}

/* An error that was published while other tasks were open stays the same, since they may share
 * its trail file. */
void job_keep_shorter(struct job *job, struct attempt *a, const struct attempt *kept) {
  const bool has_file = kept->outcome.trail_file != NULL;
  if (!confirm(job, a) || !attempt_has_run(a) || a->outcome.verdict != kept->outcome.verdict ||
      a->result.error.trail.n_events >= kept->result.error.trail.n_events ||
      (kept->postponed.is_wanted &&
       judge_is_of_system(kept->outcome.system, &kept->result.error) &&
       !is_same_error(a, kept))) {
    tasks_drop(&job->tasks, a);
    return;
  }
  tasks_replace(&job->tasks, a);
  if (has_file)
    publish(job, a);
}

/* The main search is reported even if a plain one, whose events are cheaper, has done more
 * work. So is one that has started again for memory, and was stopped with more to do. */
static bool supersedes(const struct attempt *a, const struct attempt *kept) {
  if (kept->is_repeated && a->stage == PLAN_MAIN && a->result.work > 0 &&
      (a->result.limit == SEARCH_TIME || a->result.limit == SEARCH_INTERRUPTED))
    return true;
  if (a->stage != kept->stage && a->plan->queries.n == 0 && a->result.work > 0 &&
      kept->result.work > 0)
    return a->stage == PLAN_MAIN;
  return a->result.work > kept->result.work;
}

/* True if an attempt that leaves its task open should replace the kept one, which may be NULL.
 * An error is worth most, if the attempt `is_cut` short of counting all for --keep-going. Any
 * other error has not been confirmed. */
static bool is_better(const struct attempt *a, const struct attempt *kept, bool is_cut) {
  if (kept != NULL && kept->result.error.kind != SEARCH_NO_ERROR)
    return false;
  if (a->result.error.kind != SEARCH_NO_ERROR)
    return is_cut && a->search.keep_going && a->result.limit != SEARCH_NO_LIMIT &&
           a->plan->queries.n == 0;
  return a->stage != PLAN_PROBE && !a->only_proves && (kept == NULL || supersedes(a, kept));
}

void job_keep(struct job *job, struct attempt *a, bool is_decisive) {
  assert(a == job->tasks.active);
  assert(a->suspended == NULL);
  const struct job_task *task = tasks_of(&job->tasks, a);
  is_decisive &= !task->is_done;
  const bool is_cut = !is_decisive;
  if (is_decisive) {
    tasks_discard(&job->tasks, attempt_task(a));
    is_decisive = confirm(job, a);
  }
  if (is_decisive && attempt_has_trail(a))
    publish(job, a);
  tasks_deactivate(&job->tasks, a);
  if (!is_decisive && (task->is_done || !is_better(a, task->attempt, is_cut))) {
    tasks_drop(&job->tasks, a);
    return;
  }
  tasks_keep(&job->tasks, a, is_decisive);
  if (is_decisive && a->outcome.verdict == OUTCOME_VIOLATED &&
      job->plan->config->limits.fails_fast)
    stop_end_early(&job->stop, SEARCH_FAILED_FAST);
  if (job->tasks.violation != NULL &&
      a->outcome.verdict != OUTCOME_VIOLATED) /* it will not be shown */
    search_result_trim(&a->result);
  reporter_show(&job->reporter);
}

static void settle_errors(struct job *job) {
  for (uint32_t i = 0; i < job->plan->n_tasks; i++) {
    const struct job_task *task = &job->tasks.at[i];
    if (task->is_done || task->attempt == NULL ||
        task->attempt->result.error.kind == SEARCH_NO_ERROR)
      continue;
    struct attempt *a = tasks_take(&job->tasks, i);
    if (job->stop.ended_by != SEARCH_NO_LIMIT)
      a->result.limit = a->result.ended_by = job->stop.ended_by;
    tasks_activate(&job->tasks, a);
    job_keep(job, a, true);
  }
}

/* The first witness takes the name that --trail gives, unless a counterexample has. */
static void write_witnesses(struct job *job) {
  const struct plan *plan = job->plan;
  const bool is_named = plan->config->output.trail != NULL;
  bool takes_name = is_named && job->tasks.violation == NULL;
  for (uint32_t i = 0, number = 0; i < plan->n_tasks; i++) {
    struct attempt *a = tasks_for_report(&job->tasks, i);
    const uint32_t claim = plan->task[i].claim;
    if (claim != TS_NONE && plan->loaded->ts->shape->claim[claim].question != NULL)
      number++;
    if (!job->tasks.at[i].is_done || !attempt_has_witness(a))
      continue;
    claim_end_trim(a->system.base, &a->result.error, plan->loaded->budget);
    a->rerun = *job->rerun;
    if (!(job->writes_trail || is_named) ||
        (!takes_name &&
         !rerun_suffix(&a->rerun, arena_printf(plan->loaded->arena, ".reachable-%u", number))))
      continue;
    takes_name = false;
    outputs_write_trail(plan, attempt_shown(a), a->system.base, &a->rerun, &a->outcome);
  }
}

void job_finish(struct job *job) {
  settle_errors(job);
  tasks_finish(&job->tasks);
  write_witnesses(job);
}
