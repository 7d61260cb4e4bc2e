/* loop_code.h - prints each simple loop (loops.h) as a C function.
 *
 * The function keeps the loop's scalar variables in C variables, jumps from step to step, and
 * records no trace. It leaves all else to the ordinary code of the template, by returning
 * before the step: one that leaves the loop, fails a check or an assertion, or is not simple.
 * It also returns when its fuel is used up (sequence.inc). The ordinary code calls it at the
 * loop's *heads*, the targets of the edges that close a cycle, and the locations at which other
 * steps enter it.
 */
#ifndef CAIRN_NATIVE_EMIT_DYNAMIC_LOOP_CODE_H
#define CAIRN_NATIVE_EMIT_DYNAMIC_LOOP_CODE_H

#include "native/emit/emit.h"

struct loop_code;

/* Prints the functions for a template. */
const struct loop_code *loop_code_print(struct emit *, const struct ir_process *);

/* At the beginning of a location's case, prints the call if the location is a head. */
void loop_code_print_call(struct emit *, const struct loop_code *, uint32_t location);

#endif
