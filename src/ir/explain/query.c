/* query.c - evaluates an expression that is no part of the model, in a state of that model. */
#include "ir/explain/execute.h"

bool ir_query(const struct ts_shape *shape, const struct ir_expr *x, const uint8_t *state,
              const uint8_t *before, int32_t *result) {
  const struct explain_model *m = ts_notes(shape)->explain->model;
  const struct evaluation e = {.model = m->model,
                               .shape = shape,
                               .stepper = m->stepper,
                               .state = state,
                               .old = before,
                               .self = TS_NONE};
  const struct ir_value value = evaluate(&e, x);
  *result = value.value;
  return value.known;
}
