/* schedule.c - shares the time between the leader and the activities. See schedule.h.
 *
 * The leader pauses whenever its work has doubled. In that round, each activity is credited
 * with its part of the leader's cost, and spends what it has not spent yet. All amounts are
 * computed from counts, so a run without --time repeats exactly.
 */
#include "driver/schedule/schedule.h"

#include "driver/job/restart.h"
#include "driver/job/shared_results.h"
#include "driver/job/sharing.h"
#include "driver/schedule/activity.h"
#include "driver/schedule/bounded.h"
#include "driver/schedule/waiting.h"

#include "base/bits.h"
#include "base/clock.h"
#include "search/parallel/pace.h"

#include <assert.h>

enum {
  /* A head start ends at the cost of this much of the leader's work per state of a first
   * search, so that it takes about as long as that search if events are cheap. */
  HEAD_WORK = 8,
  LONG_HEAD = 6, /* times that */
  /* The second round comes after this part of the first search's work: late enough for a tiny
   * reduced model to be answered by its main search. */
  ROUND_PART = 16,
  /* A slice is at least this part of what its activity has spent, since that may have to start
   * afresh. */
  SLICE_PART = 4
};

/* ---- the loop ---- */

struct round {
  enum activity_phase phase;
  uint64_t cost;   /* to be divided among the open tasks */
  double max_head; /* bounds the head starts */
};

static double smaller(double a, double b) {
  return a < b ? a : b;
}

/* Credits the row's account with `earned`, and returns what it may spend. */
static uint64_t credit(struct job *job, uint32_t task, uint32_t i, uint64_t earned,
                       double max_head) {
  const struct activity_row *row = &activities[i];
  struct job_effort *effort = &job->task[task].effort;
  assert(effort->spent[row->account] != ACTIVITY_ENDED);
  const double all = (double)(effort->earned[row->account] += earned);
  const double head = smaller((double)scale_threshold((uint64_t)row->head),
                              max_head * (row->has_long_head ? LONG_HEAD : 1));
  const double left = row->weight * ((double)effort->first_cost + all) +
                      smaller(row->pace * all, head) - (double)effort->spent[row->account];
  return left > 0 ? (uint64_t)smaller(left, 0x1p62) : 0;
}

static bool may_serve(const struct job *job, enum activity_phase phase) {
  for (const struct activity_row *row = activities; row->activity != NULL; row++)
    if (phase == ACTIVITY_ROUND && row->activity->has_answers != NULL &&
        row->activity->has_answers(job))
      return false;
  return !job_is_refused(job) &&
         (job->leader != NULL ? job_stop_reason(job) == SEARCH_NO_LIMIT
                              : phase == ACTIVITY_CLOSING || job->ended_by == SEARCH_NO_LIMIT);
}

static struct activity_slice slice_of(struct job *job, uint32_t task, uint32_t i,
                                      enum activity_phase phase) {
  assert(activities[i].account < JOB_ACCOUNTS);
  return (struct activity_slice){job, task, phase, activities[i].argument,
                                 .slot = &job->task[task].suspended[activities[i].account]};
}

static void update(struct job *job) {
  for (const struct activity_row *row = activities; row->activity != NULL; row++)
    if (row->activity->update != NULL)
      row->activity->update(job);
}

static void serve_row(struct job *job, uint32_t task, uint32_t i, const struct round *r) {
  const enum activity_phase phase = r->phase;
  const struct activity *activity = activities[i].activity;
  assert(activity->shares != NULL && activity->run != NULL);
  struct activity_slice slice = slice_of(job, task, i, phase);
  uint64_t *spent = &job->task[task].effort.spent[activities[i].account];
  const uint32_t shares = *spent == ACTIVITY_ENDED ? 0 : activity->shares(&slice);
  if (shares == 0)
    return;
  const uint64_t earned = r->cost == 0 ? 0 : r->cost / activity_all_shares(job) * shares;
  slice.cost = credit(job, task, i, earned, r->max_head);
  if (phase == ACTIVITY_ROUND && slice.cost <= *spent / SLICE_PART)
    return;
  const uint64_t cost = activity->run(&slice);
  assert(job->active == job->leader);
  *spent = cost == ACTIVITY_ENDED ? cost : *spent + cost;
  if (phase == ACTIVITY_OPENING)
    update(job);
}

static void serve(struct job *job, struct round r) {
  const enum activity_phase phase = r.phase;
  assert((job->leader != NULL) == (phase == ACTIVITY_ROUND || phase == ACTIVITY_OVERTIME));
  for (uint32_t task = 0; task < job->plan->n_tasks; task++) {
    for (uint32_t i = 0; activities[i].activity != NULL; i++)
      if ((activities[i].phases & phase) && may_serve(job, phase))
        serve_row(job, task, i, &r);
    for (uint32_t i = 0; activities[i].activity != NULL; i++)
      if ((activities[i].phases & phase) && activities[i].activity->join != NULL) {
        const struct activity_slice slice = slice_of(job, task, i, phase);
        activities[i].activity->join(&slice);
      }
  }
  assert(job_check(job) == NULL);
}

void schedule_open(struct job *job) {
  serve(job, (struct round){.phase = ACTIVITY_OPENING});
}

void schedule_finish(struct job *job) {
  assert(job->active == NULL);
  job_discard_all(job);
  for (const struct activity_row *row = activities; row->activity != NULL; row++)
    if (row->activity->finish != NULL)
      row->activity->finish(job);
  assert(job->symbolic == NULL);
  assert(job_check(job) == NULL);
}

void schedule_close(struct job *job) {
  serve(job, (struct round){.phase = ACTIVITY_CLOSING, .cost = job->cost});
}

/* ---- the pauses of the leader ---- */

struct pauses {
  struct job *job;
  uint32_t task;
  double overtime;    /* when it begins; 0: never, or it has been */
  bool lacks_memory;  /* a pause ran out of memory, so none follow */
  bool wants_threads; /* the search ends, to begin again in parallel */
};

/* A leader that had no first search is left alone until it has outgrown one. */
static void hold_round(struct pauses *p, const struct search_stats *stats, uint64_t work) {
  struct job *job = p->job;
  struct job_effort *effort = &job->task[p->task].effort;
  const uint64_t cost = search_cost(job->leader->system.ts->shape, stats, work);
  const uint64_t wait =
      effort->first > 0 ? 0 : bounded_work_to_exceed(bounded_first_states(job), stats);
  effort->pause = work + (wait > 0 ? wait : work + effort->first / ROUND_PART + 1);
  if (wait == 0) {
    const uint64_t added = cost > effort->credited ? cost - effort->credited : 0;
    const double rate = (double)cost / (double)(work > 0 ? work : 1);
    effort->credited = cost;
    const uint64_t first =
        effort->first == 0 ? effort->first_states : job_first_states(job, effort);
    job->state_cost = (effort->first_cost + cost) / (first + stats->stored + 1);
    /* A sequential breadth-first search updates its depth only for reports. */
    const uint64_t levels = stats->level.begun > 0 ? stats->level.begun : stats->depth + 1;
    job->level_width = stats->stored / levels;
    serve(job, (struct round){ACTIVITY_ROUND, added,
                              HEAD_WORK * (double)bounded_first_states(job) * rate});
  }
  p->wants_threads = job_is_open(job, p->task) && restart_wants_threads(job, stats, work);
}

/* An activity that is under way is not updated in overtime, so it keeps half of that time. */
static bool is_overtime(const struct pauses *p) {
  double delay = 0;
  for (const struct activity_row *row = activities; row->activity != NULL; row++)
    if (row->activity->is_under_way != NULL && row->activity->is_under_way(p->job))
      delay = (p->job->deadline - p->overtime) / 2;
  return p->overtime > 0 && clock_now() >= p->overtime + delay;
}

static void work_in_pause(struct pauses *p, const struct search_stats *stats, uint64_t work) {
  if (shared_results_confirm(p->job))
    job_announce(p->job);
  if (work >= p->job->task[p->task].effort.pause)
    hold_round(p, stats, work);
  update(p->job);
  if (is_overtime(p)) {
    p->overtime = 0;
    serve(p->job, (struct round){.phase = ACTIVITY_OVERTIME});
  }
}

/* Catches an arena that runs out of memory, so that the leader is not lost. */
static bool pause_leader(void *context, const struct search_stats *stats, uint64_t work,
                         uint64_t *due) {
  struct pauses *p = context;
  struct job *job = p->job;
  struct arena *arena = job->plan->loaded->arena;
  jmp_buf out_of_memory;
  jmp_buf *const before = arena_guard_fallback(arena, &out_of_memory);
  assert(job->active == job->leader && job->leader->task == &job->plan->task[p->task]);
  p->wants_threads = false;
  if (setjmp(out_of_memory) != 0)
    p->lacks_memory = true;
  if (!p->lacks_memory)
    work_in_pause(p, stats, work);
  arena_guard_fallback(arena, before);
  job_unwind(job, job->leader);
  if (p->lacks_memory)
    job_discard_all(job);
  if (work >= *due) {
    const uint64_t pause = job->task[p->task].effort.pause,
                   watch = work + job_watch_memory(job);
    *due = p->lacks_memory ? UINT64_MAX : watch < pause ? watch : pause;
  }
  return !job->has_failed_fast && waiting_needs_leader(job) && !p->wants_threads &&
         !job_distrusts(job, job->leader);
}

/* The pause callback of a leader beside which nothing can run. */
static bool watch_width(void *context, const struct search_stats *stats, uint64_t work,
                        uint64_t *due) {
  const struct pauses *p = context;
  if (work < *due)
    return true;
  *due = 2 * work + scale_threshold(PACE_PATIENCE);
  return !restart_wants_threads(p->job, stats, work);
}

/* When the leader has used its share of --time; 0 if it keeps all. With a checkpoint it does,
 * since nothing else is saved. */
static double overtime_of(const struct job *job, uint32_t task) {
  const uint32_t open = job_count_open(job);
  const uint32_t served = 1 + bits_count(sharing_choose(job, task, PLAN_MAIN));
  if (job->deadline == 0 || open <= served || job->checkpoint->write != NULL)
    return 0;
  const double now = clock_now(), shares = served + job_helped_shares(job, task);
  return now + (job->deadline - now) * shares / (shares + open - served);
}

void schedule_lead(struct job *job, uint32_t task, double seconds) {
  assert(job->active == NULL);
  assert(seconds == 0 || job->deadline > 0);
  struct job_request request = {
      .task = task, .stage = PLAN_MAIN, .role = ATTEMPT_LEADING, .seconds = seconds};
  struct pauses pauses = {.job = job, .task = task, .overtime = overtime_of(job, task)};
  if (job_allows_nesting(job) && (job_count_open(job) > 1 || plan_chooses_methods(job->plan)))
    request.pause = (struct search_pause_options){.call = pause_leader, .context = &pauses};
  else if (job->plan->threads.is_automatic && job->task[task].partitions > 0)
    request.pause = (struct search_pause_options){.call = watch_width, .context = &pauses};
  job_discard_stage(job, task, PLAN_MAIN);
  job_search(job, &request);
  update(job);
}
