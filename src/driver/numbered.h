/* numbered.h - the files of --all-trails and of putrail(), written during a search. */
#ifndef CAIRN_DRIVER_NUMBERED_H
#define CAIRN_DRIVER_NUMBERED_H

#include "driver/output/rerun.h"
#include "driver/plan.h"

#include "report/outcome.h"

struct numbered {
  /* Filled in by the caller. */
  const struct plan *plan;
  const struct loaded *loaded; /* the variant whose events the trails have */
  const struct rerun *rerun;
  const struct outcome *outcome;
  uint32_t task;
  bool is_wanted; /* the client takes trails that no option names */
  /* From numbered_attach() on. */
  enum search_fairness fairness;
  uint64_t written, lost;
  long least, most; /* of the numbers that were written */
};

/* Has the search hand out its trails, if any are wanted. */
void numbered_attach(struct numbered *, struct search_options *);
/* Writes one; the context is the struct numbered. A failure is only a warning. */
void numbered_write(void *context, long number, const struct search_error *);
/* After the search: says which files there are, and how many are missing. */
void numbered_report(const struct numbered *);

#endif
