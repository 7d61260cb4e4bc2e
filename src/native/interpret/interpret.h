/* interpret.h - the functions of a compiled model (ts/abi.h), without a compiler.
 *
 * The interpreter of the IR (ir/step) executes the single steps. Events, faults and traces are
 * those of the compiled code, so either can take over from the other at any time. Only
 * ts_edge.changed may differ.
 */
#ifndef CAIRN_NATIVE_INTERPRET_INTERPRET_H
#define CAIRN_NATIVE_INTERPRET_INTERPRET_H

#include "native/interpret/view.h"

/* These functions need ts->self to point to the argument, whose model has no obstacle. */
struct ts_code interpret_code(const struct interpreted *, bool report_truncation);

#endif
