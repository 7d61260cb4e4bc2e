/* probes.c - depth-first searches for deep errors, as an activity. The argument is the order in
 * which they take successors (enum search_siblings). */
#include "driver/schedule/activity.h"
#include "driver/schedule/bounded.h"
#include "driver/schedule/waiting.h"

#include "base/clock.h"

enum {
  SHORT_STATES = 512, /* of the shortest probe */
  STATE_COST = 10000, /* for each of them, at most */
  OVERTIME_PART = 8,  /* of the time that is left for a task */
  /* Of opening a search, and what each action of the model adds. */
  OPENING_COST = 200000,
  ACTION_COST = 200
};

/* A model with unmatched bytes has one table of them, which each search clears. */
bool probes_come_first(const struct job *job, uint32_t task) {
  const struct search_options *search = &job->plan->search;
  return job->plan->loaded->ts->stateful != NULL && job_allows_restart(job) &&
         search->forget.kind == NULL && !search->store.kind->sized &&
         stages_may_probe(job->plan, &job->plan->task[task]);
}

/* A leader that looks for cycles on one thread is depth-first in the usual order already. */
static uint32_t shares(const struct activity_slice *s) {
  const struct job *job = s->job;
  const struct plan_task *task = &job->plan->task[s->task];
  if (s->phase == ACTIVITY_OPENING)
    return probes_come_first(job, s->task) && job_is_pending(job, s->task);
  const struct search_options *leader = &job->leader->search;
  const bool repeats_leader = s->argument == SEARCH_AS_FIRED && job->leader->task == task &&
                              leader->engine != NULL && leader->parallel.partitions == 0;
  if (job->leader->task == task && !waiting_needs_leader(job))
    return 0; /* it would find the same error again */
  return stages_may_probe(job->plan, task) && !repeats_leader ? waiting_shares(job, s->task)
                                                              : 0;
}

/* It may cost as much as the first search. */
static uint64_t run_first(const struct activity_slice *s) {
  struct job_effort *effort = &s->job->task[s->task].effort;
  const struct job_request request = {.task = s->task,
                                      .stage = PLAN_PROBE,
                                      .role = ATTEMPT_LEADING,
                                      .siblings = (enum search_siblings)s->argument};
  bounded_search(s->job, request, (struct bounds){.cost = effort->first_cost + 1});
  effort->probes++;
  return ACTIVITY_ENDED;
}

static uint64_t run(const struct activity_slice *s) {
  if (s->phase == ACTIVITY_OPENING)
    return run_first(s);
  const struct job_request request = {.task = s->task,
                                      .stage = PLAN_PROBE,
                                      .siblings = (enum search_siblings)s->argument,
                                      .slot = s->slot};
  const uint64_t cost = bounded_nest(s->job, request, (struct bounds){.cost = s->cost}).cost;
  s->job->task[s->task].effort.probes++;
  return cost;
}

/* Term n of 1, 1, 2, 1, 1, 2, 4, ..., from n = 1. Each length gets the same share of the sum.
 */
static uint64_t luby(uint64_t n) {
  while (n & (n + 1))
    n -= (UINT64_MAX >> __builtin_clzll(n)) / 2;
  return n / 2 + 1;
}

/* A long probe never revises its first choices, so these start again and again. The last one
 * may overdraw the account. */
static uint64_t run_short(const struct activity_slice *s) {
  struct job *job = s->job;
  const struct job_request request = {
      .task = s->task, .stage = PLAN_PROBE, .siblings = SEARCH_SHUFFLED, .is_short = true};
  const uint64_t opening = scale_threshold(
      OPENING_COST + (uint64_t)ACTION_COST * job->plan->loaded->ts->shape->n_actions);
  const double end =
      clock_now() + (job->deadline - clock_now()) / activity_all_shares(job) / OVERTIME_PART;
  uint64_t cost = 0;
  while ((s->phase == ACTIVITY_OVERTIME ? clock_now() < end : cost + opening < s->cost) &&
         shares(s) > 0 && job_stop_reason(job) == SEARCH_NO_LIMIT) {
    const uint64_t states =
        scale_threshold(SHORT_STATES) * luby(++job->task[s->task].effort.short_probes);
    const struct bounds bounds = {states, states * STATE_COST,
                                  .ticks = bounded_ticks(states * STATE_COST)};
    const struct job_spent spent = bounded_nest(job, request, bounds);
    if (spent.work == 0) /* it could not begin */
      return cost + s->cost;
    cost += opening + spent.cost;
  }
  return cost;
}

const struct activity activity_probe = {.shares = shares, .run = run};
const struct activity activity_short_probes = {.shares = shares, .run = run_short};
