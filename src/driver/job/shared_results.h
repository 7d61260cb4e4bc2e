/* shared_results.h - answers the riders of a shared search (sharing.h). */
#ifndef CAIRN_DRIVER_JOB_SHARED_RESULTS_H
#define CAIRN_DRIVER_JOB_SHARED_RESULTS_H

#include "driver/job/job.h"

/* Gives the remaining riders a copy of the result of their carrier's finished attempt, unless
 * that is an error. The attempt must still be the active one. */
void shared_results_copy(struct job *, const struct attempt *, bool is_decisive);
/* Turns the witnesses of refuted riders into counterexamples. No nested search may be running.
 */
void shared_results_confirm(struct job *);

#endif
