/* pool.h - threads that run numbered jobs side by side, and sleep in between. */
#ifndef CAIRN_TRANSPORT_POOL_H
#define CAIRN_TRANSPORT_POOL_H

#include "base/budget.h"

typedef void pool_job(void *context, uint32_t i);

struct pool;

/* Lets the caller of pool_run() share the cores with other work. Only that thread uses it. */
struct pool_control {
  uint32_t busy_cores; /* so many threads are to rest; it may change between two calls */
  bool measures_path;  /* pool_run() then adds to `waited` */
  double seconds;      /* pool_close() adds the CPU time of the other threads */
  /* If each thread that does not rest had a core: the time that the calls would have taken,
   * less the caller's CPU time in them. */
  double waited;
};

struct pool_threads {
  uint32_t n;                   /* the caller's included */
  size_t stack_bytes;           /* for each thread but the caller's; 0: THREAD_STACK_SMALL */
  struct pool_control *control; /* may be NULL */
};

/* How many of these threads the budget has stacks for: at least the caller's. */
uint32_t pool_fit(struct pool_threads, const struct budget *);

/* For `jobs` jobs at a time on the threads that fit, whose whole stacks are charged to the
 * budget. Threads start when they are first needed; if the system refuses some, the others do
 * the work. NULL if the budget is exhausted. */
struct pool *pool_open(uint32_t jobs, struct pool_threads, struct budget *);
uint32_t pool_size(const struct pool *);
void pool_close(struct pool *);

/* Calls job(context, i) for each job, and returns when all are done. `work` is their total size
 * in any fixed unit. If earlier calls show that this takes less time than waking threads, the
 * caller runs all jobs itself, in order. POOL_LONG always uses the threads. A job sees the
 * caller's clock_stop_requested(). */
#define POOL_LONG UINT64_MAX
void pool_run(struct pool *, pool_job *job, void *context, uint64_t work);

#endif
