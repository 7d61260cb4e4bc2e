/* guide.h - finds one event of a state that has too many to list.
 *
 * The stepper supplies its steps, and the compiled model follows them (ts/paths.h).
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_GUIDE_H
#define CAIRN_SEARCH_SYMBOLIC_GUIDE_H

#include "search/symbolic/oracle.h"
#include "search/symbolic/task.h"

/* True if the event may be in this state after n paths of the stepper. An inner state that is
 * accepted must lead on to a stored one that is. */
typedef bool guide_test(void *context, const int32_t *state, uint32_t n);

/* Within a step: visits such events of the oracle's state, one for each process at most, until
 * one is taken; false if none is. They have a fault in the path that follows `n_before_fault`
 * tested ones, or none if that is TS_NONE. */
bool guide_seek(struct oracle *, guide_test *, uint32_t n_before_fault, oracle_visit *,
                void *context);
/* Gives the answer the paths of the events that were taken, and numbers its events to suit. A
 * choice of the model counts `scale` in them. */
void guide_hand_over(struct oracle *, struct symbolic_answer *, uint32_t scale, struct arena *);

#endif
