/* bounded.c - see bounded.h. Bounds are examined at amounts of work that depend only on counts,
 * so equal runs stop at the same state. */
#include "driver/schedule/bounded.h"

#include "driver/schedule/activity.h"

#include "ts/memory.h"

#include <assert.h>

/* The work between two looks at the cost, each of which takes about as long as one event. */
enum { COST_WORK = 64 };

struct allowance {
  struct job *job;
  struct attempt_bounds bounds;
  uint64_t watch, count; /* the work at which memory and states are examined next */
};

static uint64_t sooner(uint64_t a, uint64_t b) {
  return a < b ? a : b;
}

/* While a search runs, its attempt has the result from which it continued. */
static bool is_within(void *context, const struct search_stats *stats, uint64_t work,
                      uint64_t *due) {
  struct allowance *allowance = context;
  struct job *job = allowance->job;
  const struct attempt_bounds *b = &allowance->bounds;
  if (work < *due)
    return true;
  const struct attempt *a = job->active;
  const struct ts_shape *shape = a->system.ts->shape;
  if (*due == 0 || work >= allowance->watch)
    allowance->watch = work + job_watch_memory(job);
  if (*due == 0 || work >= allowance->count)
    allowance->count =
        b->states > 0 ? work + bounded_work_to_exceed(b->states, stats) : UINT64_MAX;
  *due = sooner(allowance->watch, allowance->count);
  if (b->cost > 0)
    *due = sooner(*due, work + COST_WORK);
  const uint64_t cost =
      search_cost(shape, stats, work) - search_cost(shape, &a->result.stats, a->result.work);
  return *due > work &&
         !(a->role == ATTEMPT_NESTED && b->cost > 0 && activity_symbolic.has_answers(job)) &&
         (b->steps == 0 ||
          stats->inner.steps < b->steps + b->steps_per_state * stats->stored) &&
         (b->cost == 0 || cost < b->cost) && (!b->spares_memory || job_may_suspend(job));
}

struct job_spent bounded_search(struct job *job, struct job_request request,
                                struct attempt_bounds b) {
  assert(request.pause.call == NULL);
  struct allowance allowance = {.job = job, .bounds = b};
  request.is_tentative = true;
  request.pause =
      (struct search_pause_options){.call = is_within, .context = &allowance, .ticks = b.ticks};
  return job_search(job, &request);
}

struct job_spent bounded_nest(struct job *job, struct job_request request,
                              struct attempt_bounds b) {
  request.role = ATTEMPT_NESTED;
  const struct ts *paused =
      job->leader != NULL ? job->leader->system.ts : job->plan->loaded->ts;
  ts_memory_request(paused, TS_MEMORY_SET_ASIDE);
  if (paused->memory != NULL && !paused->memory->is_aside)
    return (struct job_spent){0};
  const struct job_spent spent = bounded_search(job, request, b);
  assert(job->leader == NULL || job->leader->system.ts == paused);
  ts_memory_request(paused, TS_MEMORY_TAKE_BACK);
  job_announce(job);
  budget_trim();
  return spent;
}
