/* racer.h - one search of the portfolio (race.h). It begins with a static variable order. When
 * sifting finds a much better one, it moves its reached states to a new space (space.h), and
 * learns the transition relation again.
 *
 * Only its owner (state.h) may call the functions that take a racer, except racer_dismiss().
 * Those that return a status release the lock meanwhile, and fail as racer_lock() does.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_RACER_H
#define CAIRN_SEARCH_SYMBOLIC_RACER_H

#include "search/symbolic/state.h"

/* A level with more values than this is a wide counter, on which each new value costs a copy of
 * all others, so a tentative race ends. The lower limit holds once an explicit search is
 * faster. */
enum { RACER_WIDE = 4096, RACER_WIDE_IF_OUTPACED = 1024 };

/* ---- the lock ---- */

void racer_unlock(struct racer *);
/* Takes the lock again, and counts the work since. Returns the status of that work, or
 * DD_STOPPED if the racer has been dismissed: it must then change nothing that is shared. */
enum dd_status racer_lock(struct racer *, enum dd_status);
/* Counts work that it has done outside its space. */
void racer_spend(struct racer *, uint64_t work);
/* Without the lock: lets the race count the work, and park the step. It leaves the step of
 * dd_run() if the racer has been dismissed. */
void racer_poll(void *racer);

/* ---- searching ---- */

/* Gives it a copy of the race's supports. */
void racer_take_supports(struct racer *);
/* Sets its `cell` and `n_levels` to a static order. */
enum dd_status racer_make_order(struct racer *, enum order_kind);
/* Opens its space with that order. `start` is as in struct space. */
enum dd_status racer_open(struct racer *, struct layers *start);
/* Saturates for a while, up to this much work in all. It sets `counted` if the space's count is
 * then up to date, which it is at that limit, at its end, and after a new fault. */
enum dd_status racer_saturate(struct racer *, uint64_t limit);
/* Likewise, or sifts. */
enum dd_status racer_advance(struct racer *, uint64_t limit);
/* Counts its set, and calls racer_report(). */
enum dd_status racer_count(struct racer *);
/* Puts its last count into the report, if that is exact and the largest so far. */
void racer_report(struct racer *);
/* Calls dd_shrink(). */
enum dd_status racer_shrink(struct racer *);
/* Likewise if memory is short, before sifting or another racer needs it. */
enum dd_status racer_make_room(struct racer *);

/* ---- leaving ---- */

/* Has it abandon its step and close its space, and then enter this state. */
void racer_dismiss(struct racer *, enum racer_state);
/* The step of RACER_LEAVING. */
void racer_leave(struct racer *);
/* Frees its space, when no other thread is left. */
void racer_close(struct racer *);
/* Ends the race, and dismisses all. If the exact racers only give up, for SYMBOLIC_POOR,
 * SYMBOLIC_TOO_WIDE or SYMBOLIC_NO_MEMORY, the coarse ones go on. */
void racers_end(struct race *, enum symbolic_end);

#endif
