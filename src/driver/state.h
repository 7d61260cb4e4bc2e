/* state.h - what the files that run a check share. A check has one driver, or under weak memory
 * one for each pass (load/buffers.h). */
#ifndef CAIRN_DRIVER_STATE_H
#define CAIRN_DRIVER_STATE_H

#include "driver/cluster/cluster.h"
#include "driver/driver.h"
#include "driver/examine/examine.h"
#include "driver/job/state.h"
#include "driver/load/buffers.h"
#include "driver/nets/job_nets.h"
#include "driver/schedule/scheduler.h"
#include "driver/summary.h"

#include "report/trail/why.h"

#include "base/guard.h"

/* What sets a run apart that passes.c has started. All zero for a client's own. */
struct driver_pass {
  struct buffers_options *options; /* those of the request, which the driver closes; or NULL */
  unsigned chosen;                 /* enum buffers_chosen */
  const struct driver *earlier;    /* NULL in the first pass; valid only during driver_run() */
  bool repeats_earlier;            /* it checks the same again, without weak memory */
  bool ends_at_overflow;           /* as in struct job_stop */
  double deadline;                 /* if not 0, it applies beside that of --time */
};

struct driver {
  struct loaded loaded;
  struct checkpoint checkpoint;
  struct plan plan;
  struct job job;
  struct job_sets sets;
  struct job_nets nets;
  struct scheduler scheduler;
  struct outcome_vacuity vacuity;
  struct value_sets values;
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
  const char *displaces_plan;    /* an option that has turned the plan off, until it is noted */
  bool is_accepted;              /* the options are valid, so reports are written */
  bool has_refused_output;       /* a message has said that some file cannot be written */
  const char *no_ranks;
  struct cluster_identity identity;
  struct driver_pass pass;
  struct buffers_pass next_pass; /* the pass that rank 0 has asked for */
  struct driver *resumed;        /* an earlier pass, whose arena holds the options; or NULL */
  char *plain_sentence;          /* the result without weak memory; from malloc() */
};

static inline bool driver_is_follower(const struct driver *d) {
  return d->plan.ranks != NULL && d->plan.ranks->me > 0;
}

/* The six stages. Those that return false end the run, and the outcome has their reason. */

bool driver_load(struct driver *);    /* loading.c */
bool driver_plan(struct driver *);    /* planning.c */
bool driver_search(struct driver *);  /* searching.c */
void driver_judge(struct driver *);   /* judging.c */
void driver_examine(struct driver *); /* examining.c */
void driver_report(struct driver *);  /* reporting.c */

/* state.c */

/* NULL if memory ran out. */
struct driver *driver_open(const struct driver_request *);
/* Gives the loader's options to the plan and to a new outcome, whose verdict is "rejected". */
void driver_take_options(struct driver *);
/* Lets the time limit or an interrupt stop a long call of the model's own code, even outside a
 * search. Returns what is to be restored with guard_stop_by(). */
struct guard_stop driver_guard_time(struct driver *);
/* Runs the step. In a later pass its messages are discarded, since they repeat the first's. */
bool driver_run_muted(struct driver *, bool (*step)(struct driver *));
/* Makes the loader's failure the outcome. Returns false. */
bool driver_fail_as_loader(struct driver *);
/* After a jump to `out_of_memory`: drops the results. */
void driver_abandon(struct driver *);
/* Must follow each use of `out_of_memory`, before its function returns. */
void driver_end(struct driver *);

/* judging.c */

/* Makes the outcome from the results of the tasks. Returns the attempt to report, or NULL. */
struct attempt *driver_summarise(struct driver *);
/* Gives the outcome the time, memory and totals so far. */
void driver_record_costs(struct driver *);
void driver_print_messages(struct driver *);
/* Lets `change` withdraw results of a driver that has searched, and sums them up again. */
void driver_revise(struct driver *, void (*change)(struct driver *, const struct driver *),
                   const struct driver *other);

/* passes.c */

typedef struct driver *driver_runner(const struct driver_request *);

/* True for a client's request that may take several runs. */
bool passes_are_needed(const struct driver_request *);
/* Makes them with `run`, and returns the driver to report. */
struct driver *passes_run(const struct driver_request *, driver_runner *run);

/* job_file.c */

/* The `put_job` callback of struct checkpoint. The leader is saved after this section. */
void job_file_put(void *job_sets, struct sink *);
/* Restores the job from the resumed checkpoint, and returns the task and stage of the saved
 * search; the task is TS_NONE if there is none. False after a refusal, or if memory ran out. */
bool job_file_take(struct job *, struct job_sets *, uint32_t *task, enum plan_stage *stage);
/* True if checkpoints are written, but without the last task. */
bool job_file_omits_last(const struct job *);

/* follow.c */

/* Loads and plans, and then executes the commands of rank 0 until CLUSTER_DISMISS or
 * CLUSTER_PASS. */
void follow_run(struct driver *);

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
