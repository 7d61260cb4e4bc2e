/* expect.h - compares the results of a verification with the verdicts of --expect. */
#ifndef CAIRN_DRIVER_PLAN_EXPECT_H
#define CAIRN_DRIVER_PLAN_EXPECT_H

#include "driver/plan/request.h"

#include "report/outcome.h"

/* Why the expectations do not fit the plan's properties, or NULL. */
const char *expect_refusal(const struct plan *);

/* True if a violation of this task's property is expected. */
bool expect_violation(const struct plan *, const struct plan_task *);

/* Sets the outcome's expectations, given the result for each of the n properties. */
void expect_judge(const struct plan *, const struct outcome_claim *result, uint32_t n,
                  struct outcome *);

#endif
