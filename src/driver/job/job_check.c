/* job_check.c - checks the invariants of a job. See job.h. */
#include "driver/job/job.h"

static bool is_active(const struct job *job, const struct attempt *a) {
  const struct attempt *b = job->active;
  while (b != NULL && b != a)
    b = b->beneath;
  return b != NULL;
}

/* An attempt has one owner: the stack, or one member of its task. */
static const char *check_task(const struct job *job, uint32_t task) {
  const struct job_task *t = &job->task[task];
  const struct plan_task *planned = &job->plan->task[task];
  if (t->is_done && (t->attempt == NULL || t->rank >= job->n_done))
    return "job: a completed task has no attempt or no rank";
  if (t->attempt != NULL && (t->attempt->task != planned || is_active(job, t->attempt)))
    return "job: a kept attempt has another owner";
  for (uint32_t k = 0; k < JOB_ACCOUNTS; k++) {
    const struct attempt *a = t->suspended[k];
    if (a == NULL)
      continue;
    if (a->task != planned || a == t->attempt || is_active(job, a))
      return "job: a suspended attempt has another owner";
    if (a->suspended == NULL || !job->has_suspended)
      return "job: an attempt is held as suspended, but its search is not";
  }
  return NULL;
}

static const char *check_sets(const struct job *job) {
  const enum job_sets_state state = job->sets.state;
  if ((job->symbolic != NULL) != (state == SETS_PAUSED || state == SETS_BESIDE))
    return "job: the symbolic engine's session contradicts its state";
  return NULL;
}

const char *job_check(const struct job *job) {
  uint32_t witnesses = 0;
  if (job->leader != NULL && !is_active(job, job->leader))
    return "job: the leader is not on the stack";
  for (const struct attempt *a = job->active; a != NULL; a = a->beneath)
    if ((a->role == ATTEMPT_LEADING) != (a == job->leader))
      return "job: an active attempt has the wrong role";
  for (uint32_t i = 0; i < job->plan->n_tasks; i++) {
    const char *broken = check_task(job, i);
    if (broken != NULL)
      return broken;
    if (job->task[i].witness != NULL)
      witnesses++;
  }
  return witnesses == job->n_witnesses ? check_sets(job) : "job: the witnesses are miscounted";
}
