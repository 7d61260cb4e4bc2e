/* symbolic.c - the symbolic engine, as an activity.
 *
 * With --engine symbolic it runs first, and to its end. Under the plan it starts once the
 * explicit searches have proved the model large. It then keeps cores until it has answered or
 * given up, or runs in the leader's pauses if there is only one. job/job.h has the diagram of
 * its states, which only enter() changes.
 */
#include "driver/plan/scale.h"
#include "driver/schedule/activity.h"
#include "driver/schedule/cpu.h"
#include "driver/symbolic/results.h"

#include "base/clock.h"

#include <assert.h>
#include <math.h>
#include <time.h>

enum {
  /* Before the explicit searches have had this cost, they are likely to end before the engine
   * has compiled its variant and chosen an order. A spare core is worth an earlier start. */
  START_COST = 60000000,
  SPARE_START_COST = 9000000,
  MIN_SLICE = 1 << 16,   /* of work, which is worth a change of threads */
  FORCED_SLICE = 200,    /* the first, when a test restores snapshots */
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
  EARLY_LENT = 6 << 20,
  LATE_PART = 8,
  /* On two cores, the system's compiler would compete with the engine. It waits for the first
   * amount of work, and for the second if the sets have that lead. */
  EARLY_WORK = 1 << 21,
  LEADING_WORK = 1 << 25
};
static const struct timespec CATCH_UP_WAIT = {.tv_nsec = 2000000};

static bool has_own_core(const struct job *job) {
  return job->plan->threads.n > 1 && !job->plan->sets_are_inline;
}

static bool is_under_way(const struct job *job) {
  return job->sets.state == SETS_PAUSED || job->sets.state == SETS_BESIDE;
}

/* True if the engine has found about 2^bits times as many states as the leader, or more. */
static bool leads_by(const struct job *job, const struct search_sets *sets, int bits) {
  return sets->log2 >= log2((double)job->shown.stored + 1) + bits;
}

static bool holds_compiler(const struct job *job) {
  if (job->sets.state != SETS_BESIDE || job->plan->threads.n > 2)
    return false;
  const struct search_sets sets = symbolic_progress(job->symbolic).sets;
  return sets.work < (leads_by(job, &sets, LEAD_BITS) ? LEADING_WORK : EARLY_WORK);
}

/* ---- changes of state ---- */

static void enter(struct job *job, enum job_sets_state state) {
  assert(state != SETS_UNTRIED);
  assert((job->symbolic != NULL) == (state == SETS_PAUSED || state == SETS_BESIDE));
  assert(state != SETS_BESIDE || has_own_core(job));
  job->sets.state = state;
  if (job->plan->loaded->holds_cc != NULL)
    atomic_store(job->plan->loaded->holds_cc, holds_compiler(job));
}

/* From UNTRIED or YIELDED, or after a session that asks for another. */
static void begin(struct job *job) {
  assert(job->symbolic == NULL);
  job->sets.timing = (struct job_sets_timing){.path = cpu_path(job)};
  if (!session_is_needed(job))
    enter(job, SETS_GIVEN_UP);
  else
    enter(job, session_open(job) ? SETS_PAUSED : SETS_YIELDED);
}

/* Charges the engine's threads to its account. Returns its place on the critical path. */
static double note_cpu(struct job *job) {
  struct job_sets_timing *timing = &job->sets.timing;
  if (job->plan->sets_are_inline) /* it has worked on the job's thread */
    return cpu_path(job);
  const struct symbolic_cpu now = symbolic_cpu(job->symbolic);
  job->cpu.account[JOB_SYMBOLIC] += now.all - timing->cpu.all;
  timing->path += now.busiest - timing->cpu.busiest;
  timing->cpu = now;
  return timing->path;
}

/* From PAUSED or BESIDE, while the engine is not running. */
static void take_answers(struct job *job) {
  assert(is_under_way(job));
  const double ready = note_cpu(job), taken = cpu_path(job);
  const enum job_sets_state next = results_take(job);
  if (job_count_open(job) == 0)
    cpu_overtake(job, ready + cpu_path(job) - taken);
  if (next != SETS_UNTRIED)
    enter(job, next);
  else if (job_stop_reason(job) == SEARCH_NO_LIMIT)
    begin(job);
  else
    enter(job, SETS_GIVEN_UP);
  job_announce(job);
}

/* Enters this state, unless the engine has just ended by itself. */
static void stop(struct job *job, enum job_sets_state state) {
  assert(is_under_way(job));
  assert(state == SETS_YIELDED || state == SETS_GIVEN_UP);
  symbolic_stop(job->symbolic);
  note_cpu(job);
  const bool was_running = symbolic_report(job->symbolic)->end == SYMBOLIC_STOPPED;
  const enum job_sets_state next = results_take(job);
  enter(job, was_running || next == SETS_UNTRIED ? state : next);
}

/* ---- work while the job waits ---- */

/* Waits while the engine does about this much work on all cores, and takes its answers. */
static void work_for(struct job *job, uint64_t work) {
  const uint64_t end = work == UINT64_MAX ? work : work / 2 * SYMBOLIC_WORK_COST + job->cost;
  const uint32_t cores = job->plan->threads.n;
  while (is_under_way(job) && session_is_needed(job)) {
    const uint32_t wanted = symbolic_wanted_cores(job->symbolic);
    if (job->leader == NULL)
      job->busy = (struct progress_cores){.sets = wanted < cores ? wanted : cores};
    session_inform(job);
    note_cpu(job);
    job->sets.timing.path = cpu_path(job);
    symbolic_set_cores(job->symbolic, cores);
    symbolic_start(job->symbolic, work, true);
    session_wait(job, job->symbolic, 0);
    cpu_await(job, note_cpu(job));
    take_answers(job);
    if (job->cost >= end)
      return;
  }
  if (is_under_way(job))
    stop(job, SETS_GIVEN_UP);
}

/* For tests: stops the engine ever more rarely, and begins again from its snapshots. */
static void work_in_sessions(struct job *job) {
  for (uint64_t work = FORCED_SLICE; is_under_way(job); work += work / 4) {
    work_for(job, work);
    if (!is_under_way(job))
      return;
    stop(job, SETS_YIELDED);
    if (job->sets.state == SETS_YIELDED && job_stop_reason(job) == SEARCH_NO_LIMIT)
      begin(job);
  }
}

static void work_to_end(struct job *job) {
  const double began = clock_now();
  if (session_is_forced("restore"))
    work_in_sessions(job);
  work_for(job, UINT64_MAX);
  job->totals.search_seconds += clock_now() - began;
  progress_end(&job->progress);
  if (job_count_open(job) > 0)
    job->ended_by = job_stop_reason(job);
}

/* From PAUSED or BESIDE, to BESIDE. Tests may make the job wait for the engine instead. */
static void go_on_beside(struct job *job) {
  if (session_is_forced("first") && !session_is_forced("last")) {
    work_for(job, UINT64_MAX);
    return;
  }
  enter(job, SETS_BESIDE);
  session_inform(job);
  symbolic_start(job->symbolic, UINT64_MAX, false);
}

static void note_open_tasks(const struct job *job) {
  const struct plan *plan = job->plan;
  if (plan->o->value[OPTION_QUIET].given || job->ended_by != SEARCH_NO_LIMIT)
    return;
  for (uint32_t i = 0; i < plan->n_tasks; i++) {
    const struct claim *claim = plan_claim(plan, &plan->task[i]);
    if (job_is_open(job, i) && plan->queries.n == 0)
      fprintf(plan->o->messages, "note: %s %s, so the explicit engine checks it\n",
              claim == NULL ? "safety" : claim->description,
              claim == NULL || session_may_answer(job, i) ? "was not decided on sets"
                                                          : "has variables");
  }
}

/* ---- slices ---- */

static uint32_t shares(const struct activity_slice *s) {
  const bool is_named = options_are_symbolic(s->job->plan->o);
  if (s->task > 0 || is_named != (s->phase == ACTIVITY_OPENING))
    return 0;
  return is_named || stages_may_use_sets(s->job->plan) ? activity_all_shares(s->job) : 0;
}

/* With cores of its own, a slice only starts the engine. */
static uint64_t run(const struct activity_slice *s) {
  struct job *job = s->job;
  if (s->phase == ACTIVITY_OPENING) {
    begin(job);
    work_to_end(job);
    note_open_tasks(job);
    return ACTIVITY_ENDED;
  }
  const uint64_t before = job->cost;
  const uint64_t start = scale_threshold(has_own_core(job) ? SPARE_START_COST : START_COST);
  /* An inline engine competes with the interpreter. */
  const uint64_t pace = job->plan->sets_are_inline ? STEPPER_SLOWDOWN : 1;
  if (job->sets.state == SETS_UNTRIED && s->cost >= start / pace)
    begin(job);
  if (job->sets.state != SETS_PAUSED)
    return 0;
  if (has_own_core(job))
    go_on_beside(job);
  else
    work_for(job, MIN_SLICE + s->cost / SYMBOLIC_WORK_COST * pace);
  return (job->cost - before) / pace;
}

/* ---- between the slices ---- */

/* It need not wait until the leader is prepared. For a net's queries, one first search is
 * enough, since walks and the solver take seconds. But on one core, these come first. */
static bool starts_early(const struct job *job) {
  const struct plan *plan = job->plan;
  uint64_t cost = 0;
  if (!has_own_core(job) && loaded_net(plan->loaded) != NULL)
    return false;
  for (uint32_t i = plan->n_tasks; i-- > 0;) { /* the last is the likeliest to decide */
    const struct job_effort *effort = &job->task[i].effort;
    if (plan->queries.n > 0 && effort->first > 0)
      return stages_may_use_sets(plan);
    if (plan->queries.n == 0 && job_is_pending(job, i) && effort->first == 0)
      return false;
    cost += job_is_pending(job, i) ? effort->first_cost : 0;
  }
  return cost >= scale_threshold(SPARE_START_COST) && stages_may_use_sets(plan);
}

static bool is_short_of_memory(const struct job *job) {
  const struct budget *budget = job->plan->loaded->budget;
  return budget_left(budget) < budget_limit(budget) / SHORT_PART;
}

static void yield_memory(struct job *job) {
  const struct search_sets sets = symbolic_progress(job->symbolic).sets;
  if (leads_by(job, &sets, LEAD_BITS))
    work_for(job, PATIENCE * sets.work);
  if (is_under_way(job))
    stop(job, SETS_YIELDED);
}

/* The leader keeps a part of its time, since it wins some races that look hopeless. */
static void borrow_cores(struct job *job) {
  struct job_sets_timing *timing = &job->sets.timing;
  const struct search_sets sets = symbolic_progress(job->symbolic).sets;
  const uint64_t own = sets.work - timing->returned_at;
  const uint64_t lent = timing->lent < EARLY_LENT ? EARLY_FACTOR * own : own / LATE_PART;
  if (symbolic_wanted_cores(job->symbolic) <= job->cores.racers ||
      !leads_by(job, &sets, FAR_BITS) || session_is_forced("last")) {
    timing->returned_at = sets.work;
  } else if (lent >= scale_threshold(LENT_WORK)) {
    timing->lent += lent;
    work_for(job, lent);
    if (is_under_way(job))
      timing->returned_at = symbolic_progress(job->symbolic).sets.work;
  }
}

static void catch_up_with_leader(struct job *job) {
  while (is_under_way(job) && job_stop_reason(job) == SEARCH_NO_LIMIT) {
    const uint64_t due = job->sets.timing.leaders_cost / SYMBOLIC_WORK_COST;
    const uint64_t done = symbolic_progress(job->symbolic).sets.work;
    if (done + MIN_SLICE > due)
      return;
    work_for(job, due - done);
  }
}

/* What the engine and a leader owe each other. */
static void share_with_leader(struct job *job) {
  symbolic_economize(job->symbolic);
  if (!session_is_needed(job))
    stop(job, SETS_GIVEN_UP);
  else if (is_short_of_memory(job))
    yield_memory(job);
  else if (job->sets.state == SETS_BESIDE)
    borrow_cores(job);
  else
    catch_up_with_leader(job);
}

/* True if the racers are behind on the critical path, and have not had their cores' time. */
static bool racers_lag(struct job *job) {
  const double path = cpu_path(job);
  return job->cores.racers > 1 && note_cpu(job) < path &&
         job->sets.timing.cpu.all < job->cores.racers * path;
}

/* While the critical path is measured, the threads may have fewer real cores than planned. On
 * cores of their own, the racers would keep up with the leader, so it waits for them. That
 * takes no CPU time, and so does not lengthen the path. */
static void let_racers_catch_up(struct job *job) {
  while (racers_lag(job) && !symbolic_has_paused(job->symbolic) &&
         job_stop_reason(job) == SEARCH_NO_LIMIT)
    nanosleep(&CATCH_UP_WAIT, NULL);
}

/* A search on disk may go on for hours. So if the engine has yielded with more states than the
 * leader has now, it first gets the memory that the leader has freed, and time to fill it. */
static void use_freed_memory(struct job *job) {
  job->sets.has_memory_again = false;
  if (job->sets.state != SETS_YIELDED || !leads_by(job, &job->sets.stats.sets, 0))
    return;
  const uint64_t earlier = job->sets.stats.sets.work;
  begin(job);
  work_for(job, (1 + PATIENCE) * earlier);
  if (is_under_way(job))
    stop(job, SETS_YIELDED);
}

/* Each step may change the state for the next. */
static void update(struct job *job) {
  if (job->sets.has_memory_again)
    use_freed_memory(job);
  if (job->sets.state == SETS_UNTRIED && starts_early(job)) {
    begin(job);
    if (!has_own_core(job))
      work_for(job, scale_threshold(EARLY_SLICE));
  }
  if (job->sets.state == SETS_BESIDE && !session_is_forced("last")) {
    if (job->threads.measures_path && job->leader != NULL)
      let_racers_catch_up(job);
    if (symbolic_has_paused(job->symbolic))
      take_answers(job);
  }
  if (is_under_way(job) && job->leader != NULL)
    share_with_leader(job);
  if (is_under_way(job) && has_own_core(job))
    go_on_beside(job);
}

static uint32_t wants_cores(const struct job *job) {
  return is_under_way(job) ? symbolic_wanted_cores(job->symbolic) : 0;
}

static void use_cores(struct job *job, uint32_t cores) {
  if (job->sets.state == SETS_BESIDE)
    symbolic_set_cores(job->symbolic, cores);
}

/* A task whose search has run out of memory gets the engine with all of it. */
static void finish(struct job *job) {
  const bool may_go_on = job_stop_reason(job) == SEARCH_NO_LIMIT && !job_is_refused(job) &&
                         job->ended_by == SEARCH_NO_LIMIT && job->sets.state != SETS_UNTRIED &&
                         !options_are_symbolic(job->plan->o) && session_is_needed(job);
  if (may_go_on)
    work_to_end(job);
  if (may_go_on && job->sets.state == SETS_YIELDED) {
    begin(job);
    work_to_end(job);
  }
  if (is_under_way(job))
    stop(job, SETS_GIVEN_UP);
}

const struct activity activity_symbolic = {.shares = shares,
                                           .run = run,
                                           .wants_cores = wants_cores,
                                           .use_cores = use_cores,
                                           .update = update,
                                           .finish = finish};
