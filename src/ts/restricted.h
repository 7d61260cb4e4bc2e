/* restricted.h - a decorator that keeps only some runs of a model.
 *
 * An event that a monitor rejects (ts/abi.h) leads back to its own state. It thus stays
 * enabled, as partial order reduction assumes, and adds no state.
 */
#ifndef CAIRN_TS_RESTRICTED_H
#define CAIRN_TS_RESTRICTED_H

#include "ts/ts.h"

#include "base/arena.h"

struct restriction {
  const uint8_t *start; /* a row that replaces the initial state, or NULL */
  uint32_t start_length;
  bool stops_at_assertions; /* an event that fails one has no successor */
};

/* The model must outlive the result, which is in the arena. */
const struct ts *restricted_open(const struct ts *, struct restriction, struct arena *);

#endif
