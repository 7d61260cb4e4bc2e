/* costs.h - the sums over the searches of a job that have ended or are suspended. */
#ifndef CAIRN_DRIVER_JOB_COSTS_H
#define CAIRN_DRIVER_JOB_COSTS_H

#include "report/outcome.h"

struct job_costs {
  struct outcome_totals totals;
  uint64_t cost; /* as search_cost() estimates it, with the work of the symbolic engine */
};

#endif
