/* step.h - the steps that engines are built from: firing a state, and submitting rows to the
 * store.
 *
 * When a row is answered, its event is counted, a new state is checked against the properties,
 * and the watches are notified. If the store is full, space is made by forgetting states or by
 * migrating to a more compact store.
 */
#ifndef CAIRN_SEARCH_STEP_H
#define CAIRN_SEARCH_STEP_H

#include "search/core.h"

/* Appends to open->into the successors of an open state from its cursor on, or the initial
 * states if it is the root. The rows are hashed, faults are recorded, and rows without a state
 * are removed. Returns true if not all fit; open->cursor is then the next event. */
bool step_fire(struct worker *, struct open *);

/* Speculatively fires a state that is not stored yet, into an empty batch. If it does come
 * next, step_fire() is called with `ahead` set, reuses the rows, and only then records
 * errors. */
void step_ahead(struct worker *, struct open *);

/* Replaces the rows of open->into by further successors of a state whose reduced set was
 * refused. Only the first call has that set. Returns as step_fire() does. */
struct refused_set;
bool step_fire_again(struct worker *, struct open *, struct refused_set *);

/* Only checks whether an open state is a deadlock, and records that. Leaves its batch empty. */
void step_check_deadlock(struct worker *, struct open *);

/* Puts or looks up the rows of a range, as range->request says. At a limit, and with
 * OPEN_SKIP_OLD, the range is cut after the last answered row. With OPEN_FIRST it is cut before
 * the first new row if that could not be stored. */
void step_submit(struct worker *, struct open_range *);

/* For OPEN_SKIP_OLD and OPEN_FIRST: returns the row that is probably the first new one, or
 * range->to. The store must not change before step_submit() is called for the range. */
uint32_t step_guess(struct worker *, struct open_range *);

/* For a store with STORE_DEFERS, once a level is expanded: resolves candidates for a few
 * hundredths of a second, checks the new states, and passes them to the order. One beyond
 * `max_stored` ends the search. */
void step_resolve(struct worker *, uint64_t max_stored);

#endif
