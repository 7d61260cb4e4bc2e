/* state_refs.h - references to the state vector in generated expressions. Each function appends
 * to `expr`. */
#ifndef CAIRN_NATIVE_EMIT_COMMON_STATE_REFS_H
#define CAIRN_NATIVE_EMIT_COMMON_STATE_REFS_H

#include "native/emit/emit.h"

/* A variable's offset. In models with instances, locals are relative to a frame. */
void emit_variable_offset(struct emit *, const struct emit_context *,
                          const struct ir_variable *);
/* An IR_AT: whether a process is at a control location. */
void emit_location_test(struct emit *, const struct emit_context *, const struct ir_expr *);
/* An IR_COUNT: the number of messages in a channel. */
void emit_message_count(struct emit *, const struct emit_context *, const struct ir_expr *);

#endif
