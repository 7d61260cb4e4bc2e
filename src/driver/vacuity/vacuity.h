/* conditions.h - searches for a state for each condition of the properties
 * (lang/conditions.h). */
#ifndef CAIRN_DRIVER_VACUITY_CONDITIONS_H
#define CAIRN_DRIVER_VACUITY_CONDITIONS_H

#include "driver/symbolic/state.h"

struct conditions_client {
  void *context;
  bool (*is_wanted)(void *context, const struct claim_condition *);
  /* Receives the claim of each condition that no reachable state satisfies. */
  void (*report)(void *context, const struct claim *);
};

/* False if some conditions are left open, as when `cost` is spent. It may set `lacks_memory`.
 * The arena of the job's model must be guarded. */
bool conditions_test(struct job *, const struct job_sets *, struct outcome_vacuity *,
                     uint64_t cost, const struct conditions_client *);

#endif
