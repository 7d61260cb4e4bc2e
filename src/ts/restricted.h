/* restricted.h - a decorator that keeps only some runs of a model.
 *
 * An event that a monitor rejects (ts/abi.h) leads back to its own state. It thus stays
 * enabled, as partial order reduction assumes, and adds no state.
 */
#ifndef CAIRN_TS_RESTRICTED_H
#define CAIRN_TS_RESTRICTED_H

#include "ts/ts.h"

#include "base/arena.h"

struct restricted_starts {
  struct restricted_start {
    const uint8_t *state;
    uint32_t length;
  } *at;
  uint32_t n, capacity;
};

struct restriction {
  struct restricted_starts starts; /* if there are any, they replace the initial states */
  bool stops_at_assertions;        /* an event that fails one has no successor */
  /* True for a state that is to have no events; or NULL. Only visible steps may change that. */
  bool (*is_last)(const void *context, const uint8_t *state, uint32_t length);
  const void *context;
};

/* The model must outlive the result, which is in the arena. */
const struct ts *restricted_open(const struct ts *, struct restriction, struct arena *);

#endif
