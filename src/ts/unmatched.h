/* unmatched.h - a decorator for state bytes that are not compared, as with Promela's c_track
 * "UnMatched".
 *
 * Such bytes are part of a state, and its successors depend on them. But two states that differ
 * only in these bytes count as one, which keeps the bytes with which it was first entered.
 */
#ifndef CAIRN_TS_UNMATCHED_H
#define CAIRN_TS_UNMATCHED_H

#include "ts/ts.h"

#include "base/budget.h"

/* Returns a ts in whose states the given ranges of slots are zero. Each of these slots must be
 * one byte, and exist in every state. NULL if the budget is exhausted. */
struct ts *unmatched_open(const struct ts *inner, const struct ts_range *, uint32_t n,
                          struct budget *);
void unmatched_close(struct ts *);

/* Forgets all states, before a search. With `depth_first`, a state gets the bytes with which it
 * was last generated before its expansion, since the search enters it along that edge. */
void unmatched_reset(struct ts *, bool depth_first);

/* True if memory ran out. The search was then asked to stop, and its result is invalid. */
bool unmatched_lacked_memory(const struct ts *);

#endif
