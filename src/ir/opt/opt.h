/* opt.h - passes that turn a model into one with fewer states. */
#ifndef CAIRN_IR_OPT_OPT_H
#define CAIRN_IR_OPT_OPT_H

#include "ir/ir.h"

/* Before ir_layout(): takes back what reductions have made of the model, so that it can be laid
 * out anew. */
void ir_unreduce(struct ir_model *);

/* Dead variables, after ir_layout() and ir_merge(), and before ir_actions(): gives effects to
 * the edges that set to zero what is not read any more before it is written (dead.c), and
 * counts them. */
void ir_clear_dead(struct ir_model *, const struct ts_shape *);
/* What it would take for granted, added to the facts of the shape, once there are actions. */
void ir_dead_facts(struct ir_model *, struct ts_shape *);

/* Statement merging, after ir_layout() and ir_actions(): gives the flag IR_KEEPS to the edges
 * after which there is a step that can as well be done at once (merge.c), and counts them. True
 * if there are any; then the actions are to be listed again. */
bool ir_merge(struct ir_model *, const struct ir_actions *, const struct ts_shape *);
/* What it would take for granted, added to the facts of the shape. */
void ir_merge_facts(struct ir_model *, const struct ir_actions *, struct ts_shape *);

#endif
