/* follow.h - the ranks other than 0: they take part in its parallel searches, and keep nothing.
 */
#ifndef CAIRN_DRIVER_FOLLOW_H
#define CAIRN_DRIVER_FOLLOW_H

#include "driver/job.h"

#define FOLLOW_DELAY 0.2 /* seconds between the deadline of rank 0 and that of the others */

/* Obeys rank 0 until it is dismissed. `own` is NULL if the job could not be opened; the job's
 * blank outcome then says why. */
void follow_run(struct job *, const struct cluster_identity *own);

#endif
