/* race.h - the *race*: a portfolio of symbolic searches, the *racers*, with different variable
 * orders. They take turns on one thread, and agenda.h checks the states that they reach. */
#ifndef CAIRN_SEARCH_SYMBOLIC_RACE_H
#define CAIRN_SEARCH_SYMBOLIC_RACE_H

#include "search/symbolic/state.h"

/* Does a fraction of a second of work or one turn, and updates the report. */
void race_step(struct race *);
void race_close(struct race *);

#endif
