/* choices.h - backedges that record an action but not which of its outcomes (choices) was
 * taken.
 *
 * This is variant 5 of the ComBack method (Westergaard et al. 2007, section 6.5), for actions
 * with many outcomes. A backedge records choice 0 exactly, and all other choices as 1.
 * Reconstruction then fires these outcomes and discards those whose hash does not match the
 * state's entry in the state table.
 *
 * Several outcomes may match. The paper's algorithm 6 keeps them all as candidates, and so can
 * mistake a new state for an old one. Here the recorded choice is 1 plus the number of earlier
 * outcomes that match, so every backedge yields exactly one state.
 */
#ifndef CAIRN_STORE_BACK_CHOICES_H
#define CAIRN_STORE_BACK_CHOICES_H

#include "store/back/back.h"

/* Counts the choices 1 to event.choice - 1 of the event's action that lead from `state` to a
 * state with the same index_top() as `hash`. `row` is a buffer for one row. */
uint32_t choices_before(struct back *, const uint8_t *state, uint32_t length, struct ts_event,
                        uint64_t hash, uint8_t *row);

/* Reconstructs state number `reached` into `row`, from its parent `state` and the event of its
 * backedge. Returns the length, or 0 if the state is not in the state table. */
uint32_t choices_fire(struct back *, uint64_t reached, const uint8_t *state, uint32_t length,
                      struct ts_event, uint8_t *row);

#endif
