/* state.h - what the files that run a check share. A check has one driver, or under weak memory
 * one for each pass (load/buffers.h). */
#ifndef CAIRN_DRIVER_STATE_H
#define CAIRN_DRIVER_STATE_H

#include "driver/cluster/cluster.h"
#include "driver/driver.h"
#include "driver/job/state.h"
#include "driver/load/buffers.h"
#include "driver/nets/job_nets.h"
#include "driver/schedule/scheduler.h"
#include "driver/summary.h"

#include "report/trail/why.h"

#include "base/capture.h"

struct driver {
  struct loaded loaded;
  struct checkpoint checkpoint;
  struct plan plan;
  struct job job;
  struct job_sets sets;
  struct job_nets nets;
  struct scheduler scheduler;
  struct outcome_vacuity vacuity;
  /* picks the search to report (`shown`), and has an answer per property */
  struct summary summary;
  struct outcome *outcome; /* the job's blank outcome, or that of the reported search */
  /* the trail's file name, and the commands that replay or resume */
  struct rerun rerun;
  struct why why;
  struct outcome_cpu cpu;
  struct driver_result result;
  jmp_buf out_of_memory; /* the outermost handler for an arena that runs out of memory */
  struct progress_client client; /* the request's, while note_missing_plan() stands in */
  enum option displaces_plan;    /* an option that has turned the plan off, until it is noted */
  bool has_run;
  bool is_tolerant; /* an earlier pass was; see struct language_options */
  const struct language_options *repeated; /* those of a check that this one repeats, or NULL */
  const char *no_ranks;
  struct cluster_identity identity;
  /* Under weak memory: */
  struct buffers_options *pass_options; /* NULL without weak memory */
  struct capture discarded; /* the messages of a later pass, which repeat the first pass's */
  struct buffers_pass next_pass; /* the pass that rank 0 has asked for */
  struct driver *resumed;        /* an earlier pass, whose arena holds the options; or NULL */
  char *plain_sentence;          /* the result without weak memory; from malloc() */
};

static inline bool driver_is_follower(const struct driver *d) {
  return d->plan.ranks != NULL && d->plan.ranks->me > 0;
}

/* driver.c */

/* `began` is the start of the whole check. NULL if memory ran out. */
struct driver *driver_open(const struct driver_request *, double began);
/* Loads, searches and judges. Returns its argument, which may be NULL. */
struct driver *driver_drive(struct driver *);
void driver_print_messages(struct driver *);
/* Lets `change` withdraw results of a driver that has searched, and sums them up again. */
void driver_revise(struct driver *, void (*change)(struct driver *, const struct driver *),
                   const struct driver *other);

/* runner.c */

/* Searches until all tasks are done, or the time limit or an interrupt ends the job. False if
 * the request was refused. */
bool runner_run(struct scheduler *);

/* job_file.c */

/* The `put_job` callback of struct checkpoint. The leader is saved after this section. */
void job_file_put(void *job_sets, struct sink *);
/* Restores the job from the resumed checkpoint, and returns the task and stage of the saved
 * search; the task is TS_NONE if there is none. False after a refusal, or if memory ran out. */
bool job_file_take(struct job *, struct job_sets *, uint32_t *task, enum plan_stage *stage);
/* True if checkpoints are written, but without the last task. */
bool job_file_omits_last(const struct job *);

/* follow.c */

#define FOLLOW_DELAY 0.2 /* seconds between the deadline of rank 0 and that of the others */

/* Executes the commands of rank 0 until CLUSTER_DISMISS, or until CLUSTER_PASS, whose pass it
 * returns. `own` is NULL if the job could not be opened; its blank outcome then holds the
 * reason. */
struct buffers_pass follow_run(struct job *, const struct cluster_identity *own);

/* readings.c */

/* True if some search has found no error, at least within the bound on the buffers. */
bool readings_have_work(const struct driver *);
/* True if some search has found an error or reached a goal. */
bool readings_has_run(const struct driver *);
/* Makes each error of a reading that tests guesses an inconclusive result that names one. */
void readings_blame_guesses(struct driver *);
/* Returns the one of the two to report, with only the proofs that both have. `tested` is of the
 * later reading, or NULL if memory ran out. */
struct driver *readings_combine(struct driver *earlier, struct driver *tested);

#endif
