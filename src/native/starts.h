/* starts.h - finds the initial states of a model that chooses them (ir/starts.h).
 *
 * They are listed by a search of the setup, or else the caller computes them as a set. Either
 * way, a run of the setup that waits for a condition is discarded.
 */
#ifndef CAIRN_NATIVE_STARTS_H
#define CAIRN_NATIVE_STARTS_H

#include "base/diag.h"
#include "ir/ir.h"

struct setup;

/* Makes the model's setup runnable, until `arena` is closed. NULL after reporting an error. */
struct setup *starts_open(struct ir_model *, struct arena *, struct diag *);

enum starts_listing { STARTS_LISTED, STARTS_TOO_MANY, STARTS_TOO_LONG };

/* Fills model->starts, unless there are more outcomes than this or too many steps. It searches
 * from the setup's beginning, or from a row of it that is known to lead to an error. */
enum starts_listing starts_list(struct setup *, uint32_t most, const uint8_t *from,
                                uint32_t length, enum ir_dead_ends);

/* What is needed to compute the outcomes as a set. */
struct starts_problem {
  const struct ts *ts;
  uint32_t location;    /* the slot of its process's location */
  const bool *is_kept;  /* by slot: it is part of an outcome */
  const bool *is_stuck; /* by location: it is an error if the process blocks there */
  bool may_be_endless;
};
struct starts_problem starts_problem_of(struct setup *);

/* Fills model->starts from such a set. `slot` is by its cell, and `value` has one outcome by
 * slot. `filter` is a location at which some run is discarded, or TS_NONE. */
void starts_adopt(struct setup *, struct ts_starts *, const uint32_t *slot,
                  const int32_t *value, uint32_t filter);

#endif
