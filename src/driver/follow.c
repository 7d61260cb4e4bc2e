/* follow.c - the ranks other than 0 execute the commands of rank 0. See state.h.
 *
 * They take part in parallel searches and swarms, but keep no results. Rank 0 enforces the time
 * limit. Their deadline is slightly later, and bounds the work that they do on their own.
 */
#include "driver/state.h"

#include "driver/attempt/swarm.h"
#include "driver/job/sharing.h"

#include "base/clock.h"
#include "base/exit_status.h"

static const double FOLLOW_DELAY = 0.2; /* seconds after the deadline of rank 0 */

/* The messages of this rank are not shown, so the failure has the first error in the model. */
static void fail_as_blank(const struct job *job, struct cluster_failure *failure) {
  const struct diag_item first = diag_first_error(job->plan->loaded->diag);
  cluster_fail(failure,
               job->blank.verdict == OUTCOME_REJECTED ? EXIT_INVALID : EXIT_INCONCLUSIVE,
               first.text != NULL ? first.text : job->blank.reason);
  if (first.file != NULL)
    snprintf(failure->why, sizeof failure->why, "%s:%u:%u: %s", first.file, first.line,
             first.column, first.text);
}

/* Compares this rank's identity with that of rank 0 (`first`). `own` is NULL if loading
 * failed. */
static void compare(const struct job *job, const struct cluster_identity *own,
                    const struct cluster_identity *first) {
  struct cluster_failure failure = {0};
  if (own == NULL)
    fail_as_blank(job, &failure);
  else if (cluster_difference(own, first) != NULL)
    cluster_fail(&failure, EXIT_INVALID, cluster_difference(own, first));
  cluster_agree(job->plan->ranks, &failure);
}

/* Copies the settings of rank 0 from the command, and opens the same attempt as it does. */
static void open_attempt(struct job *job, const struct cluster_command *command,
                         struct cluster_failure *failure) {
  const struct job_task *task = &job->tasks.at[command->task];
  const struct job_request request = {.task = command->task,
                                      .stage = (enum plan_stage)command->stage,
                                      .role = ATTEMPT_FOLLOWING,
                                      .partitions = command->division.partitions,
                                      .lenders = command->division.lenders};
  job->stop.deadline = command->seconds > 0 ? clock_now() + command->seconds + FOLLOW_DELAY : 0;
  job->settings.is_unreduced = command->is_unreduced;
  job->settings.needs_full_store = command->needs_full_store;
  job->settings.skips_tree = command->skips_tree;
  job->settings.distrusted = command->distrusted;
  job->checkpoint->is_resumed = !command->resumes;
  TASKS_SET(&job->tasks, command->task, has_cycle, command->has_cycle);
  tasks_set_failure(&job->tasks, command->task, NULL);
  if (command->retires_first)
    variants_retire(&job->variants, &job->variants.first);
  struct attempt *a = job_begin(job, &request, &command->key);
  if (a == NULL && task->failure != NULL) {
    cluster_fail(failure, EXIT_INCONCLUSIVE, task->failure);
  } else if (a == NULL) {
    fail_as_blank(job, failure);
  } else if (!sharing_attach(&job->tasks, a, command->riders, command->watched)) {
    cluster_fail(failure, EXIT_INCONCLUSIVE, LOADED_NO_MEMORY);
  } else {
    a->search.parallel.patience = command->patience;
    const char *why = job_begin_checkpoints(job, a);
    if (why != NULL)
      cluster_fail(failure, EXIT_INVALID, why);
  }
}

/* Executes CLUSTER_PREPARE, and turns running out of memory into a failure. */
static void prepare(struct job *job, const struct cluster_command *command,
                    struct cluster_failure *failure) {
  struct arena *arena = job->plan->loaded->arena;
  jmp_buf spent;
  jmp_buf *const before = arena_guard_fallback(arena, &spent);
  tasks_unwind(&job->tasks, NULL);
  failure->status = 0;
  if (setjmp(spent) != 0)
    cluster_fail(failure, EXIT_INCONCLUSIVE, LOADED_NO_MEMORY);
  else if (command->division.partitions == 0 ||
           division_includes(job->plan->ranks, command->division, job->plan->ranks->me))
    open_attempt(job, command, failure);
  arena_guard_fallback(arena, before);
}

/* Executes CLUSTER_SEARCH. A variant with too few process slots is retired, since no further
 * search will use it. */
static void search(struct job *job, struct division division, struct cluster_failure *failure) {
  struct attempt *a = job->tasks.active;
  if (a != NULL && job->stop.deadline > 0)
    a->search.limit.seconds = search_seconds_until(job->stop.deadline);
  struct search_result result = {.budget = job->plan->loaded->budget};
  attempt_search_on_ranks(job->plan->ranks, division, a, failure, &result);
  if (a != NULL && result.limit == SEARCH_PROCESS_SLOTS &&
      loaded_is_compiled(a->variant->loaded))
    variants_retire(&job->variants, a->variant);
  search_result_free(&result);
  tasks_unwind(&job->tasks, NULL);
  budget_trim();
}

/* Executes CLUSTER_WAVE. The attempt stays open for the next. */
static void make_run(struct job_tasks *tasks, const struct cluster_wave *command,
                     struct cluster_failure *failure) {
  struct attempt *a = tasks->active;
  if (!cluster_agree(tasks->plan->ranks, failure))
    return;
  a->search.store.parameter = command->store_parameter;
  a->search.limit.seconds = command->seconds;
  const struct swarm_wave wave = {a->system.ts,   &a->search, a->variant->loaded->budget,
                                  command->first, command->n, tasks->plan->ranks};
  struct swarm_run *run = budget_alloc(wave.budget, BUDGET_OTHER, wave.n * sizeof *run);
  swarm_search(&wave, run);
  budget_free(wave.budget, BUDGET_OTHER, run, wave.n * sizeof *run);
}

/* Returns the pass that rank 0 asks for next. `own` is NULL if the job could not be opened; its
 * blank outcome then holds the reason. */
static struct buffers_pass serve(struct job *job, const struct cluster_identity *own) {
  struct cluster_command command = {0};
  struct cluster_failure failure = {0};
  struct division division = {0};
  do {
    cluster_broadcast(job->plan->ranks, &command);
    if (command.verb == CLUSTER_COMPARE) {
      compare(job, own, &command.identity);
    } else if (command.verb == CLUSTER_PREPARE) {
      division = command.division;
      prepare(job, &command, &failure);
    } else if (command.verb == CLUSTER_SEARCH) {
      search(job, division, &failure);
    } else if (command.verb == CLUSTER_WAVE) {
      make_run(&job->tasks, &command.wave, &failure);
    }
  } while (command.verb != CLUSTER_DISMISS && command.verb != CLUSTER_PASS);
  return command.pass;
}

static bool open_job(struct driver *d) {
  if (setjmp(d->out_of_memory) != 0) {
    driver_abandon(d);
    return false;
  }
  if (!driver_load(d) || !driver_plan(d))
    return false;
  job_open(&d->job);
  return true;
}

void follow_run(struct driver *d) {
  d->job.stop.deadline += d->job.stop.deadline > 0 ? FOLLOW_DELAY : 0;
  const bool is_open = open_job(d);
  if (d->loaded.arena != NULL)
    arena_guard_fallback(d->loaded.arena, NULL);
  d->next_pass = serve(&d->job, is_open ? &d->identity : NULL);
}
