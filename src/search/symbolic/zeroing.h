/* zeroing.h - lets the exact racers set dead cells (dead_rules.h) to 0.
 *
 * Once the favourite has worked for a while, it guesses rules (dead_learning.h). If they pay,
 * all exact racers begin again with them. They do so too after a path has refuted the rules,
 * which are then corrected or dropped. So all open spaces have the same rules.
 *
 * The owner (state.h) of an exact racer calls these functions. They release the lock meanwhile.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_ZEROING_H
#define CAIRN_SEARCH_SYMBOLIC_ZEROING_H

#include "search/symbolic/state.h"

/* Guesses rules if it is time, or the race would otherwise give up. True if the race has them
 * now, and must begin again. */
bool zeroing_begin(struct racer *, bool is_last_chance);
/* After its step was cancelled: if a path has refuted the rules, replaces them and returns
 * true. It dismisses the other exact racers first. The race must then begin again, unless this
 * racer has been dismissed too. */
bool zeroing_correct(struct racer *);

#endif
