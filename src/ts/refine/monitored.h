/* monitored.h - a decorator that lets a model's monitor (ts/abi.h) observe more than prints.
 *
 * After each event, the monitor reads the end of the step if a line is unfinished, and then the
 * shown values if any has changed. It also reads those of an initial state. If it rejects an
 * event, that becomes a fault with `is_rejection`. An initial state that it rejects has no
 * events, and violates a property of the kind TS_PROPERTY_OBSERVED.
 */
#ifndef CAIRN_TS_REFINE_MONITORED_H
#define CAIRN_TS_REFINE_MONITORED_H

#include "ts/ts.h"

#include "base/arena.h"

/* What the monitor gets in place of a statement. The values are its arguments. */
#define MONITORED_END_OF_STEP (TS_NONE - 1)
#define MONITORED_VALUES      (TS_NONE - 2)

enum { MONITORED_MAX_VALUES = 4096 };

struct monitored_options {
  uint32_t first_slot; /* of the monitor's state, whose second number is 0 between lines */
  uint32_t n_values;   /* the shown values are the last measures */
  bool has_open_lines; /* a print may leave its line unfinished */
  const char *message; /* of a rejection */
  const struct observations_source *observations; /* for ts_notes */
};

/* The model's only properties must be the invariants of ir_add_monitor() and ir_add_shown(),
 * and its monitor must be safe for threads. The result lives in the arena. */
struct ts *monitored_open(const struct ts *, struct monitored_options, struct arena *);

/* Writes the shown values of a state. */
void monitored_values(const struct ts *, const uint8_t *state, uint32_t length, uint32_t n,
                      int32_t *value);

/* The initial states that the monitor rejects. `row` is scratch memory. */
uint32_t monitored_rejected_starts(const struct ts *, uint8_t *row);

#endif
