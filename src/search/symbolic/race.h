/* race.h - the *race*: a portfolio of symbolic searches, the *racers*, with different variable
 * orders or with an abstraction (coarse.h).
 *
 * This module runs their steps, and decides what follows from a failure. state.h has their
 * states, and says which thread owns what. ranking.h chooses the racers that run, thread_pool.h
 * gives them threads, and agenda.h checks the states that they reach.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_RACE_H
#define CAIRN_SEARCH_SYMBOLIC_RACE_H

#include "search/symbolic/state.h"

/* Call this and race_close() without the lock, while there is no other thread. */
void race_open(struct race *);
void race_close(struct race *);

/* Gives a core to a racer that has a rank: for a new step, or for its parked one. `time` is
 * that of the step that has just ended on this core, or else report.work. */
void race_give_core(struct racer *, uint64_t time);
/* Runs that new step, which mostly takes some milliseconds, and updates the report. */
void race_step(struct racer *);

#endif
