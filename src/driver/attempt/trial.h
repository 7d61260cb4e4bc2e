/* trial.h - finds out on a sample of states whether a group of renamings is worth its time. */
#ifndef CAIRN_DRIVER_ATTEMPT_TRIAL_H
#define CAIRN_DRIVER_ATTEMPT_TRIAL_H

#include "ts/symmetry.h"

#include "base/budget.h"

/* Sets group->worth, unless that is known. False if memory ran out; the group then counts as
 * useful. Otherwise the result depends only on the model and the group, so all ranks and a
 * resumed search get the same. */
bool trial_judge(const struct ts *model, struct ts_group *, struct budget *);

#endif
