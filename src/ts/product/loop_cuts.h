/* loop_cuts.h - chooses the steps at which the loops of a process are cut. */
#ifndef CAIRN_TS_PRODUCT_LOOP_CUTS_H
#define CAIRN_TS_PRODUCT_LOOP_CUTS_H

#include "ts/control.h"

#include "base/arena.h"

struct loop_cuts;

/* `step` is a writable copy of the control's steps. The result is in the arena. */
struct loop_cuts *loop_cuts_open(struct arena *, const struct ts_control *,
                                 struct ts_step *step);

/* Sets TS_STEP_CLOSES_CYCLE in steps of the process, so that each cycle of states in which it
 * moves has an event with such a step as the process's first. */
void loop_cuts_mark(struct loop_cuts *, uint32_t process);

#endif
