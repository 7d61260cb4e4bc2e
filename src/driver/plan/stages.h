/* stages.h - the automatic plan: when it applies, and the methods of each of its stages. */
#ifndef CAIRN_DRIVER_PLAN_STAGES_H
#define CAIRN_DRIVER_PLAN_STAGES_H

#include "driver/plan/plan.h"

#include "report/result/plan.h"

/* The reductions that are sound for a task and that the other methods allow. */
struct stages_reductions {
  unsigned of_model;                 /* enum ts_reduction */
  const struct reduction_kind *kind; /* partial order reduction, or NULL */
  struct plan_obstacle obstacle;     /* what prevents more reductions; `cause` NULL: nothing */
  /* These reductions are for a search that admits more runs, and so can only prove the claim.
   * It ignores fairness, or runs the claim's stutter closure, or both. */
  bool drops_fairness, uses_closure;
  /* The reductions for probes, and for the search that follows if that one finds an error. */
  unsigned exact_of_model;
  const struct reduction_kind *exact_kind;
};

/* True if the command gets the automatic plan; the model must be parsed. */
bool stages_apply(const struct loaded *);
/* Names the option that has turned the plan off although it only counts errors; or NULL. */
const char *stages_displaced_by(const struct loaded *);
/* The task's reductions; none if the command has --reduce. */
struct stages_reductions stages_reductions(const struct plan *, const struct plan_task *);
/* True if a reduced search of the task may run the stutter closure of its claim. */
bool stages_may_use_closure(const struct plan *, const struct plan_task *);
/* True if the plan may run the symbolic engine beside its searches. */
bool stages_may_use_sets(const struct plan *);
/* Makes a search for cycles the one that can use the disk, if it is sequential. */
void stages_put_cycles_on_disk(struct search_options *);
/* True if the plan may add probes to a task's search. */
bool stages_may_probe(const struct plan *, const struct plan_task *);
/* Turns the options of a task's sequential search into those of its n-th probe, counted from
 * 0. */
void stages_make_probe(struct search_options *, enum search_siblings, uint64_t n);

/* The reductions that the search for refinement does without (enum ts_reduction). */
unsigned stages_unfit_for_refinement(const struct plan *);

#endif
