/* summary.h - one outcome for a whole job: the search that matters most, a result for each
 * property, the totals, and what the plan chose. */
#ifndef CAIRN_DRIVER_SUMMARY_H
#define CAIRN_DRIVER_SUMMARY_H

#include "driver/symbolic/state.h"

struct summary {
  struct attempt *shown; /* its outcome is the job's; NULL: no search ran */
  bool blames_claim;     /* the verdict's reason is the size of a claim */
  struct outcome_claim *answer;
  uint32_t n_answers;
  struct native_stats native; /* describes the model that was searched */
  struct plan_report plan;
};

/* Call it after driver_search(). */
void summary_make(struct summary *, struct job *, const struct job_sets *);

#endif
