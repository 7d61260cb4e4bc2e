/* plain.c - the search without reductions, as an activity.
 *
 * It opens each task, and gives small models exact counts and shortest counterexamples. If it
 * is cut short, it continues in the rounds, to find the shallow errors that partial order
 * reduction reaches late.
 */
#include "driver/job/sharing.h"
#include "driver/schedule/activity.h"
#include "driver/schedule/bounded.h"
#include "driver/schedule/waiting.h"

#include "base/bits.h"

#include <assert.h>

enum {
  FIRST_COST = 2500,   /* of a first search, per state of its limit: a quarter second in all */
  FEW_STATES = 100000, /* the default limit; a smaller one lowers only the number of states */
  /* In a large model the remaining tasks share this part of a first search, so that many
   * properties do not take that long each, */
  LARGE_PART = 8,
  LARGE_STATES = 1000, /* and each gets this many states more, for its trivial errors */
  /* It ends sooner if it takes more steps within atomic sequences than this, and this many for
   * each state. Their paths then mostly coincide, and the main search joins them. */
  ATOMIC_STEPS = 1 << 20,
  STEPS_PER_STATE = 1 << 11,
  /* The first search for soundness examines about this many places or transitions in all. The
   * reduction rules come next, and need no time for each marking. */
  SOUND_ITEMS = 1 << 25
};

/* ---- the first search ---- */

/* True if a first search has been cut short, unless that for safety has shown that only the
 * product with a claim is large. */
static bool is_known_large(const struct job_tasks *tasks) {
  bool is_large = false;
  for (uint32_t i = 0; i < tasks->plan->n_tasks; i++) {
    const struct job_task *task = &tasks->at[i];
    if (tasks->plan->task[i].claim == TS_NONE && task->is_done &&
        task->attempt->outcome.verdict == OUTCOME_VERIFIED)
      return false;
    is_large |= task->effort.first > 0;
  }
  return is_large;
}

static uint64_t limit_for_soundness(const struct plan *p, uint32_t task, uint64_t states) {
  const struct config *config = p->config;
  if (!(config->properties.named & OPTIONS_SOUND) ||
      !(net_plan_shortcuts(p, &p->task[task]) & SHORTCUTS_OF_VERDICT))
    return states;
  const struct ts_shape *shape = p->loaded->ts->shape;
  const uint64_t most = 1 + SOUND_ITEMS / ((uint64_t)ts_stride(shape) + shape->n_actions);
  return MIN_OF(most, states);
}

static struct attempt_bounds first_bounds(const struct job_tasks *tasks, uint32_t task) {
  const uint64_t all = tasks->plan->config->plan.first_states;
  struct attempt_bounds b = {.states = all};
  if (!tasks->plan->is_automatic)
    return b;
  const uint64_t few = scale_threshold(FEW_STATES), each = scale_threshold(LARGE_STATES);
  const double whole = (double)FIRST_COST * (double)MAX_OF(all, few);
  if (is_known_large(tasks) && all > each)
    b.states = each + (all - each) / LARGE_PART / tasks->plan->n_tasks;
  const double part = (double)b.states / (double)all;
  b.states = net_plan_first_states(tasks->plan, &tasks->plan->task[task], b.states);
  b.states = limit_for_soundness(tasks->plan, task, b.states);
  b.cost = whole * part < 0x1p63 ? (uint64_t)(whole * part) : 0;
  if (tasks_reduces(tasks, task) && (tasks->at[task].reductions.of_model & REDUCE_JOIN) &&
      all <= few) {
    b.steps = ATOMIC_STEPS;
    b.steps_per_state = STEPS_PER_STATE;
  }
  return b;
}

/* Only partial order reduction can bury an error that the plain search would soon reach. */
static bool continues(const struct job_tasks *tasks, uint32_t task) {
  return tasks_reduces(tasks, task) && tasks->at[task].reductions.kind != NULL &&
         stages_may_probe(tasks->plan, &tasks->plan->task[task]) &&
         plan_allows_nesting(tasks->plan);
}

static void record_first(struct job_tasks *tasks, uint32_t task, struct job_spent spent) {
  TASKS_SET(tasks, task, first, tasks->at[task].is_done ? 0 : spent.work);
  TASKS_SET(tasks, task, first_cost, spent.cost);
  TASKS_SET(tasks, task, first_states,
            spent.stored < tasks->plan->config->plan.first_states ? spent.stored : 0);
}

bool plain_search_first(struct scheduler *sched, uint32_t task, struct attempt *const *slot) {
  assert(sched->tasks->leader == NULL);
  const struct job_task *own = &sched->tasks->at[task];
  const struct job_request request = {.task = task,
                                      .stage = PLAN_FIRST,
                                      .role = ATTEMPT_LEADING,
                                      .slot = continues(sched->tasks, task) ? slot : NULL};
  const struct job_spent spent =
      bounded_search(sched, request, first_bounds(sched->tasks, task));
  record_first(sched->tasks, task, spent);
  if (own->is_done)
    return false;
  /* The first search of a rider that was not refuted would have been the same. */
  const uint64_t riders = sharing_remaining(sched->tasks, task, own->effort.riders);
  for (uint32_t i = 0; i < SEARCH_MAX_OBSERVED; i++)
    if (riders >> i & 1)
      record_first(sched->tasks, sharing_task(sched->tasks, task, i), spent);
  return !spent.has_ended;
}

/* The open tasks are mostly the last ones. */
static bool is_another_open(const struct job_tasks *tasks, uint32_t task) {
  for (uint32_t i = tasks->plan->n_tasks; i-- > 0;)
    if (i != task && tasks_is_open(tasks, i))
      return true;
  return false;
}

/* A single task needs a first search only if something else follows it. */
static bool needs_first(const struct job_tasks *tasks, uint32_t task) {
  const struct job_task *own = &tasks->at[task];
  return plan_allows_restart(tasks->plan) && tasks_is_pending(tasks, task) &&
         own->effort.first == 0 &&
         (is_another_open(tasks, task) || tasks_reduces(tasks, task) ||
          probes_come_first(tasks->plan, task) ||
          net_plan_shortcuts(tasks->plan, &tasks->plan->task[task]) != 0 ||
          (tasks->plan->is_automatic && own->partitions > 0));
}

/* ---- the activity ---- */

static uint32_t shares(const struct activity_slice *s) {
  if (s->phase == ACTIVITY_BEFORE)
    return needs_first(s->tasks, s->task);
  return continues(s->tasks, s->task) && tasks_may_suspend(s->tasks)
             ? waiting_shares(s->tasks, s->task)
             : 0;
}

static uint64_t open_task(const struct activity_slice *s) {
  if (stop_has_kept_waiting(s->sched->stop))
    reporter_announce(s->sched->reporter);
  return plain_search_first(s->sched, s->task, s->slot) ? 0 : ACTIVITY_ENDED;
}

/* It ends for good within an expansion that takes much more than its slice. */
static bool choose(const struct activity_slice *s, struct bounded *search) {
  search->run.request.stage = PLAN_FIRST;
  search->run.request.slot = s->slot;
  search->bounds = (struct attempt_bounds){
      .cost = s->cost, .ticks = attempt_ticks(s->cost), .spares_memory = true};
  return true;
}

const struct activity activity_plain = {
    .shares = shares, .choose = choose, .account = activity_until_ended, .run = open_task};
