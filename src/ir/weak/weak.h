/* weak.h - rewrites a Promela model so that it runs under a weak memory model.
 *
 * The pass adds only ordinary variables, expressions, locations and edges, so the engines and
 * the reductions treat the result like any other model. src/ir/weak/README.md has the
 * construction and the argument for it; weak.c lists the stages.
 */
#ifndef CAIRN_IR_WEAK_WEAK_H
#define CAIRN_IR_WEAK_WEAK_H

#include "ir/ir.h"
#include "ir/weak/options.h"

#include "base/diag.h"

/* Call it once, when the model has all its claims, and before ir_layout(). The model must have
 * instances. False after an error in the diag. */
bool ir_add_weak_memory(struct ir_model *, const struct weak_options *, struct diag *);

#endif
