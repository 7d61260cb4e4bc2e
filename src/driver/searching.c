/* searching.c - the third stage: the order in which the tasks get their searches. If searches
 * cannot run in the pauses of one another, a time limit is divided between them. See state.h.
 */
#include "driver/state.h"

#include "driver/checkpoint/resume.h"
#include "driver/job/restart.h"
#include "driver/job/sharing.h"
#include "driver/plan/threads.h"
#include "driver/schedule/activity.h"
#include "driver/schedule/cpu.h"
#include "driver/schedule/schedule.h"
#include "driver/symbolic/session.h"

#include "base/clock.h"
#include "ts/memory.h"

/* If the reduced model does not compile within the memory budget, even with the memory of the
 * other activities, the plain one is searched. If time ran out instead, the first search is
 * repeated to write the checkpoint. */
static void lead_or_fall_back(struct scheduler *sched, uint32_t task, double seconds) {
  const bool is_resumed = checkpoint_is_pending(sched->checkpoint);
  struct job_settings *settings = &sched->job->settings;
  schedule_lead(sched, task, seconds);
  const char *failure = sched->tasks->at[task].failure;
  if (sched->tasks->at[task].has_large_claim)
    return;
  if (failure != NULL && !is_resumed && !settings->leads_alone && !stop_is_due(sched->stop)) {
    tasks_set_failure(sched->tasks, task, NULL);
    settings->leads_alone = true;
    schedule_lead(sched, task, seconds);
  }
  if (sched->tasks->at[task].failure == NULL || !tasks_reduces(sched->tasks, task) ||
      is_resumed)
    return;
  tasks_set_failure(sched->tasks, task, NULL);
  sched->stop->ended_by = stop_reason(sched->stop);
  if (!sched->stop->is_refused && sched->stop->ended_by == SEARCH_NO_LIMIT) {
    restart_without_reductions(sched->job);
    schedule_lead(sched, task, seconds);
  } else if (sched->checkpoint->write != NULL) {
    TASKS_SET(sched->tasks, task, first, 0);
    plain_search_first(sched, task);
  }
}

static void search_main(struct scheduler *sched, uint32_t task, double seconds) {
  reporter_announce(sched->reporter);
  lead_or_fall_back(sched, task, seconds);
  sched->job->settings.leads_alone = false;
  if (sched->tasks->at[task].effort.is_unreduced) /* other tasks may need less memory */
    sched->job->settings.is_unreduced = false;
}

/* The task's share of the remaining time, in seconds; 0: all of it. */
static double share_of(const struct scheduler *sched, uint32_t task) {
  uint32_t waiting = 0;
  for (uint32_t i = task; i < sched->plan->n_tasks; i++)
    if (tasks_is_pending(sched->tasks, i))
      waiting++;
  if (sched->stop->deadline == 0 || waiting < 2 || plan_allows_nesting(sched->plan) ||
      sched->checkpoint->write != NULL || ts_external(sched->plan->loaded->ts) != NULL)
    return 0;
  const double left = sched->stop->deadline - clock_now();
  return left > 0 ? left / waiting : 0;
}

/* An implied safety task, one that the user did not ask for, is the last. It comes first if its
 * search can also check formulas of the form `[] p`, the set that sharing_choose() returns, or
 * fills the journal of embedded C for the others. A task that used up its share is restarted if
 * more time than that is left. */
static void search_all_main(struct scheduler *sched) {
  const uint32_t last = sched->plan->n_tasks - 1;
  if (sched->plan->task[last].is_implied && tasks_is_pending(sched->tasks, last) &&
      !job_file_omits_last(sched->job) &&
      (sharing_choose(sched->tasks, last, PLAN_MAIN) != 0 ||
       ts_external(sched->plan->loaded->ts) != NULL))
    search_main(sched, last, 0);
  for (uint32_t i = 0; i < sched->plan->n_tasks; i++)
    if (tasks_is_pending(sched->tasks, i))
      search_main(sched, i, share_of(sched, i));
  for (uint32_t i = 0; i < sched->plan->n_tasks; i++) {
    const struct attempt *a = sched->tasks->at[i].attempt;
    if (tasks_is_pending(sched->tasks, i) &&
        (sched->stop->deadline == 0 || a == NULL ||
         sched->stop->deadline - clock_now() > a->result.stats.seconds))
      search_main(sched, i, 0);
  }
}

/* Why this command cannot run the partitions of the saved search, or NULL. */
static const char *why_undivided(const struct scheduler *sched, uint32_t task) {
  const struct plan *plan = sched->plan;
  if (sched->checkpoint->partitions == 0 || threads_are_allowed(plan, &plan->task[task]))
    return NULL;
  if (plan->ranks == NULL && sched->checkpoint->resumed.id != 0)
    return "the checkpoint holds a search of ranks, and threads cannot share this model: "
           "resume it with --mpi";
  return "the checkpoint holds a parallel search, which this model does not allow";
}

static void resume_search(struct scheduler *sched, uint32_t task, enum plan_stage stage) {
  const char *why = why_undivided(sched, task);
  why = why != NULL ? why : resume_compare(sched->job->checkpoint, sched->plan);
  const struct options *o = sched->plan->o;
  if (stage == PLAN_MAIN)
    tasks_set_partitions(sched->tasks, task, sched->checkpoint->partitions);
  if (why == NULL && sched->plan->config->plan.is_symbolic &&
      !sched->plan->config->output.is_quiet)
    fputs("note: resuming the explicit search of a property that was not decided on sets\n",
          o->messages);
  if (why != NULL)
    job_refuse(sched->job, why);
  else if (stage == PLAN_FIRST)
    plain_search_first(sched, task);
  else
    search_main(sched, task, 0);
}

/* A search that was saved under --engine symbolic is one that this engine has left over. */
static bool is_left_to_sets(const struct scheduler *sched, uint32_t task) {
  return sched->plan->config->plan.is_symbolic && !sched->sets->saved.came_first &&
         session_may_answer(sched->tasks, task);
}

static void resume_without_search(struct scheduler *sched, bool has_search) {
  const struct sink *sink = sched->checkpoint->sink;
  const char *why = resume_compare(sched->job->checkpoint, sched->plan);
  if (why == NULL)
    checkpoint_skip_search(sched->job->checkpoint, has_search);
  if (why != NULL || !sink_is_ok(sink))
    job_refuse(sched->job, why != NULL ? why : sink_why(sink));
}

/* The search in the checkpoint comes before all others: if it cannot begin, the job ends. */
static void resume(struct scheduler *sched) {
  uint32_t task;
  enum plan_stage stage;
  if (checkpoint_drop_outdated(sched->job->checkpoint, sched->plan->loaded)) {
    const struct sink *sink = sched->checkpoint->sink;
    const char *why =
        sink_is_ok(sink) ? resume_compare(sched->job->checkpoint, sched->plan) : sink_why(sink);
    if (why != NULL)
      job_refuse(sched->job, why);
  } else if (job_file_take(sched->job, sched->sets, &task, &stage)) {
    const bool uses_sets =
        sched->plan->config->plan.is_symbolic || stages_may_use_sets(sched->plan);
    if (!uses_sets || !session_is_needed(sched->tasks))
      session_drop_snapshots(sched->sets);
    if (task == TS_NONE || is_left_to_sets(sched, task))
      resume_without_search(sched, task != TS_NONE);
    else
      resume_search(sched, task, stage);
  }
  if (checkpoint_is_pending(sched->checkpoint))
    sched->stop->ended_by = stop_is_due(sched->stop) ? stop_reason(sched->stop) : SEARCH_MEMORY;
}

/* True if all ranks have the same build, options, model and checkpoint. */
static bool compare_ranks(struct driver *d) {
  struct cluster_failure failure = {0};
  if (d->plan.ranks == NULL)
    return true;
  cluster_broadcast(d->plan.ranks, &(struct cluster_command){.verb = CLUSTER_COMPARE,
                                                             .identity = d->identity});
  if (cluster_agree(d->plan.ranks, &failure))
    return true;
  loaded_fail(&d->loaded, (int)failure.status, "%s", failure.why);
  return driver_fail_as_loader(d);
}

bool driver_search(struct driver *d) {
  struct scheduler *sched = &d->scheduler;
  if (!compare_ranks(d))
    return false;
  job_open(sched->job);
  cpu_open(&sched->cpu);
  sched->job->checkpoint->put_job = job_file_put;
  sched->job->checkpoint->context = sched->sets;
  value_sets_search(&d->values, &d->sets, true); /* in case no time is left later */
  if (sched->checkpoint->resume != NULL)
    resume(sched);
  if (job_file_omits_last(sched->job) && !sched->plan->config->output.is_quiet)
    fputs("note: --expect adds a search for assertions, which is not checkpointed; "
          "--property safety makes it one that is\n",
          sched->plan->o->messages);
  schedule_search_first(sched);
  for (uint32_t failures = UINT32_MAX; failures != sched->job->n_failures;) {
    failures = sched->job->n_failures; /* a failed audit may reopen tasks */
    search_all_main(sched);
  }
  schedule_finish(sched);
  progress_end(&sched->reporter->line);
  job_finish(sched->job);
  return !sched->stop->is_refused;
}
