/* thread_pool.c - see thread_pool.h.
 *
 * When cores are taken away, the first steps to poll park, whatever their ranks, since another
 * may be in a long garbage collection. A running step that then sees a better one parked hands
 * over its core.
 */
#include "search/symbolic/thread_pool.h"

#include "search/symbolic/race.h"
#include "search/symbolic/ranking.h"

#include "base/clock.h"
#include "base/thread.h"

enum { STACKS_PART = 8 }; /* of the race's memory, at most, for the stacks of further threads */

static bool is_inline(const struct thread_pool *c) {
  return c->race->options->is_inline;
}

static void charge_cpu(struct pool_worker *w) {
  const double now = clock_thread_cpu();
  w->racer->cpu += now - w->cpu;
  w->cpu = now;
}

static void *run_worker(void *);

/* ---- workers ---- */

/* The whole stack is charged to the budget, although only deep diagrams touch it. */
static bool claim_stack(struct thread_pool *c) {
  const struct race *r = c->race;
  const bool is_affordable =
      r->options->is_crowded ||
      c->n_stacks * (uint64_t)c->stack_bytes <= budget_limit(r->budget) / STACKS_PART;
  if (!is_affordable || !budget_claim(r->whole, BUDGET_OTHER, c->stack_bytes))
    return false;
  c->n_stacks++;
  return true;
}

/* After a failure, the pool makes do with the workers that it has. */
static struct pool_worker *add_worker(struct thread_pool *c) {
  struct pool_worker *w = &c->worker[c->n_workers];
  *w = (struct pool_worker){.pool = c, .has_core = PTHREAD_COND_INITIALIZER};
  if ((c->n_stacks > c->n_workers || claim_stack(c)) &&
      (is_inline(c) ||
       thread_start(&w->thread, c->stack_bytes, THREAD_NO_SIGNALS, run_worker, w))) {
    c->n_workers++;
    return w;
  }
  c->max_workers = c->n_workers;
  return NULL;
}

/* The worker that has this racer's step, or an idle one for NULL. NULL if there is none. */
static struct pool_worker *find_worker(struct thread_pool *c, const struct racer *x) {
  for (struct pool_worker *w = c->worker; w < c->worker + c->n_workers; w++)
    if (w->racer == x)
      return w;
  return NULL;
}

/* ---- cores ---- */

/* The best racer that lacks a core and could use one; or NULL. */
static struct racer *best_waiting(struct thread_pool *c) {
  const bool has_worker = c->n_workers < c->max_workers || find_worker(c, NULL) != NULL;
  const enum rank_class worst = c->is_held ? RANK_LEAVING : RANK_SUSPENDED;
  struct racer *best = NULL;
  for (struct racer *x = c->race->racer; x < c->race->racer + RACERS; x++)
    if ((x->step == STEP_PARKED || (x->step == STEP_NONE && has_worker)) &&
        x->rank.class <= worst && (best == NULL || rank_is_better(x->rank, best->rank)))
      best = x;
  return best;
}

/* Gives away the free cores. `caller` is a worker that is awake, or NULL. */
static void assign_cores(struct thread_pool *c, struct pool_worker *caller) {
  for (struct racer *x; c->n_running < ranking_update(c->race) && (x = best_waiting(c));) {
    struct pool_worker *w = x->step == STEP_PARKED                    ? find_worker(c, x)
                            : caller != NULL && caller->racer == NULL ? caller
                                                                      : find_worker(c, NULL);
    if (w == NULL)
      w = add_worker(c);
    if (w == NULL)
      continue;
    race_give_core(x, w == caller && x->step == STEP_NONE ? w->time : c->race->report.work);
    w->racer = x;
    c->n_running++;
    pthread_cond_signal(&w->has_core);
  }
  assert(c->n_running > 0 || c->is_held);
  if (thread_pool_is_paused(c))
    pthread_cond_broadcast(&c->has_paused);
}

static bool must_park(const struct thread_pool *c, const struct racer *x) {
  const struct race *r = c->race;
  if (x->state == RACER_LEAVING || is_inline(c))
    return false;
  for (const struct racer *y = r->racer; y < r->racer + RACERS; y++)
    if (y->step == STEP_PARKED && rank_is_better(y->rank, x->rank))
      return true;
  return c->is_held || c->n_running > r->cores;
}

static void poll_step(void *pool, struct racer *x) {
  struct thread_pool *c = pool;
  struct pool_worker *w = find_worker(c, x);
  charge_cpu(w);
  c->is_held |= !c->goes_on(c->context);
  if (!must_park(c, x))
    return;
  x->step = STEP_PARKED;
  c->n_running--;
  assign_cores(c, w);
  while (x->step == STEP_PARKED)
    pthread_cond_wait(&w->has_core, &c->race->lock);
}

static void run_steps(struct pool_worker *w) {
  struct thread_pool *c = w->pool;
  while (w->racer != NULL) {
    race_step(w->racer);
    charge_cpu(w);
    w->time = w->racer->time;
    w->racer = NULL;
    c->n_running--;
    c->is_held |= !c->goes_on(c->context);
    assign_cores(c, w);
  }
}

static void *run_worker(void *worker) {
  struct pool_worker *w = worker;
  pthread_mutex_t *lock = &w->pool->race->lock;
  w->cpu = clock_thread_cpu();
  pthread_mutex_lock(lock);
  for (run_steps(w); !w->pool->is_closed; run_steps(w))
    pthread_cond_wait(&w->has_core, lock);
  pthread_mutex_unlock(lock);
  return NULL;
}

/* ---- for the engine's caller ---- */

bool thread_pool_open(struct thread_pool *c) {
  c->race->poll = poll_step;
  c->race->context = c;
  c->has_paused = (pthread_cond_t)PTHREAD_COND_INITIALIZER;
  c->is_held = true;
  c->max_workers = is_inline(c) ? 1 : RACERS;
  return claim_stack(c);
}

void thread_pool_hold(struct thread_pool *c) {
  assert(!is_inline(c));
  c->is_held = true;
  while (!thread_pool_is_paused(c))
    pthread_cond_wait(&c->has_paused, &c->race->lock);
}

bool thread_pool_resume(struct thread_pool *c) {
  assert(thread_pool_is_paused(c) && c->race->report.end == SYMBOLIC_RUNNING);
  if (c->n_workers == 0 && add_worker(c) == NULL)
    return false;
  c->is_held = false;
  assign_cores(c, NULL);
  return true;
}

void thread_pool_reassign(struct thread_pool *c) {
  if (!c->is_held)
    assign_cores(c, NULL);
}

void thread_pool_work_inline(struct thread_pool *c) {
  assert(is_inline(c));
  c->worker->cpu = clock_thread_cpu();
  run_steps(c->worker);
}

void thread_pool_close(struct thread_pool *c) {
  struct race *r = c->race;
  assert(r->report.end != SYMBOLIC_RUNNING);
  if (c->is_closed)
    return;
  c->is_held = true;
  assign_cores(c, NULL);
  if (is_inline(c))
    thread_pool_work_inline(c);
  while (!thread_pool_is_paused(c))
    pthread_cond_wait(&c->has_paused, &r->lock);
  c->is_closed = true;
  for (struct pool_worker *w = c->worker; w < c->worker + c->n_workers && !is_inline(c); w++) {
    assert(w->racer == NULL);
    pthread_cond_signal(&w->has_core);
    pthread_mutex_unlock(&r->lock);
    pthread_join(w->thread, NULL);
    pthread_mutex_lock(&r->lock);
  }
  budget_return(r->whole, BUDGET_OTHER, c->n_stacks * (uint64_t)c->stack_bytes);
}
