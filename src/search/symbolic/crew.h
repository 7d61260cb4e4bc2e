/* crew.h - the threads that run the steps of a race (race.h).
 *
 * The best-ranked racers (ranking.h) get the cores. A step stays on the thread on which it
 * began, and can be *parked* at any poll: its thread then waits until it gets a core again. A
 * thread is started only when a step finds none idle, so a race on one core has one thread. An
 * inline race has none, and cannot park.
 *
 * The crew is under the race's lock, which the callers of all but crew_open() hold.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_CREW_H
#define CAIRN_SEARCH_SYMBOLIC_CREW_H

#include "search/symbolic/state.h"

struct crew_worker {
  struct crew *crew;
  struct racer *racer; /* whose step it has; NULL if it is idle */
  pthread_t thread;
  pthread_cond_t has_core;
  uint64_t time; /* of the racer, at the end of its last step */
  double cpu;    /* its thread's seconds that the racers have been charged */
};

struct crew {
  /* Set before crew_open(). */
  struct race *race;
  size_t stack_bytes; /* of each thread */
  /* Called at each poll and after each step. False holds the race. */
  bool (*goes_on)(void *context);
  void *context;
  /* Set by crew_open() and later calls. */
  pthread_cond_t has_paused; /* see crew_is_paused() */
  bool is_held;              /* steps park, and only racers that leave get cores */
  bool is_disbanded;
  uint32_t n_running; /* steps */
  uint32_t n_workers, max_workers;
  uint32_t n_stacks; /* that the budget has been charged */
  struct crew_worker worker[RACERS];
};

/* The race is held at first. False, with nothing to close, if memory ran out. */
bool crew_open(struct crew *);
/* Holds a race that has ended, waits for its racers to leave, and ends the threads. It may be
 * called again. */
void crew_close(struct crew *);

/* Lets the held race go on. False if the system refuses the first thread. */
bool crew_resume(struct crew *);
/* Call after the race's cores have changed. */
void crew_reassign(struct crew *);
/* For an inline race: runs its steps until it is held. */
void crew_work_inline(struct crew *);

/* If so, no thread touches the race until crew_resume() or crew_close(). */
static inline bool crew_is_paused(const struct crew *c) {
  return c->is_held && c->n_running == 0;
}

#endif
