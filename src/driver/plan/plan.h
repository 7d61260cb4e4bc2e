/* plan.h - the searches that answer a request: one task for safety, and one for each claim. */
#ifndef CAIRN_DRIVER_PLAN_PLAN_H
#define CAIRN_DRIVER_PLAN_PLAN_H

#include "driver/plan/net_plan.h"
#include "driver/plan/request.h"

/* Lists the tasks for the compiled model, falling back to safety if that makes the request
 * valid. Returns why the request is refused, or NULL. */
const char *plan_choose(struct plan *);
/* The methods of a task's search with this many partitions (0: sequential). */
struct search_options plan_methods(const struct plan *, const struct plan_task *,
                                   uint32_t partitions);
/* These methods with the facts about the task, as the rules judge them. */
struct rules_case plan_case(const struct plan *, const struct plan_task *,
                            const struct search_options *);
/* True if only fair cycles violate the task's claim. */
bool plan_needs_fairness(const struct plan *, const struct plan_task *);
/* True if the task's search for cycles enforces premises, which takes one thread. */
bool plan_has_pairs(const struct plan *, const struct plan_task *);
/* True if a deadlock of this system violates the task. */
bool plan_counts_deadlocks(const struct plan *, const struct plan_task *,
                           const struct ts_shape *);
/* The partitions that --threads N or --mpi demands for a task, or 0. */
uint32_t plan_required_partitions(const struct plan *, const struct plan_task *);
/* The task's claim in the model as it was loaded; NULL for safety. */
const struct claim *plan_claim(const struct plan *, const struct plan_task *);
/* True if it searches a variant that is observed for refinement, and not a product. */
bool plan_is_refinement(const struct plan *, const struct plan_task *);
/* The claim of the task's product in a variant, in the form that suits the engine; or NULL. */
const struct claim *plan_claim_for(const struct plan *, const struct plan_task *,
                                   const struct loaded *, const struct engine *);
/* True if a complete search for the task finds every safety error. */
bool plan_covers(const struct plan *, const struct plan_task *, const struct search_options *);
/* Why the tasks cannot verify all that was asked, or NULL. */
const char *plan_omission(const struct plan *);
/* True if the options and the model let a search be abandoned and begun again. */
bool plan_allows_restart(const struct plan *);
/* True if they also let searches run in the pauses of another. */
bool plan_allows_nesting(const struct plan *);

#endif
