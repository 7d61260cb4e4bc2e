/* symmetry.h - finds and proves the renamings of processes and data under which a model is
 * symmetric. */
#ifndef CAIRN_IR_SYMMETRY_SYMMETRY_H
#define CAIRN_IR_SYMMETRY_SYMMETRY_H

#include "ir/ir.h"

/* Sets shape->symmetry. If there is a group, the model may be changed so that ended processes
 * are not removed. Call after the other reductions and ir_actions(), since the proof is about
 * the edges that run. `obstacle` is NULL, or a reason not to look for a group.
 *
 * Each renaming of the group maps steps to steps, and preserves the kinds of faults and the
 * properties. src/ir/PROOFS.md says in which states, and has the argument. */
void ir_find_symmetry(struct ir_model *, const struct ir_actions *, struct ts_shape *,
                      const char *obstacle);

#endif
