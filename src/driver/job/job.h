/* job.h - a job opens the attempts at its tasks, audits and judges them, and repeats them.
 *
 * Its parts have their own headers, and src/driver/README.md lists who owns them. The thread
 * that has opened the job owns all of it. Other threads get a struct job_run for
 * job_run_search(), a partition of the leader, or the symbolic engine, and never the job.
 */
#ifndef CAIRN_DRIVER_JOB_JOB_H
#define CAIRN_DRIVER_JOB_JOB_H

#include "driver/job/tasks.h"

#include "search/symbolic/symbolic.h"

struct job; /* see state.h */

struct job_request {
  uint32_t task;
  enum plan_stage stage;
  enum attempt_role role;
  bool is_tentative; /* only a complete search or an error completes the task */
  bool only_proves;  /* it is a trial (schedule/plain.c), whose errors are dropped */
  bool is_symbolic;  /* the attempt gets a result of the symbolic engine */
  bool is_optional;  /* the task is not affected if it cannot begin */
  double seconds;    /* its share of the time; 0: all that is left */
  struct search_pause_options pause;
  bool wants_more_ranks; /* set when a pause abandons the search to add ranks */
  /* job_run_begin() sets these two. A restored search has the partitions of its checkpoint, and
   * one in another rank the division of rank 0 (cluster/division.h). */
  uint32_t partitions, lenders;
  uint32_t spare_cores;          /* the cores that a parallel leader leaves to other work */
  enum search_siblings siblings; /* the order in which a probe takes successors */
  uint64_t seed;                 /* a new probe adds it to --seed */
  bool is_short;                 /* it is one of the short probes, which restart */
  /* Where the search is kept if its pause callback ends it; or NULL. One that is kept there
   * continues, if it can. */
  struct attempt *const *slot;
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
  double deadline; /* when the job must end; 0: never */
  double end;      /* when the search's share of the time ends; 0: never */
  bool is_valid;   /* as attempt_search() returns */
  struct job_spent spent;
  struct outcome_totals totals;
};

/* job_open.c */

/* Prints the error and makes the blank outcome "rejected". Returns false. */
bool job_refuse(struct job *, const char *why);

/* job_begin.c */

/* The variant of the model that this stage of the task searches. */
struct variant_key job_variant_key(const struct job *, uint32_t task, enum plan_stage);
/* Lets the attempt's search report its progress and its errors to the job, stop the job's
 * compiler and, if it leads, use the disk. */
void job_connect(struct job *, struct attempt *);
/* Opens an attempt without searching, and makes it the active one; NULL on failure, which
 * job_fail() records. */
struct attempt *job_begin(struct job *, const struct job_request *, const struct variant_key *);
/* Likewise for a search with these methods, whose result is for no task. The caller drops it.
 * NULL if memory ran out. */
struct attempt *job_begin_aside(struct job *, struct variant *, const char *title,
                                struct search_options);

/* job_aside.c. These search for such an attempt, audit it, and return true for a proof. */

/* The proof is that no state has an error. */
bool job_prove(struct job *, struct attempt *);
/* Gives the symbolic engine about this much work. The proof is that the attempt's claims
 * (attempt_show_claims()) hold; those that may fail are replaced by NULL. The result's limit is
 * SEARCH_ABANDONED if the work has run out. */
bool job_prove_on_sets(struct job *, struct attempt *, struct symbolic_options, uint64_t work);

/* job_audit.c */

/* Audits an attempt that has just searched, and records the evidence if it passes. False if it
 * must be repeated. */
bool job_vouch(struct job *, struct attempt *);
/* Reports that the symbolic engine and the compiled model disagree. Either may be wrong. */
void job_dispute(struct job *, const char *complaint);
/* Warns that a fact has failed and these methods go unused, and puts that into the report. */
void job_note_failure(struct job *, const char *complaint, const char *methods);
/* Reports that an abstraction has failed an audit, rules all out, and takes back their
 * proofs as job_distrust() does. */
void job_distrust_abstraction(struct job *, const char *complaint);

/* job_keep.c */

/* Takes ownership of the active attempt, which has finished. A decisive one completes its task;
 * any other is kept only if it is no probe, and is the main search or got furthest. */
void job_keep(struct job *, struct attempt *, bool is_decisive);

/* job_postponed.c */

/* Shortens the counterexamples that have been kept as they were found, as far as this cost
 * goes. Returns what it has spent. */
uint64_t job_shorten_postponed(struct job *, uint64_t cost);

/* job_search.c */

/* A request takes three steps, and again while the last returns false (restart.h):
 *
 *   job_run_begin()   opens an attempt, or takes a suspended one, and makes it the active one
 *   job_run_search()  searches; it does not use the job, so any thread may call it
 *   job_run_end()     audits the active attempt, and hands it to the job or suspends it
 *
 * The first returns false after a failure, which may be a refusal. */
bool job_run_begin(struct job *, struct job_run *);
void job_run_search(struct job_run *);
bool job_run_end(struct job *, struct job_run *);

#endif
