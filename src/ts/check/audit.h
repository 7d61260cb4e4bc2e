/* audit.h - tests the facts on which a reduced search has relied, in the states that it has
 * sampled (ts/samples.h) and on short walks from them.
 *
 * The tests are the self-checks of this folder, within a bound on their work. They use only
 * successor functions, so they do not share a mistake of the static analyses. An audit that
 * passes is evidence, and no proof. See docs/background/search.md.
 */
#ifndef CAIRN_TS_CHECK_AUDIT_H
#define CAIRN_TS_CHECK_AUDIT_H

#include "ts/check/checker.h"
#include "ts/check/por_check.h"
#include "ts/samples.h"

struct audit_task {
  /* The reduced model, without a quotient or a product, and the claims of its search. */
  struct commutation_subject subject;
  uint32_t n_riders; /* in subject.riders, even if the reduction need not respect them */
  const struct ts *unreduced;    /* the model without reductions; NULL: not at hand */
  const struct ts_group *group;  /* the group that renamed the states, or NULL */
  const struct samples *samples; /* NULL: only the walks from the initial states are made */
  bool is_plain;                 /* the search was not reduced, so its samples need no walks */
  bool has_sets;                 /* the search chose reduced sets */
  bool skips_commuting;          /* the search relied on ts/independence.h */
  bool is_fair;                  /* only weakly fair cycles counted */
  bool is_complete;              /* the search has ended, so its proviso must hold */
  bool errors_are_limits;        /* as in struct meter */
  bool is_error_free;            /* it says that no reachable state or event is an error */
  bool is_deadlock_free;         /* the search says that no reachable state is a deadlock */
  const uint8_t *reached;  /* by statement: it says that no others are executed; or NULL */
  uint64_t credit;         /* the work to spend, as a meter counts it */
  uint64_t stepper_credit; /* further work, for comparing `unreduced` with its interpreter */
  bool (*must_stop)(void *context);
  void *context;
};

struct audit_result {
  uint64_t sampled; /* states of the search that were tested in full */
  uint64_t walked;  /* further states that were */
  bool is_whole;    /* every expansion of the search was tested */
  enum check_fact failed;
  char complaint[CHECK_SENTENCE]; /* about that fact */
};

/* If memory is short, fewer facts are tested. */
void audit_run(const struct audit_task *, struct budget *, struct audit_result *);

#endif
