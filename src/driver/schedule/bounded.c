/* bounded.c - see bounded.h.
 *
 * The bounds are not part of the search. It calls may_go_on() in its pauses, which returns the
 * work at which to call again. That depends only on counts, so equal runs stop at the same
 * state.
 */
#include "driver/schedule/bounded.h"

#include "driver/symbolic/session.h"

#include "base/clock.h"
#include "ts/memory.h"

#include <assert.h>

/* The work between two looks at the cost, each of which is as dear as an event. */
enum { COST_WORK = 64 };

/* ---- the pauses ---- */

/* A search on the job's thread holds up the job, so it yields to a lack of memory and to
 * answers. One on another thread has a stop flag instead. */
static bool must_yield(const struct bounded *b) {
  if (b->sched == NULL)
    return clock_stop_requested();
  if (b->bounds.spares_memory && !tasks_may_suspend(b->sched->tasks))
    return true;
  return b->run.request.role == ATTEMPT_NESTED && b->bounds.cost > 0 &&
         session_has_answers(b->sched->sets);
}

/* The work at which to look at the bounds again. It is `work` itself if the search has exceeded
 * its bound on states. */
static uint64_t next_look(struct bounded *b, const struct search_stats *stats, uint64_t work,
                          bool is_first) {
  const struct attempt_bounds *most = &b->bounds;
  if (is_first || work >= b->memory_due)
    b->memory_due = b->sched != NULL ? work + tasks_watch_memory(b->sched->tasks) : UINT64_MAX;
  if (is_first || work >= b->states_due)
    b->states_due =
        most->states > 0 ? work + bounded_work_to_exceed(most->states, stats) : UINT64_MAX;
  const uint64_t cost_due = most->cost > 0 ? work + COST_WORK : UINT64_MAX;
  return MIN_OF(cost_due, MIN_OF(b->memory_due, b->states_due));
}

/* While a search runs, its attempt still has the result from which it was continued. */
static bool has_used_its_cost(const struct bounded *b, const struct search_stats *stats,
                              uint64_t work) {
  const struct attempt *a = b->run.attempt;
  const struct ts_shape *shape = a->system.ts->shape;
  const uint64_t before = search_cost(shape, &a->result.stats, a->result.work);
  return b->bounds.cost > 0 && search_cost(shape, stats, work) - before >= b->bounds.cost;
}

static bool has_used_its_steps(const struct attempt_bounds *most,
                               const struct search_stats *stats) {
  return most->steps > 0 &&
         stats->inner.steps >= most->steps + most->steps_per_state * stats->stored;
}

/* The callback of struct search_pause_options. *due is 0 in the first pause. */
static bool may_go_on(void *bounded, const struct search_stats *stats, uint64_t work,
                      uint64_t *due) {
  struct bounded *b = bounded;
  if (work < *due)
    return true;
  *due = next_look(b, stats, work, *due == 0);
  return *due > work && !has_used_its_steps(&b->bounds, stats) &&
         !has_used_its_cost(b, stats, work) && !must_yield(b);
}

/* ---- restarts ---- */

/* True if the last search has ended at a bound of its own, with nothing for the job to take. */
static bool is_fruitless(const struct bounded *b) {
  const struct attempt *a = b->run.attempt;
  const struct search_result *r = &a->result;
  return b->run.is_valid && r->error.kind == SEARCH_NO_ERROR && r->internal_error == NULL &&
         r->limit != SEARCH_NO_LIMIT && r->limit != SEARCH_ANSWERED && r->work > 0 &&
         r->ended_by != SEARCH_TIME && r->ended_by != SEARCH_INTERRUPTED &&
         a->riders.refuted == 0;
}

static bool is_cut_off(const struct bounded *b) {
  return clock_stop_requested() || must_yield(b) ||
         (b->run.deadline > 0 && clock_now() >= b->run.deadline);
}

/* All searches of the sequence use the one attempt. */
static void run_restarts(struct bounded *b) {
  struct attempt *a = b->run.attempt;
  const struct ts_shape *shape = a->plan->loaded->ts->shape;
  const uint64_t seed = a->search.seed;
  do {
    const struct restarts_bounds most =
        restarts_take(&b->restarts, shape, b->run.spent.cost, seed, &a->search);
    b->bounds = (struct attempt_bounds){.states = most.states, .cost = most.cost};
    a->search.pause.ticks = attempt_ticks(most.cost);
    attempt_clear_result(a);
    job_run_search(&b->run);
  } while (is_fruitless(b) && !is_cut_off(b) &&
           restarts_go_on(&b->restarts, shape, b->run.spent.cost));
}

/* ---- the steps ---- */

bool bounded_begin(struct scheduler *sched, struct bounded *b) {
  struct job_request *request = &b->run.request;
  assert(b->restarts.next == 0 || request->slot == NULL);
  b->sched = sched;
  request->is_tentative = true;
  request->pause =
      (struct search_pause_options){.call = may_go_on, .context = b, .ticks = b->bounds.ticks};
  return job_run_begin(sched->job, &b->run);
}

void bounded_run(struct bounded *b) {
  if (b->restarts.next > 0)
    run_restarts(b);
  else
    job_run_search(&b->run);
}

void bounded_end(struct scheduler *sched, struct bounded *b) {
  assert(b->sched == sched && b->run.attempt == sched->tasks->active);
  while (!job_run_end(sched->job, &b->run)) {
    if (b->restarts.next > 0)
      b->restarts.next--; /* the same seed again */
    if (!bounded_begin(sched, b))
      return;
    bounded_run(b);
  }
}

static void run_whole(struct scheduler *sched, struct bounded *b) {
  if (!bounded_begin(sched, b))
    return;
  bounded_run(b);
  bounded_end(sched, b);
}

struct job_spent bounded_search(struct scheduler *sched, struct job_request request,
                                struct attempt_bounds bounds) {
  assert(sched->tasks->leader == NULL);
  struct bounded b = {.bounds = bounds, .run.request = request};
  run_whole(sched, &b);
  return b.run.spent;
}

/* The memory of embedded C belongs to the paused leader, and is saved meanwhile. If the budget
 * has no room for that, there is no search. */
void bounded_nest(struct scheduler *sched, struct bounded *b) {
  assert(sched->tasks->leader != NULL && b->run.request.role == ATTEMPT_NESTED);
  const struct ts *paused = sched->tasks->leader->system.ts;
  ts_memory_request(paused, TS_MEMORY_SET_ASIDE);
  if (paused->memory != NULL && !paused->memory->is_aside)
    return;
  run_whole(sched, b);
  assert(sched->tasks->leader->system.ts == paused);
  ts_memory_request(paused, TS_MEMORY_TAKE_BACK);
}
