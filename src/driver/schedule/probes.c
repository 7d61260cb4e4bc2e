/* probes.c - depth-first searches for deep errors, as an activity. The argument is the order in
 * which they take successors (enum search_siblings). */
#include "driver/schedule/activity.h"
#include "driver/schedule/bounded.h"
#include "driver/schedule/waiting.h"

#include "base/clock.h"

#include <assert.h>
#include <math.h>

enum {
  SHORT_STATES = 512, /* of the shortest probe */
  STATE_COST = 10000, /* for each of them, at most */
  OVERTIME_PART = 8,  /* of the time that is left for a task */
  /* Of opening a search, and what each action of the model adds. */
  OPENING_COST = 200000,
  ACTION_COST = 200,
  NARROW_LEVEL = 2,    /* with fewer states, the leader follows a clock well enough */
  CLOCK_VALUES = 256,  /* that a wide variable exceeds */
  NEW_PER_MATCHED = 64 /* states, on a clock that is made of small variables */
};
static const double CLOCK_GROWTH = 1.25; /* of its depth and range, as its cost doubles */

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
  assert(probes_come_first(s->job, s->task));
  struct job_effort *effort = &s->job->task[s->task].effort;
  const struct job_request request = {.task = s->task,
                                      .stage = PLAN_PROBE,
                                      .role = ATTEMPT_LEADING,
                                      .siblings = (enum search_siblings)s->argument};
  bounded_search(s->job, request, (struct attempt_bounds){.cost = effort->first_cost + 1});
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
  const uint64_t cost =
      bounded_nest(s->job, request, (struct attempt_bounds){.cost = s->cost}).cost;
  s->job->task[s->task].effort.probes++;
  return cost;
}

/* Term n of 1, 1, 2, 1, 1, 2, 4, ..., from n = 1. Each length gets the same share of the sum.
 */
static uint64_t luby(uint64_t n) {
  assert(n > 0);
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
    const struct attempt_bounds bounds = {states, states * STATE_COST,
                                          .ticks = bounded_ticks(states * STATE_COST)};
    const struct job_spent spent = bounded_nest(job, request, bounds);
    if (spent.work == 0) /* it could not begin */
      return cost + s->cost;
    cost += opening + spent.cost;
  }
  return cost;
}

/* ---- clocks ---- */

/* The bits that the wide variables of the profile need in all. */
static double clock_bits(struct profile *profile) {
  if (profile == NULL)
    return 0;
  const struct profile_table table = profile_rank(profile, NULL);
  double bits = 0;
  for (uint32_t i = 0; i < table.n; i++)
    if (table.row[i].kind <= PROFILE_ARRAY &&
        table.row[i].high - table.row[i].low > CLOCK_VALUES)
      bits += log2((double)(table.row[i].high - table.row[i].low) / CLOCK_VALUES);
  return bits;
}

/* In many large models a depth-first search keeps getting deeper. It follows a clock if a
 * variable also keeps growing, or if it meets hardly any state twice. */
static void judge_descent(struct attempt *a, uint64_t cost) {
  const struct search_stats *stats = &a->result.stats;
  const struct attempt_descent last = a->descent;
  a->descent =
      (struct attempt_descent){cost, stats->depth, .bits = clock_bits(a->variant->profile)};
  a->descent.follows_clock = (double)stats->depth > CLOCK_GROWTH * (double)last.depth &&
                             (a->descent.bits > last.bits + log2(CLOCK_GROWTH) ||
                              stats->matched < stats->depth / NEW_PER_MATCHED);
}

/* Continues the search that JOB_PROBE has suspended, while that follows a clock. */
static uint64_t follow_clock(const struct activity_slice *s) {
  struct job *job = s->job;
  struct attempt **slot = &job->task[s->task].suspended[JOB_PROBE];
  const struct job_request request = {
      .task = s->task, .stage = PLAN_PROBE, .siblings = SEARCH_AS_FIRED, .slot = slot};
  uint64_t spent = 0;
  while (*slot != NULL && job->level_width >= NARROW_LEVEL && spent < s->cost &&
         shares(s) > 0) {
    struct attempt *a = *slot;
    const uint64_t cost = search_cost(a->system.ts->shape, &a->result.stats, a->result.work);
    if (cost >= 2 * a->descent.cost)
      judge_descent(a, cost);
    if (!a->descent.follows_clock)
      break;
    const uint64_t due = 2 * a->descent.cost - cost, left = s->cost - spent;
    const struct attempt_bounds bounds = {.cost = due < left ? due : left,
                                          .spares_memory = true};
    const struct job_spent more = bounded_nest(job, request, bounds);
    spent += more.cost;
    if (more.has_ended) /* it would not get further another time */
      return ACTIVITY_ENDED;
    if (more.cost < bounds.cost)
      break;
  }
  return spent;
}

const struct activity activity_clock_probe = {.shares = shares, .run = follow_clock};
const struct activity activity_probe = {.shares = shares, .run = run};
const struct activity activity_short_probes = {.shares = shares, .run = run_short};
