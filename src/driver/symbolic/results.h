/* results.h - turns the answers of the symbolic engine into attempts. */
#ifndef CAIRN_DRIVER_SYMBOLIC_RESULTS_H
#define CAIRN_DRIVER_SYMBOLIC_RESULTS_H

#include "driver/symbolic/session.h"

/* Completes the tasks that the paused engine has answered, and closes the session if it has
 * ended. Under --engine symbolic, a limit then makes its other tasks inconclusive. Returns the
 * engine's next state, which is SETS_UNTRIED if a new session should follow. */
enum job_sets_state results_take(struct job_sets *);

#endif
