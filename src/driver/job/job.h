/* job.h - a job: the tasks of one command, and the attempts at them.
 *
 * The thread that has opened the job owns all of it. Other threads get a struct job_run for
 * job_run_search(), a partition of the leader, or the symbolic engine, and never the job.
 */
#ifndef CAIRN_DRIVER_JOB_JOB_H
#define CAIRN_DRIVER_JOB_JOB_H

#include "driver/attempt/attempt.h"
#include "driver/checkpoint/checkpoint.h"
#include "driver/plan/scale.h"
#include "driver/plan/stages.h"

#include "report/result/progress.h"
#include "search/symbolic/symbolic.h"
#include "transport/pool.h"
#include "ts/check/checker.h"

/* A result is announced early only if the user has had to wait this long for the others. */
#define JOB_WAIT_SECONDS 0.5

enum job_account {
#define ACCOUNT(constant, name) JOB_##constant,
#include "driver/job/accounts.def"
#undef ACCOUNT
  JOB_ACCOUNTS,
  /* Only for CPU time: the main searches; and compiling, audits, replays and all the rest. */
  JOB_LEADERS = JOB_ACCOUNTS,
  JOB_OTHER
};

/* The effort spent on a task so far. Saved in checkpoints (job_file.c). */
struct job_effort {
  uint64_t first;        /* work of its first search, if that was cut short; else 0 */
  uint64_t first_cost;   /* of that search */
  uint64_t first_states; /* of that search, if it ended below its limit; else 0 */
  uint64_t probes;       /* slices that its probes have had */
  uint64_t short_probes; /* that have begun */
  uint64_t next_round;   /* the work of its main search then */
  uint64_t credited;     /* the cost of that search at the last round */
  uint64_t earned[JOB_ACCOUNTS], spent[JOB_ACCOUNTS]; /* costs, by account */
  uint64_t patience;     /* of its parallel search (search/options.h); 0: it never gives up */
  uint64_t slow_threads; /* the threads that it has given up as too slow; else 0 */
  uint64_t has_cycle;    /* 1: a search that admits more runs has found an error (restart.c) */
  uint64_t riders;       /* of its latest leading search (riders.h) */
  uint64_t is_alone;     /* 1: it is no longer a rider or a carrier */
  uint64_t is_shared;    /* 1: it was answered as a rider */
  uint64_t is_unaudited; /* 1: it was answered under --no-audit */
  uint64_t paths;        /* only in a checkpoint: those that follow its result */
};

struct job_task {
  struct attempt *attempt; /* the decisive one, else the one that got furthest, or NULL */
  bool is_done, is_announced;
  uint32_t rank; /* position in the order of completion, once it is done */
  struct job_effort effort;
  struct stages_reductions reductions; /* of its later stages */
  bool will_cover;                     /* its main search finds every safety error */
  uint32_t partitions;                 /* of its main search; 0: sequential */
  bool needs_all_ranks;                /* that search has run out of memory on fewer */
  struct sharing_witness *witness;     /* that has yet to be confirmed (sharing.h), or NULL */
  const char *failure;                 /* why a search could not begin, or NULL */
  struct attempt *suspended[JOB_ACCOUNTS]; /* by account; or NULL */
  bool outgrows_part[JOB_ACCOUNTS]; /* its slices need more memory than they get beside the
                                       leader */
};

/* The symbolic engine's place in the schedule. Only schedule/symbolic.c changes it.
 *
 *   UNTRIED --> PAUSED <--> BESIDE      it has a session in these two states
 *                ^  |         |
 *                |  +---------+--> ANSWERED, GIVEN_UP
 *                |  v
 *               YIELDED                 it starts again when a leader frees its memory
 *
 * If no session opens, it goes straight to YIELDED, or to GIVEN_UP if none is needed. */
enum job_sets_state {
  SETS_UNTRIED,
  SETS_PAUSED,  /* it works only while the scheduler waits for it */
  SETS_BESIDE,  /* it has a core of its own */
  SETS_YIELDED, /* for lack of memory */
  SETS_ANSWERED,
  SETS_GIVEN_UP
};

struct job_sets { /* what the symbolic engine has done */
  enum job_sets_state state;
  bool has_memory_again;      /* the leader has just migrated to the store `sorted` */
  bool came_first;            /* in a checkpoint: it was written under --engine symbolic */
  bool is_in_file;            /* the latest checkpoint has snapshots */
  bool lacked_time;           /* its last session was ended by --time */
  bool ignores_units;         /* those that a net declares have proved false */
  bool needs_removals;        /* a cycle under REDUCE_STAY may have been unfair to one */
  bool distrusts_abstraction; /* that has failed an audit */
  /* The abstraction that has proved all of safety but the absence of deadlocks; or NULL. */
  const struct search_abstracted *faultless;
  uint32_t layout_size; /* that it needs, as in struct job */
  /* Its work, for checkpoints and its next session; and the reductions of that variant. */
  struct record_blob snapshot[SYMBOLIC_SNAPSHOTS];
  uint32_t reductions;
  struct search_stats stats;
  const char *digits;        /* of its states, or NULL */
  struct job_sets_timing {   /* of its session */
    struct symbolic_cpu cpu; /* that has been charged to its account */
    double path;             /* its place on the critical path then (schedule/cpu.h) */
    uint64_t returned_at;    /* its work when it last returned the leader's cores */
    uint64_t lent;           /* its work on those so far */
    uint64_t leaders_cost;   /* the likely cost of the large leaders on its core */
  } timing;
};

/* Who has the cores now (schedule/cores.h). */
struct job_cores {
  uint32_t leader; /* 1 also while no task leads */
  uint32_t racers; /* of the symbolic engine */
  uint32_t spare;  /* for slices beside the leader */
};

struct job_cpu { /* in seconds; see schedule/cpu.h */
  double account[JOB_OTHER + 1];
  unsigned current;      /* the account of the job's thread */
  double began, changed; /* that thread's CPU time at the start, and when `current` changed */
  double waited;         /* on the critical path, for slices and the symbolic engine */
};

struct job {
  /* Set by the caller. */
  struct plan *plan;
  struct checkpoint *checkpoint;
  const struct rerun *rerun;
  struct progress_client client;
  bool writes_trail;
  bool tests_guesses;     /* of weak memory, so an error will not count as a violation */
  bool ends_at_overflow;  /* since another job will follow (driver/buffers.h) */
  FILE *answers;          /* where queries are answered during the searches; or NULL */
  double began, deadline; /* deadline 0: there is none */
  struct outcome blank;   /* the outcome without a search, and the template for all others */
  /* Set by job_open() and later calls. */
  struct variants variants;
  struct job_task *task;
  uint32_t n_done, n_witnesses;
  uint32_t layout_size;           /* for later searches; for a net, bits per counter */
  bool is_unmerged, is_unreduced; /* merging is ruled out; the reduced model did not compile */
  uint32_t distrusted;            /* enum ts_reduction: those that have failed an audit */
  uint32_t n_failures;            /* of audits */

  struct audit_summary audit;
  uint8_t *executed;            /* by statement: some search has executed it */
  struct outcome_totals totals; /* of the searches that have ended */
  uint64_t cost;                /* of these */
  /* At the leader's last round: the cost of a state, with its first search, and the states of a
   * level. */
  uint64_t state_cost, level_width;
  struct outcome_vacuity vacuity;
  /* The attempts that are being worked on form a stack, so that they can be freed if an arena
   * runs out of memory. `leader` is the leading one among them. Either may be NULL. */
  struct attempt *active, *leader;
  struct attempt *violation;  /* the first that was found, or NULL */
  enum search_limit ended_by; /* set if a reason of job_stop_reason() has ended the job */
  struct progress progress;
  struct search_stats shown;   /* the leader's latest statistics, for the client */
  struct shortcuts *shortcuts; /* of a net, once they have begun */
  struct variant *wide_net;    /* see answers_wide_net() */
  struct symbolic *symbolic;   /* while it has a session (symbolic/session.h) */
  struct session *session;
  struct job_sets sets;
  struct job_cores cores;
  struct pool_control threads; /* of the leader's partitions */
  struct beside *beside;       /* the slices on other threads (schedule/beside.h), or NULL */
  struct progress_cores busy;  /* for the progress line */
  struct job_cpu cpu;
  double next_report; /* to the client */
  bool client_stops;
  /* A property is violated under --fail-fast, or `ends_at_overflow` has taken effect. */
  bool has_failed_fast;
  bool has_overflowed;   /* a search has met a full buffer, or an error with merged values */
  bool has_news;         /* a violation may not have been announced */
  bool has_suspended;    /* some search has been suspended */
  bool is_tied;          /* as in struct search_result */
  bool suspends_none;    /* a search has run out of memory beside suspended ones */
  bool needs_full_store; /* see search_needs_full_store() */
};

struct job_request {
  uint32_t task;
  enum plan_stage stage;
  enum attempt_role role;
  bool is_tentative; /* only a complete search or an error completes the task */
  bool is_symbolic;  /* the attempt gets a result of that engine */
  bool is_optional;  /* the task is not affected if it cannot begin */
  double seconds;    /* its share of the time; 0: all that is left */
  struct search_pause_options pause;
  /* job_run_begin() sets these two. A restored search has the partitions of its checkpoint, and
   * one in another rank the division of rank 0 (cluster/division.h). */
  uint32_t partitions, lenders;
  uint32_t spare_cores; /* that a leader with automatic threads, or ranks, leaves to others */
  enum search_siblings siblings; /* of a probe */
  uint64_t seed;                 /* likewise; a new one adds it to --seed */
  bool is_short;                 /* likewise */
  /* Where the search is kept if its pause callback ends it; or NULL. One that is kept there
   * continues, if it can. */
  struct attempt **slot;
};

/* What a search has done; all 0 after a failure. */
struct job_spent {
  uint64_t work, cost;
  uint64_t stored; /* states at its end */
  bool has_ended;  /* it was not suspended, although its request allowed that */
};

/* One attempt at a request, from job_run_begin() to job_run_end(). */
struct job_run {
  struct job_request request; /* set by the caller */
  struct attempt *attempt;
  double deadline; /* the job's */
  double end;      /* of its own time; 0: there is none */
  bool is_valid;   /* as attempt_search() returns */
  struct job_spent spent;
  struct outcome_totals totals;
};

/* job.c */

void job_open(struct job *);
void job_close(struct job *);

/* True if the symbolic engine has saved work. Call these two while it has no session. */
static inline bool job_has_snapshots(const struct job *job) {
  for (uint32_t i = 0; i < SYMBOLIC_SNAPSHOTS; i++)
    if (job->sets.snapshot[i].at != NULL)
      return true;
  return false;
}
void job_drop_snapshots(struct job *);

/* Why the job must stop: SEARCH_INTERRUPTED, SEARCH_TIME, SEARCH_SMALL_BUFFERS,
 * SEARCH_FAILED_FAST, or else SEARCH_NO_LIMIT. Safe in a signal handler. */
enum search_limit job_stop_reason(const struct job *);

/* Renews the progress line. `engine` is the symbolic one that is at work, or NULL. */
void job_show_progress(struct job *, struct symbolic *engine);

/* Does that, and gives the client the figures in job->shown. */
void job_report_now(struct job *, struct symbolic *engine);
/* Likewise with the job's own engine, about ten times a second at most. */
void job_report_progress(struct job *);

/* True if a search for the task is still needed. */
bool job_is_open(const struct job *, uint32_t task);
/* True if it is open, the job goes on, and no search for it has failed to begin. */
bool job_is_pending(const struct job *, uint32_t task);
uint32_t job_count_open(const struct job *);
/* The shares of the time that the task's main search gets for helping other open tasks. */
uint32_t job_helped_shares(const struct job *, uint32_t task);
/* True if the task's later stages have reductions that its first one lacks. */
bool job_reduces(const struct job *, uint32_t task);

/* True if the request is for a main search that would have more memory on all ranks. */
bool job_has_more_ranks(const struct job *, const struct job_request *);
/* True if it is for a parallel search that one thread may repeat when memory runs out. */
bool job_may_use_one_thread(const struct job *, const struct job_request *);

/* True if the options and the model let a search be abandoned and begun again. */
bool job_allows_restart(const struct job *);
/* True if they also let searches run in the pauses of another. */
bool job_allows_nesting(const struct job *);

/* The states of the first search; 0 if there was none. */
static inline uint64_t job_first_states(const struct job *job, const struct job_effort *e) {
  return e->first_states > 0 || e->first == 0 ? e->first_states
                                              : scale_first_states(job->plan->o);
}

static inline bool job_is_refused(const struct job *job) {
  return job->blank.reason != NULL;
}
/* Prints the error and makes the blank outcome "rejected". Returns false. */
bool job_refuse(struct job *, const char *why);
/* Records that a search could not begin, and returns NULL. Status 3 leaves the task undecided;
 * any other refuses the job. A failure during a pause is ignored, because the task's main
 * search is still to come. */
struct attempt *job_fail(struct job *, uint32_t task, int status, const char *why);

/* Makes the attempt the active one. */
void job_activate(struct job *, struct attempt *);
/* Undoes that, if the attempt is the active one. The caller then owns it. */
void job_deactivate(struct job *, struct attempt *);
/* Closes and frees an attempt, which may be NULL. */
void job_drop(struct job *, struct attempt *);
/* Drops the attempts that became active after this one, or all for NULL. */
void job_unwind(struct job *, const struct attempt *);
/* Drops the attempt that has completed a task. */
void job_reopen(struct job *, uint32_t task);
void job_drop_witness(struct job *, uint32_t task);
/* Frees the suspended searches of a task. */
void job_discard(struct job *, uint32_t task);
/* Only those of this stage. */
void job_discard_stage(struct job *, uint32_t task, enum plan_stage);

/* job_check.c */

/* Between two slices: a description of the first broken invariant, or NULL. */
const char *job_check(const struct job *);

/* job_suspend.c */

/* True if there is enough memory to keep suspended searches. */
bool job_may_suspend(const struct job *);
/* The memory of all suspended searches; 0 if there are none. */
uint64_t job_suspended_bytes(const struct job *);
void job_discard_all(struct job *);
/* Called in the pauses of the running search: frees the suspended searches if memory is short.
 * Returns the work after which it must be called again. */
uint64_t job_watch_memory(struct job *);

/* job_begin.c */

/* The variant of the model that this stage of the task searches. */
struct variant_key job_variant_key(const struct job *, uint32_t task, enum plan_stage);
/* Lets the attempt's search report its progress and its errors to the job, stop the job's
 * compiler and, if it leads, use the disk. */
void job_connect(struct job *, struct attempt *);
/* Two options of the request's search (search/options.h). */
bool job_allows_lossy(const struct job *, const struct job_request *);
uint64_t job_patience(const struct job *, const struct job_request *);
/* Opens an attempt without searching, and makes it the active one; NULL on failure, which
 * job_fail() records unless the request is optional. */
struct attempt *job_begin(struct job *, const struct job_request *, const struct variant_key *);

/* job_audit.c */

/* The reductions on whose facts the attempt relies (enum ts_reduction). REDUCE_POR stands for
 * any that skips events. */
unsigned job_assumptions(const struct attempt *);
/* True if one of them, or its abstraction, has failed an audit. */
bool job_distrusts(const struct job *, const struct attempt *);
/* True if the attempt is to keep samples for an audit. */
bool job_audits(const struct job *, const struct attempt *);
/* The work that an audit can do at this cost, for a search of the model or of its product. */
uint64_t job_audit_credit(const struct ts_shape *searched, const struct ts_shape *model,
                          uint64_t cost);
/* Audits an attempt that has just searched. False if it must be repeated. */
bool job_audit(struct job *, struct attempt *);
/* Warns that a fact has failed and these methods go unused, and puts that into the report. */
void job_note_failure(struct job *, const char *complaint, const char *methods);
/* Counts a failed audit, and reopens the tasks whose proofs are no longer trusted. */
void job_reopen_distrusted(struct job *);
/* Does both for a fact of the attempt, and rules out the reductions that rely on it. */
void job_distrust(struct job *, const struct attempt *, enum check_fact, const char *complaint);
/* Those of the used reductions that a failure of this fact rules out. */
unsigned job_blame(unsigned used, enum check_fact);
/* For an audit that fails after the last search: reports it, and makes the proofs that are no
 * longer trusted inconclusive. `methods` is NULL if the job has a disagreement. */
void job_withdraw(struct job *, const char *complaint, const char *methods);
/* Makes the task inconclusive if a complete search has decided it. */
void job_withdraw_proof(struct job *, uint32_t task, const char *why);

/* job_keep.c */

/* Calls job_audit(), and records the evidence of an attempt that passes. */
bool job_vouch(struct job *, struct attempt *);
/* Reports that the symbolic engine and the compiled model disagree. Either may be wrong. */
void job_dispute(struct job *, const char *complaint);
/* Takes ownership of the active attempt, which has finished. A decisive one completes its task;
 * any other is kept only if it is no probe, and is the main search or got furthest. */
void job_keep(struct job *, struct attempt *, bool is_decisive);
/* After the searches: writes the trails to the goals of --reachable. */
void job_write_witnesses(struct job *);
/* Prints the new violations, unless all tasks are done. */
void job_announce(struct job *);

/* job_search.c */

/* A request takes three steps, and again while the last returns false (restart.h):
 *
 *   job_run_begin()   opens an attempt, or takes a suspended one, and makes it the active one
 *   job_run_search()  searches; it does not use the job, so any thread may call it
 *   job_run_end()     audits the active attempt, and hands it to the job or suspends it
 *
 * The first returns false after a failure, which job_is_refused() may explain. */
bool job_run_begin(struct job *, struct job_run *);
void job_run_search(struct job_run *);
bool job_run_end(struct job *, struct job_run *);

/* job_shorten.c */

/* Under the automatic plan, searches breadth-first for a trail to replace a long one. Call it
 * before judging, which takes time for each event. */
void job_shorten_found(struct job *, struct attempt *);
/* Tries to shorten the trail of a judged attempt, under the automatic plan. It leaves time for
 * the output, in proportion to the time that the trail took to replay. */
void job_shorten(struct job *, struct attempt *, double replay_seconds);
/* True if the attempt has a trail, and no shorter one leads to its error. */
bool job_has_shortest(const struct attempt *);

#endif
