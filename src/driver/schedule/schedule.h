/* schedule.h - runs the main search of one task, the *leader*, and in its pauses gives cores
 * and time to the activities (activity.h). src/driver/README.md has the timeline. */
#ifndef CAIRN_DRIVER_SCHEDULE_SCHEDULE_H
#define CAIRN_DRIVER_SCHEDULE_SCHEDULE_H

#include "driver/schedule/scheduler.h"

/* Runs the activities that come before the main searches. A small model is decided here, by the
 * first search of each task. */
void schedule_search_first(struct scheduler *);
/* Runs the task's main search as the leader; `seconds` as in struct job_request. No slice
 * outlasts it. */
void schedule_lead(struct scheduler *, uint32_t task, double seconds);
/* Ends the activities after the last main search, and shortens the counterexamples that wait.
 */
void schedule_finish(struct scheduler *);
/* Runs the activities that need the verdict. */
void schedule_test_vacuity(struct scheduler *);

#endif
