/* bounded.c - see bounded.h. Bounds are examined at amounts of work that depend only on counts,
 * so equal runs stop at the same state. */
#include "driver/schedule/bounded.h"

#include "driver/symbolic/session.h"

#include "base/clock.h"
#include "ts/memory.h"

#include <assert.h>

enum {
  COST_WORK = 64,     /* the work between two looks at the cost, each as dear as an event */
  SHORT_STATES = 512, /* the states of the shortest search among restarts */
  STATE_COST = 10000, /* such a search may have this cost for each state */
  /* Of opening a search, and what each action of the model adds. */
  OPENING_COST = 200000,
  ACTION_COST = 200,
  MIN_OPENING_COST = 2000, /* however tests scale it, since it takes that time all the same */
  SEED_STEP = 1 << 16      /* between two restarts */
};

/* ---- one search ---- */

/* A search in a pause holds up the job, so it yields to a lack of memory and to answers. One on
 * another thread has a stop flag instead. */
static bool must_yield(const struct bounded *b) {
  if (b->sched == NULL)
    return clock_stop_requested();
  if (b->bounds.spares_memory && !tasks_may_suspend(b->sched->tasks))
    return true;
  return b->run.request.role == ATTEMPT_NESTED && b->bounds.cost > 0 &&
         session_has_answers(b->sched->sets);
}

/* The pause callback. While a search runs, its attempt has the result from which it continued.
 */
static bool is_within(void *bounded, const struct search_stats *stats, uint64_t work,
                      uint64_t *due) {
  struct bounded *b = bounded;
  const struct attempt_bounds *most = &b->bounds;
  if (work < *due)
    return true;
  const struct attempt *a = b->run.attempt;
  const struct ts_shape *shape = a->system.ts->shape;
  if (*due == 0 || work >= b->watch)
    b->watch = b->sched != NULL ? work + tasks_watch_memory(b->sched->tasks) : UINT64_MAX;
  if (*due == 0 || work >= b->count)
    b->count =
        most->states > 0 ? work + bounded_work_to_exceed(most->states, stats) : UINT64_MAX;
  *due = MIN_OF(b->watch, b->count);
  if (most->cost > 0)
    *due = MIN_OF(*due, work + COST_WORK);
  const uint64_t cost =
      search_cost(shape, stats, work) - search_cost(shape, &a->result.stats, a->result.work);
  const uint64_t steps = most->steps + most->steps_per_state * stats->stored;
  return *due > work && (most->steps == 0 || stats->inner.steps < steps) &&
         (most->cost == 0 || cost < most->cost) && !must_yield(b);
}

/* ---- restarts ---- */

uint64_t bounded_opening_cost(const struct ts_shape *shape) {
  const uint64_t cost =
      scale_threshold(OPENING_COST + (uint64_t)ACTION_COST * shape->n_actions);
  return MAX_OF(cost, MIN_OPENING_COST);
}

static uint64_t luby(uint64_t n) {
  assert(n > 0);
  while (n & (n + 1))
    n -= (UINT64_MAX >> __builtin_clzll(n)) / 2;
  return n / 2 + 1;
}

/* What the restarts may still spend on the next search, once that is open. */
static uint64_t cost_left(const struct bounded *b, uint64_t opening) {
  const uint64_t spent = b->run.spent.cost + b->restarts.overhead + opening;
  return b->restarts.cost > spent ? b->restarts.cost - spent : 0;
}

/* True if the last search has ended at a bound of its own, with nothing for the job to take. */
static bool is_fruitless(const struct bounded *b) {
  const struct attempt *a = b->run.attempt;
  const struct search_result *r = &a->result;
  return b->run.is_valid && r->error.kind == SEARCH_NO_ERROR && r->internal_error == NULL &&
         r->limit != SEARCH_NO_LIMIT && r->limit != SEARCH_ANSWERED && r->work > 0 &&
         r->ended_by != SEARCH_TIME && r->ended_by != SEARCH_INTERRUPTED &&
         a->riders.refuted == 0;
}

static bool has_time_left(const struct bounded *b, uint64_t opening) {
  if (clock_stop_requested() || must_yield(b) ||
      (b->run.deadline > 0 && clock_now() >= b->run.deadline))
    return false;
  return b->restarts.end > 0 ? clock_now() < b->restarts.end : cost_left(b, opening) > 0;
}

/* Sets the order of the next restart, and returns its number of states.
 *
 * Among many independent components, a random run hardly ever returns to a state. One that
 * prefers newly enabled actions stays with a few components, and soon closes a cycle. So most
 * restarts of a search for cycles are of that kind. They get more states, since each wrong
 * guess of the claim takes one for every enabled event. */
static uint64_t choose_restart(const struct bounded *b, struct search_options *search) {
  enum { GROUP = 4, RAREST_FACTOR = 2 };
  const uint64_t group = search->engine != NULL ? GROUP : 1;
  const uint64_t n = b->restarts.next - 1;
  const bool is_shuffled = n % group == group - 1;
  search->order.siblings = is_shuffled ? SEARCH_SHUFFLED : SEARCH_RAREST;
  return scale_threshold(SHORT_STATES) * luby(1 + n / group) *
         (is_shuffled ? 1 : RAREST_FACTOR);
}

static void run_restarts(struct bounded *b) {
  struct attempt *a = b->run.attempt;
  const uint64_t opening = bounded_opening_cost(a->plan->loaded->ts->shape);
  const uint64_t seed = a->search.seed;
  do {
    const uint64_t states = choose_restart(b, &a->search);
    b->bounds = (struct attempt_bounds){.states = states, .cost = states * STATE_COST};
    if (b->restarts.cuts_last)
      b->bounds.cost = MIN_OF(b->bounds.cost, cost_left(b, opening) + 1);
    a->search.pause.ticks = attempt_ticks(b->bounds.cost);
    a->search.seed = seed + b->restarts.next++ * SEED_STEP;
    attempt_clear_result(a);
    job_run_search(&b->run);
    b->restarts.overhead += opening;
  } while (is_fruitless(b) && has_time_left(b, opening));
}

/* ---- the steps ---- */

bool bounded_begin(struct scheduler *sched, struct bounded *b) {
  struct job_request *request = &b->run.request;
  assert(b->restarts.next == 0 || request->slot == NULL);
  b->sched = sched;
  request->is_tentative = true;
  request->pause =
      (struct search_pause_options){.call = is_within, .context = b, .ticks = b->bounds.ticks};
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
      b->restarts.next--; /* the last seed has led to something */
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
