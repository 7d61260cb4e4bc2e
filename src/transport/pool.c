/* pool.c - threads that run numbered jobs side by side. See pool.h.
 *
 * Thread i takes job i first, so that a job's data stays in one core's cache, and then any job
 * that is still unclaimed. A thread that wakes late therefore delays no other. Waiting threads
 * spin for a moment and then sleep; with more threads than cores they sleep at once.
 *
 * In a pass, each job runs once, and the caller takes part as thread 0.
 */
#include "transport/pool.h"

#include "base/clock.h"
#include "base/machine.h"
#include "base/thread.h"

#include <math.h>
#include <stdatomic.h>

enum { STACKS_PART = 4 }; /* all stacks take at most this fraction of the free budget */

static const double SPIN_SECONDS = 200e-6;
/* Less work than this is not worth sharing with threads that spin, or that sleep. */
static const double WORTH_SPINNING = 8e-6, WORTH_SLEEPING = 400e-6;
/* The time per unit of work may fall by this factor in a pass, and rises at once: a long pass
 * on one thread loses far more than a short one on all. */
static const double UNIT_DECAY = 0.9;

struct slot {               /* job i and thread i */
  _Atomic uint64_t claimed; /* the last pass in which the job was taken */
  double seconds;           /* the time that the job took in pass `claimed` */
  struct pool *pool;
  pthread_t thread;
  double thread_seconds; /* the thread's CPU time, once it has ended */
  double busy_until;     /* for estimate_pass() */
  char padding[96];      /* padding against false sharing */
};

struct pool {
  struct budget *budget;
  uint32_t jobs, threads, started;
  struct pool_control *control;
  _Atomic uint32_t active; /* threads that take jobs in this pass */
  size_t stack_bytes;
  bool has_started, spins;
  double unit_seconds; /* per unit of work, in the latest runs */
  pool_job *job;
  void *context;
  const atomic_bool *stop;
  _Atomic uint64_t pass;    /* counts the passes; UINT64_MAX: the threads are to end */
  _Atomic uint64_t done;    /* jobs, in all runs */
  _Atomic uint64_t offered; /* jobs, in all runs, that some thread has tried to take over */
  pthread_mutex_t lock;
  pthread_cond_t begun, ended;
  struct slot slot[];
};

static size_t pool_bytes(uint32_t jobs) {
  return sizeof(struct pool) + jobs * sizeof(struct slot);
}

static size_t stack_of(struct pool_threads threads) {
  return threads.stack_bytes > 0 ? threads.stack_bytes : THREAD_STACK_SMALL;
}

uint32_t pool_fit(struct pool_threads threads, const struct budget *budget) {
  const uint64_t fit = 1 + budget_left_nominal(budget) / STACKS_PART / stack_of(threads);
  return threads.n < 1 ? 1 : (uint32_t)MIN_OF(threads.n, fit);
}

struct pool *pool_open(uint32_t jobs, struct pool_threads wanted, struct budget *budget) {
  const uint32_t fit = pool_fit(wanted, budget), threads = MIN_OF(fit, jobs);
  const uint64_t stacks = (uint64_t)(threads - 1) * stack_of(wanted);
  if (!budget_claim(budget, BUDGET_OTHER, stacks))
    return NULL;
  struct pool *pool = budget_alloc(budget, BUDGET_OTHER, pool_bytes(jobs));
  if (pool == NULL) {
    budget_return(budget, BUDGET_OTHER, stacks);
    return NULL;
  }
  pool->budget = budget;
  pool->jobs = jobs;
  pool->threads = threads;
  pool->control = wanted.control;
  pool->stack_bytes = stack_of(wanted);
  pool->spins = threads > 1 && threads <= machine_cpus("");
  pthread_mutex_init(&pool->lock, NULL);
  pthread_cond_init(&pool->begun, NULL);
  pthread_cond_init(&pool->ended, NULL);
  return pool;
}

uint32_t pool_size(const struct pool *pool) {
  return pool->threads;
}

static void wake(struct pool *pool, pthread_cond_t *waiting) {
  pthread_mutex_lock(&pool->lock);
  pthread_cond_broadcast(waiting);
  pthread_mutex_unlock(&pool->lock);
}

void pool_close(struct pool *pool) {
  if (pool == NULL)
    return;
  atomic_store(&pool->pass, UINT64_MAX);
  wake(pool, &pool->begun);
  for (uint32_t i = 1; i <= pool->started; i++) {
    pthread_join(pool->slot[i].thread, NULL);
    if (pool->control != NULL)
      pool->control->seconds += pool->slot[i].thread_seconds;
  }
  pthread_cond_destroy(&pool->begun);
  pthread_cond_destroy(&pool->ended);
  pthread_mutex_destroy(&pool->lock);
  budget_return(pool->budget, BUDGET_OTHER, (uint64_t)(pool->threads - 1) * pool->stack_bytes);
  budget_free(pool->budget, BUDGET_OTHER, pool, pool_bytes(pool->jobs));
}

/* Waits until a counter has reached `target`; returns its value. */
static uint64_t await(struct pool *pool, _Atomic uint64_t *counter, uint64_t target,
                      pthread_cond_t *raised) {
  const double end = clock_real() + SPIN_SECONDS;
  uint64_t value = atomic_load(counter);
  while (value < target && pool->spins && clock_real() < end)
    value = atomic_load(counter);
  if (value >= target)
    return value;
  pthread_mutex_lock(&pool->lock);
  while ((value = atomic_load(counter)) < target)
    pthread_cond_wait(raised, &pool->lock);
  pthread_mutex_unlock(&pool->lock);
  return value;
}

static bool measures_path(const struct pool *pool) {
  return pool->control != NULL && pool->control->measures_path;
}

static void run_job(struct pool *pool, uint32_t i) {
  double (*const now)(void) = measures_path(pool) ? clock_thread_cpu : clock_real;
  const double began = now();
  pool->job(pool->context, i);
  pool->slot[i].seconds = now() - began;
}

/* Runs job i in thread `me`, unless it was claimed already in this pass. The thread that
 * finishes the last job wakes the caller, thread 0, unless it is that thread. */
static void try_job(struct pool *pool, uint32_t i, uint32_t me, uint64_t pass) {
  uint64_t before = pass - 1;
  if (!atomic_compare_exchange_strong(&pool->slot[i].claimed, &before, pass))
    return;
  clock_stop_by(pool->stop);
  run_job(pool, i);
  if (atomic_fetch_add(&pool->done, 1) + 1 == pass * pool->jobs && me != 0)
    wake(pool, &pool->ended);
}

/* Runs the thread's own job, and then unclaimed ones. The threads share one scan of these. */
static void take_jobs(struct pool *pool, uint32_t me, uint64_t pass) {
  try_job(pool, me, me, pass);
  for (uint64_t next = atomic_load(&pool->offered); next < pass * pool->jobs;)
    if (atomic_compare_exchange_weak(&pool->offered, &next, next + 1))
      try_job(pool, (uint32_t)(next++ % pool->jobs), me, pass);
}

/* The main function of a thread: takes jobs in each pass, until the pool is closed. */
static void *serve(void *argument) {
  struct slot *slot = argument;
  struct pool *pool = slot->pool;
  for (uint64_t pass = 0;
       (pass = await(pool, &pool->pass, pass + 1, &pool->begun)) != UINT64_MAX;)
    if (slot - pool->slot < atomic_load(&pool->active))
      take_jobs(pool, (uint32_t)(slot - pool->slot), pass);
  slot->thread_seconds = clock_thread_cpu();
  return NULL;
}

static void start_threads(struct pool *pool) {
  pool->has_started = true;
  for (; pool->started + 1 < pool->threads; pool->started++) {
    struct slot *slot = &pool->slot[pool->started + 1];
    slot->pool = pool;
    if (!thread_start(&slot->thread, pool->stack_bytes, THREAD_OWN_SIGNALS, serve, slot))
      break;
  }
}

/* The jobs inherit the caller's stop flag. clock_stop_by() sets a thread's flag and returns the
 * previous one, so reading it takes two calls. */
static void run_together(struct pool *pool) {
  if (!pool->has_started)
    start_threads(pool);
  pool->stop = clock_stop_by(NULL);
  clock_stop_by(pool->stop);
  const uint64_t pass = atomic_fetch_add(&pool->pass, 1) + 1;
  wake(pool, &pool->begun);
  take_jobs(pool, 0, pass);
  await(pool, &pool->done, pass * pool->jobs, &pool->ended);
}

static double sum_of_jobs(const struct pool *pool) {
  double seconds = 0;
  for (uint32_t i = 0; i < pool->jobs; i++)
    seconds += pool->slot[i].seconds;
  return seconds;
}

/* The time of the last pass if each active thread had had a core, and had taken the next job
 * whenever it was idle. */
static double estimate_pass(struct pool *pool) {
  const uint32_t active = atomic_load(&pool->active);
  double longest = 0;
  for (uint32_t t = 0; t < active; t++)
    pool->slot[t].busy_until = 0;
  for (uint32_t i = 0; i < pool->jobs; i++) {
    struct slot *idle = pool->slot;
    for (uint32_t t = 1; t < active; t++)
      idle = pool->slot[t].busy_until < idle->busy_until ? &pool->slot[t] : idle;
    idle->busy_until += pool->slot[i].seconds;
    longest = fmax(longest, idle->busy_until);
  }
  return fmin(longest + WORTH_SPINNING, sum_of_jobs(pool));
}

void pool_run(struct pool *pool, pool_job *job, void *context, uint64_t work) {
  const bool pays = work == POOL_LONG || (double)work * pool->unit_seconds >=
                                             (pool->spins ? WORTH_SPINNING : WORTH_SLEEPING);
  const uint32_t busy = pool->control == NULL ? 0 : pool->control->busy_cores;
  const double began = measures_path(pool) ? clock_thread_cpu() : 0;
  atomic_store(&pool->active, pool->threads > busy ? pool->threads - busy : 1);
  pool->job = job;
  pool->context = context;
  if (pool->threads > busy + 1 && pays)
    run_together(pool);
  else
    for (uint32_t i = 0; i < pool->jobs; i++)
      run_job(pool, i);
  if (measures_path(pool)) {
    const double estimate = estimate_pass(pool);
    pool->control->waited += estimate - (clock_thread_cpu() - began);
  }
  if (work == POOL_LONG || work == 0)
    return;
  pool->unit_seconds = fmax(sum_of_jobs(pool) / (double)work, UNIT_DECAY * pool->unit_seconds);
}
