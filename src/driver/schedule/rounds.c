/* rounds.c - see rounds.h. */
#include "driver/schedule/rounds.h"

#include "driver/schedule/beside.h"
#include "driver/schedule/cores.h"
#include "driver/schedule/cpu.h"
#include "driver/symbolic/session.h"

#include "base/bits.h"
#include "base/switches.h"

#include <assert.h>
#include <string.h>

enum {
  /* A slice is at least this part of what its activity has spent, since that may have to start
   * afresh. */
  SLICE_PART = 4,
  MIN_SPARE_COST = 1000000, /* the least cost that is worth a thread */
  FORCED_COST = 100000000
};
/* Costs are estimates, so a slice on a spare core is planned for this part of its time. */
static const double SPARE_LOAD = 0.8;

/* Answers of the symbolic engine end a round. The remaining slices are offered again. */
static bool may_serve(const struct scheduler *sched, enum activity_phase phase) {
  if (sched->stop->is_refused || (phase == ACTIVITY_ROUND && session_has_answers(sched->sets)))
    return false;
  if (sched->tasks->leader != NULL)
    return !stop_is_due(sched->stop);
  return phase == ACTIVITY_AFTER || sched->stop->ended_by == SEARCH_NO_LIMIT;
}

static struct activity_slice slice_of(struct scheduler *sched, uint32_t task,
                                      const struct activity_row *row,
                                      enum activity_phase phase) {
  assert(row->account < JOB_ACCOUNTS);
  return (struct activity_slice){.sched = sched,
                                 .tasks = sched->tasks,
                                 .task = task,
                                 .phase = phase,
                                 .argument = row->argument,
                                 .slot = &sched->tasks->at[task].suspended[row->account]};
}

static uint64_t spent_by(const struct activity_row *row, const struct activity_slice *s) {
  return s->tasks->at[s->task].effort.spent[row->account];
}

static uint32_t shares_of(const struct activity_row *row, const struct activity_slice *s) {
  assert(row->activity->run != NULL ||
         (row->activity->choose != NULL && s->tasks->leader != NULL));
  return spent_by(row, s) == ACTIVITY_ENDED ? 0 : row->activity->shares(s);
}

/* What the row has spent on the slice's task, or has been offered for it. */
static uint64_t given_to(const struct activity_row *row, const struct activity_slice *s) {
  uint64_t cost = spent_by(row, s);
  for (const struct beside *b = s->sched->beside; b != NULL; b = b->next)
    cost += b->row == row && b->slice.task == s->task ? b->slice.cost : 0;
  return cost;
}

/* The cost of a slice, as tests force it. The searches of the account in CAIRN_WINNER get one
 * slice that is enough for a small model, and no others get any. Nor do those of the accounts
 * in CAIRN_WITHOUT. */
static uint64_t forced_cost(const struct activity_row *row, const struct activity_slice *s,
                            uint64_t cost) {
  const char *winner = switches()->winner, *name = cpu_name(row->account);
  if (row->activity->choose == NULL)
    return cost;
  if (winner != NULL)
    return strcmp(winner, name) == 0 && given_to(row, s) == 0 ? FORCED_COST : 0;
  return switches_has_word(switches()->without, name) ? 0 : cost;
}

/* ---- rounds ---- */

static double head_start(const struct plan *plan, const struct activity_head *head,
                         double earned, const struct round *r) {
  if (r->phase != ACTIVITY_ROUND)
    return 0;
  const double by_work = head->work * (double)plan->config->plan.first_states * r->at->rate;
  return MIN_OF(head->pace * earned,
                MIN_OF((double)scale_threshold((uint64_t)head->cost), by_work));
}

/* Credits the row's account with `earned`, and returns what it may spend. */
static uint64_t credit(const struct activity_row *row, const struct activity_slice *s,
                       uint64_t earned, const struct round *r) {
  const struct job_effort *effort = &s->tasks->at[s->task].effort;
  assert(effort->spent[row->account] != ACTIVITY_ENDED);
  tasks_book(s->tasks, s->task, row->account, earned, 0);
  const double all = (double)effort->earned[row->account];
  const double head = head_start(s->sched->plan, &row->head, all, r);
  const double left = row->weight * (double)effort->first_cost +
                      MAX_OF(row->weight * all, head) - (double)effort->spent[row->account];
  return left > 0 ? (uint64_t)MIN_OF(left, 0x1p62) : 0;
}

static void serve_row(struct scheduler *sched, uint32_t task, const struct activity_row *row,
                      const struct round *r) {
  struct activity_slice slice = slice_of(sched, task, row, r->phase);
  const uint32_t shares = shares_of(row, &slice);
  if (shares == 0)
    return;
  const uint64_t earned =
      r->cost == 0 ? 0 : r->cost / activity_all_shares(sched->tasks) * shares;
  slice.cost = forced_cost(row, &slice, credit(row, &slice, earned, r));
  if (r->phase == ACTIVITY_ROUND && slice.cost <= spent_by(row, &slice) / SLICE_PART)
    return;
  slices_run(row, &slice, r->at);
  if (r->phase == ACTIVITY_BEFORE)
    cores_update(sched);
  else if (row->activity->wants_cores != NULL)
    cores_assign(sched);
}

static void join_row(struct scheduler *sched, uint32_t task, const struct activity_row *row,
                     enum activity_phase phase) {
  const struct activity_slice slice = slice_of(sched, task, row, phase);
  const unsigned outer =
      cpu_charge(&sched->cpu, spent_by(row, &slice) > 0 ? row->account : JOB_OTHER);
  row->activity->join(&slice);
  cpu_charge(&sched->cpu, outer);
}

void rounds_hold(struct scheduler *sched, struct round r) {
  assert((sched->tasks->leader != NULL) ==
         (r.phase == ACTIVITY_ROUND || r.phase == ACTIVITY_OVERTIME));
  for (uint32_t task = 0; task < sched->plan->n_tasks; task++) {
    for (const struct activity_row *row = activities; row->activity != NULL; row++)
      if ((row->phases & r.phase) && may_serve(sched, r.phase))
        serve_row(sched, task, row, &r);
    for (const struct activity_row *row = activities; row->activity != NULL; row++)
      if ((row->phases & r.phase) && row->activity->join != NULL)
        join_row(sched, task, row, r.phase);
  }
  assert(tasks_check(sched->tasks) == NULL && session_check(sched->sets) == NULL);
}

/* ---- spare cores ---- */

/* Serves the task that has had the least from this row. False if there is none. */
static bool serve_spare(struct scheduler *sched, const struct activity_row *row, uint64_t cost,
                        const struct leader_position *at) {
  struct activity_slice best = {0};
  for (uint32_t task = 0; task < sched->plan->n_tasks; task++) {
    const struct activity_slice slice = slice_of(sched, task, row, ACTIVITY_SPARE);
    if (shares_of(row, &slice) > 0 &&
        (best.sched == NULL || given_to(row, &slice) < given_to(row, &best)))
      best = slice;
  }
  if (best.sched == NULL)
    return false;
  best.cost = forced_cost(row, &best, cost);
  return best.cost >= scale_threshold(MIN_SPARE_COST) && slices_run(row, &best, at);
}

void rounds_fill_spare(struct scheduler *sched, const struct leader_position *at) {
  const uint64_t cost = (uint64_t)(SPARE_LOAD * (double)(at->latest - at->work) * at->rate);
  for (const struct activity_row *row = activities; row->activity != NULL; row++)
    while ((row->phases & ACTIVITY_SPARE) && beside_count(sched->beside) < sched->cores.spare &&
           may_serve(sched, ACTIVITY_SPARE) && serve_spare(sched, row, cost, at))
      continue;
}
