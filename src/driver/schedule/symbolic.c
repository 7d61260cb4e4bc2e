/* symbolic.c - the symbolic engine, as an activity.
 *
 * With --engine symbolic it runs first, and to its end. Under the plan it starts once the
 * explicit searches have proved the model large, or at once if a checkpoint has its work. It
 * then keeps cores until it has answered or given up, or runs in the leader's pauses if there
 * is only one. symbolic/state.h has the diagram of its states, which only enter() changes.
 */
#include "driver/config/scale.h"
#include "driver/schedule/activity.h"
#include "driver/schedule/cpu.h"
#include "driver/symbolic/session.h"

#include "base/bits.h"
#include "base/clock.h"
#include "ts/fairness.h"

#include <assert.h>
#include <math.h>
#include <time.h>

enum {
  /* Before the explicit searches have had this cost, they are likely to end before the engine
   * has compiled its variant and chosen an order. A spare core is worth an earlier start. */
  START_COST = 60000000,
  SPARE_START_COST = 9000000,
  MIN_SLICE = 1 << 16,   /* the least work that is worth a change of threads */
  FORCED_SLICE = 200,    /* the first slice if a test restores snapshots */
  EARLY_SLICE = 1 << 18, /* before the leader is prepared, if they share a core */
  /* When only this part of the budget is left, one of the engines must yield. The leader waits
   * if the sets have LEAD_BITS more bits than it has states, for at most PATIENCE times their
   * work so far. */
  SHORT_PART = 3,
  LEAD_BITS = 3,
  PATIENCE = 4,
  /* A leader with this many bits fewer is far behind. If racers lack a core, it then waits
   * while they do a multiple of the work that they have done beside it, and at least LENT_WORK.
   * That is EARLY_FACTOR up to EARLY_LENT in all, which tells the variable orders apart, and
   * then a LATE_PART. */
  FAR_BITS = 8,
  LENT_WORK = 1 << 19,
  EARLY_FACTOR = 3,
  EARLY_LENT = 12 << 20,
  LATE_PART = 8,
  /* On two cores, the system's compiler would compete with the engine. It waits for the first
   * amount of work, and for the second if the sets have that lead. */
  EARLY_WORK = 1 << 21,
  LEADING_WORK = 1 << 25
};
static const struct timespec CATCH_UP_WAIT = {.tv_nsec = 2000000};

static bool has_own_core(const struct plan *plan) {
  return plan->threads.n > 1 && !plan->sets_are_inline;
}

static bool is_under_way(const struct job_sets *sets) {
  return sets->state == SETS_PAUSED || sets->state == SETS_BESIDE;
}

/* True if the engine has found about 2^bits times as many states as the leader, or more. */
static bool leads_by(const struct scheduler *sched, const struct search_sets *sets, int bits) {
  return sets->log2 >= log2((double)sched->costs->latest.stored + 1) + bits;
}

static bool holds_compiler(const struct scheduler *sched) {
  if (sched->sets->state != SETS_BESIDE || sched->plan->threads.n > 2)
    return false;
  const struct search_sets sets = symbolic_progress(sched->sets->engine).sets;
  return sets.work < (leads_by(sched, &sets, LEAD_BITS) ? LEADING_WORK : EARLY_WORK);
}

/* ---- changes of state ---- */

static void begin(struct scheduler *);

/* Once the engine has ended for the other tasks, it begins again for refinement. */
static void enter(struct scheduler *sched, enum job_sets_state state) {
  assert(state != SETS_UNTRIED);
  assert(state != SETS_BESIDE || has_own_core(sched->plan));
  sched->sets->state = state;
  assert(session_check(sched->sets) == NULL);
  if (sched->plan->loaded->holds_cc != NULL)
    atomic_store(sched->plan->loaded->holds_cc, holds_compiler(sched));
  if ((state == SETS_ANSWERED || state == SETS_GIVEN_UP) && !stop_is_due(sched->stop) &&
      session_awaits_refinement(sched->tasks)) {
    sched->tasks->sets_refine = true;
    begin(sched);
  }
}

/* From UNTRIED or YIELDED, or after a session that asks for another. */
static void begin(struct scheduler *sched) {
  assert(sched->sets->engine == NULL);
  sched->timing = (struct sets_timing){.path = cpu_path(&sched->cpu)};
  if (!session_is_needed(sched->tasks))
    enter(sched, SETS_GIVEN_UP);
  else
    enter(sched, session_open(sched->sets) ? SETS_PAUSED : SETS_YIELDED);
}

/* Charges the engine's threads to its account. Returns its place on the critical path. */
static double note_cpu(struct scheduler *sched) {
  struct sets_timing *timing = &sched->timing;
  if (sched->plan->sets_are_inline) /* it has worked on the job's thread */
    return cpu_path(&sched->cpu);
  const struct symbolic_cpu now = symbolic_cpu(sched->sets->engine);
  sched->cpu.account[JOB_SYMBOLIC] += now.all - timing->cpu.all;
  timing->path += now.busiest - timing->cpu.busiest;
  timing->cpu = now;
  return timing->path;
}

/* From PAUSED or BESIDE, while the engine is not running. */
static void take_answers(struct scheduler *sched) {
  assert(is_under_way(sched->sets));
  const double ready = note_cpu(sched), taken = cpu_path(&sched->cpu);
  const enum job_sets_state next = results_take(sched->sets);
  if (tasks_count_open(sched->tasks) == 0)
    cpu_overtake(&sched->cpu, ready + cpu_path(&sched->cpu) - taken);
  if (next != SETS_UNTRIED)
    enter(sched, next);
  else if (!stop_is_due(sched->stop))
    begin(sched);
  else
    enter(sched, SETS_GIVEN_UP);
  reporter_announce(sched->reporter);
}

/* Enters this state, unless the engine has just ended by itself. */
static void stop(struct scheduler *sched, enum job_sets_state state) {
  assert(is_under_way(sched->sets));
  assert(state == SETS_YIELDED || state == SETS_GIVEN_UP);
  symbolic_stop(sched->sets->engine);
  note_cpu(sched);
  const bool was_running = symbolic_report(sched->sets->engine)->end == SYMBOLIC_STOPPED;
  const enum job_sets_state next = results_take(sched->sets);
  enter(sched, was_running || next == SETS_UNTRIED ? state : next);
}

/* ---- work while the job waits ---- */

/* Waits while the engine does about this much work on all cores, and takes its answers. */
static void work_for(struct scheduler *sched, uint64_t work) {
  const uint64_t end =
      work == UINT64_MAX ? work : work / 2 * SYMBOLIC_WORK_COST + sched->costs->cost;
  const uint32_t cores = sched->plan->threads.n;
  while (is_under_way(sched->sets)) {
    if (!session_is_needed(sched->tasks)) {
      stop(sched, SETS_GIVEN_UP);
      continue;
    }
    const uint32_t wanted = symbolic_wanted_cores(sched->sets->engine);
    if (sched->tasks->leader == NULL)
      sched->reporter->busy = (struct progress_cores){.sets = MIN_OF(wanted, cores)};
    session_inform(sched->sets);
    note_cpu(sched);
    sched->timing.path = cpu_path(&sched->cpu);
    symbolic_set_cores(sched->sets->engine, cores);
    symbolic_start(sched->sets->engine, work, true);
    session_wait(sched->sets);
    cpu_await(&sched->cpu, note_cpu(sched));
    take_answers(sched);
    if (sched->costs->cost >= end)
      return;
  }
}

/* For tests: stops the engine ever more rarely, and begins again from its snapshots. */
static void work_in_sessions(struct scheduler *sched) {
  for (uint64_t work = FORCED_SLICE; is_under_way(sched->sets); work += work / 4) {
    work_for(sched, work);
    if (!is_under_way(sched->sets))
      return;
    stop(sched, SETS_YIELDED);
    if (sched->sets->state == SETS_YIELDED && !stop_is_due(sched->stop))
      begin(sched);
  }
}

static void work_to_end(struct scheduler *sched) {
  const double began = clock_now();
  if (sets_is_forced("restore"))
    work_in_sessions(sched);
  work_for(sched, UINT64_MAX);
  sched->costs->totals.search_seconds += clock_now() - began;
  progress_end(&sched->reporter->line);
  if (tasks_count_open(sched->tasks) > 0)
    sched->stop->ended_by = stop_reason(sched->stop);
}

/* From PAUSED or BESIDE, to BESIDE. Tests may make the job wait for the engine instead. */
static void go_on_beside(struct scheduler *sched) {
  if (sets_is_forced("first") && !sets_is_forced("last")) {
    work_for(sched, UINT64_MAX);
    return;
  }
  enter(sched, SETS_BESIDE);
  session_inform(sched->sets);
  symbolic_start(sched->sets->engine, UINT64_MAX, false);
}

static const char *why_open(const struct scheduler *sched, uint32_t task,
                            const struct claim *claim) {
  if (claim == NULL || session_may_answer(sched->tasks, task))
    return "was not decided on sets";
  if (claim->kind == CLAIM_REFINEMENT)
    return "observes values or parts of lines";
  return claim->assumes_fairness && sched->plan->loaded->ts->shape->fairness->may_return
             ? "assumes fairness across a chain of rendezvous"
             : "has variables";
}

static void note_open_tasks(const struct scheduler *sched) {
  const struct plan *plan = sched->plan;
  if (plan->config->output.is_quiet || sched->stop->ended_by != SEARCH_NO_LIMIT)
    return;
  for (uint32_t i = 0; i < plan->n_tasks; i++) {
    const struct claim *claim = plan_claim(plan, &plan->task[i]);
    if (tasks_is_open(sched->tasks, i) && plan->queries.n == 0 &&
        (claim == NULL || claim->too_large == NULL))
      fprintf(plan->o->messages, "note: %s %s, so the explicit engine checks it\n",
              claim == NULL ? "safety" : claim->description, why_open(sched, i, claim));
  }
}

/* ---- slices ---- */

static uint32_t shares(const struct activity_slice *s) {
  const bool is_named = s->sched->plan->config->plan.is_symbolic;
  if (s->task > 0 || is_named != (s->phase == ACTIVITY_BEFORE) ||
      s->tasks->settings->leads_alone)
    return 0;
  return is_named || stages_may_use_sets(s->sched->plan) ? activity_all_shares(s->tasks) : 0;
}

/* With cores of its own, a slice only starts the engine. */
static uint64_t run(const struct activity_slice *s) {
  struct scheduler *sched = s->sched;
  if (s->phase == ACTIVITY_BEFORE) {
    begin(sched);
    work_to_end(sched);
    note_open_tasks(sched);
    return ACTIVITY_ENDED;
  }
  const uint64_t before = sched->costs->cost;
  const uint64_t start =
      scale_threshold(has_own_core(sched->plan) ? SPARE_START_COST : START_COST);
  /* An inline engine competes with the interpreter. */
  const uint64_t pace = sched->plan->sets_are_inline ? STEPPER_SLOWDOWN : 1;
  if (sched->sets->state == SETS_UNTRIED && s->cost >= start / pace)
    begin(sched);
  if (sched->sets->state != SETS_PAUSED)
    return 0;
  if (has_own_core(sched->plan))
    go_on_beside(sched);
  else
    work_for(sched, MIN_SLICE + s->cost / SYMBOLIC_WORK_COST * pace);
  return (sched->costs->cost - before) / pace;
}

/* ---- between the slices ---- */

/* True if it ran beside the leader in the job that wrote the checkpoint. The next round may
 * come after the end of this one. */
static bool is_resumed(const struct job_sets *sets) {
  return sets->tasks->leader != NULL && !sets->plan->config->plan.is_symbolic &&
         session_has_snapshots(sets);
}

/* It need not wait until the leader is prepared. For a net's queries, one first search is
 * enough, since walks and the solver take seconds. But on one core, these come first. */
static bool starts_early(const struct job_tasks *tasks, uint64_t least_cost) {
  const struct plan *plan = tasks->plan;
  uint64_t cost = 0;
  if (!has_own_core(plan) && loaded_net(plan->loaded) != NULL)
    return false;
  for (uint32_t i = plan->n_tasks; i-- > 0;) { /* the last is the likeliest to decide */
    const struct job_effort *effort = &tasks->at[i].effort;
    if (plan->queries.n > 0 && effort->first > 0)
      return stages_may_use_sets(plan);
    if (plan->queries.n == 0 && tasks_is_pending(tasks, i) && effort->first == 0)
      return false;
    cost += tasks_is_pending(tasks, i) ? effort->first_cost : 0;
  }
  return cost >= scale_threshold(least_cost) && stages_may_use_sets(plan);
}

void sets_start_beside(struct scheduler *sched) {
  if (sched->sets->state != SETS_UNTRIED || !has_own_core(sched->plan) ||
      sets_is_forced("first") || !starts_early(sched->tasks, 0))
    return;
  begin(sched);
  if (!is_under_way(sched->sets))
    return;
  symbolic_set_cores(sched->sets->engine, sched->plan->threads.n / 2);
  go_on_beside(sched);
}

static bool is_short_of_memory(const struct plan *plan) {
  const struct budget *budget = plan->loaded->budget;
  return budget_left(budget) < budget_limit(budget) / SHORT_PART;
}

static void yield_memory(struct scheduler *sched) {
  const struct search_sets sets = symbolic_progress(sched->sets->engine).sets;
  if (leads_by(sched, &sets, LEAD_BITS))
    work_for(sched, PATIENCE * sets.work);
  if (is_under_way(sched->sets))
    stop(sched, SETS_YIELDED);
}

/* The leader keeps a part of its time, since it wins some races that look hopeless. */
static void borrow_cores(struct scheduler *sched) {
  struct sets_timing *timing = &sched->timing;
  const struct search_sets sets = symbolic_progress(sched->sets->engine).sets;
  const uint64_t own = sets.work - timing->returned_at;
  const uint64_t lent = timing->lent < EARLY_LENT ? EARLY_FACTOR * own : own / LATE_PART;
  if (symbolic_wanted_cores(sched->sets->engine) <= sched->cores.racers ||
      !leads_by(sched, &sets, FAR_BITS) || sets_is_forced("last")) {
    timing->returned_at = sets.work;
  } else if (lent >= scale_threshold(LENT_WORK)) {
    timing->lent += lent;
    work_for(sched, lent);
    if (is_under_way(sched->sets))
      timing->returned_at = symbolic_progress(sched->sets->engine).sets.work;
  }
}

static void catch_up_with_leader(struct scheduler *sched) {
  while (is_under_way(sched->sets) && !stop_is_due(sched->stop)) {
    const uint64_t due = sched->timing.leaders_cost / SYMBOLIC_WORK_COST;
    const uint64_t done = symbolic_progress(sched->sets->engine).sets.work;
    if (done + MIN_SLICE > due)
      return;
    work_for(sched, due - done);
  }
}

/* What the engine and a leader owe each other. */
static void share_with_leader(struct scheduler *sched) {
  symbolic_economize(sched->sets->engine);
  if (!session_is_needed(sched->tasks))
    stop(sched, SETS_GIVEN_UP);
  else if (is_short_of_memory(sched->plan))
    yield_memory(sched);
  else if (sched->sets->state == SETS_BESIDE)
    borrow_cores(sched);
  else
    catch_up_with_leader(sched);
}

/* True if the racers are behind on the critical path, and have not had their cores' time. */
static bool racers_lag(struct scheduler *sched) {
  const double path = cpu_path(&sched->cpu);
  return sched->cores.racers > 1 && note_cpu(sched) < path &&
         sched->timing.cpu.all < sched->cores.racers * path;
}

/* While the critical path is measured, the threads may have fewer real cores than planned. On
 * cores of their own, the racers would keep up with the leader, so it waits for them. That
 * takes no CPU time, and so does not lengthen the path. */
static void let_racers_catch_up(struct scheduler *sched) {
  while (racers_lag(sched) && !symbolic_has_paused(sched->sets->engine) &&
         !stop_is_due(sched->stop))
    nanosleep(&CATCH_UP_WAIT, NULL);
}

/* A search on disk may go on for hours. So if the engine has yielded with more states than the
 * leader has now, it first gets the memory that the leader has freed, and time to fill it.
 * Between two leaders it has all memory, and goes on to its end. */
static void use_freed_memory(struct scheduler *sched) {
  sched->costs->has_freed_memory = false;
  if (sched->sets->state != SETS_YIELDED || !leads_by(sched, &sched->sets->stats.sets, 0))
    return;
  const uint64_t earlier = sched->sets->stats.sets.work;
  begin(sched);
  work_for(sched, sched->tasks->leader != NULL ? (1 + PATIENCE) * earlier : UINT64_MAX);
  if (is_under_way(sched->sets))
    stop(sched, SETS_YIELDED);
}

/* Each step may change the state for the next. */
static void update(struct scheduler *sched) {
  if (sched->costs->has_freed_memory)
    use_freed_memory(sched);
  if (sched->tasks->settings->leads_alone) {
    if (is_under_way(sched->sets))
      stop(sched, SETS_YIELDED);
    variants_close_unused(sched->tasks->variants);
    return;
  }
  if (sched->sets->state == SETS_UNTRIED &&
      (is_resumed(sched->sets) || starts_early(sched->tasks, SPARE_START_COST))) {
    begin(sched);
    if (!has_own_core(sched->plan))
      work_for(sched, scale_threshold(EARLY_SLICE));
  }
  if (sched->sets->state == SETS_BESIDE && !sets_is_forced("last")) {
    if (sched->cpu.threads.measures_path && sched->tasks->leader != NULL)
      let_racers_catch_up(sched);
    if (symbolic_has_paused(sched->sets->engine))
      take_answers(sched);
  }
  if (is_under_way(sched->sets) && sched->tasks->leader != NULL)
    share_with_leader(sched);
  else if (is_under_way(sched->sets)) /* a leader lends for the work beside it alone */
    sched->timing.returned_at = symbolic_progress(sched->sets->engine).sets.work;
  if (is_under_way(sched->sets) && has_own_core(sched->plan))
    go_on_beside(sched);
}

static uint32_t wants_cores(const struct scheduler *sched) {
  return is_under_way(sched->sets) ? symbolic_wanted_cores(sched->sets->engine) : 0;
}

static void use_cores(struct scheduler *sched, uint32_t cores) {
  if (sched->sets->state == SETS_BESIDE)
    symbolic_set_cores(sched->sets->engine, cores);
}

/* A task whose search has run out of memory gets the engine with all of it. */
static void finish(struct scheduler *sched) {
  const bool may_go_on =
      !stop_is_due(sched->stop) && !sched->stop->is_refused &&
      sched->stop->ended_by == SEARCH_NO_LIMIT && sched->sets->state != SETS_UNTRIED &&
      !sched->plan->config->plan.is_symbolic && session_is_needed(sched->tasks);
  if (may_go_on)
    work_to_end(sched);
  if (may_go_on && sched->sets->state == SETS_YIELDED) {
    begin(sched);
    work_to_end(sched);
  }
  while (is_under_way(sched->sets))
    stop(sched, SETS_GIVEN_UP);
}

const struct activity activity_symbolic = {.shares = shares,
                                           .run = run,
                                           .wants_cores = wants_cores,
                                           .use_cores = use_cores,
                                           .update = update,
                                           .finish = finish};
