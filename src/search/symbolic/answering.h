/* answering.h - the race once it has a winner: answers the late questions, such as LTL, CTL and
 * bounds, in its complete set.
 *
 * These differ in cost by orders of magnitude, so the winner takes them round robin. Each turn
 * has a work limit, which grows after each round. A question that exceeds it is aborted. It
 * restarts in the next round, and finds many of its intermediate results in the operation cache
 * (diagram.h). With limits of 1, 4 and 16, a question that needs 3 is thus answered by the
 * second round, even behind one that needs 1000.
 *
 * On spare cores the other exact racers become *helpers*. Each rebuilds the set in a space of
 * its own, and then stays with one question until that is answered. The winner passes over a
 * question only while a helper is running on it, and only the winner declines one. So a helper
 * that loses its core or its memory loses no answer.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_ANSWERING_H
#define CAIRN_SEARCH_SYMBOLIC_ANSWERING_H

#include "search/symbolic/state.h"

/* For the winner's owner (state.h): dismisses all other racers. */
void answering_begin(struct racer *winner);
/* For its owner: a step of RACER_WON, RACER_COPYING or RACER_HELPING. */
void answering_step(struct racer *);
/* For any thread with the lock: true if this helper is worth a spare core. */
bool answering_needs(const struct racer *helper);

#endif
