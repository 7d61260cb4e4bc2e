/* replay.h - the counterexample of a reduced model, with the values of the model itself. */
#ifndef CAIRN_DRIVER_REPLAY_H
#define CAIRN_DRIVER_REPLAY_H

#include "driver/system.h"

#include "report/outcome.h"

/* If dead variables were reset, recompiles the model without that and replaces the system. The
 * outcome's trail becomes one of the new system, or is dropped with a message. */
void replay_unreduced(struct loaded *, struct system *, struct outcome *);

#endif
