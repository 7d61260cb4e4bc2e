/* turns.c - the main searches of waiting tasks, as an activity, so that a long search does not
 * hold up a short one. */
#include "driver/schedule/activity.h"
#include "driver/schedule/bounded.h"
#include "driver/schedule/waiting.h"

#include "base/clock.h"

#include <assert.h>

static uint32_t shares(const struct activity_slice *s) {
  return waiting_needs_leader(s->job) &&
         (waiting_includes(s->job, s->task) ||
          (s->phase == ACTIVITY_ROUND && waiting_is_enlarged(s->job, s->task)));
}

/* In overtime, the waiting tasks share the remaining time equally. */
static double seconds_of(const struct job *job, uint32_t task) {
  assert(job->deadline > 0);
  uint32_t left = 1;
  for (uint32_t i = task + 1; i < job->plan->n_tasks; i++)
    left += waiting_includes(job, i);
  return search_seconds_until(job->deadline) / left;
}

/* Only the methods that the plan chooses are known to continue after a suspension. */
static uint64_t run(const struct activity_slice *s) {
  struct job *job = s->job;
  struct job_request request = {.task = s->task, .stage = PLAN_MAIN};
  if (s->phase == ACTIVITY_OVERTIME) {
    request.seconds = seconds_of(job, s->task);
    return bounded_nest(job, request, (struct attempt_bounds){0}).cost;
  }
  request.slot = stages_may_probe(job->plan, &job->plan->task[s->task]) ? s->slot : NULL;
  return bounded_nest(job, request, (struct attempt_bounds){.cost = s->cost}).cost;
}

const struct activity activity_turn = {.shares = shares, .run = run};
