/* vacuity.h - tests whether the properties that hold do so vacuously. */
#ifndef CAIRN_DRIVER_VACUITY_VACUITY_H
#define CAIRN_DRIVER_VACUITY_VACUITY_H

#include "driver/symbolic/state.h"

/* Call it after the searches. It changes no verdict unless an audit fails, and leaves out what
 * it lacks time, memory or `cost` for. The findings are in the model's arena, and name their
 * property by its task. */
void vacuity_test(const struct job_sets *, uint64_t cost, struct outcome_vacuity *);

/* conditions.c searches for a state for each condition (lang/conditions.h). */

struct conditions_client {
  void *context;
  bool (*is_wanted)(void *context, const struct claim_condition *);
  /* Receives the claim of each condition that no reachable state, or no run, satisfies. */
  void (*report)(void *context, const struct claim *);
};

/* False if some conditions are left open, as when `cost` is spent. It may set `lacks_memory`.
 * The arena of the job's model must be guarded. */
bool conditions_test(const struct job_sets *, struct outcome_vacuity *, uint64_t cost,
                     const struct conditions_client *);

#endif
