/* instance_steps.h - splits the edges of a flattened model (flatten.h) into small steps.
 * Private to src/ir. */
#ifndef CAIRN_IR_VALUES_INSTANCE_STEPS_H
#define CAIRN_IR_VALUES_INSTANCE_STEPS_H

#include "ir/values/flatten.h"
#include "ir/values/small_steps.h"

/* For each action, which is one edge of one instance: the steps of that edge alone. */
const struct small_steps *instance_edge_steps(const struct flat_model *);
/* For each instance: the steps that initialise it when it is created. */
const struct small_steps *instance_start_steps(const struct flat_model *);

/* The actions for the value analyses, over the plain model. A rendezvous is an action with two
 * moves, a channel operation has an action for each possible channel, and initialisation is an
 * action of the new process. instance_actions() returns NULL if there are too many. */
struct instance_actions {
  const struct ir_actions *actions;
  const struct small_steps *steps;
};
const struct instance_actions *instance_actions(const struct flat_model *);

/* True if an event that starts with this action may continue with other edges. */
bool instance_may_continue(const struct flat_model *, uint32_t action);
/* True if the process keeps control after the edge, in an atomic sequence or a d_step. */
bool instance_keeps_control(const struct ir_process *, const struct ir_edge *);

#endif
