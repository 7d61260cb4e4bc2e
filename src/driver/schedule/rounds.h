/* rounds.h - offers slices to the rows of the table of activities, as their accounts allow.
 *
 * All amounts are computed from counts, so a run without --time repeats.
 */
#ifndef CAIRN_DRIVER_SCHEDULE_ROUNDS_H
#define CAIRN_DRIVER_SCHEDULE_ROUNDS_H

#include "driver/schedule/slices.h"

struct round {
  enum activity_phase phase;
  uint64_t cost;                    /* earned in this round, and divided among the open tasks */
  const struct leader_position *at; /* NULL if no task leads */
};

/* Credits each row of the phase, for each task, and lets it spend what it has. */
void rounds_hold(struct scheduler *, struct round);
/* Gives each idle spare core a slice that lasts until at->latest. */
void rounds_fill_spare(struct scheduler *, const struct leader_position *at);

#endif
