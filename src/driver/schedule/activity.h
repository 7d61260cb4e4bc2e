/* activity.h - the interface between the scheduler and what it gives time to.
 *
 * An activity works on a task beside the main searches, in slices whose size is a cost
 * (search_cost()). To add one, export a `struct activity`, declare it below, and give it a row
 * in activities.c and an account in job/accounts.def. It hands a result to job_keep(), or lets
 * job_search() do so.
 */
#ifndef CAIRN_DRIVER_SCHEDULE_ACTIVITY_H
#define CAIRN_DRIVER_SCHEDULE_ACTIVITY_H

#include "driver/job/job.h"

enum activity_phase {
  ACTIVITY_OPENING = 1,  /* once, before the main searches */
  ACTIVITY_ROUND = 2,    /* in a pause of the leader, whenever its work has doubled */
  ACTIVITY_OVERTIME = 4, /* once for each leader, when it has used its share of --time */
  ACTIVITY_CLOSING = 8   /* once, when the verdict is known */
};

struct activity_slice {
  struct job *job;
  uint32_t task;
  enum activity_phase phase;
  int argument;          /* of its row */
  uint64_t cost;         /* that it may spend */
  struct attempt **slot; /* for a search that it suspends; the job may empty it at any time */
};

#define ACTIVITY_ENDED UINT64_MAX

/* `shares` and `run` are needed if its row has phases; the others may be NULL. A slice of a
 * search is usually run by bounded_nest(). */
struct activity {
  /* How many of the open tasks the slice would serve; 0 if it is not to run. Its cost is not
   * set yet. */
  uint32_t (*shares)(const struct activity_slice *);
  /* Returns the cost that it has spent, or ACTIVITY_ENDED. The rest is offered again. */
  uint64_t (*run)(const struct activity_slice *);
  /* For an activity with a core of its own, which run() only starts: called when the task's
   * other activities have had their slices. */
  void (*join)(const struct activity_slice *);
  void (*update)(struct job *); /* after each leading search, and in each of its pauses */
  void (*finish)(struct job *); /* after the last of them */
  /* True while it works for all tasks between its slices, and so needs update(). */
  bool (*is_under_way)(const struct job *);
  /* True if some wait for update(). That ends the round; the other slices are offered again. */
  bool (*has_answers)(const struct job *);
};

/* A row earns the cost of the task's first search, and its shares of that of the leaders. It
 * may spend `weight` times as much. A head start is more than that: `pace` times what it has
 * earned from leaders, up to `head`. */
struct activity_row {
  enum job_account account; /* no two rows have the same */
  const struct activity *activity;
  int argument;
  unsigned phases; /* enum activity_phase */
  double weight, pace, head;
  bool has_long_head; /* it may take several times as long as a first search */
};

/* In the order in which they are served. The last row has no activity. */
extern const struct activity_row activities[];

extern const struct activity activity_plain, activity_probe, activity_clock_probe,
    activity_short_probes, activity_turn, activity_vacuity;
extern const struct activity activity_symbolic, activity_answers, activity_solver,
    activity_walks;

/* True if the task's probe cannot be nested, and runs between its first and its main search. */
bool probes_come_first(const struct job *, uint32_t task);

/* The shares of an activity that serves all open tasks; at least 1. */
static inline uint32_t activity_all_shares(const struct job *job) {
  const uint32_t open = job_count_open(job);
  return open > 0 ? open : 1;
}

#endif
