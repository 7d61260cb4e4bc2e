/* operand_checks.h - run-time checks of array indices, divisors and shift counts.
 *
 * The operand has just been appended to `expr`, at `from`. If its range requires a check, these
 * functions print one, replace the operand by a temporary or a constant, and return true.
 */
#ifndef CAIRN_NATIVE_EMIT_COMMON_OPERAND_CHECKS_H
#define CAIRN_NATIVE_EMIT_COMMON_OPERAND_CHECKS_H

#include "native/emit/emit.h"

/* Checks the index of an array element against the bounds. */
bool emit_check_index(struct emit *, const struct emit_context *, const struct ir_expr *element,
                      size_t from);
/* Checks the right operand of an operator. */
bool emit_check_operand(struct emit *, const struct emit_context *,
                        const struct ir_expr *operation, size_t from);

#endif
