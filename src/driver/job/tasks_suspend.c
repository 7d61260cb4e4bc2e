/* tasks_suspend.c - frees suspended searches when memory is short. See tasks.h.
 *
 * A search that runs in the pauses of another (schedule/schedule.h) keeps its memory between
 * them, so that it can continue. That memory is only borrowed. It is returned once a quarter of
 * the budget is in use, well before a search begins to economise, which it does at half. The
 * budget is examined at fixed amounts of work, so equal runs return it at the same point.
 *
 * The symbolic engine's memory counts only towards a second, higher limit. The engine grows
 * fastest on a long clock, where a suspended probe is the search most likely to answer.
 */
#include "driver/job/tasks.h"

#include <assert.h>

enum {
  SUSPEND_PART = 4,    /* the part of the budget in use at which suspended searches are freed */
  SUSPEND_EIGHTHS = 3, /* they are also freed at this use, with the symbolic engine's */
  WATCH_PART = 64,     /* the running search takes at most about this part between two checks */
  STATE_EXTRA = 64     /* bytes that a state takes beside its vector, at most */
};

bool tasks_may_suspend(const struct job_tasks *tasks) {
  const struct budget *budget = tasks->plan->loaded->budget;
  const uint64_t limit = budget_limit(budget), used = limit - budget_left_nominal(budget);
  const uint64_t of_sets = tasks->sets_budget != NULL ? budget_used_all(tasks->sets_budget) : 0;
  return !tasks->settings->suspends_none && used <= limit / 8 * SUSPEND_EIGHTHS &&
         used <= limit / SUSPEND_PART + of_sets;
}

uint64_t tasks_suspended_bytes(const struct job_tasks *tasks) {
  uint64_t bytes = 0;
  for (uint32_t i = 0; i < tasks->plan->n_tasks && tasks->has_suspended; i++)
    for (uint32_t k = 0; k < JOB_ACCOUNTS; k++)
      if (tasks->at[i].suspended[k] != NULL)
        bytes += sizeof(struct attempt) + tasks->at[i].suspended[k]->bytes;
  return bytes;
}

void tasks_discard_all(struct job_tasks *tasks) {
  for (uint32_t i = 0; i < tasks->plan->n_tasks; i++) {
    tasks_discard(tasks, i);
    /* Short turns on a spare core get nowhere if they have to begin afresh. */
    tasks_effort(tasks, i)->outgrows_part[JOB_SPARE_TURNS] = true;
  }
  assert(tasks_suspended_bytes(tasks) == 0);
}

/* The work of a parallel search is counted for each partition. */
uint64_t tasks_watch_memory(struct job_tasks *tasks) {
  assert(tasks->active != NULL);
  const struct attempt *a = tasks->active;
  const uint64_t partitions = a->search.parallel.partitions;
  const uint64_t bytes = ts_stride(a->system.ts->shape) + STATE_EXTRA;
  if (!tasks_may_suspend(tasks) && tasks_suspended_bytes(tasks) > 0) {
    tasks_discard_all(tasks);
    budget_trim();
  }
  return 1 + budget_limit(tasks->plan->loaded->budget) / WATCH_PART / bytes /
                 (partitions > 0 ? partitions : 1);
}
