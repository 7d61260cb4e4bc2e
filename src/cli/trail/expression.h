/* expression.h - expressions that are read once a model runs, and so cannot change it.
 *
 * An invariant or a measure becomes part of the model, and may add to its states or locations.
 * These expressions are only evaluated in its states.
 */
#ifndef CAIRN_CLI_TRAIL_EXPRESSION_H
#define CAIRN_CLI_TRAIL_EXPRESSION_H

#include "driver/load/loader.h"

struct expression {
  const struct ir_expr *ir; /* NULL if the language bypasses the IR */
  const struct ts *ts;      /* the model, or without the IR a copy that has the expression */
  struct ts_field field;    /* names the values */
};

/* The model must have been compiled with `reads_later`, and its arena must be guarded. NULL
 * after a message; the model may then no longer run. */
const struct expression *expression_read(struct loaded *, const struct source *);

/* False after a message if the variable of the model's shape has no value in a state. */
bool expression_may_read(struct loaded *, uint32_t variable);

/* False if the expression has no value in this state, which is one without a claim. So is
 * `before`, which `old` reads unless it is NULL. */
bool expression_value(const struct expression *, const uint8_t *state, uint32_t length,
                      const uint8_t *before, int32_t *value);

#endif
