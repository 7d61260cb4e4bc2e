/* witness.h - a path that has yet to become a counterexample (shared_results.h). */
#ifndef CAIRN_DRIVER_JOB_WITNESS_H
#define CAIRN_DRIVER_JOB_WITNESS_H

#include "driver/attempt/attempt.h"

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

#endif
