/* plain.c - the search without reductions, as an activity.
 *
 * It opens each task, and gives small models exact counts and shortest counterexamples. If it
 * is cut short, it continues in the rounds, to find the shallow errors that partial order
 * reduction reaches late.
 */
#include "driver/schedule/plain.h"

#include "driver/job/sharing.h"
#include "driver/schedule/activity.h"
#include "driver/schedule/bounded.h"
#include "driver/schedule/waiting.h"

#include "base/clock.h"

#include <assert.h>

enum {
  FIRST_COST = 11000,  /* of a first search, per state of its limit: about a second in all */
  FEW_STATES = 100000, /* the default limit; a smaller one lowers only the number of states */
  /* In a large model the remaining tasks share this part of a first search, so that many
   * properties do not take a second each, */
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
static bool is_known_large(const struct job *job) {
  bool is_large = false;
  for (uint32_t i = 0; i < job->plan->n_tasks; i++) {
    const struct job_task *task = &job->task[i];
    if (job->plan->task[i].claim == TS_NONE && task->is_done &&
        task->attempt->outcome.verdict == OUTCOME_VERIFIED)
      return false;
    is_large |= task->effort.first > 0;
  }
  return is_large;
}

static uint64_t limit_for_soundness(const struct plan *p, uint32_t task, uint64_t states) {
  const struct option_value *v = p->o->value;
  if (!(v[OPTION_PROPERTY].number & OPTIONS_SOUND) ||
      !(tasks_shortcuts(p, &p->task[task]) & SHORTCUTS_OF_VERDICT))
    return states;
  const struct ts_shape *shape = p->loaded->ts->shape;
  const uint64_t most = 1 + SOUND_ITEMS / ((uint64_t)ts_stride(shape) + shape->n_actions);
  return most < states ? most : states;
}

static struct attempt_bounds first_bounds(const struct job *job, uint32_t task) {
  const uint64_t all = bounded_first_states(job);
  struct attempt_bounds b = {.states = all};
  if (!job->plan->is_automatic)
    return b;
  const uint64_t few = scale_threshold(FEW_STATES), each = scale_threshold(LARGE_STATES);
  const double whole = (double)FIRST_COST * (double)(all > few ? all : few);
  if (is_known_large(job) && all > each)
    b.states = each + (all - each) / LARGE_PART / job->plan->n_tasks;
  const double part = (double)b.states / (double)all;
  b.states = tasks_first_states(job->plan, &job->plan->task[task], b.states);
  b.states = limit_for_soundness(job->plan, task, b.states);
  b.cost = whole * part < 0x1p63 ? (uint64_t)(whole * part) : 0;
  if (job_reduces(job, task) && (job->task[task].reductions.of_model & REDUCE_JOIN) &&
      all <= few) {
    b.steps = ATOMIC_STEPS;
    b.steps_per_state = STEPS_PER_STATE;
  }
  return b;
}

/* Only partial order reduction can bury an error that the plain search would soon reach. */
static bool continues(const struct job *job, uint32_t task) {
  return job_reduces(job, task) && job->task[task].reductions.kind != NULL &&
         stages_may_probe(job->plan, &job->plan->task[task]) && job_allows_nesting(job);
}

static void record_first(struct job_task *task, struct job_spent spent, uint64_t states) {
  task->effort.first = task->is_done ? 0 : spent.work;
  task->effort.first_cost = spent.cost;
  task->effort.first_states = states;
}

bool plain_search_first(struct job *job, uint32_t task, struct attempt **slot) {
  assert(job->leader == NULL);
  struct job_task *own = &job->task[task];
  const struct job_request request = {.task = task,
                                      .stage = PLAN_FIRST,
                                      .role = ATTEMPT_LEADING,
                                      .slot = continues(job, task) ? slot : NULL};
  const struct job_spent spent = bounded_search(job, request, first_bounds(job, task));
  const uint64_t states = spent.stored < bounded_first_states(job) ? spent.stored : 0;
  record_first(own, spent, states);
  if (own->is_done)
    return false;
  /* The first search of a rider that was not refuted would have been the same. */
  const uint64_t riders = sharing_remaining(job, task, own->effort.riders);
  for (uint32_t i = 0; i < SEARCH_MAX_OBSERVED; i++)
    if (riders >> i & 1)
      record_first(&job->task[sharing_task(job, task, i)], spent, states);
  return !spent.has_ended;
}

/* The open tasks are mostly the last ones. */
static bool is_another_open(const struct job *job, uint32_t task) {
  for (uint32_t i = job->plan->n_tasks; i-- > 0;)
    if (i != task && job_is_open(job, i))
      return true;
  return false;
}

/* A single task needs a first search only if something else follows it. */
static bool needs_first(const struct job *job, uint32_t task) {
  const struct job_task *own = &job->task[task];
  return job_allows_restart(job) && job_is_pending(job, task) && own->effort.first == 0 &&
         (is_another_open(job, task) || job_reduces(job, task) ||
          probes_come_first(job, task) ||
          tasks_shortcuts(job->plan, &job->plan->task[task]) != 0 ||
          (job->plan->is_automatic && own->partitions > 0));
}

/* ---- the activity ---- */

static uint32_t shares(const struct activity_slice *s) {
  if (s->phase == ACTIVITY_OPENING)
    return needs_first(s->job, s->task);
  return continues(s->job, s->task) && job_may_suspend(s->job) ? waiting_shares(s->job, s->task)
                                                               : 0;
}

static uint64_t open_task(const struct activity_slice *s) {
  if (clock_now() - s->job->began >= JOB_WAIT_SECONDS)
    job_announce(s->job);
  return plain_search_first(s->job, s->task, s->slot) ? 0 : ACTIVITY_ENDED;
}

/* It ends for good within an expansion that takes much more than its slice. */
static bool choose(const struct activity_slice *s, struct bounded *search) {
  search->run.request.stage = PLAN_FIRST;
  search->run.request.slot = s->slot;
  search->bounds = (struct attempt_bounds){
      .cost = s->cost, .ticks = bounded_ticks(s->cost), .spares_memory = true};
  return true;
}

const struct activity activity_plain = {
    .shares = shares, .choose = choose, .account = activity_until_ended, .run = open_task};
