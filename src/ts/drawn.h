/* drawn.h - a decorator for simulations, whose events take one random path through an atomic
 * sequence.
 *
 * Listing the events of a state explores every path, of which there may be billions, and yields
 * nothing for a sequence that never ends. A *drawn* event follows a single path, for a limited
 * number of steps or to a failed assertion. Its choice holds the seed of that path and any
 * character that arrives on the input channel, so it can be fired again like any other event.
 */
#ifndef CAIRN_TS_DRAWN_H
#define CAIRN_TS_DRAWN_H

#include "ts/ts.h"

#include "base/budget.h"

struct drawn_config {
  uint32_t first_choice;          /* lower choices are those of the model's own events */
  uint32_t max_steps;             /* bounds one event */
  uint64_t seed;                  /* is combined with that of each event */
  const struct ts_channel *input; /* buffered, with one field; or NULL */
};

/* Wraps a compiled model with process instances. NULL if the budget is exhausted. */
struct ts *drawn_open(const struct ts *, struct drawn_config, struct budget *);
void drawn_close(struct ts *);

/* Lowers the steps of the events that are fired from now on. */
void drawn_limit(struct ts *, uint64_t max_steps);

/* Until drawn_end(), a state has one drawn event for each executable action. Unless `character`
 * is negative, they first put it into the input channel, which must be empty. */
void drawn_begin(struct ts *, uint64_t random, int character);
/* False if memory ran out meanwhile, so that events are missing. */
[[nodiscard]] bool drawn_end(struct ts *);

/* If the event, which must be the last one fired of its action, stopped inside its sequence:
 * the component of the process that keeps control. Otherwise TS_NONE. */
uint32_t drawn_holder(const struct ts *, uint32_t action);

#endif
