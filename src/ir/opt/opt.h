/* opt.h - optimisations of the IR that reduce the number of states.
 *
 * Each adds its assumptions to shape->facts (ts/facts.h). Its _facts function does only that,
 * for --check.
 */
#ifndef CAIRN_IR_OPT_OPT_H
#define CAIRN_IR_OPT_OPT_H

#include "ir/ir.h"

/* Undoes all optimisations, so that the model can be laid out again. Call before
 * ir_layout(). */
void ir_unreduce(struct ir_model *);

/* Saves an object of the model for ir_unreduce(), and returns it for changing in place. */
void *ir_patch(struct ir_model *, const void *object, size_t bytes);

/* Slicing (slice.c): makes the data that cannot affect a verdict, and constant locals, always
 * zero, and gives their slots no bits. Call after ir_merge() and before ir_clear_dead(). */
void ir_slice(struct ir_model *, struct ts_shape *);
/* Sets is_inert in the slots that cannot affect a verdict, and changes nothing else. */
void ir_mark_inert(const struct ir_model *, struct ts_shape *);
void ir_slice_facts(struct ir_model *, struct ts_shape *);

/* True if processes are started, and removing each as soon as it ends preserves all verdicts
 * (calls.c). Call after ir_layout() and before ir_slice(). */
bool ir_may_remove_ended(const struct ir_model *, const struct ts_shape *);
/* Likewise for the latest removals, if these may keep templates out of some process slots. */
bool ir_may_let_stay(const struct ir_model *, const struct ts_shape *);
/* Postpones the removals (stay.c). Call after the other passes, and before ir_actions(). */
void ir_let_stay(struct ir_model *);
/* True if a process at this location can be removed. */
bool ir_is_end(const struct ir_process *, uint32_t location);
/* True if an ended process can only be removed, and has no effect until then, except through
 * `provided`, `xr` and `xs`. */
bool ir_ends_quietly(const struct ir_model *, const struct ir_process *);
/* True if no process or property can use a local channel once its owner may be removed. */
bool ir_channels_stay_local(const struct ir_model *);
/* Adapts the facts for partial order reduction to the priority of removals. NULL is allowed. */
struct ts_control;
void ir_guard_removals(const struct ir_model *, const struct ts_control *);
/* Adds the steps that remove processes to shape->facts. Call after ir_actions(). */
void ir_removal_facts(struct ir_model *, const struct ir_actions *, struct ts_shape *,
                      bool at_once);

/* Adds effects that set dead variables to zero (dead.c), and counts them in model->n_cleared.
 * Call after ir_layout() and ir_merge(), and before the final ir_actions(). */
void ir_clear_dead(struct ir_model *, struct ts_shape *);
void ir_dead_facts(struct ir_model *, struct ts_shape *);

/* True if a process may hold up those of lower priority and yet have no event (stall.c). */
struct priorities;
bool ir_may_stall(const struct priorities *, const struct ts_control *);

/* Statement merging (merge.c): sets IR_KEEPS_CONTROL on the edges after which the next step can
 * run at once, and counts them in model->n_merged. Call after ir_layout() and ir_actions().
 * True if any edge changed; the actions must then be listed again. */
bool ir_merge(struct ir_model *, const struct ir_actions *, struct ts_shape *);
void ir_merge_facts(struct ir_model *, const struct ir_actions *, struct ts_shape *);

#endif
