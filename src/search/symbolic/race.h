/* race.h - races the variable orders, and has the best one answer the questions (agenda.h). */
#ifndef CAIRN_SEARCH_SYMBOLIC_RACE_H
#define CAIRN_SEARCH_SYMBOLIC_RACE_H

#include "search/symbolic/state.h"

/* Does a fraction of a second of work or one turn, and updates the report. */
void race_step(struct race *);
void race_close(struct race *);

#endif
