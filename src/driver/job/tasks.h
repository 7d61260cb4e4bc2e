/* tasks.h - the tasks of a job, and the attempts that they own.
 *
 * An attempt has one owner: the stack of those that are being worked on, or one member of its
 * task. job.h creates attempts and hands them to their tasks. Only tasks.c changes a task and
 * the attempt that it keeps; all other files see them as const, until the report is made.
 */
#ifndef CAIRN_DRIVER_JOB_TASKS_H
#define CAIRN_DRIVER_JOB_TASKS_H

#include "driver/config/scale.h"
#include "driver/job/settings.h"
#include "driver/job/stop.h"
#include "driver/plan/stages.h"

enum job_account {
#define ACCOUNT(constant, name) JOB_##constant,
#include "driver/job/accounts.def"
#undef ACCOUNT
  JOB_ACCOUNTS,
  /* Only for CPU time: the main searches; and compiling, audits, replays and all the rest. */
  JOB_LEADERS = JOB_ACCOUNTS,
  JOB_OTHER
};

/* What a task's searches have cost, and what they have shown about how to search it.
 * All members have one type, for TASKS_SET() and for checkpoints (job_file.c). */
struct job_effort {
  uint64_t first;        /* the work of its first search, if that was cut short; else 0 */
  uint64_t first_cost;   /* the cost of its first search */
  uint64_t first_states; /* the states of its first search, if fewer than the limit; else 0 */
  uint64_t probes;       /* the slices that its probes have had */
  uint64_t short_probes; /* the short probes that have begun */
  uint64_t next_round;   /* the work of its main search at which the next round is held */
  uint64_t credited;     /* the cost of its main search at the last round */
  uint64_t earned[JOB_ACCOUNTS], spent[JOB_ACCOUNTS]; /* costs, by account */
  uint64_t patience;     /* as in struct search_parallel_options; 0: threads never give up */
  uint64_t slow_threads; /* the threads that it has given up as too slow; else 0 */
  uint64_t has_cycle;    /* 1: a search that admits more runs has found an error (restart.c) */
  uint64_t riders;       /* the riders of its latest leading search (riders.h) */
  uint64_t is_alone;     /* 1: it is no longer a rider or a carrier */
  uint64_t is_shared;    /* 1: it was answered as a rider */
  uint64_t is_unaudited; /* 1: it was answered under --no-audit */
  uint64_t is_unreduced; /* 1: its reduced variant has left too little memory for its search */
  uint64_t is_on_disk;   /* 1: its main search for cycles is the one that can use the disk */
  uint64_t paths;        /* in a checkpoint: the number of paths that follow its result */
  uint64_t needs_all_ranks;             /* 1: its main search has run out of memory on fewer */
  uint64_t outgrows_part[JOB_ACCOUNTS]; /* 1: these slices exceed a spare core's memory */
};

struct job_task {
  const struct attempt *attempt; /* the decisive one, else the one that got furthest, or NULL */
  bool is_done, is_announced;
  uint32_t rank; /* position in the order of completion, once it is done */
  struct job_effort effort;
  struct stages_reductions reductions; /* for its main search and its probes */
  uint32_t joint_task; /* 1 + the task whose joint claim has this copy; 0 if none has run */
  bool will_cover;     /* its main search finds every safety error */
  uint32_t partitions; /* 0: its main search is sequential */
  struct sharing_witness *witness; /* an unconfirmed path to an error, or NULL */
  const char *failure;             /* why a search could not begin, or NULL */
  bool has_large_claim; /* that is the size of its claim, which no other method changes */
  struct attempt *suspended[JOB_ACCOUNTS]; /* by account; or NULL */
};

struct job_tasks {
  /* Set by the caller. */
  const struct plan *plan;
  const struct job_stop *stop;
  const struct job_settings *settings;
  struct variants *variants;
  const struct budget *sets_budget; /* the symbolic engine's share, while it has a session */
  bool sets_refine; /* the symbolic engine has turned from the other tasks to refinement */
  /* Set by tasks_init() and later calls. */
  const struct job_task *at; /* one for each task of the plan */
  uint32_t n_done, n_witnesses;
  /* The top of the stack, which lets attempts be freed if an arena runs out of memory; and the
   * leading one among them. Either may be NULL. */
  struct attempt *active, *leader;
  const struct attempt *violation; /* the first that was found, or NULL */
  bool has_news;                   /* a violation may not have been announced */
  bool has_suspended;              /* some search has been suspended */
  struct cuts cuts;                /* those of the attempts that were kept or dropped */
  bool is_finished;                /* no further search will be made for a task */
};

static inline const struct job_task *tasks_of(const struct job_tasks *tasks,
                                              const struct attempt *a) {
  return &tasks->at[attempt_task(a)];
}

/* The states of a task's first search; 0 if there was none. */
static inline uint64_t tasks_first_states(const struct job_tasks *tasks,
                                          const struct job_effort *e) {
  return e->first_states > 0 || e->first == 0 ? e->first_states
                                              : tasks->plan->config->plan.first_states;
}

/* Chooses each task's partitions and, under the automatic plan, its reductions. */
void tasks_init(struct job_tasks *);
/* Drops all attempts. It may be called without tasks_init(). */
void tasks_free(struct job_tasks *);

/* True if a search for the task is still needed. */
bool tasks_is_open(const struct job_tasks *, uint32_t task);
/* True if it is open, the job goes on, and no search for it has failed to begin. */
bool tasks_is_pending(const struct job_tasks *, uint32_t task);
/* True if the task is a further copy in the joint claim of one that is pending. */
bool tasks_is_joined(const struct job_tasks *, uint32_t task);
/* True if a task other than this one and the implied one is open. */
bool tasks_is_another_open(const struct job_tasks *, uint32_t task);
uint32_t tasks_count_open(const struct job_tasks *);
/* The shares of the time that the task's main search gets for helping other open tasks. */
uint32_t tasks_helped_shares(const struct job_tasks *, uint32_t task);
/* True if the task's later stages have reductions that its first one lacks. */
bool tasks_reduces(const struct job_tasks *, uint32_t task);

/* Makes the attempt the active one. */
void tasks_activate(struct job_tasks *, struct attempt *);
/* Undoes that, if the attempt is the active one. The caller then owns it. */
void tasks_deactivate(struct job_tasks *, struct attempt *);
/* Closes and frees an attempt, which may be NULL. */
void tasks_drop(struct job_tasks *, struct attempt *);
/* Drops the attempts that became active after this one, or all for NULL. */
void tasks_unwind(struct job_tasks *, const struct attempt *);
/* Replaces the attempt of an open task, and completes the task if this one is decisive. */
void tasks_keep(struct job_tasks *, struct attempt *, bool is_decisive);
/* Replaces that of a done task by the active one, which has the same verdict. */
void tasks_replace(struct job_tasks *, struct attempt *);
/* Takes the attempt of an open task away. The caller then owns it. */
struct attempt *tasks_take(struct job_tasks *, uint32_t task);
/* Drops the attempt that has completed a task. */
void tasks_reopen(struct job_tasks *, uint32_t task);
/* Likewise, but keeps any attempt as one that was abandoned. The task need not be done. */
void tasks_abandon(struct job_tasks *, uint32_t task);
/* Returns a violation that it has not returned before, or NULL. */
const struct attempt *tasks_take_news(struct job_tasks *);
/* Moves the active attempt into an empty element of its task's `suspended`. */
void tasks_suspend(struct job_tasks *, struct attempt *, struct attempt *const *slot);
/* Empties such an element, and returns what it held. The caller then owns that. */
struct attempt *tasks_resume(struct job_tasks *, struct attempt *const *slot);
void tasks_set_partitions(struct job_tasks *, uint32_t task, uint32_t partitions);
void tasks_set_failure(struct job_tasks *, uint32_t task, const char *why);
void tasks_blame_claim(struct job_tasks *, uint32_t task); /* for the failure, if it has one */
/* The task takes ownership of the witness, and frees any earlier one. NULL is allowed. */
void tasks_set_witness(struct job_tasks *, uint32_t task, struct sharing_witness *);
/* Frees the suspended searches of a task. */
void tasks_discard(struct job_tasks *, uint32_t task);
/* Only those of this stage. */
void tasks_discard_stage(struct job_tasks *, uint32_t task, enum plan_stage);

/* Sets one member of the task's effort. */
#define TASKS_SET(tasks, task, member, value)                                                  \
  tasks_set_effort(tasks, task, &(tasks)->at[task].effort.member, value)
void tasks_set_effort(struct job_tasks *, uint32_t task, const uint64_t *member,
                      uint64_t value);
/* Replaces the effort by that of a checkpoint. */
void tasks_restore(struct job_tasks *, uint32_t task, const struct job_effort *);
/* Adds to an account. What is spent stays at UINT64_MAX once it has got there. */
void tasks_book(struct job_tasks *, uint32_t task, enum job_account, uint64_t earned,
                uint64_t spent);

/* Makes the result of the task's attempt inconclusive. */
void tasks_doubt(struct job_tasks *, uint32_t task, const char *why);
/* The done tasks whose counterexamples wait to be shortened. */
uint32_t tasks_count_postponed(const struct job_tasks *);
/* Notes that the counterexample of a done task is not to be shortened again. */
void tasks_end_postponement(struct job_tasks *, uint32_t task);
/* Removes the error from the result of a done task, for one that only answers a query. */
void tasks_forget_error(struct job_tasks *, uint32_t task);
/* Frees the product of a done task. Its outcome still names the claim. */
void tasks_close_product(struct job_tasks *, uint32_t task);
void tasks_finish(struct job_tasks *);
/* Judges the task's attempt if it was not decisive. One that was abandoned ends at `limit`. */
void tasks_settle(struct job_tasks *, uint32_t task, enum search_limit limit);
/* After tasks_finish(): the task's attempt or NULL, for the report to complete its outcome. */
struct attempt *tasks_for_report(struct job_tasks *, uint32_t task);

/* True if there is enough memory to keep suspended searches. */
bool tasks_may_suspend(const struct job_tasks *);
/* The memory of all suspended searches; 0 if there are none. */
uint64_t tasks_suspended_bytes(const struct job_tasks *);
void tasks_discard_all(struct job_tasks *);
/* Called in the pauses of the running search: frees the suspended searches if memory is short.
 * Returns the work after which it must be called again. */
uint64_t tasks_watch_memory(struct job_tasks *);

/* tasks_check.c */

/* Between two slices: a description of the first broken invariant, or NULL. */
const char *tasks_check(const struct job_tasks *);

#endif
