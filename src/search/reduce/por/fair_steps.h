/* fair_steps.h - the steps that partial order reduction must not take early under weak
 * fairness. See fair_steps.c. */
#ifndef CAIRN_SEARCH_REDUCE_POR_FAIR_STEPS_H
#define CAIRN_SEARCH_REDUCE_POR_FAIR_STEPS_H

#include "ts/control.h"

#include "base/budget.h"

/* Sets TS_STEP_ENABLES, which bars a step from reduced sets, in `step`, a writable copy of the
 * steps of the shape's control. False if the budget is exhausted. */
[[nodiscard]] bool fair_steps_mark(const struct ts_shape *, struct ts_step *step,
                                   struct budget *);

#endif
