/* thread_pool.h - the threads that run the steps of a race (race.h).
 *
 * The best-ranked racers (ranking.h) get the cores. A step stays on the thread on which it
 * began, and can be *parked* at any poll: its thread then waits until it gets a core again. A
 * thread is started only when a step finds none idle, so a race on one core has one thread. An
 * inline race has none, and cannot park.
 *
 * The pool is under the race's lock, which the callers of all but thread_pool_open() hold.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_THREAD_POOL_H
#define CAIRN_SEARCH_SYMBOLIC_THREAD_POOL_H

#include "search/symbolic/state.h"

struct pool_worker {
  struct thread_pool *pool;
  struct racer *racer; /* the racer whose step it runs; NULL if it is idle */
  pthread_t thread;
  pthread_cond_t has_core;
  uint64_t time; /* the racer's `time` at the end of this worker's last step */
  double cpu;    /* its thread's seconds that the racers have been charged */
};

struct thread_pool {
  /* Set before thread_pool_open(). */
  struct race *race;
  size_t stack_bytes; /* for each thread */
  /* Called at each poll and after each step. False holds the race. */
  bool (*goes_on)(void *context);
  void *context;
  /* Set by thread_pool_open() and later calls. */
  pthread_cond_t has_paused; /* see thread_pool_is_paused() */
  bool is_held;              /* steps park, and only racers that leave get cores */
  bool is_closed;
  uint32_t n_running; /* steps */
  uint32_t n_workers, max_workers;
  uint32_t n_stacks; /* stacks that the budget has been charged for */
  struct pool_worker worker[RACERS];
};

/* The race is held at first. False, with nothing to close, if memory ran out. */
[[nodiscard]] bool thread_pool_open(struct thread_pool *);
/* Holds a race that has ended, waits for its racers to leave, and ends the threads. It may be
 * called again. */
void thread_pool_close(struct thread_pool *);

/* Holds a race that is not inline, and waits until it has paused. */
void thread_pool_hold(struct thread_pool *);
/* Lets the held race go on. False if the system refuses the first thread. */
bool thread_pool_resume(struct thread_pool *);
/* Call after the race's cores have changed. */
void thread_pool_reassign(struct thread_pool *);
/* For an inline race: runs its steps until it is held. */
void thread_pool_work_inline(struct thread_pool *);

/* If so, no thread touches the race until thread_pool_resume() or thread_pool_close(). */
static inline bool thread_pool_is_paused(const struct thread_pool *c) {
  return c->is_held && c->n_running == 0;
}

#endif
