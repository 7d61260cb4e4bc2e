/* tasks_check.c - checks the invariants of the tasks. See tasks.h. */
#include "driver/job/tasks.h"

static bool is_active(const struct job_tasks *tasks, const struct attempt *a) {
  const struct attempt *b = tasks->active;
  while (b != NULL && b != a)
    b = b->beneath;
  return b != NULL;
}

/* An attempt has one owner: the stack, or one member of its task. */
static const char *check_task(const struct job_tasks *tasks, uint32_t task) {
  const struct job_task *t = &tasks->at[task];
  const struct plan_task *planned = &tasks->plan->task[task];
  if (t->is_done && (t->attempt == NULL || t->rank >= tasks->n_done))
    return "job: a completed task has no attempt or no rank";
  if (t->attempt != NULL && (t->attempt->task != planned || is_active(tasks, t->attempt)))
    return "job: a kept attempt has another owner";
  for (uint32_t k = 0; k < JOB_ACCOUNTS; k++) {
    const struct attempt *a = t->suspended[k];
    if (a == NULL)
      continue;
    if (a->task != planned || a == t->attempt || is_active(tasks, a))
      return "job: a suspended attempt has another owner";
    if (a->suspended == NULL || !tasks->has_suspended)
      return "job: an attempt is held as suspended, but its search is not";
  }
  return NULL;
}

const char *tasks_check(const struct job_tasks *tasks) {
  uint32_t witnesses = 0;
  if (tasks->leader != NULL && !is_active(tasks, tasks->leader))
    return "job: the leader is not on the stack";
  for (const struct attempt *a = tasks->active; a != NULL; a = a->beneath)
    if ((a->role == ATTEMPT_LEADING) != (a == tasks->leader))
      return "job: an active attempt has the wrong role";
  for (uint32_t i = 0; i < tasks->plan->n_tasks; i++) {
    const char *broken = check_task(tasks, i);
    if (broken != NULL)
      return broken;
    if (tasks->at[i].witness != NULL)
      witnesses++;
  }
  return witnesses == tasks->n_witnesses ? NULL : "job: the witnesses are miscounted";
}
