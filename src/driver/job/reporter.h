/* reporter.h - tells the user and the client how a job is getting on. */
#ifndef CAIRN_DRIVER_JOB_REPORTER_H
#define CAIRN_DRIVER_JOB_REPORTER_H

#include "driver/job/costs.h"
#include "driver/job/tasks.h"

#include "report/result/progress.h"

struct symbolic;

struct reporter {
  /* Set by the caller. */
  struct job_tasks *tasks;
  struct job_stop *stop;
  const struct job_costs *costs;
  struct progress_client client;
  struct progress line;
  /* What it shows. The searches and the scheduler keep these up to date. */
  struct symbolic *engine; /* the symbolic engine that is at work, or NULL */
  struct progress_cores busy;
  /* Private. */
  double next_update;
};

/* The stream for plain lines of progress, or NULL. They go with the messages, if those are text
 * on standard error and the client has no other way to show progress. */
FILE *reporter_log_for(const struct options *, const struct progress_client *);
/* Renews the progress line. */
void reporter_show(struct reporter *);
/* Does that, and gives the client the latest statistics. The client may stop the job. */
void reporter_update_now(struct reporter *);
/* Likewise, about ten times a second at most. */
void reporter_update(struct reporter *);
/* Prints the new violations, unless all tasks are done. */
void reporter_announce(struct reporter *);

#endif
