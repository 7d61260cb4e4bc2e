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
  LARGE_WORK = 1 << 20, /* from which a leader's states outgrow the processor's caches */
  FREED_PART = 4        /* of all ranks, for which a leader begins again */
};

void schedule_open(struct job *job) {
  rounds_hold(job, (struct round){.phase = ACTIVITY_OPENING});
}

void schedule_finish(struct job *job) {
  assert(job->active == NULL && job->beside == NULL);
  job_discard_all(job);
  cores_finish(job);
  assert(job->symbolic == NULL);
  assert(job_check(job) == NULL);
}

void schedule_close(struct job *job) {
  rounds_hold(job, (struct round){.phase = ACTIVITY_CLOSING, .cost = job->cost});
}

void schedule_abandon(struct job *job) {
  slices_cancel(job, TS_NONE);
}

/* ---- one pause ---- */

struct leader {
  struct job *job;
  uint32_t task;
  uint32_t waiting;     /* the other tasks, when it began */
  double overtime;      /* when it begins; 0: never, or it has been */
  uint64_t shared_cost; /* its likely cost when it last shared its core */
  bool has_rounds;      /* one has been held */
  bool lacks_memory;    /* a pause ran out of memory, so none follow */
  bool wants_threads;   /* the search ends, to begin again in parallel */
  /* Of the current pause. */
  const struct search_stats *stats;
  uint64_t work;
  uint64_t due; /* the work at the next planned pause */
};

static struct job_effort *effort_of(const struct leader *l) {
  return &l->job->task[l->task].effort;
}

/* Along its critical path. Its work is that of one partition or rank, but its statistics are
 * sums. */
static uint64_t cost_so_far(const struct leader *l) {
  const struct attempt *a = l->job->leader;
  const uint32_t lanes = search_lanes(&a->search.parallel);
  struct search_stats stats = *l->stats;
  if (lanes > 0) {
    stats.inner.steps /= lanes;
    stats.inner.iterations /= lanes;
  }
  return search_cost(a->system.ts->shape, &stats, l->work);
}

static struct leader_position position_of(const struct leader *l) {
  const double rate = (double)cost_so_far(l) / (double)(l->work > 0 ? l->work : 1);
  return (struct leader_position){
      .work = l->work, .latest = effort_of(l)->next_round, .rate = rate};
}

/* A leader that had no first search is left alone until it has outgrown one. */
static void hold_round(struct leader *l) {
  struct job *job = l->job;
  const struct search_stats *stats = l->stats;
  struct job_effort *effort = effort_of(l);
  const uint64_t wait =
      effort->first > 0 ? 0 : bounded_work_to_exceed(bounded_first_states(job), stats);
  effort->next_round = l->work + (wait > 0 ? wait : l->work + effort->first / ROUND_PART + 1);
  if (wait == 0) {
    const uint64_t cost = cost_so_far(l);
    const uint64_t added = cost > effort->credited ? cost - effort->credited : 0;
    const struct leader_position at = position_of(l);
    effort->credited = cost;
    job->state_cost =
        (effort->first_cost + cost) / (job_first_states(job, effort) + stats->stored + 1);
    /* A sequential breadth-first search updates its depth only for reports. */
    const uint64_t levels = stats->level.begun > 0 ? stats->level.begun : stats->depth + 1;
    job->level_width = stats->stored / levels;
    l->has_rounds = true;
    rounds_hold(job, (struct round){.phase = ACTIVITY_ROUND, .cost = added, .at = &at});
    /* A resumed job first gives the symbolic engine the rest of a slice that was cut short. */
    if (job_stop_reason(job) != SEARCH_NO_LIMIT && job->symbolic == NULL &&
        job_has_snapshots(job))
      effort->next_round = l->work;
  }
  l->wants_threads = job_is_open(job, l->task) && restart_wants_threads(job, stats, l->work);
}

/* Returns the work at which the spare cores need slices again. */
static uint64_t fill_spare(const struct leader *l) {
  if (l->job->plan->threads.n == 1 || !l->has_rounds || l->work == 0)
    return UINT64_MAX;
  struct leader_position at = position_of(l);
  const uint64_t least = (uint64_t)((double)scale_threshold(SPARE_COST) / at.rate) + 1;
  const uint64_t part = l->work / SPARE_PART;
  at.latest = bits_min(at.latest, l->work + (part > least ? part : least));
  rounds_fill_spare(l->job, &at);
  return at.latest;
}

/* The cost is a lower bound. A large search also waits for memory, and chooses reduced sets.
 * With these figures, both engines take about as long for a unit on the large models. */
static uint64_t likely_cost(const struct leader *l) {
  enum { MAX_FACTOR = 3, EXTRA_PER_WORK = 130 };
  const uint64_t cost = cost_so_far(l);
  return bits_min(MAX_FACTOR * cost, cost + EXTRA_PER_WORK * l->work);
}

/* Rounds are too far apart to divide a core evenly with the symbolic engine. Credits that with
 * the leader's cost, and returns the work at which to do so again. */
static uint64_t share_core(struct leader *l) {
  struct job_sets *sets = &l->job->sets;
  if (l->job->plan->threads.n > 1)
    return UINT64_MAX;
  if (l->work < LARGE_WORK)
    return LARGE_WORK;
  const uint64_t cost = likely_cost(l);
  /* The first pause of a resumed leader comes after the work of earlier jobs. */
  if (cost > l->shared_cost && (l->shared_cost > 0 || l->work < 2 * LARGE_WORK))
    sets->timing.leaders_cost += cost - l->shared_cost;
  l->shared_cost = cost;
  return l->work + l->work / SPARE_PART;
}

/* Once memory is short, all slices are collected, so that theirs can be freed. */
static void plan_ahead(struct leader *l) {
  struct job *job = l->job;
  const bool is_round = l->work >= effort_of(l)->next_round;
  cores_assign(job);
  slices_collect(job, is_round || !job_may_suspend(job) ? UINT64_MAX : l->work);
  if (is_round)
    hold_round(l);
  const uint64_t watch = l->work + job_watch_memory(job);
  const uint64_t spare = bits_min(fill_spare(l), share_core(l));
  l->due = bits_min(bits_min(effort_of(l)->next_round, watch),
                    bits_min(spare, slices_next_due(job)));
}

/* There is none while each waiting task has a spare core. An activity that works between its
 * slices may not be updated in overtime, so it keeps half of that time. */
static bool is_overtime(const struct leader *l) {
  const struct job *job = l->job;
  if (l->overtime == 0 || clock_now() < l->overtime)
    return false;
  if (l->has_rounds && slices_serve_all_waiting(job))
    return false;
  return cores_wanted(job) == 0 || clock_now() >= (l->overtime + job->deadline) / 2;
}

static void hold_overtime(struct leader *l) {
  const struct leader_position at = position_of(l);
  l->overtime = 0;
  slices_collect(l->job, UINT64_MAX);
  rounds_hold(l->job, (struct round){.phase = ACTIVITY_OVERTIME, .at = &at});
  slices_collect(l->job, UINT64_MAX);
}

/* True if the symbolic engine has ended by itself, and so many lenders are free that it pays to
 * begin again with them. */
static bool wants_more_ranks(const struct leader *l) {
  const struct job *job = l->job;
  const struct plan *plan = job->plan;
  const struct attempt *a = job->leader;
  const bool has_ended = job->sets.state == SETS_GIVEN_UP || job->sets.state == SETS_ANSWERED;
  if (a->division.lenders == 0 || !has_ended || l->stats->memory.is_sorted ||
      !job_is_open(job, l->task) ||
      (a->search.engine != NULL && plan->ranks->n < THREADS_FOR_CYCLES))
    return false;
  const uint32_t needed =
      division_lenders(plan->ranks, plan->threads.n, cores_to_spare(job, l->waiting));
  return a->division.lenders > needed &&
         (a->division.lenders - needed) * FREED_PART >= plan->ranks->n;
}

static void work_in_pause(struct leader *l) {
  struct job *job = l->job;
  if (shared_results_confirm(job))
    job_announce(job);
  if (l->work >= l->due)
    plan_ahead(l);
  cores_update(job);
  job->leader->wants_more_ranks = wants_more_ranks(l);
  if (is_overtime(l))
    hold_overtime(l);
  cores_start_slices(job, false);
}

/* Catches an arena that runs out of memory, so that the leader is not lost. */
static void guarded(struct leader *l, void (*work)(struct leader *)) {
  struct job *job = l->job;
  struct arena *arena = job->plan->loaded->arena;
  jmp_buf out_of_memory;
  jmp_buf *const before = arena_guard_fallback(arena, &out_of_memory);
  assert(job->active == job->leader && job->leader->task == &job->plan->task[l->task]);
  cpu_charge(job, JOB_OTHER);
  if (setjmp(out_of_memory) != 0)
    l->lacks_memory = true;
  if (!l->lacks_memory)
    work(l);
  arena_guard_fallback(arena, before);
  job_unwind(job, job->leader);
  if (l->lacks_memory) {
    slices_cancel(job, TS_NONE);
    job_discard_all(job);
    l->due = UINT64_MAX;
  }
  cpu_charge(job, JOB_LEADERS);
}

static bool pause_leader(void *leader, const struct search_stats *stats, uint64_t work,
                         uint64_t *due) {
  struct leader *l = leader;
  struct job *job = l->job;
  l->wants_threads = false;
  l->stats = stats;
  l->work = work;
  l->due = *due;
  guarded(l, work_in_pause);
  *due = l->due;
  return !job->has_failed_fast && waiting_needs_leader(job) && !l->wants_threads &&
         !job->leader->wants_more_ranks && !job_distrusts(job, job->leader);
}

/* The pause callback of a leader beside which nothing can run. */
static bool watch_width(void *leader, const struct search_stats *stats, uint64_t work,
                        uint64_t *due) {
  const struct leader *l = leader;
  if (work < *due)
    return true;
  *due = 2 * work + scale_threshold(PACE_PATIENCE);
  return !restart_wants_threads(l->job, stats, work);
}

/* ---- one leader ---- */

/* When its search has returned. If that was cut short, its own probes may yet have an error. An
 * error that they already have overrides a proof, which a reduction has then falsified. */
static void collect_all(struct leader *l) {
  const struct search_result *r = &l->job->leader->result;
  if (r->error.kind != SEARCH_NO_ERROR)
    slices_cancel(l->job, l->task);
  else if (r->limit == SEARCH_NO_LIMIT)
    slices_stop(l->job, l->task);
  slices_collect(l->job, UINT64_MAX);
}

/* When the leader has used its share of --time; 0 if it keeps all. With a checkpoint it does,
 * since nothing else is saved. */
static double overtime_of(const struct job *job, uint32_t task, uint32_t waiting) {
  if (job->deadline == 0 || waiting == 0 || job->checkpoint->write != NULL)
    return 0;
  const double now = clock_now();
  const double shares = job_count_open(job) - waiting + job_helped_shares(job, task);
  return now + (job->deadline - now) * shares / (shares + waiting);
}

static uint32_t count_waiting(const struct job *job, uint32_t task) {
  const uint32_t open = job_count_open(job);
  const uint32_t served = 1 + bits_count(sharing_choose(job, task, PLAN_MAIN));
  return open > served ? open - served : 0;
}

void schedule_lead(struct job *job, uint32_t task, double seconds) {
  assert(job->active == NULL && job->beside == NULL);
  assert(seconds == 0 || job->deadline > 0);
  const uint32_t waiting = count_waiting(job, task);
  struct leader l = {.job = job,
                     .task = task,
                     .waiting = waiting,
                     .overtime = overtime_of(job, task, waiting)};
  struct job_run run = {
      .request = {
          .task = task, .stage = PLAN_MAIN, .role = ATTEMPT_LEADING, .seconds = seconds}};
  if (job_allows_nesting(job) && (job_count_open(job) > 1 || plan_chooses_methods(job->plan))) {
    run.request.pause = (struct search_pause_options){.call = pause_leader, .context = &l};
    run.request.spare_cores = cores_to_spare(job, waiting);
  } else if (job->plan->threads.is_automatic && job->task[task].partitions > 0) {
    run.request.pause = (struct search_pause_options){.call = watch_width, .context = &l};
  }
  while (job_run_begin(job, &run)) {
    cores_assign(job);
    cores_start_slices(job, false);
    cpu_charge(job, JOB_LEADERS);
    job_run_search(&run);
    guarded(&l, collect_all);
    cpu_charge(job, JOB_OTHER);
    if (job_run_end(job, &run))
      break;
    if (job->plan->ranks != NULL && run.request.spare_cores > 0)
      run.request.spare_cores = cores_to_spare(job, waiting);
  }
  cores_update(job);
}
