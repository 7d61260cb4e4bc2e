/* schedule.h - runs the main search of one task, the *leader*, and in its pauses gives cores
 * and time to the activities (activity.h). src/driver/README.md has the timeline. */
#ifndef CAIRN_DRIVER_SCHEDULE_SCHEDULE_H
#define CAIRN_DRIVER_SCHEDULE_SCHEDULE_H

#include "driver/schedule/scheduler.h"

/* Serves the activities that come before the main searches. */
void schedule_open(struct scheduler *);
/* Runs the task's main search as the leader; `seconds` as in struct job_request. No slice
 * outlasts it. */
void schedule_lead(struct scheduler *, uint32_t task, double seconds);
/* Ends the activities after the last main search. */
void schedule_finish(struct scheduler *);
/* Serves those that need the verdict. */
void schedule_close(struct scheduler *);

#endif
