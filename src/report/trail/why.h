/* why.h - explains how a counterexample ends.
 *
 * For a deadlock, it gives each process's position and what it waits for. For a failed
 * assertion, invariant or event, it gives the values involved. For a lasso, it lists the
 * processes that never move in the cycle. All of this is computed once, from the trail, after
 * the search.
 */
#ifndef CAIRN_REPORT_WHY_H
#define CAIRN_REPORT_WHY_H

#include "report/trail/bad_step.h"
#include "report/trail/cycle.h"
#include "report/trail/observations.h"
#include "report/trail/reordering.h"
#include "report/trail/waiters.h"
#include "report/trail/writers.h"

#include "search/search.h"
#include "ts/describe/explain.h"

struct why {
  bool is_stuck;             /* the error is a deadlock or an invalid end state */
  struct ts_waiters waiters; /* with is_stuck: what each process waits for */
  struct waiters_removed removed;
  const struct origin *senders; /* for waiters.reads; or NULL */
  const char *values;           /* those that caused a failure or that a claim reads, or NULL */
  struct writers writers;       /* the steps that last wrote `values` */
  const char *failing;          /* the values for which a formula fails on a lasso, or NULL */
  uint64_t unblamed;            /* a bit for each proposition that only other copies read */
  struct bad_step step;
  struct cycle cycle;
  struct observations observations;
  struct reordering reordering;
  bool is_of_claim;  /* the run violates the claim, and not a property of the model */
  bool is_deadlock;  /* a finite run ends with a process stuck outside a valid end */
  enum ts_lack lack; /* if the error is the use of a channel variable that holds none */
};

/* Replays the error's trail, which was found under this fairness. The result lives in the
 * arena, which jumps to its guard if memory runs out. False if there is no explanation. */
bool why_find(const struct ts *, const struct search_error *, enum search_fairness,
              struct budget *, struct arena *, struct why *);

/* Prints what follows the last step of a counterexample: the explanation, which may be NULL,
 * and the summary of the steps that were not shown. */
void why_print(const struct why *, const struct steps *);

/* The same in two parts, between which a terminal shows the verdict: the summary of the steps
 * and the state of a deadlock, and then the cause, with what matters most first. */
void why_print_state(const struct why *, const struct steps *);
void why_print_cause(const struct why *, const struct steps *);

/* Writes the array "stuck", or null. The explanation may be NULL. */
void why_write_json(const struct why *, struct json *);

#endif
