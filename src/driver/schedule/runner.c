/* runner.c - the order in which the tasks get their main searches. If searches cannot run in
 * the pauses of one another, a time limit is divided between them. */
#include "driver/schedule/runner.h"

#include "driver/checkpoint/resume.h"
#include "driver/job/job_file.h"
#include "driver/job/sharing.h"
#include "driver/plan/threads.h"
#include "driver/schedule/cpu.h"
#include "driver/schedule/plain.h"
#include "driver/schedule/schedule.h"
#include "driver/symbolic/session.h"

#include "base/clock.h"
#include "ts/memory.h"

/* If the reduced model does not compile within the memory budget, even with the memory of the
 * suspended searches, the plain one is searched. If time ran out instead, the first search is
 * repeated to write the checkpoint. */
static void search_main(struct job *job, uint32_t task, double seconds) {
  const bool is_resumed = checkpoint_is_pending(job->checkpoint);
  job_announce(job);
  schedule_lead(job, task, seconds);
  if (job->task[task].failure != NULL && !is_resumed && job_suspended_bytes(job) > 0 &&
      job_stop_reason(job) == SEARCH_NO_LIMIT) {
    job->task[task].failure = NULL;
    job_discard_all(job);
    schedule_lead(job, task, seconds);
  }
  if (job->task[task].failure == NULL || !job_reduces(job, task) || is_resumed)
    return;
  job->task[task].failure = NULL;
  job->ended_by = job_stop_reason(job);
  if (!job_is_refused(job) && job->ended_by == SEARCH_NO_LIMIT) {
    job->is_unreduced = true;
    schedule_lead(job, task, seconds);
  } else if (job->checkpoint->write != NULL) {
    job->task[task].effort.first = 0;
    plain_search_first(job, task, NULL);
  }
}

/* The task's share of the remaining time, in seconds; 0: all of it. */
static double share_of(const struct job *job, uint32_t task) {
  uint32_t waiting = 0;
  for (uint32_t i = task; i < job->plan->n_tasks; i++)
    if (job_is_pending(job, i))
      waiting++;
  if (job->deadline == 0 || waiting < 2 || job_allows_nesting(job) ||
      job->checkpoint->write != NULL || ts_external(job->plan->loaded->ts) != NULL)
    return 0;
  const double left = job->deadline - clock_now();
  return left > 0 ? left / waiting : 0;
}

/* An implied safety task, one that the user did not ask for, is the last. It comes first if its
 * search can also check formulas of the form `[] p`, the set that sharing_choose() returns, or
 * fills the journal of embedded C for the others. A task that used up its share is restarted if
 * more time than that is left. */
static void search_all_main(struct job *job) {
  const uint32_t last = job->plan->n_tasks - 1;
  if (job->plan->task[last].is_implied && job_is_pending(job, last) &&
      !job_file_omits_last(job) &&
      (sharing_choose(job, last, PLAN_MAIN) != 0 || ts_external(job->plan->loaded->ts) != NULL))
    search_main(job, last, 0);
  for (uint32_t i = 0; i < job->plan->n_tasks; i++)
    if (job_is_pending(job, i))
      search_main(job, i, share_of(job, i));
  for (uint32_t i = 0; i < job->plan->n_tasks; i++) {
    const struct attempt *a = job->task[i].attempt;
    if (job_is_pending(job, i) && (job->deadline == 0 || a == NULL ||
                                   job->deadline - clock_now() > a->result.stats.seconds))
      search_main(job, i, 0);
  }
}

/* Why this command cannot run the partitions of the saved search, or NULL. */
static const char *why_undivided(const struct job *job, uint32_t task) {
  const struct plan *plan = job->plan;
  if (job->checkpoint->partitions == 0 || threads_are_allowed(plan, &plan->task[task]))
    return NULL;
  if (plan->ranks == NULL && job->checkpoint->resumed.id != 0)
    return "the checkpoint holds a search of ranks, and threads cannot share this model: "
           "resume it with --mpi";
  return "the checkpoint holds a parallel search, which this model does not allow";
}

static void resume_search(struct job *job, uint32_t task, enum plan_stage stage) {
  const char *why = why_undivided(job, task);
  why = why != NULL ? why : resume_compare(job->checkpoint, job->plan);
  const struct options *o = job->plan->o;
  if (stage == PLAN_MAIN)
    job->task[task].partitions = job->checkpoint->partitions;
  if (why == NULL && options_are_symbolic(o) && !o->value[OPTION_QUIET].given)
    fputs("note: resuming the explicit search of a property that was not decided on sets\n",
          o->messages);
  if (why != NULL)
    job_refuse(job, why);
  else if (stage == PLAN_FIRST)
    plain_search_first(job, task, NULL);
  else
    search_main(job, task, 0);
}

/* A search that was saved under --engine symbolic is one that this engine has left over. */
static bool is_left_to_sets(const struct job *job, uint32_t task) {
  return options_are_symbolic(job->plan->o) && !job->sets.came_first &&
         session_may_answer(job, task);
}

static void resume_without_search(struct job *job, bool has_search) {
  const struct sink *sink = job->checkpoint->sink;
  const char *why = resume_compare(job->checkpoint, job->plan);
  if (why == NULL)
    checkpoint_skip_search(job->checkpoint, has_search);
  if (why != NULL || !sink_is_ok(sink))
    job_refuse(job, why != NULL ? why : sink_why(sink));
}

/* The search in the checkpoint comes before all others: if it cannot begin, the job ends. */
static void resume(struct job *job) {
  uint32_t task;
  enum plan_stage stage;
  if (checkpoint_drop_outdated(job->checkpoint, job->plan->loaded)) {
    const struct sink *sink = job->checkpoint->sink;
    const char *why =
        sink_is_ok(sink) ? resume_compare(job->checkpoint, job->plan) : sink_why(sink);
    if (why != NULL)
      job_refuse(job, why);
  } else if (job_file_take(job, &task, &stage)) {
    const bool uses_sets = options_are_symbolic(job->plan->o) || stages_may_use_sets(job->plan);
    if (!uses_sets || !session_is_needed(job))
      job_drop_snapshots(job);
    if (task == TS_NONE || is_left_to_sets(job, task))
      resume_without_search(job, task != TS_NONE);
    else
      resume_search(job, task, stage);
  }
  if (checkpoint_is_pending(job->checkpoint))
    job->ended_by =
        job_stop_reason(job) != SEARCH_NO_LIMIT ? job_stop_reason(job) : SEARCH_MEMORY;
}

bool runner_run(struct job *job) {
  job_open(job);
  cpu_open(job);
  job->checkpoint->put_job = job_file_put;
  job->checkpoint->job = job;
  if (job->checkpoint->resume != NULL)
    resume(job);
  if (job_file_omits_last(job) && !job->plan->o->value[OPTION_QUIET].given)
    fputs("note: --expect adds a search for assertions, which is not checkpointed; "
          "--property safety makes it one that is\n",
          job->plan->o->messages);
  schedule_open(job);
  for (uint32_t failures = UINT32_MAX; failures != job->n_failures;) {
    failures = job->n_failures; /* a failed audit may reopen tasks */
    search_all_main(job);
  }
  schedule_finish(job);
  progress_end(&job->progress);
  job_write_witnesses(job);
  return !job_is_refused(job);
}
