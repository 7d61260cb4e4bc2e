/* coarse.h - the racer that tries to prove safety and invariants on abstract states.
 *
 * A *coarse run* reaches the images (abstraction.h) of all reachable states, and usually more.
 * So it can only prove. After an error it begins again with more precision, or ends.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_COARSE_H
#define CAIRN_SEARCH_SYMBOLIC_COARSE_H

#include "search/symbolic/state.h"

/* Call once the race has its supports. */
void coarse_open(struct race *);
/* Works for a while. False if it is not its turn, or there is nothing to abstract. */
bool coarse_step(struct race *);
/* Leaves its memory to the exact racers. */
void coarse_yield(struct race *);
void coarse_close(struct race *);

#endif
