/* activity.h - the interface between the scheduler and what it gives cores to.
 *
 * An activity works on a task beside the main searches, in slices whose size is a cost
 * (search_cost()). To add one, export a `struct activity`, declare it below, and give it a row
 * in activities.c, an account in job/accounts.def, and its file a place in driver/meson.build.
 * choose_long() in probes.c is an example, and CAIRN_WINNER=account gives it all the time.
 *
 * The job's thread calls all functions of an activity, so they may use all that the
 * scheduler points to.
 */
#ifndef CAIRN_DRIVER_SCHEDULE_ACTIVITY_H
#define CAIRN_DRIVER_SCHEDULE_ACTIVITY_H

#include "driver/schedule/bounded.h"

enum activity_phase {
  ACTIVITY_BEFORE = 1,   /* once, before the main searches */
  ACTIVITY_ROUND = 2,    /* whenever the leader's work has doubled */
  ACTIVITY_SPARE = 4,    /* between the rounds, whenever a core has nothing else to do */
  ACTIVITY_OVERTIME = 8, /* once for each leader, when it has used its share of --time */
  ACTIVITY_AFTER = 16    /* once, when the verdict is known */
};

struct activity_slice {
  struct scheduler *sched;
  struct job_tasks *tasks;
  uint32_t task;
  enum activity_phase phase;
  int argument;     /* as in its struct activity_row */
  uint64_t cost;    /* the most that it may spend */
  uint32_t at_once; /* in overtime: the slices that run side by side */
  struct attempt *const
      *slot; /* for a search that it suspends; the job may empty it at any time */
};

/* In place of a cost that was spent: the task gets no more slices from this row. It is
 * the value at which tasks_book() stays. */
#define ACTIVITY_ENDED UINT64_MAX

/* A row with phases needs `shares`. ACTIVITY_BEFORE and ACTIVITY_AFTER have no leader, so
 * they cannot use waiting.h, and call `run`. The other phases call `choose` if there is one,
 * and otherwise `run`. All others may be NULL. */
struct activity {
  /* How many of the open tasks the slice would serve, by which its credit is multiplied; 0 if
   * it is not to run. Its cost is not set yet. */
  uint32_t (*shares)(const struct activity_slice *);

  /* For a slice that is an explicit search, while a task leads. Fills in the request's stage
   * and slot and the bounds, or returns false. The scheduler runs the search, on another core
   * if it can, and hands the result to the job. */
  bool (*choose)(const struct activity_slice *, struct bounded *);
  /* Called after that search, and returns as run() does. NULL: the cost of the search. */
  uint64_t (*account)(const struct activity_slice *, const struct bounded *);

  /* For any other slice. The leader waits meanwhile. It hands a result to job_keep(), and
   * returns the cost that it has spent, or ACTIVITY_ENDED. The rest is offered again. */
  uint64_t (*run)(const struct activity_slice *);
  /* If run() only starts a process: called when the task's other rows have been served. */
  void (*join)(const struct activity_slice *);

  /* The rest is for an activity that works for all tasks between its slices. */
  uint32_t (*wants_cores)(const struct scheduler *);     /* 0 while it is not at work */
  void (*use_cores)(struct scheduler *, uint32_t cores); /* it has them until the next call */
  void (*update)(struct scheduler *); /* after each leading search, and in each of its pauses */
  void (*finish)(struct scheduler *); /* after the last leader */
};

/* A head start is an advance: a row may spend `pace` times what it has earned from leaders, and
 * then waits until its weight allows more. It is at most `cost`, and at most the cost of `work`
 * units of the leader's work for each state of a first search. That keeps it short for
 * expensive and for cheap events. */
struct activity_head {
  double pace, cost, work;
};

/* A row earns the cost of the task's first search, and its shares of that of the leaders. In
 * the rounds, it may spend `weight` times as much. */
struct activity_row {
  enum job_account account; /* no two rows have the same */
  const struct activity *activity;
  int argument;
  unsigned phases; /* enum activity_phase */
  double weight;
  struct activity_head head;
};

/* In the order in which they are served. The last row has no activity. */
extern const struct activity_row activities[];

extern const struct activity activity_plain, activity_probe, activity_clock_probe,
    activity_short_probes, activity_spare_probes, activity_turn, activity_symbolic,
    activity_answers, activity_solver, activity_walks;

/* Runs a task's first search as the leader, in one piece. */
void plain_search_first(struct scheduler *, uint32_t task);
/* Starts the symbolic engine, if it has a core and each open task has had a first search. */
void sets_start_beside(struct scheduler *);
/* True if the task's probe cannot be nested, and runs between its first and its main search. */
bool probes_come_first(const struct plan *, uint32_t task);

/* The account() of a search that would get no further if it began again. */
static inline uint64_t activity_until_ended(const struct activity_slice *,
                                            const struct bounded *search) {
  return search->run.spent.has_ended ? ACTIVITY_ENDED : search->run.spent.cost;
}

/* The shares of an activity that serves all open tasks; at least 1. */
static inline uint32_t activity_all_shares(const struct job_tasks *tasks) {
  const uint32_t open = tasks_count_open(tasks);
  return open > 0 ? open : 1;
}

#endif
