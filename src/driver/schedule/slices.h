/* slices.h - runs a slice of an activity: on another core if one can be had, and otherwise
 * while the leader waits.
 *
 * The job takes the result of a slice on another core when the leader's work has reached an
 * amount that was fixed at its start, and waits for it if need be. So it is counts, and not the
 * speed of the threads, that decide which search answers first.
 */
#ifndef CAIRN_DRIVER_SCHEDULE_SLICES_H
#define CAIRN_DRIVER_SCHEDULE_SLICES_H

#include "driver/schedule/activity.h"

/* Where the leader stands. */
struct leader_position {
  uint64_t work;
  uint64_t latest; /* the work at which a slice that starts now is due at the latest */
  double rate;     /* the cost of a unit of work, along the leader's critical path */
  double overtime; /* the time by which a slice must end, for the waiting tasks; 0: none */
};

/* Runs or queues the slice, and charges the row's account. `at` is NULL if no task leads.
 * False if the activity had nothing to run. */
bool slices_run(const struct activity_row *, const struct activity_slice *,
                const struct leader_position *at);

/* The leader's work at which the next slice is due; UINT64_MAX if there is none. */
uint64_t slices_next_due(const struct scheduler *);
/* Hands the results of those that are due at this work to the job. */
void slices_collect(struct scheduler *, uint64_t work);
/* Likewise for those that have found an error, whenever they are due. */
void slices_collect_errors(struct scheduler *);
/* Cancels those of a task, which may be TS_NONE for all. */
void slices_cancel(struct scheduler *, uint32_t task);
/* Likewise, but leaves those that have found an error to be collected. */
void slices_stop(struct scheduler *, uint32_t task);
/* True if the turns of each waiting task can have a spare core, and the memory for it. */
bool slices_serve_all_waiting(const struct scheduler *);

#endif
