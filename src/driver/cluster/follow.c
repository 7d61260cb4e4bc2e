/* follow.c - the ranks other than 0 execute the commands of rank 0. See follow.h.
 *
 * Rank 0 enforces the time limit. The other ranks have a slightly later deadline, which bounds
 * the work that they do on their own.
 */
#include "driver/cluster/follow.h"

#include "driver/job/job_file.h"
#include "driver/job/sharing.h"

#include "base/clock.h"

static void fail_as_blank(const struct job *job, struct cluster_failure *failure) {
  cluster_fail(failure, job->blank.verdict == OUTCOME_REJECTED ? 2 : 3, job->blank.reason);
}

/* Compares this rank's identity with that of rank 0 (`first`). `own` is NULL if loading
 * failed. */
static void compare(const struct job *job, const struct cluster_identity *own,
                    const struct cluster_identity *first) {
  struct cluster_failure failure = {0};
  if (own == NULL)
    fail_as_blank(job, &failure);
  else if (cluster_difference(own, first) != NULL)
    cluster_fail(&failure, 2, cluster_difference(own, first));
  cluster_agree(job->plan->ranks, &failure);
}

/* Copies the settings of rank 0 from the command, and opens the same attempt as it does. */
static void open_attempt(struct job *job, const struct cluster_command *command,
                         struct cluster_failure *failure) {
  struct job_task *task = &job->task[command->task];
  const struct job_request request = {.task = command->task,
                                      .stage = (enum plan_stage)command->stage,
                                      .role = ATTEMPT_FOLLOWING,
                                      .partitions = job->plan->ranks->n};
  job->deadline = command->seconds > 0 ? clock_now() + command->seconds + FOLLOW_DELAY : 0;
  job->is_unreduced = command->is_unreduced;
  job->distrusted = command->distrusted;
  job->checkpoint->is_resumed = !command->resumes;
  task->effort.has_cycle = command->has_cycle;
  task->failure = NULL;
  if (command->retires_first)
    variants_retire(&job->variants, &job->variants.first);
  struct attempt *a = job_begin(job, &request, &command->key);
  if (a == NULL && task->failure != NULL) {
    cluster_fail(failure, 3, task->failure);
  } else if (a == NULL) {
    fail_as_blank(job, failure);
  } else if (!sharing_attach(job, a, command->riders, command->watched)) {
    cluster_fail(failure, 3, LOADED_NO_MEMORY);
  } else {
    const char *why = job_file_begin(job, a);
    if (why != NULL)
      cluster_fail(failure, 2, why);
  }
}

/* Executes CLUSTER_PREPARE, and turns running out of memory into a failure. */
static void prepare(struct job *job, const struct cluster_command *command,
                    struct cluster_failure *failure) {
  struct arena *arena = job->plan->loaded->arena;
  jmp_buf spent;
  jmp_buf *const before = arena_guard_fallback(arena, &spent);
  job_unwind(job, NULL);
  failure->status = 0;
  if (setjmp(spent) == 0)
    open_attempt(job, command, failure);
  else
    cluster_fail(failure, 3, LOADED_NO_MEMORY);
  arena_guard_fallback(arena, before);
}

/* Executes CLUSTER_SEARCH, if every rank could prepare. A variant with too few process slots is
 * retired, since no further search will use it. */
static void search(struct job *job, struct cluster_failure *failure) {
  struct ranks *ranks = job->plan->ranks;
  struct attempt *a = job->active;
  if (cluster_agree(ranks, failure)) {
    if (job->deadline > 0)
      a->search.limit.seconds = search_seconds_until(job->deadline);
    search_run_once(a->system.ts, &a->search, a->variant->loaded->budget, &a->result);
    a->has_result = true;
    attempt_agree(a, &a->result);
    if (a->result.limit == SEARCH_PROCESS_SLOTS && loaded_is_compiled(a->variant->loaded))
      variants_retire(&job->variants, a->variant);
  }
  job_unwind(job, NULL);
  budget_trim();
}

void follow_run(struct job *job, const struct cluster_identity *own) {
  struct cluster_command command = {0};
  struct cluster_failure failure = {0};
  do {
    cluster_broadcast(job->plan->ranks, &command);
    if (command.verb == CLUSTER_COMPARE)
      compare(job, own, &command.identity);
    else if (command.verb == CLUSTER_PREPARE)
      prepare(job, &command, &failure);
    else if (command.verb == CLUSTER_SEARCH)
      search(job, &failure);
  } while (command.verb != CLUSTER_DISMISS);
}
