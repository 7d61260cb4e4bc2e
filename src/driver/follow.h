/* follow.h - the ranks other than 0, which take part in parallel searches and make the runs of
 * a swarm, but keep no results. */
#ifndef CAIRN_DRIVER_FOLLOW_H
#define CAIRN_DRIVER_FOLLOW_H

#include "driver/job/job.h"

#define FOLLOW_DELAY 0.2 /* seconds between the deadline of rank 0 and that of the others */

/* Executes the commands of rank 0 until CLUSTER_DISMISS, or until CLUSTER_PASS, whose pass it
 * returns. `own` is NULL if the job could not be opened; its blank outcome then holds the
 * reason. */
struct buffers_pass follow_run(struct job *, const struct cluster_identity *own);

#endif
