/* external.h - how a job treats embedded C that has external state (ts/memory.h). */
#ifndef CAIRN_DRIVER_PLAN_EXTERNAL_H
#define CAIRN_DRIVER_PLAN_EXTERNAL_H

#include "driver/plan/plan.h"

/* Call once the tasks are chosen: tells the model what comes before and after its first search.
 */
void external_prepare(const struct plan *);

/* Why the result is in doubt and what to do, in the model's arena; or NULL. */
const char *external_doubt(const struct loaded *, const struct search_result *);

#endif
