/* costs.h - what the searches of a job have done. */
#ifndef CAIRN_DRIVER_JOB_COSTS_H
#define CAIRN_DRIVER_JOB_COSTS_H

#include "report/outcome.h"

struct job_costs {
  /* The sums over those that have ended or are suspended. */
  struct outcome_totals totals;
  uint64_t cost; /* as search_cost() estimates it, with the work of the symbolic engine */
  /* The latest statistics of the leader, or of the symbolic engine while no task leads. */
  struct search_stats latest;
  bool has_freed_memory; /* the leader has just migrated to the store `sorted`, or ended to go
                            there */
};

#endif
