/* runner.h - the order in which the tasks of a job are searched. */
#ifndef CAIRN_DRIVER_RUNNER_H
#define CAIRN_DRIVER_RUNNER_H

#include "driver/schedule/scheduler.h"

/* Searches until all tasks are done, or the time limit or an interrupt ends the job. False if
 * the request was refused. */
bool runner_run(struct scheduler *);

#endif
