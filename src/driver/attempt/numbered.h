/* numbered.h - the numbered trail files that are written during a search: one for every error
 * under --all-trails, like pan -e, and one for each call of putrail() in embedded C. */
#ifndef CAIRN_DRIVER_ATTEMPT_NUMBERED_H
#define CAIRN_DRIVER_ATTEMPT_NUMBERED_H

#include "driver/output/rerun.h"
#include "driver/plan/plan.h"

#include "report/outcome.h"
#include "ts/check/fingerprints.h"

struct replay;

struct numbered {
  /* Set by the caller. */
  const struct plan *plan;
  const struct loaded *loaded; /* the variant to which the trails' events refer */
  struct replay *replay;       /* lends its settings and models; NULL: trails come translated */
  const struct ts *ts;         /* the system that is searched */
  const struct rerun *rerun;
  const struct outcome *outcome;
  uint32_t task;
  bool is_wanted; /* the client wants trails even without an option */
  /* Set by numbered_attach() and later calls. */
  enum search_fairness fairness;
  uint64_t written, lost;
  uint32_t n_taken;         /* the sets of names that hold the trails of other checks */
  struct fingerprints seen; /* the trails to a claim's error; the caller clears it */
  long n_repeated;          /* the trails that were left out as `seen`, without a number */
  long min, max;            /* range of the numbers written */
};

/* Installs numbered_write() as the search's trail callback, if trails are wanted. */
void numbered_attach(struct numbered *, struct search_options *);
/* Writes one trail; the context is a struct numbered. A failure only causes a warning. */
void numbered_write(void *context, long number, const struct search_error *);
/* After the search, prints which files were written and how many were not. */
void numbered_report(const struct numbered *);

#endif
