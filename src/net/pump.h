/* pump.h - firing sequences that prove a place unbounded. */
#ifndef CAIRN_NET_PUMP_H
#define CAIRN_NET_PUMP_H

#include "net/model.h"

struct pump { /* events from the initial marking, of which the last ones can repeat forever */
  uint32_t place; /* gains tokens each time */
  uint32_t n_events, n_repeated;
  struct ts_event *event; /* pump_bytes() from BUDGET_OTHER; the caller frees them */
};

static inline size_t pump_bytes(const struct pump *pump) {
  return (pump->n_events + (size_t)1) * sizeof *pump->event;
}

/* Looks for a shortest one within so much work (roughly: events), and before the deadline
 * unless that is 0. False proves nothing. */
bool pump_find(const struct net_model *, uint64_t work, double deadline, struct pump *);

/* A place that has more tokens in `high` than in `low`, if none has fewer; else TS_NONE. */
uint32_t pump_growth(const struct net_model *, const uint8_t *low, const uint8_t *high);
/* True if an action that is fired in `state`, on the way from `low` to `high`, is enabled and
 * has the same effect however often that difference is added. */
bool pump_repeats(const struct net_model *, const uint8_t *const low_and_high[2],
                  const uint8_t *state, uint32_t action);

#endif
