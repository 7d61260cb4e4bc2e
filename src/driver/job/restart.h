/* restart.h - the reasons to repeat a search, and what changes for the next attempt.
 *
 * Each reason changes a setting so that it cannot recur indefinitely. The settings outlive the
 * attempt, and checkpoints save those that a resumed job needs; the reason itself is not saved.
 */
#ifndef CAIRN_DRIVER_JOB_RESTART_H
#define CAIRN_DRIVER_JOB_RESTART_H

#include "driver/job/job.h"

/* If several apply, the first is taken. */
enum restart {
  RESTART_NONE,
  RESTART_ONE_RANK,       /* embedded C has made the states valid in one rank only */
  RESTART_EXACT,          /* a search that admitted more runs may have found a spurious error */
  RESTART_PROCESS_SLOTS,  /* more processes are alive than the state has slots for */
  RESTART_UNMERGED,       /* statement merging may have hidden a state or a cycle */
  RESTART_UNCOVERED,      /* skipped states may have matched more of a specification */
  RESTART_WIDER_COUNTERS, /* a place of a net overflowed its counter (widen.h) */
  RESTART_ON_DISK, /* a search for cycles ran out of memory, and another can use the disk */
  RESTART_BOUNDED, /* a variable has kept the states off the disk, and then stopped growing */
  RESTART_MORE_MEMORY,   /* memory ran out while the rest of the job held some */
  RESTART_FULL_STORE,    /* the shared parts of deleted states filled the store `auto` */
  RESTART_WITHOUT_TREE,  /* the store `auto` may get further if it does not go through `tree` */
  RESTART_ONE_THREAD,    /* automatic threads ran out of memory */
  RESTART_UNREDUCED,     /* the reduced variant itself has taken memory that was needed */
  RESTART_ALL_RANKS,     /* some of the ranks ran out of memory */
  RESTART_MORE_RANKS,    /* the symbolic engine has ended, and needs no more lenders */
  RESTART_SLOW_THREADS,  /* automatic threads, or ranks, made poor progress */
  RESTART_THREADS_AGAIN, /* one thread has taken over, and has found wide levels */
  RESTART_AUDIT          /* one of its reductions has failed an audit; job_audit() says so */
};

/* True if the leader, with these statistics, is to give way to the threads that its task gave
 * up. */
bool restart_wants_threads(const struct job_tasks *, const struct search_stats *,
                           uint64_t work);

/* Makes the next searches use the model as --plan none would. */
void restart_without_reductions(struct job *);
/* For settings.leads_alone: frees the suspended searches for good, and the variants that no
 * finished task needs. */
void restart_clear_memory(struct job *);

/* Why the finished attempt must be repeated. `is_valid` is the result of attempt_search().
 * Changes no setting. */
enum restart restart_reason(const struct job *, const struct job_request *,
                            const struct attempt *, bool is_valid);

/* Changes the job's settings for the next attempt, and takes ownership of this one, which must
 * be active. */
void restart_prepare(struct job *, enum restart, struct attempt *);

#endif
