/* state.h - the inside of a job, for the files of this folder and for those that set a job up
 * or read its results. All others get the parts that they need. */
#ifndef CAIRN_DRIVER_JOB_STATE_H
#define CAIRN_DRIVER_JOB_STATE_H

#include "driver/checkpoint/checkpoint.h"
#include "driver/job/job.h"
#include "driver/job/reporter.h"

#include "transport/pool.h"
#include "ts/check/checker.h"

struct job {
  /* Set by job_init(). */
  struct plan *plan;
  struct checkpoint *checkpoint;
  /* Set by the caller. */
  const struct rerun *rerun;
  bool writes_trail;
  struct pool_control *threads; /* controls the threads of a parallel leader; or NULL */
  struct outcome blank; /* the outcome without a search, and the template for all others */
  /* Its parts. */
  struct job_stop stop;
  struct job_settings settings;
  struct job_tasks tasks;
  struct job_costs costs;
  struct reporter reporter;
  struct variants variants;
  /* Of job_audit.c. */
  struct audit_summary audit;
  uint32_t n_failures;
  uint8_t *executed; /* by statement: some search has executed it */
};

/* job_open.c */

/* Connects the parts of a job that is all zero. It must not move afterwards. */
void job_init(struct job *, struct plan *, struct checkpoint *);
/* Call it once the model is compiled and the plan is chosen. */
void job_open(struct job *);
void job_close(struct job *);

/* Records that a search could not begin, unless the request is optional, and returns NULL.
 * Status 3 leaves the task undecided, unless its main search is still to come; any other
 * refuses the job. A failure during a pause is ignored. */
struct attempt *job_fail(struct job *, const struct job_request *, int status, const char *why);

/* job_begin.c */

/* Opens an attempt with the variant and the result of another, but without its trail. */
struct attempt *job_begin_copy(struct job *, struct job_request, const struct attempt *);
/* An option of the request's search (search/options.h). */
uint64_t job_patience(const struct job *, const struct job_request *);
/* Lets the attempt's search write and resume checkpoints, if it is one that is saved. Returns
 * why it cannot be resumed, or NULL. */
const char *job_begin_checkpoints(struct job *, struct attempt *);

/* job_audit.c */

/* True if the attempt is to keep samples for an audit. */
bool job_audits(const struct job *, const struct attempt *);
/* Reports that a fact of the attempt has failed, and rules out the reductions that rely on it.
 * The tasks that they have proved are reopened, or after job_finish() made inconclusive. */
void job_distrust(struct job *, const struct attempt *, enum check_fact, const char *complaint);

/* job_keep.c */

/* Judges an attempt that replaces `kept`, the answer to its task, and publishes its shorter
 * counterexample. It takes ownership of the attempt, which must be the active one. */
void job_keep_shorter(struct job *, struct attempt *, const struct attempt *kept);
/* After the searches of the tasks: an open one whose search has found an error, but has not
 * counted all, is violated, and the trails to the goals of --reachable are written. */
void job_finish(struct job *);

/* job_shorten.c */

/* Under the automatic plan, searches breadth-first for a trail to replace a long one. Call it
 * before judging, which takes time for each event. It also copies the error if some of
 * the shortening is postponed. */
void job_shorten_found(struct job *, struct attempt *);
/* Tries to shorten the trail of a judged attempt, under the automatic plan. It leaves time for
 * the output, in proportion to the time that the trail took to replay. */
void job_shorten(struct job *, struct attempt *, double replay_seconds);
/* True if the attempt has a trail, and no shorter one leads to its error. */
bool job_has_shortest(const struct attempt *);

#endif
