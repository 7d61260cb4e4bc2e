/* riders.h - the invariants that one search checks on behalf of other tasks.
 *
 * The task of the search is the *carrier*, and the tasks whose claims it tests in each new
 * state are its *riders* (sharing.h). In a set of riders, bit i stands for the task i + 1
 * places after the carrier, counted round the list of tasks.
 */
#ifndef CAIRN_DRIVER_ATTEMPT_RIDERS_H
#define CAIRN_DRIVER_ATTEMPT_RIDERS_H

#include "driver/load/variants.h"

#include "report/result/plan.h"
#include "search/search.h"
#include "ts/paths.h"

struct job_tasks;

/* The path to a state in which a rider's invariant is false, or that the symbolic engine has
 * found an error in. */
struct sharing_witness {
  struct variant_key key; /* the variant that was searched */
  enum plan_stage stage;
  bool shortens;
  bool is_of_product;        /* the trail includes the claim's moves, and may be a lasso */
  struct search_stats stats; /* the search's statistics when it found the path */
  const char *digits;        /* as in struct outcome */
  struct search_trail trail; /* never includes the moves of the carrier's claim */
  struct ts_paths paths;     /* the paths that its events name; they outlive the job */
  struct ts_event event[];
};

static inline size_t witness_bytes(const struct search_trail *trail) {
  return sizeof(struct sharing_witness) + trail->n_events * sizeof *trail->event;
}

/* Accepts NULL. */
static inline void witness_free(struct budget *budget, struct sharing_witness *w) {
  if (w != NULL)
    budget_free(budget, BUDGET_OTHER, w, witness_bytes(&w->trail));
}

struct riders {
  uint64_t all;       /* the riders with visible atoms; observer.watched are still tested */
  uint64_t exchanged; /* the riders that symmetry exchanges; a state refutes all or none */
  const struct claim *claim[SEARCH_MAX_OBSERVED];  /* by bit */
  const struct claim *listed[SEARCH_MAX_OBSERVED]; /* those of `claim`, without gaps */
  const struct claim **shown;                      /* see attempt_show_claims() */
  uint32_t n_shown;
  const struct ts *model;
  bool is_of_product; /* the states that are searched begin with the carrier's claim */
  struct ts *view;    /* the system with the shown atoms visible; NULL: nothing is reduced */
  struct search_observer observer;
  /* What the search has found, until sharing_collect() hands it to the tasks. */
  uint64_t refuted;
  struct sharing_witness *witness[SEARCH_MAX_OBSERVED]; /* by bit; may be NULL */
  struct job_tasks *tasks; /* gets each finding at once, unless the search is nested */
};

#endif
