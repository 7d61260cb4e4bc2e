/* coarse.h - the racers that try to prove safety and invariants on abstract states.
 *
 * A *coarse run* reaches the images (view.h) of all reachable states, and usually more. So it
 * can only prove. After an error it goes on to its next *stage*, or ends. One racer keeps
 * ranges and sets of messages (abstraction.h), with more precision in each stage. The other
 * hides data (hiding.h), and each stage takes a class back.
 *
 *   state       its step                                            next state
 *   NEW         finds nothing to abstract                           WAITING
 *               tries a class of data                               NEW
 *               opens a space                                       SEARCHING
 *   SEARCHING   saturates, and completes a set in which some holds  PRESENTING
 *               meets an error, or the abstraction changes          NEW
 *   PRESENTING  audits the set, and publishes its proof             NEW, for the next stage
 *
 * It is OUT after the last stage, a failed audit, or once no question needs it. Its owner
 * (state.h) calls the first two functions, and any thread with the lock the others.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_COARSE_H
#define CAIRN_SEARCH_SYMBOLIC_COARSE_H

#include "search/symbolic/state.h"

void coarse_step(struct racer *);
/* As racer_leave(). */
void coarse_leave(struct racer *);

/* For the owner of the favourite (ranking.h), who may release the lock meanwhile: estimates,
 * once in a stage, how much hiding saves. That decides its share of the work. */
void coarse_assess(struct racer *favourite);
/* Call after each step of another racer, which may make this one useless. An exact one may also
 * wake it. */
void coarse_follow_others(struct racer *, bool exact_has_stepped);
/* True if it has something to do, and has had less than its share of one core. */
bool coarse_is_due(const struct racer *);
/* The favourite's work at which it would be due again; INFINITY if it should not run before. */
double coarse_spare_due(const struct racer *);

#endif
