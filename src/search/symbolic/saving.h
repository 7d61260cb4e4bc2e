/* saving.h - saves the exact racers in the snapshots of their options, and lets those of a
 * later race go on from there.
 *
 * A *snapshot* has a racer's order, its standing in the race, and all of its space that would
 * survive a garbage collection. The states alone would save little: to learn their paths and
 * close them again takes most of the work of finding them.
 *
 * The functions need the race's lock (state.h).
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_SAVING_H
#define CAIRN_SEARCH_SYMBOLIC_SAVING_H

#include "search/symbolic/state.h"

/* For its owner, or while it does not run. If it has no sets just now, or memory is short, its
 * earlier snapshot remains. */
void saving_save(const struct racer *);
/* Under the same condition: true if that would only need memory. */
bool saving_can_renew(const struct racer *);
/* Saves all, or only the winner, while none runs. */
void saving_save_all(struct race *);
/* Just before the race is stopped: sets `saves` for these racers, which may be running. */
void saving_request_all(struct race *);
/* Frees its snapshot, unless the race was stopped; false if nothing was freed. No other thread
 * may be loading it. */
bool saving_discard(struct racer *);

/* Once the race has its supports, and its racers are new: sets `resumes` for each whose
 * snapshot fits the model, and discards the others. */
void saving_adopt(struct race *, struct arena *);
/* For the owner of such a racer: sets its order. */
void saving_restore_order(struct racer *);
/* Without the lock, once its space is open. DD_CANCELLED: the snapshot is malformed. */
enum dd_status saving_restore_sets(const struct racer *);
/* After that, with the lock again. Only a race that saves keeps the snapshot. */
void saving_restore_standing(struct racer *);

#endif
