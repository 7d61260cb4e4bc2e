/* replay.h - the counterexample of a reduced model, replayed with its true values. */
#ifndef CAIRN_DRIVER_REPLAY_H
#define CAIRN_DRIVER_REPLAY_H

#include "driver/attempt.h"

/* Switches an attempt with a counterexample to the variant without dead variable reduction. If
 * the counterexample does not replay there, the outcome becomes inconclusive. False if memory
 * ran out; the attempt then has no counterexample. */
bool replay_unreduced(struct attempt *, struct variants *);

#endif
