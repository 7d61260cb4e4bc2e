/* static_value.h - static evaluation of expressions, and the constants of process instances. */
#ifndef CAIRN_IR_MODEL_STATIC_VALUE_H
#define CAIRN_IR_MODEL_STATIC_VALUE_H

#include "ir/ir.h"

struct ir_value value_known(int32_t);

/* The value if it fits the type, and otherwise unknown. */
struct ir_value value_if_fits(struct ir_value, const struct ir_type *);

/* The value of an expression, or unknown. `leaf` evaluates the subexpressions that are neither
 * constants nor operators. */
struct ir_value value_of(const struct ir_expr *,
                         struct ir_value (*leaf)(const void *context, const struct ir_expr *),
                         const void *context);

/* The values that are constant for an instance's lifetime: its process number, and local
 * scalars that are never written after its creation (layout/instance_constants.c). */
struct instance_constants;
struct instance_constants *instance_constants(const struct ir_model *);

/* The value of an expression for an instance in process slot `number`, or for any process if
 * the instance is NULL. */
struct ir_value value_for(struct instance_constants *, const struct ir_instance *,
                          uint32_t number, const struct ir_expr *);

/* The instance's own channel that the expression always denotes, or NULL if none is known. */
const struct ir_channel *value_own_channel(struct instance_constants *,
                                           const struct ir_instance *, uint32_t number,
                                           const struct ir_expr *);

#endif
