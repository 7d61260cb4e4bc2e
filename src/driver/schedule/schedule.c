/* schedule.c - the leader and its pauses. See schedule.h.
 *
 * The leader pauses a few hundred times a second, and the job then looks after the symbolic
 * engine and the cores. All that affects an explicit result happens only at *planned* pauses,
 * whose place depends on the leader's work alone: slices are collected, a round is held, and
 * spare cores are filled.
 */
#include "driver/schedule/schedule.h"

#include "driver/job/restart.h"
#include "driver/job/shared_results.h"
#include "driver/job/sharing.h"
#include "driver/plan/threads.h"
#include "driver/schedule/cores.h"
#include "driver/schedule/cpu.h"
#include "driver/schedule/rounds.h"
#include "driver/schedule/waiting.h"
#include "driver/symbolic/session.h"

#include "base/bits.h"
#include "base/clock.h"
#include "search/parallel/pace.h"

#include <assert.h>

enum {
  /* The second round comes after this part of the first search's work: late enough for a tiny
   * reduced model to be answered by its main search. */
  ROUND_PART = 16,
  /* A slice on a spare core lasts for this part of the leader's work so far, which bounds how
   * late its answer comes, or for the cost if that is more. */
  SPARE_PART = 8,
  SPARE_COST = 20000000,
  LARGE_WORK = 1 << 20, /* from here on, the states outgrow the processor's caches */
  FREED_PART = 4        /* of all ranks, for which a leader begins again */
};

void schedule_search_first(struct scheduler *sched) {
  rounds_hold(sched, (struct round){.phase = ACTIVITY_BEFORE});
}

void schedule_finish(struct scheduler *sched) {
  assert(sched->tasks->active == NULL && sched->beside == NULL);
  tasks_discard_all(sched->tasks);
  cores_finish(sched);
  cpu_charge(&sched->cpu, tasks_count_postponed(sched->tasks) > 0 ? JOB_SHORTENING : JOB_OTHER);
  job_shorten_postponed(sched->job, UINT64_MAX);
  cpu_charge(&sched->cpu, JOB_OTHER);
  assert(sched->sets->engine == NULL);
  assert(tasks_check(sched->tasks) == NULL && session_check(sched->sets) == NULL);
}

void schedule_test_vacuity(struct scheduler *sched) {
  rounds_hold(sched, (struct round){.phase = ACTIVITY_AFTER, .cost = sched->costs->cost});
}

/* ---- one pause ---- */

struct leader {
  struct scheduler *sched;
  struct job_tasks *tasks;
  uint32_t task;
  struct job_run run;
  uint32_t waiting;     /* the other tasks that waited when it began */
  double overtime;      /* when overtime begins; 0: never, or it is over */
  uint64_t shared_cost; /* its likely cost when it last shared its core */
  bool has_rounds;      /* a round has been held */
  bool lacks_memory;    /* a pause ran out of memory, so none follow */
  bool wants_threads;   /* the search ends, to begin again in parallel */
  /* Of the current pause. */
  const struct search_stats *stats;
  uint64_t work;
  uint64_t due; /* the work at the next planned pause */
};

static const struct job_effort *effort_of(const struct leader *l) {
  return &l->tasks->at[l->task].effort;
}

/* Along its critical path. Its work is that of one partition or rank, but its statistics are
 * sums. */
static uint64_t cost_so_far(const struct leader *l) {
  const struct attempt *a = l->tasks->leader;
  const uint32_t lanes = search_lanes(&a->search.parallel);
  struct search_stats stats = *l->stats;
  if (lanes > 0) {
    stats.inner.steps /= lanes;
    stats.inner.iterations /= lanes;
  }
  return search_cost(a->system.ts->shape, &stats, l->work);
}

/* When overtime begins; 0: not at present. There is none while each waiting task has a spare
 * core. An activity that works between its slices may not be updated in overtime, so it keeps
 * half of that time. */
static double start_of_overtime(const struct leader *l) {
  const struct scheduler *sched = l->sched;
  if (l->overtime == 0 || (l->has_rounds && slices_serve_all_waiting(sched)))
    return 0;
  return cores_wanted(sched) == 0 ? l->overtime : (l->overtime + sched->stop->deadline) / 2;
}

static bool is_overtime(const struct leader *l) {
  if (l->overtime == 0 || clock_now() < l->overtime)
    return false;
  const double start = start_of_overtime(l);
  return start > 0 && clock_now() >= start;
}

static struct leader_position position_of(const struct leader *l) {
  const double rate = (double)cost_so_far(l) / (double)(l->work > 0 ? l->work : 1);
  return (struct leader_position){.work = l->work,
                                  .latest = effort_of(l)->next_round,
                                  .rate = rate,
                                  .overtime = start_of_overtime(l)};
}

/* A leader that had no first search is left alone until it has outgrown one. */
static void hold_round(struct leader *l) {
  struct scheduler *sched = l->sched;
  const struct search_stats *stats = l->stats;
  const struct job_effort *effort = effort_of(l);
  const uint64_t wait =
      effort->first > 0 ? 0
                        : bounded_work_to_exceed(sched->plan->config->plan.first_states, stats);
  TASKS_SET(l->tasks, l->task, next_round,
            l->work + (wait > 0 ? wait : l->work + effort->first / ROUND_PART + 1));
  if (wait == 0) {
    const uint64_t cost = cost_so_far(l);
    const uint64_t added = cost > effort->credited ? cost - effort->credited : 0;
    const struct leader_position at = position_of(l);
    TASKS_SET(l->tasks, l->task, credited, cost);
    sched->sets->saved.state_cost = (effort->first_cost + cost) /
                                    (tasks_first_states(l->tasks, effort) + stats->stored + 1);
    /* A sequential breadth-first search updates its depth only for reports. */
    const uint64_t levels = stats->level.begun > 0 ? stats->level.begun : stats->depth + 1;
    sched->level_width = stats->stored / levels;
    l->has_rounds = true;
    rounds_hold(sched, (struct round){.phase = ACTIVITY_ROUND, .cost = added, .at = &at});
  }
  l->wants_threads =
      tasks_is_open(l->tasks, l->task) && restart_wants_threads(l->tasks, stats, l->work);
}

/* Returns the work at which the spare cores need slices again. */
static uint64_t fill_spare(const struct leader *l) {
  if (l->sched->plan->threads.n == 1 || !l->has_rounds || l->work == 0)
    return UINT64_MAX;
  struct leader_position at = position_of(l);
  const uint64_t least = (uint64_t)((double)scale_threshold(SPARE_COST) / at.rate) + 1;
  const uint64_t part = l->work / SPARE_PART;
  at.latest = MIN_OF(at.latest, l->work + MAX_OF(part, least));
  rounds_fill_spare(l->sched, &at);
  return at.latest;
}

/* The cost is a lower bound. A large search also waits for memory, and chooses reduced sets.
 * With these figures, both engines take about as long for a unit on the large models. */
static uint64_t likely_cost(const struct leader *l) {
  enum { MAX_FACTOR = 3, EXTRA_PER_WORK = 130 };
  const uint64_t cost = cost_so_far(l);
  return MIN_OF(MAX_FACTOR * cost, cost + EXTRA_PER_WORK * l->work);
}

/* Rounds are too far apart to divide a core evenly with the symbolic engine. Credits that with
 * the leader's cost, and returns the work at which to do so again. */
static uint64_t share_core(struct leader *l) {
  if (l->sched->plan->threads.n > 1)
    return UINT64_MAX;
  if (l->work < LARGE_WORK)
    return LARGE_WORK;
  const uint64_t cost = likely_cost(l);
  /* The first pause of a resumed leader comes after the work of earlier jobs. */
  if (cost > l->shared_cost && (l->shared_cost > 0 || l->work < 2 * LARGE_WORK))
    l->sched->timing.leaders_cost += cost - l->shared_cost;
  l->shared_cost = cost;
  return l->work + MIN_OF(l->work / SPARE_PART, LARGE_WORK);
}

/* Once memory is short, all slices are collected, so that theirs can be freed. */
static void plan_ahead(struct leader *l) {
  struct scheduler *sched = l->sched;
  const bool is_round = l->work >= effort_of(l)->next_round;
  cores_assign(sched);
  slices_collect(sched, is_round || !tasks_may_suspend(l->tasks) ? UINT64_MAX : l->work);
  if (is_round)
    hold_round(l);
  const uint64_t watch = l->work + tasks_watch_memory(l->tasks);
  const uint64_t spare = MIN_OF(fill_spare(l), share_core(l));
  l->due =
      MIN_OF(MIN_OF(effort_of(l)->next_round, watch), MIN_OF(spare, slices_next_due(sched)));
}

static void hold_overtime(struct leader *l) {
  l->overtime = 0;
  const struct leader_position at = position_of(l);
  slices_collect(l->sched, UINT64_MAX);
  rounds_hold(l->sched, (struct round){.phase = ACTIVITY_OVERTIME, .at = &at});
  slices_collect(l->sched, UINT64_MAX);
}

/* True if the symbolic engine has ended by itself, and so many lenders are free that it pays to
 * begin again with them. */
static bool wants_more_ranks(const struct leader *l) {
  const struct scheduler *sched = l->sched;
  const struct plan *plan = sched->plan;
  const struct attempt *a = l->tasks->leader;
  const bool has_ended =
      sched->sets->state == SETS_GIVEN_UP || sched->sets->state == SETS_ANSWERED;
  if (a->division.lenders == 0 || !has_ended || l->stats->memory.is_sorted ||
      !tasks_is_open(l->tasks, l->task) ||
      (a->search.engine != NULL && plan->ranks->n < THREADS_FOR_CYCLES))
    return false;
  const uint32_t needed =
      division_lenders(plan->ranks, plan->threads.n, cores_to_spare(sched, l->waiting));
  return a->division.lenders > needed &&
         (a->division.lenders - needed) * FREED_PART >= plan->ranks->n;
}

static void work_in_pause(struct leader *l) {
  struct scheduler *sched = l->sched;
  shared_results_confirm(sched->job);
  reporter_announce(sched->reporter);
  if (l->work >= l->due)
    plan_ahead(l);
  else if (sched->sets->state != SETS_UNTRIED && !sets_is_forced("last"))
    slices_collect_errors(sched); /* the engines have raced, so results need not repeat */
  cores_update(sched);
  l->run.request.wants_more_ranks = wants_more_ranks(l);
  if (is_overtime(l))
    hold_overtime(l);
  cores_start_slices(sched, false);
}

/* Catches an arena that runs out of memory, so that the leader is not lost. */
static void guarded(struct leader *l, void (*work)(struct leader *)) {
  struct scheduler *sched = l->sched;
  struct arena *arena = sched->plan->loaded->arena;
  jmp_buf out_of_memory;
  jmp_buf *const before = arena_guard_fallback(arena, &out_of_memory);
  assert(l->tasks->active == l->tasks->leader &&
         l->tasks->leader->task == &sched->plan->task[l->task]);
  cpu_charge(&sched->cpu, JOB_OTHER);
  if (setjmp(out_of_memory) != 0)
    l->lacks_memory = true;
  if (!l->lacks_memory)
    work(l);
  arena_guard_fallback(arena, before);
  tasks_unwind(l->tasks, l->tasks->leader);
  if (l->lacks_memory) {
    slices_cancel(sched, TS_NONE);
    tasks_discard_all(l->tasks);
    l->due = UINT64_MAX;
  }
  cpu_charge(&sched->cpu, JOB_LEADERS);
}

static bool pause_leader(void *leader, const struct search_stats *stats, uint64_t work,
                         uint64_t *due) {
  struct leader *l = leader;
  struct scheduler *sched = l->sched;
  l->wants_threads = false;
  l->stats = stats;
  l->work = work;
  l->due = *due;
  guarded(l, work_in_pause);
  *due = l->due;
  return !sched->stop->has_failed_fast && waiting_needs_leader(l->tasks) && !l->wants_threads &&
         !l->run.request.wants_more_ranks &&
         !settings_distrust(l->tasks->settings, l->tasks->leader);
}

/* The pause callback of a leader beside which nothing can run. */
static bool watch_width(void *leader, const struct search_stats *stats, uint64_t work,
                        uint64_t *due) {
  const struct leader *l = leader;
  if (work < *due)
    return true;
  *due = 2 * work + scale_threshold(PACE_PATIENCE);
  return !restart_wants_threads(l->tasks, stats, work);
}

/* ---- one leader ---- */

/* When its search has returned. If that was cut short, its own probes may yet have an error. An
 * error that they already have overrides a proof, which a reduction has then falsified. */
static void collect_all(struct leader *l) {
  const struct search_result *r = &l->tasks->leader->result;
  if (r->error.kind != SEARCH_NO_ERROR)
    slices_cancel(l->sched, l->task);
  else if (r->limit == SEARCH_NO_LIMIT)
    slices_stop(l->sched, l->task);
  slices_collect(l->sched, UINT64_MAX);
}

/* When the leader has used its share of --time; 0 if it keeps all. With a checkpoint it does,
 * since nothing else is saved. */
static double overtime_of(const struct scheduler *sched, uint32_t task, uint32_t waiting) {
  if (sched->stop->deadline == 0 || waiting == 0 || sched->checkpoint->write != NULL)
    return 0;
  const double now = clock_now();
  const double shares =
      tasks_count_open(sched->tasks) - waiting + tasks_helped_shares(sched->tasks, task);
  return now + (sched->stop->deadline - now) * shares / (shares + waiting);
}

static uint32_t count_waiting(const struct job_tasks *tasks, uint32_t task) {
  const uint32_t open = tasks_count_open(tasks);
  const uint32_t served = 1 + bits_count(sharing_choose(tasks, task, PLAN_MAIN));
  return open > served ? open - served : 0;
}

/* As job_run_begin(). For a leader that needs all memory, the update stops the symbolic engine,
 * whose last answers may make the search needless. So may its second try, before a search for
 * cycles begins again on disk. */
static bool begin_leader(struct scheduler *sched, struct job_run *run) {
  if (sched->costs->has_freed_memory && sched->tasks->at[run->request.task].effort.is_on_disk) {
    cores_update(sched);
    if (!tasks_is_open(sched->tasks, run->request.task))
      return false;
  }
  if (sched->tasks->settings->leads_alone) {
    cores_update(sched);
    restart_clear_memory(sched->job);
    if (!tasks_is_open(sched->tasks, run->request.task))
      return false;
  }
  run->request.wants_more_ranks = false;
  return job_run_begin(sched->job, run);
}

void schedule_lead(struct scheduler *sched, uint32_t task, double seconds) {
  assert(sched->tasks->active == NULL && sched->beside == NULL);
  assert(seconds == 0 || sched->stop->deadline > 0);
  const uint32_t waiting = count_waiting(sched->tasks, task);
  struct leader l = {.sched = sched,
                     .tasks = sched->tasks,
                     .task = task,
                     .waiting = waiting,
                     .overtime = overtime_of(sched, task, waiting)};
  struct job_run *run = &l.run;
  run->request = (struct job_request){
      .task = task, .stage = PLAN_MAIN, .role = ATTEMPT_LEADING, .seconds = seconds};
  if (plan_allows_nesting(sched->plan) &&
      (tasks_count_open(sched->tasks) > 1 || plan_chooses_methods(sched->plan))) {
    run->request.pause = (struct search_pause_options){.call = pause_leader, .context = &l};
    run->request.spare_cores = cores_to_spare(sched, waiting);
  } else if (sched->plan->threads.is_automatic && sched->tasks->at[task].partitions > 0) {
    run->request.pause = (struct search_pause_options){.call = watch_width, .context = &l};
  }
  while (begin_leader(sched, run)) {
    cores_assign(sched);
    cores_start_slices(sched, false);
    cpu_charge(&sched->cpu, JOB_LEADERS);
    job_run_search(run);
    guarded(&l, collect_all);
    cpu_charge(&sched->cpu, JOB_OTHER);
    if (job_run_end(sched->job, run))
      break;
    if (sched->plan->ranks != NULL && run->request.spare_cores > 0)
      run->request.spare_cores = cores_to_spare(sched, waiting);
  }
  cores_update(sched);
}
