/* bounds.h - the possible values of each slot. Private to src/ir; bounds.c describes the
 * analysis.
 *
 * The model has no instances or is flattened (flatten.h); in that case the sets apply only to
 * live processes. A state in which some slot has a value outside its set is unreachable.
 */
#ifndef CAIRN_IR_VALUES_BOUNDS_H
#define CAIRN_IR_VALUES_BOUNDS_H

#include "ir/values/small_steps.h"
#include "ir/values/value_set.h"

#include "ts/ts.h"

enum { BOUNDS_SHARED = UINT16_MAX, BOUNDS_UNWRITTEN = UINT16_MAX - 1 };

struct bounds {
  const struct ir_model *model;
  const struct ts_shape *shape;
  const uint16_t *writer; /* [slot]: its only writer's index, or one of the constants above */
  const uint32_t *first;  /* [slot]: its set, or the first of its per-location sets */
  uint32_t n_sets;
  struct values *set;
  uint16_t *n_growths;
  struct values *ever; /* [slot]: see bounds_ever() */
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } *own; /* [process]: see bounds_own() */
};

/* The range of slots that a variable or element may denote, given the values of its index. */
static inline struct ts_range bounds_slot_range(const struct ir_expr *e,
                                                const struct values *index) {
  const struct ir_variable *v = e->variable;
  if (e->kind == IR_VARIABLE)
    return (struct ts_range){v->first_slot, 1};
  const struct values in = values_within(index, 0, (int64_t)v->length - 1);
  if (values_is_empty(&in))
    return (struct ts_range){v->first_slot, 0};
  return (struct ts_range){v->first_slot + (uint32_t)in.low, (uint32_t)(in.high - in.low) + 1};
}

/* The set of a slot when its writer's location is unknown. It follows the per-location sets and
 * is their union. */
static inline uint32_t bounds_any_location(const struct bounds *b, uint32_t slot) {
  return b->first[slot + 1] - 1;
}

/* Runs the analysis in the model's arena. `steps` has an entry for each action. */
const struct bounds *bounds_find(const struct ir_model *, const struct ir_actions *,
                                 const struct ts_shape *, const struct small_steps *steps);

/* Trivial bounds: each slot may have every value of its type. */
const struct bounds *bounds_of_types(const struct ir_model *, const struct ts_shape *);

/* The possible values of the slot, given the locations in `state`. */
const struct values *bounds_at(const struct bounds *, uint32_t slot, const uint8_t *state);
/* The possible values of the slot at any time, even in the middle of an action. */
const struct values *bounds_ever(const struct bounds *, uint32_t slot);

/* The slots that only this process writes, whose sets therefore depend on its location. */
const uint32_t *bounds_own(const struct bounds *, const struct ir_process *, uint32_t *n);

#endif
