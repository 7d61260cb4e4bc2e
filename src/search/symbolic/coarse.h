/* coarse.h - the racer that tries to prove safety and invariants on abstract states.
 *
 * A *coarse run* reaches the images (abstraction.h) of all reachable states, and usually more.
 * So it can only prove. After an error it begins again with more precision, or ends.
 *
 *   state       its step                                            next state
 *   NEW         finds nothing to abstract                           WAITING
 *               opens a space                                       SEARCHING
 *   SEARCHING   saturates, and completes a set in which some holds  PRESENTING
 *               meets an error, or the abstraction changes          NEW
 *   PRESENTING  audits the set, and publishes its proof             NEW, for the next stage
 *
 * It is OUT after the last stage, a failed audit, or once no question needs it. Its owner
 * (state.h) calls the functions that take the racer, and any thread with the lock the others.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_COARSE_H
#define CAIRN_SEARCH_SYMBOLIC_COARSE_H

#include "search/symbolic/state.h"

void coarse_step(struct racer *);
/* As racer_leave(). */
void coarse_leave(struct racer *);

/* Call after each step of an exact racer, which may wake the coarse one or make it useless. */
void coarse_follow_exact(struct race *);
/* True if it has something to do, and has had less than its share of one core. */
bool coarse_is_due(const struct race *);
/* The favourite's work at which it would be due again; INFINITY if it should not run before. */
double coarse_spare_due(const struct race *);

#endif
