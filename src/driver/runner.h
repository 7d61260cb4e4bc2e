/* runner.h - runs the tasks of a plan, one search after the other. */
#ifndef CAIRN_DRIVER_RUNNER_H
#define CAIRN_DRIVER_RUNNER_H

#include "driver/checkpoint.h"
#include "driver/plan.h"
#include "driver/system.h"

#include "net/survey.h"
#include "report/outcome.h"
#include "report/progress.h"

/* One search and what came of it. */
struct runner_search {
  struct system system;
  struct search_result result;
  struct outcome outcome;
};

struct runner {
  /* Filled in by the caller, as are the names in now.outcome. */
  struct plan *plan;
  struct loaded *loaded;
  struct checkpoint *checkpoint;
  struct progress_host host;
  /* The current search; after runner_run(), the one with the worst verdict. */
  struct runner_search now;
  struct outcome_claim *answer; /* by task */
  struct native_figures native;
  /* What the searches and the outcome point to. */
  struct outcome_run *run; /* one per --runs */
  uint32_t n_runs;
  struct progress progress;
  struct net_survey net;
  struct outcome_marking marking;
  uint32_t n_merged, n_cleared;
};

/* False if a task could not be searched; the outcome says why. */
bool runner_run(struct runner *);
/* Prints the error and makes the outcome "rejected". Returns false. */
bool runner_refuse(struct runner *, const char *why);
/* Takes the outcome from the failure of the loader. Returns false. */
bool runner_load_failed(struct runner *);
void runner_close(struct runner *);

#endif
