/* economy.h - frees the memory that only saves time, so that it never costs a race (race.h) its
 * answer.
 *
 * The *extras* are the signatures (diagram.h), and the snapshots (saving.h) that could be made
 * again. A race becomes *frugal* once memory is not plentiful (base/budget.h) or has run out,
 * and from then on keeps no extras. Any thread frees those of a racer that is not running; a
 * running one frees its own at its next poll.
 *
 * The functions need the race's lock (state.h).
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_ECONOMY_H
#define CAIRN_SEARCH_SYMBOLIC_ECONOMY_H

#include "search/symbolic/state.h"

/* Frees the extras if the race is or becomes frugal. `own` is the caller's racer, or NULL. */
void economy_update(struct race *, const struct racer *own);
/* For the owner of a racer whose step has run out of memory: frees the extras, or else, for an
 * exact one, another snapshot. False if there was nothing to free. */
bool economy_relieve(struct racer *);

#endif
