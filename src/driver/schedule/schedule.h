/* schedule.h - runs the main search of one task, the *leader*, and pauses it for *rounds*, in
 * which the activities (activity.h) get time slices. */
#ifndef CAIRN_DRIVER_SCHEDULE_SCHEDULE_H
#define CAIRN_DRIVER_SCHEDULE_SCHEDULE_H

#include "driver/job/job.h"

/* Serves the activities that come before the main searches. */
void schedule_open(struct job *);
/* Runs the task's main search as the leader; `seconds` as in struct job_request. */
void schedule_lead(struct job *, uint32_t task, double seconds);
/* Ends the activities after the last main search. */
void schedule_finish(struct job *);
/* Serves those that need the verdict. */
void schedule_close(struct job *);

#endif
