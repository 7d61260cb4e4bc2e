/* movers.h - which processes take part in an event, and which are enabled in a state.
 *
 * A process takes part alone, as the sender or the receiver of a rendezvous, or in any step of
 * an atomic sequence. It is enabled if it takes part in some event of the state. Fairness and
 * the description of a lasso share this definition. In a model that states its fairness, only
 * the step with which a process begins its part is visited, since that decides its conditions.
 * If control returns to the process, that receive is visited too, but enables no condition.
 */
#ifndef CAIRN_TS_MOVERS_H
#define CAIRN_TS_MOVERS_H

#include "ts/ts.h"

#include "base/budget.h"

struct movers;

/* NULL if the budget is exhausted. */
struct movers *movers_open(const struct ts *, struct budget *);
void movers_close(struct movers *);

/* Lets a tick, as in a batch, end movers_of_state() in a state that takes long. */
void movers_allow_stop(struct movers *, int32_t (*tick)(void *), void *context);

/* True if the component moves in some action and is not a claim. */
bool movers_is_process(const struct ts_shape *, uint32_t component);
/* True if it also has a mover that is not exempt from fairness. A process slot may have both
 * kinds, since it holds different instances at different times. */
bool movers_is_fair(const struct ts_shape *, uint32_t component);

/* Receives a mover that has a component. It may be called more than once for the same one. */
typedef void movers_visit(void *context, const struct ts_mover *);

/* Visits the movers of an event that is enabled in the state. */
void movers_of_event(struct movers *, const uint8_t *state, uint32_t length, struct ts_event,
                     movers_visit *, void *context);
/* Likewise for a single step. */
void movers_of_action(const struct movers *, uint32_t action, movers_visit *, void *context);
/* True if those are all the movers of each event that begins with this action. */
bool movers_are_known(const struct movers *, uint32_t action);
/* Visits the movers of all events of the state. False if that was cut short. */
bool movers_of_state(struct movers *, const uint8_t *state, uint32_t length, movers_visit *,
                     void *context);

/* True if the process of a step has also made the one before it in the event, whose action is
 * TS_NONE at the start, so that the step is not to be visited. */
bool movers_omit(const struct ts_shape *, uint32_t previous, uint32_t action);

/* For a model that states its fairness: sets *may_stop if the state enables no condition. The
 * batch is scratch space for one row. Returns TS_DONE or TS_STOPPED. */
int32_t movers_test_stop(const struct ts *, const uint8_t *state, uint32_t length,
                         struct ts_batch, bool *may_stop);

#endif
