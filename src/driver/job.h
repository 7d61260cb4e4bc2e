/* job.h - the tasks of one command, and the searches that have been made for each.
 *
 * A task may take several searches: a short first one, turns and probes during the pauses of
 * another search, and its main search. The first that is decisive completes the task.
 */
#ifndef CAIRN_DRIVER_JOB_H
#define CAIRN_DRIVER_JOB_H

#include "driver/attempt.h"
#include "driver/checkpoint.h"
#include "driver/stages.h"

#include "report/progress.h"

/* What a task has been given so far, in units of work. Checkpoints hold it (job_file.c). */
struct job_effort {
  uint64_t first;          /* of its first search, if that was cut short; else 0 */
  uint64_t turn;           /* the allowance of its last turn */
  uint64_t probes, probed; /* their number, and their work */
  uint64_t has_cycle;      /* 1: a search that ignored fairness has found a cycle */
  uint64_t pause;          /* when its main search pauses next */
};

struct job_task {
  struct attempt *attempt; /* the decisive one, else the one that got furthest, or NULL */
  bool is_done, is_announced;
  uint32_t rank; /* of a task that is done: how many were done before it */
  struct job_effort effort;
  struct stages_reductions reductions; /* of its later stages */
  bool will_cover;                     /* its main search meets every safety error */
  uint32_t partitions;                 /* of its main search; 0: that is sequential */
  const char *failure;                 /* why a search could not begin, or NULL */
};

struct job {
  /* Filled in by the caller. */
  struct plan *plan;
  struct checkpoint *checkpoint;
  const struct rerun *rerun;
  struct progress_host host;
  bool writes_trail;
  double began, deadline; /* deadline 0: there is none */
  struct outcome blank; /* that of the job until there is a search, and the model for theirs */
  /* From job_open() on. */
  struct variants variants;
  struct job_task *task;
  uint32_t n_done;
  uint32_t places;                /* process slots of searches from now on */
  bool is_unmerged, is_unreduced; /* merging is ruled out; the reduced model did not compile */
  struct outcome_totals totals;   /* of the searches that have ended */
  struct attempt *outer, *inner;  /* running, and running in a pause of that one; or NULL */
  struct attempt *violation;      /* the first that was found, or NULL */
  enum search_limit ending;       /* the time limit or an interrupt has ended the job */
  struct progress progress;
  struct search_figures shown; /* the last figures of the outer search that the host got */
  bool host_stops;
};

struct job_request {
  uint32_t task;
  enum plan_stage stage;
  bool is_tentative; /* only a complete search or an error completes the task */
  double seconds;    /* its share of the time; 0: all that is left */
  struct search_pause_options pause;
  uint32_t partitions; /* for job_begin(); job_search() chooses them */
};

void job_open(struct job *);
void job_close(struct job *);

/* SEARCH_INTERRUPTED, SEARCH_TIME past the deadline, or SEARCH_NO_LIMIT. A signal handler may
 * call it. */
enum search_limit job_stop(const struct job *);

/* True if a search for the task is still needed. */
bool job_is_open(const struct job *, uint32_t task);
uint32_t job_count_open(const struct job *);
/* True if the task's later stages have reductions that its first one lacks. */
bool job_reduces(const struct job *, uint32_t task);

/* Makes one search. Returns its work. If the request has to be refused, job_is_refused() is
 * true afterwards. */
uint64_t job_search(struct job *, const struct job_request *);
static inline bool job_is_refused(const struct job *job) {
  return job->blank.reason != NULL;
}
/* Prints the error and makes the outcome "rejected". Returns false. */
bool job_refuse(struct job *, const char *why);

/* For restoring a checkpoint: an attempt that is ready for a result, or NULL after a failure;
 * and the completion of its task. */
struct attempt *job_begin(struct job *, const struct job_request *, const struct variant_key *);
void job_keep(struct job *, struct attempt *, bool is_decisive);

/* Closes the search of a pause that an arena without memory has left behind, if any. */
void job_drop_inner(struct job *);

/* Reports the violations found so far, if there is more to wait for. */
void job_announce(struct job *);

#endif
