/* plain.c - the search without reductions, as an activity.
 *
 * It opens each task, and gives small models exact counts and shortest counterexamples. If it
 * is cut short, it continues in the rounds, to find the shallow errors that partial order
 * reduction reaches late.
 *
 * A first search has up to three instalments. The *glance* comes before the longer searches of
 * all tasks, so that no property hides a shallow error of another. After the second, a short
 * reduced search may prove the property. An error that this meets is left to the plain search.
 */
#include "driver/checkpoint/checkpoint.h"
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
  LARGE_STATES = 1000, /* and each gets this many states more; also those of a glance */
  EARLY_PART = 4,      /* of a first search, before the reduced one is tried */
  TRIAL_PART = 5,      /* of the states so far, for that trial */
  ACTION_COST = 40000, /* of compiling the reduced model, for each action */
  /* It ends sooner if it takes more steps within atomic sequences than this, and this many for
   * each state. Their paths then mostly coincide, and the main search joins them. */
  ATOMIC_STEPS = 1 << 20,
  STEPS_PER_STATE = 1 << 11,
  /* The first search for soundness examines about this many places or transitions in all. The
   * reduction rules come next, and need no time for each marking. */
  SOUND_ITEMS = 1 << 25
};

/* ---- the first search ---- */

/* True if a whole first search has been cut short, unless that for safety has shown that only
 * the product with a claim is large. One that a trial has ended counts only for cycles: a
 * breadth-first search goes on, for the sake of a shortest counterexample. */
static bool is_known_large(const struct job_tasks *tasks, uint32_t own) {
  const struct claim *claim = plan_claim(tasks->plan, &tasks->plan->task[own]);
  bool is_large = false;
  for (uint32_t i = 0; i < tasks->plan->n_tasks; i++) {
    const struct job_task *task = &tasks->at[i];
    if (task->is_done && task->attempt->only_proves) {
      is_large |= claim != NULL && claim->has_cycles;
      continue;
    }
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

static struct attempt_bounds first_bounds(const struct job_tasks *tasks, uint32_t task,
                                          uint64_t most) {
  const uint64_t all = tasks->plan->config->plan.first_states;
  struct attempt_bounds b = {.states = MIN_OF(all, most)};
  if (!tasks->plan->is_automatic)
    return b;
  const uint64_t few = scale_threshold(FEW_STATES), each = scale_threshold(LARGE_STATES);
  const double whole = (double)FIRST_COST * (double)MAX_OF(all, few);
  if (is_known_large(tasks, task) && all > each)
    b.states = MIN_OF(most, each + (all - each) / LARGE_PART / tasks->plan->n_tasks);
  /* Beyond a glance, a model with slow steps may have the whole cost before the trial. */
  const double part = most > each && most < all ? 1 : (double)b.states / (double)all;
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

/* An equal share of the time that is left; 0: all of it. */
static double seconds_of(const struct scheduler *sched) {
  if (sched->stop->deadline == 0 || stop_is_due(sched->stop) ||
      sched->checkpoint->write != NULL || checkpoint_is_pending(sched->checkpoint) ||
      sched->plan->queries.n > 0)
    return 0;
  const uint32_t open = sched->plan->n_tasks - sched->tasks->n_done;
  return open > 1 ? stop_seconds_left(sched->stop) / open : 0;
}

/* Goes on until it has at most this many states. Returns the sum of all instalments. */
static struct job_spent search_first(struct scheduler *sched, uint32_t task,
                                     struct attempt *const *slot, uint64_t most) {
  assert(sched->tasks->leader == NULL);
  const struct job_effort *effort = &sched->tasks->at[task].effort;
  const struct attempt *before = slot != NULL ? *slot : NULL;
  const uint64_t work = before != NULL ? before->result.work : 0;
  const uint64_t cost = before != NULL ? effort->first_cost : 0;
  const struct job_request request = {.task = task,
                                      .stage = PLAN_FIRST,
                                      .role = ATTEMPT_LEADING,
                                      .seconds = seconds_of(sched),
                                      .slot = slot};
  struct attempt_bounds bounds = first_bounds(sched->tasks, task, most);
  bounds.cost -= bounds.cost > 0 ? MIN_OF(cost, bounds.cost - 1) : 0;
  struct job_spent spent = bounded_search(sched, request, bounds);
  spent.work += work;
  spent.cost += cost;
  spent.stored = MIN_OF(spent.stored, most);
  record_first(sched->tasks, task, spent);
  /* The first search of a rider that was not refuted would have been the same. */
  const uint64_t riders = sched->tasks->at[task].is_done
                              ? 0
                              : sharing_remaining(sched->tasks, task, effort->riders);
  for (uint32_t i = 0; i < SEARCH_MAX_OBSERVED; i++)
    if (riders >> i & 1)
      record_first(sched->tasks, sharing_task(sched->tasks, task, i), spent);
  return spent;
}

void plain_search_first(struct scheduler *sched, uint32_t task) {
  search_first(sched, task, NULL, UINT64_MAX);
}

/* A single task needs a first search only if something else follows it. */
static bool needs_first(const struct job_tasks *tasks, uint32_t task) {
  const struct job_task *own = &tasks->at[task];
  const uint32_t last = tasks->plan->n_tasks - 1; /* it may be the implied one */
  return plan_allows_restart(tasks->plan) && tasks_is_pending(tasks, task) &&
         own->effort.first == 0 &&
         (tasks_is_another_open(tasks, task) || (task != last && tasks_is_open(tasks, last)) ||
          tasks_reduces(tasks, task) || probes_come_first(tasks->plan, task) ||
          net_plan_shortcuts(tasks->plan, &tasks->plan->task[task]) != 0 ||
          (tasks->plan->is_automatic && own->partitions > 0));
}

/* ---- instalments ---- */

/* A checkpoint holds one search, from its start. */
static bool has_instalments(const struct scheduler *sched) {
  return sched->checkpoint->write == NULL && sched->checkpoint->resume == NULL &&
         sched->plan->queries.n == 0 && plan_allows_nesting(sched->plan);
}

/* Where an instalment is suspended. With other methods than the plan's, each begins afresh. */
static struct attempt *const *slot_of(const struct job_tasks *tasks, uint32_t task) {
  return stages_may_probe(tasks->plan, &tasks->plan->task[task])
             ? &tasks->at[task].suspended[JOB_PLAIN]
             : NULL;
}

/* After an instalment: the task needs the rest of its first search, unless it is answered. */
static void resume_first(struct job_tasks *tasks, uint32_t task) {
  if (tasks_is_pending(tasks, task))
    TASKS_SET(tasks, task, first, 0);
}

static void glance_at_all(struct scheduler *sched) {
  const uint64_t states = scale_threshold(LARGE_STATES);
  struct job_tasks *tasks = sched->tasks;
  sched->has_glanced = true;
  if (states >= sched->plan->config->plan.first_states || tasks_count_open(tasks) < 2)
    return;
  for (uint32_t i = 0; i < sched->plan->n_tasks; i++)
    if (needs_first(tasks, i))
      search_first(sched, i, slot_of(tasks, i), states);
  for (uint32_t i = 0; i < sched->plan->n_tasks; i++)
    resume_first(tasks, i);
}

/* --plan-after asks for the plain search up to its limit. */
static bool may_try_reduced(const struct scheduler *sched, uint32_t task) {
  const struct plan *plan = sched->plan;
  return !plan->config->plan.names_first_states &&
         plan->config->plan.first_states >= EARLY_PART && loaded_is_compiled(plan->loaded) &&
         tasks_reduces(sched->tasks, task) && slot_of(sched->tasks, task) != NULL &&
         !is_known_large(sched->tasks, task);
}

/* A search whose open states have begun to dwindle is likely to end within its limit. */
static bool is_widening(const struct attempt *suspended) {
  enum { SLACK_PART = 50 };
  const struct search_stats *stats = suspended != NULL ? &suspended->result.stats : NULL;
  return stats != NULL && stats->open >= stats->peak.open - stats->peak.open / SLACK_PART;
}

/* There is no trial if compiling for it takes longer than the rest of the plain search. Once
 * one has succeeded, those of the other tasks follow their glances. The symbolic engine works
 * meanwhile, but its answers wait for the end of the plain search. */
static void try_reduced(struct scheduler *sched, uint32_t task) {
  struct job_tasks *tasks = sched->tasks;
  const uint64_t early = sched->plan->config->plan.first_states / EARLY_PART;
  const uint64_t states = sched->trial_cost > 0 ? scale_threshold(LARGE_STATES) : early;
  const struct job_spent spent = search_first(sched, task, slot_of(tasks, task), states);
  const uint64_t riders = tasks->at[task].effort.riders;
  const uint64_t cost = MAX_OF(spent.cost, sched->trial_cost);
  const uint64_t compiling = ACTION_COST * (uint64_t)sched->plan->loaded->ts->shape->n_actions;
  const struct job_request request = {.task = task,
                                      .stage = PLAN_MAIN,
                                      .role = ATTEMPT_LEADING,
                                      .only_proves = true,
                                      .is_optional = true,
                                      .seconds = seconds_of(sched)};
  if (tasks_is_pending(tasks, task) && spent.stored >= states &&
      (sched->trial_cost > 0 || is_widening(*slot_of(tasks, task))) &&
      scale_threshold(compiling) < (EARLY_PART - 1) * cost) {
    sets_start_beside(sched);
    bounded_search(sched, request,
                   (struct attempt_bounds){.states = early / TRIAL_PART + 1, .cost = cost});
    sched->trial_cost = tasks->at[task].is_done ? cost : sched->trial_cost;
  }
  resume_first(tasks, task);
  for (uint32_t i = 0; i < SEARCH_MAX_OBSERVED; i++)
    if (riders >> i & 1)
      resume_first(tasks, sharing_task(tasks, task, i));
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
  struct scheduler *sched = s->sched;
  const bool is_divided = has_instalments(sched), goes_on = continues(s->tasks, s->task);
  if (is_divided && !sched->has_glanced)
    glance_at_all(sched);
  if (stop_has_kept_waiting(sched->stop))
    reporter_announce(sched->reporter);
  if (is_divided && tasks_is_pending(s->tasks, s->task) && may_try_reduced(sched, s->task))
    try_reduced(sched, s->task);
  if (!tasks_is_pending(s->tasks, s->task))
    return ACTIVITY_ENDED;
  const struct job_spent spent =
      search_first(sched, s->task, goes_on || *s->slot != NULL ? s->slot : NULL, UINT64_MAX);
  if (!goes_on)
    tasks_discard_stage(s->tasks, s->task, PLAN_FIRST);
  return spent.has_ended || s->tasks->at[s->task].is_done ? ACTIVITY_ENDED : 0;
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
