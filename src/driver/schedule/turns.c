/* turns.c - the main searches of waiting tasks, as an activity, so that a long search does not
 * hold up a short one. */
#include "driver/schedule/activity.h"
#include "driver/schedule/beside.h"
#include "driver/schedule/waiting.h"

#include <assert.h>

/* The turns of all phases continue one search. Only the methods that the plan chooses are known
 * to continue after a suspension. */
static struct attempt *const *slot_of(const struct job_tasks *tasks, uint32_t task) {
  return stages_may_probe(tasks->plan, &tasks->plan->task[task])
             ? &tasks->at[task].suspended[JOB_TURNS]
             : NULL;
}

static uint32_t shares(const struct activity_slice *s) {
  const struct scheduler *sched = s->sched;
  if (s->phase == ACTIVITY_SPARE &&
      (slot_of(sched->tasks, s->task) == NULL ||
       beside_uses_slot(sched->beside, slot_of(sched->tasks, s->task)) ||
       !beside_suits(sched, s->task, JOB_SPARE_TURNS)))
    return 0;
  const bool is_waiting =
      waiting_includes(sched->tasks, s->task) ||
      (s->phase != ACTIVITY_OVERTIME && waiting_is_enlarged(sched->tasks, s->task));
  return waiting_needs_leader(sched->tasks) && is_waiting ? 1 : 0;
}

/* In overtime, the waiting tasks share the remaining time equally, as many at once as there are
 * cores. */
static double seconds_of(const struct activity_slice *s) {
  assert(s->sched->stop->deadline > 0 && s->at_once > 0);
  const uint32_t waves = 1 + waiting_count(s->tasks, s->task + 1) / s->at_once;
  return search_seconds_until(s->sched->stop->deadline) / waves;
}

static bool choose(const struct activity_slice *s, struct bounded *search) {
  struct job_request *request = &search->run.request;
  request->stage = PLAN_MAIN;
  if (s->phase == ACTIVITY_OVERTIME) {
    request->seconds = seconds_of(s);
  } else {
    request->slot = slot_of(s->tasks, s->task);
    search->bounds.cost = s->cost;
  }
  return true;
}

const struct activity activity_turn = {.shares = shares, .choose = choose};
