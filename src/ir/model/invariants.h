/* invariants.h - checks that a model of the IR is well formed.
 *
 * The analyses and the code generator trust the invariants that ir.h, process.h and types.h
 * state, and a pass that breaks one may turn a violation into a proof. So they are asserted
 * for the front end's result, and again after each pass that changes the model.
 *
 * The checks allocate nothing, so a build with assertions uses the memory budget like any
 * other.
 */
#ifndef CAIRN_IR_MODEL_INVARIANTS_H
#define CAIRN_IR_MODEL_INVARIANTS_H

#include "ir/ir.h"

/* The first broken invariant, or NULL. `shape` is the result of ir_layout() and `actions` that
 * of ir_actions(); either is NULL if there is no current one. */
const char *ir_broken_invariant(const struct ir_model *, const struct ts_shape *shape,
                                const struct ir_actions *actions);

/* For assert(): true if no invariant is broken. Otherwise prints it to standard error, with the
 * name of the pass that ran last. */
bool ir_is_well_formed(const struct ir_model *, const struct ts_shape *,
                       const struct ir_actions *, const char *pass);

#endif
