/* partial_state.h - a state vector in which some slots are unknown. Private to src/ir.
 *
 * Every change is logged, so that a search over the unknowns can backtrack. Expressions must
 * come from a model without instances, or from a flattened one (flatten.h).
 */
#ifndef CAIRN_IR_VALUES_PARTIAL_STATE_H
#define CAIRN_IR_VALUES_PARTIAL_STATE_H

#include "ir/model/static_value.h"

#include "ts/ts.h"

enum { PARTIAL_CHANGES = 4096 };

/* A log entry: what a slot was before a change. */
struct partial_change {
  uint32_t slot;
  int32_t value;
  bool was_unknown;
};

struct partial_state {
  const struct ts_shape *shape;
  uint8_t *at;
  uint64_t *unknown; /* a bit set of slots */
  struct partial_change *change;
  uint32_t n_changes;
  bool overflowed; /* the log exceeded PARTIAL_CHANGES; the state is invalid */
};

int32_t partial_value(const struct partial_state *, uint32_t slot);
bool partial_is_unknown(const struct partial_state *, uint32_t slot);
void partial_set(struct partial_state *, uint32_t slot, int32_t value);
void partial_set_unknown(struct partial_state *, uint32_t slot);
/* Undoes changes until only n_changes remain in the log. */
void partial_rollback(struct partial_state *, uint32_t n_changes);

/* Evaluates an expression. The result is unknown if it depends on an unknown slot or is a model
 * error. */
struct ir_value partial_evaluate(const struct partial_state *, const struct ir_expr *);
/* The slot of an IR_VARIABLE or IR_ELEMENT, or TS_NONE if the index is unknown or out of
 * range. */
uint32_t partial_slot(const struct partial_state *, const struct ir_expr *);
/* An unknown slot that the expression depends on, or TS_NONE. */
uint32_t partial_find_unknown(const struct partial_state *, const struct ir_expr *);
/* Solves "expression = want" in the lowest `bits` bits for *slot and *value. Returns false
 * unless the expression applies only invertible operations to one unknown. */
bool partial_solve(const struct partial_state *, const struct ir_expr *, uint32_t want,
                   uint32_t bits, uint32_t *slot, int32_t *value);

#endif
