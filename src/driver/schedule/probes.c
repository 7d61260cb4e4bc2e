/* probes.c - depth-first searches for deep errors, as an activity. The argument is the order in
 * which they take successors (enum search_siblings). */
#include "driver/schedule/activity.h"
#include "driver/schedule/waiting.h"

#include "base/clock.h"

#include <assert.h>
#include <math.h>

enum {
  OVERTIME_PART = 8,   /* short probes get this part of a task's overtime */
  SPARE_SEEDS = 40,    /* the slices on spare cores are 2 to this power apart in their seeds */
  CLOCK_STRIDE = 2,    /* a slice that follows a clock has this multiple of the cost so far */
  NARROW_LEVEL = 2,    /* with fewer states, the leader follows a clock well enough */
  CLOCK_VALUES = 256,  /* a variable with a larger range is wide */
  NEW_PER_MATCHED = 64 /* so many new states for each match also suggest a clock */
};
static const double CLOCK_GROWTH = 1.25; /* of a clock's depth and range, as the cost doubles */

/* A model with unmatched bytes has one table of them, which each search clears. So a nested
 * probe would destroy the leader's. */
bool probes_come_first(const struct plan *plan, uint32_t task) {
  const struct search_options *search = &plan->search;
  return plan->loaded->ts->stateful != NULL && plan_allows_restart(plan) &&
         search->forget.kind == NULL && !search->store.kind->sized &&
         stages_may_probe(plan, &plan->task[task]);
}

/* A leader that looks for cycles on one thread is depth-first in the usual order already. */
static uint32_t shares(const struct activity_slice *s) {
  const struct scheduler *sched = s->sched;
  const struct plan_task *task = &sched->plan->task[s->task];
  if (s->phase == ACTIVITY_BEFORE)
    return probes_come_first(sched->plan, s->task) && tasks_is_pending(sched->tasks, s->task);
  const struct search_options *leader = &sched->tasks->leader->search;
  const bool repeats_leader = s->argument == SEARCH_AS_FIRED &&
                              sched->tasks->leader->task == task && leader->engine != NULL &&
                              leader->parallel.partitions == 0;
  if (sched->tasks->leader->task == task && !waiting_needs_leader(sched->tasks))
    return 0; /* it would find the same error again */
  return stages_may_probe(sched->plan, task) && !repeats_leader
             ? waiting_shares(sched->tasks, s->task)
             : 0;
}

/* Counts a slice of the task's probes, and returns the number of those before it. */
static uint64_t count_slice(const struct activity_slice *s) {
  const uint64_t before = s->tasks->at[s->task].effort.probes;
  TASKS_SET(s->tasks, s->task, probes, before + 1);
  return before;
}

/* It may cost as much as the first search. */
static uint64_t run_first(const struct activity_slice *s) {
  assert(probes_come_first(s->sched->plan, s->task));
  const struct job_effort *effort = &s->tasks->at[s->task].effort;
  const struct job_request request = {.task = s->task,
                                      .stage = PLAN_PROBE,
                                      .role = ATTEMPT_LEADING,
                                      .siblings = (enum search_siblings)s->argument,
                                      .seed = effort->probes};
  bounded_search(s->sched, request, (struct attempt_bounds){.cost = effort->first_cost + 1});
  count_slice(s);
  return ACTIVITY_ENDED;
}

static bool choose_long(const struct activity_slice *s, struct bounded *search) {
  struct job_request *request = &search->run.request;
  request->stage = PLAN_PROBE;
  request->siblings = (enum search_siblings)s->argument;
  request->seed = count_slice(s);
  request->slot = s->slot;
  search->bounds.cost = s->cost;
  return true;
}

/* ---- restarts ---- */

static bool choose_restarts(const struct activity_slice *s, struct bounded *search) {
  struct job_request *request = &search->run.request;
  request->stage = PLAN_PROBE;
  request->siblings = SEARCH_SHUFFLED;
  request->is_short = true;
  search->restarts.cost = s->cost;
  return s->phase == ACTIVITY_OVERTIME ||
         s->cost > restarts_opening_cost(s->sched->plan->loaded->ts->shape);
}

/* A long probe never revises its first choices, so these start again and again. The slices of a
 * task continue one sequence, and the last probe of each may overdraw the account. */
static bool choose_short(const struct activity_slice *s, struct bounded *search) {
  const struct scheduler *sched = s->sched;
  search->restarts.next = sched->tasks->at[s->task].effort.short_probes + 1;
  if (s->phase == ACTIVITY_OVERTIME)
    search->restarts.end = clock_now() + (sched->stop->deadline - clock_now()) /
                                             activity_all_shares(sched->tasks) / OVERTIME_PART;
  return choose_restarts(s, search);
}

/* If none could begin, the slice is lost. */
static uint64_t account_restarts(const struct activity_slice *s, const struct bounded *search) {
  if (search->run.spent.work == 0)
    return s->cost;
  return search->run.spent.cost + search->restarts.overhead;
}

static uint64_t account_short(const struct activity_slice *s, const struct bounded *search) {
  TASKS_SET(s->tasks, s->task, short_probes, search->restarts.next - 1);
  return account_restarts(s, search);
}

/* Several of these run at once for a task, so each is a sequence with seeds of its own. */
static bool choose_spare(const struct activity_slice *s, struct bounded *search) {
  search->run.request.seed = (count_slice(s) + 1) << SPARE_SEEDS;
  search->restarts.next = 1;
  search->restarts.cuts_last = true;
  return choose_restarts(s, search);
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
  a->descent.cost = cost;
  a->descent.depth = stats->depth;
  a->descent.bits = clock_bits(a->search.profile);
  a->descent.follows_clock = (double)stats->depth > CLOCK_GROWTH * (double)last.depth &&
                             (a->descent.bits > last.bits + log2(CLOCK_GROWTH) ||
                              stats->matched < stats->depth / NEW_PER_MATCHED);
}

/* Continues the search that JOB_PROBE has suspended, while that follows a clock. */
static bool choose_clock(const struct activity_slice *s, struct bounded *search) {
  struct attempt *const *slot = &s->tasks->at[s->task].suspended[JOB_PROBE];
  struct attempt *a = *slot;
  if (a == NULL || s->sched->level_width < NARROW_LEVEL)
    return false;
  const uint64_t cost = search_cost(a->system.ts->shape, &a->result.stats, a->result.work);
  if (cost >= 2 * a->descent.cost)
    judge_descent(a, cost);
  /* A small rest of the slice would not be offered again for a long time. */
  const uint64_t stride = CLOCK_STRIDE * cost;
  const uint64_t most = s->cost < 2 * stride ? s->cost : stride;
  search->run.request.stage = PLAN_PROBE;
  search->run.request.siblings = SEARCH_AS_FIRED;
  search->run.request.slot = slot;
  search->bounds = (struct attempt_bounds){.cost = most, .spares_memory = true};
  return a->descent.follows_clock;
}

const struct activity activity_probe = {
    .shares = shares, .choose = choose_long, .run = run_first};
const struct activity activity_short_probes = {
    .shares = shares, .choose = choose_short, .account = account_short};
const struct activity activity_spare_probes = {
    .shares = shares, .choose = choose_spare, .account = account_restarts};
const struct activity activity_clock_probe = {
    .shares = shares, .choose = choose_clock, .account = activity_until_ended};
