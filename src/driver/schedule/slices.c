/* slices.c - see slices.h. */
#include "driver/schedule/slices.h"

#include "driver/job/sharing.h"
#include "driver/schedule/beside.h"
#include "driver/schedule/cores.h"
#include "driver/schedule/cpu.h"
#include "driver/schedule/waiting.h"

#include "base/bits.h"
#include "base/clock.h"

#include <assert.h>

/* Costs are estimates, so a slice is due only after this multiple of its own, and of those
 * before it in the queue. */
static const double SLACK = 2;
static const double WAIT_SECONDS = 0.002; /* between two looks at the rest of the job */

/* ---- accounts ---- */

static void conclude(const struct activity_row *row, const struct activity_slice *s,
                     const struct bounded *search) {
  const struct activity *activity = row->activity;
  tasks_book(s->tasks, s->task, row->account, 0,
             activity->account != NULL ? activity->account(s, search) : search->run.spent.cost);
  reporter_announce(s->sched->reporter);
  budget_trim();
}

/* ---- collecting ---- */

uint64_t slices_next_due(const struct scheduler *sched) {
  uint64_t due = UINT64_MAX;
  for (const struct beside *b = sched->beside; b != NULL; b = b->next)
    due = MIN_OF(b->due, due);
  return due;
}

static bool is_needed(const struct scheduler *sched, const struct beside *b) {
  const uint64_t riders = b->search.run.attempt->riders.observer.watched;
  return !sched->stop->has_failed_fast && !sched->stop->is_refused &&
         (tasks_is_open(sched->tasks, b->slice.task) ||
          sharing_remaining(sched->tasks, b->slice.task, riders) != 0);
}

static void cancel_needless(struct scheduler *sched) {
  for (struct beside *b = sched->beside, *next; b != NULL; b = next) {
    next = b->next;
    if (!is_needed(sched, b))
      beside_cancel(sched, b);
  }
}

void slices_cancel(struct scheduler *sched, uint32_t task) {
  for (struct beside *b = sched->beside, *next; b != NULL; b = next) {
    next = b->next;
    if (task == TS_NONE || b->slice.task == task)
      beside_cancel(sched, b);
  }
}

static struct beside *first_due(const struct scheduler *sched, uint64_t work) {
  struct beside *b = sched->beside;
  while (b != NULL && b->due > work)
    b = b->next;
  return b;
}

/* A spare core has cost the leader nothing, so what it could not do is not repeated. */
static void repeat_in_pause(struct scheduler *sched, struct beside *taken) {
  TASKS_SET(sched->tasks, taken->slice.task, outgrows_part[taken->row->account], true);
  tasks_drop(sched->tasks, taken->search.run.attempt);
  if (taken->slice.phase != ACTIVITY_SPARE && !stop_is_due(sched->stop))
    bounded_nest(sched, &taken->search);
}

static void take(struct scheduler *sched, struct beside *b) {
  struct beside taken;
  beside_take(sched, b, &taken);
  const unsigned outer = cpu_charge(&sched->cpu, taken.row->account);
  const struct search_result *r = &taken.search.run.attempt->result;
  if (r->limit == SEARCH_MEMORY && r->error.kind == SEARCH_NO_ERROR)
    repeat_in_pause(sched, &taken);
  else
    bounded_end(sched, &taken.search);
  conclude(taken.row, &taken.slice, &taken.search);
  assert(sched->tasks->active == sched->tasks->leader);
  cpu_charge(&sched->cpu, outer);
}

void slices_stop(struct scheduler *sched, uint32_t task) {
  for (struct beside *b = sched->beside; b != NULL; b = b->next)
    if (b->slice.task == task)
      atomic_store(&b->must_stop, true);
  for (struct beside *b = sched->beside, *next; b != NULL; b = next) {
    next = b->next;
    if (b->slice.task != task)
      continue;
    while (b->state == BESIDE_RUNNING && !beside_wait(b, WAIT_SECONDS))
      continue;
    if (b->state == BESIDE_QUEUED ||
        b->search.run.attempt->result.error.kind == SEARCH_NO_ERROR)
      beside_cancel(sched, b);
  }
}

bool slices_serve_all_waiting(const struct scheduler *sched) {
  for (uint32_t task = 0; task < sched->plan->n_tasks; task++)
    if (waiting_includes(sched->tasks, task) && !beside_suits(sched, task, JOB_SPARE_TURNS))
      return false;
  return sched->cores.spare >= waiting_count(sched->tasks, 0);
}

/* While it waits, the symbolic engine may answer, and the client may stop the job. */
static void wait_for(struct scheduler *sched, struct beside *b) {
  const double began = clock_now();
  cores_start_slices(sched, true);
  const bool has_finished = beside_wait(b, WAIT_SECONDS);
  sched->costs->totals.search_seconds += clock_now() - began;
  if (has_finished)
    return;
  cores_update(sched);
  reporter_update(sched->reporter);
  if (stop_is_due(sched->stop))
    beside_stop_all(sched->beside);
}

void slices_collect(struct scheduler *sched, uint64_t work) {
  for (;;) {
    cancel_needless(sched);
    struct beside *b = first_due(sched, work);
    if (b == NULL)
      return;
    if (beside_wait(b, 0))
      take(sched, b);
    else
      wait_for(sched, b);
  }
}

void slices_collect_errors(struct scheduler *sched) {
  for (struct beside *b = sched->beside; b != NULL; b = b->next)
    if (beside_wait(b, 0) && b->search.run.attempt->result.error.kind != SEARCH_NO_ERROR)
      b->due = 0;
  slices_collect(sched, 0);
}

/* Takes the slices as they finish, until at most this many are left. */
static void collect_until(struct scheduler *sched, uint32_t most) {
  for (cancel_needless(sched); beside_count(sched->beside) > most; cancel_needless(sched)) {
    struct beside *b = sched->beside;
    while (b != NULL && !beside_wait(b, 0))
      b = b->next;
    if (b != NULL)
      take(sched, b);
    else
      wait_for(sched, sched->beside);
  }
}

/* ---- starting ---- */

static uint64_t due_of(const struct activity_slice *s, const struct leader_position *at) {
  if (s->phase != ACTIVITY_ROUND)
    return at->latest;
  double queued = 0;
  for (const struct beside *b = s->sched->beside; b != NULL; b = b->next)
    queued += (double)b->slice.cost;
  const double cost = (double)s->cost + queued / cores_for_slices(s->sched->cores, false);
  const double due = (double)at->work + SLACK * cost / at->rate;
  return due < (double)at->latest ? (uint64_t)due + 1 : at->latest;
}

/* Overtime is taken from the leader, and its slices begin only once they have a core. */
static bool make_room_in_overtime(const struct activity_row *row, struct activity_slice *s) {
  struct scheduler *sched = s->sched;
  const uint32_t cores = cores_for_slices(sched->cores, true);
  const bool is_beside = cores > 1 && beside_suits(sched, s->task, row->account);
  s->at_once = is_beside ? cores : 1;
  collect_until(sched, s->at_once - 1);
  return is_beside;
}

static bool run_search(const struct activity_row *row, struct activity_slice s,
                       const struct leader_position *at) {
  struct scheduler *sched = s.sched;
  const bool is_overtime = s.phase == ACTIVITY_OVERTIME;
  const bool is_beside = is_overtime ? make_room_in_overtime(row, &s)
                                     : cores_for_slices(sched->cores, false) > 0 &&
                                           beside_suits(sched, s.task, row->account);
  struct bounded search = {.run.request = {.task = s.task, .role = ATTEMPT_NESTED}};
  if (at->overtime > 0) /* its cost does not tell how slow a formula is */
    search.run.request.seconds = MAX_OF(at->overtime - clock_now(), WAIT_SECONDS);
  if ((s.phase == ACTIVITY_SPARE && !is_beside) || !row->activity->choose(&s, &search) ||
      beside_uses_slot(sched->beside, search.run.request.slot))
    return false;
  if (!is_beside) {
    bounded_nest(sched, &search);
    conclude(row, &s, &search);
    return true;
  }
  const struct beside entry = {.row = row, .slice = s, .search = search, .due = due_of(&s, at)};
  const bool is_added = beside_add(sched, &entry);
  cores_start_slices(sched, is_overtime);
  return is_added;
}

bool slices_run(const struct activity_row *row, const struct activity_slice *s,
                const struct leader_position *at) {
  struct scheduler *sched = s->sched;
  assert((at != NULL) == (sched->tasks->leader != NULL));
  const unsigned outer = cpu_charge(&sched->cpu, row->account);
  bool has_run = true;
  if (at != NULL && row->activity->choose != NULL)
    has_run = run_search(row, *s, at);
  else
    tasks_book(s->tasks, s->task, row->account, 0, row->activity->run(s));
  assert(sched->tasks->active == sched->tasks->leader);
  cpu_charge(&sched->cpu, outer);
  return has_run;
}
