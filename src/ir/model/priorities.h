/* priorities.h - which priorities processes can have. Call these only if the model uses
 * priorities. The bounds are tighter after ir_layout(). */
#ifndef CAIRN_IR_MODEL_PRIORITIES_H
#define CAIRN_IR_MODEL_PRIORITIES_H

#include "ir/ir.h"

struct priorities {
  struct ir_range all; /* the priorities that any live process can have */
  struct ir_range *of; /* by template; low exceeds high if it has no instances */
};

struct priorities priorities_bound(const struct ir_model *);

/* By template and location: the priorities that a process may still assign, by `run` or
 * set_priority(), itself or through the processes that it starts. See ts_priority_join(). */
const uint16_t **priorities_ahead(const struct ir_model *);

/* True if priorities only order a set-up. Each template then has one priority, which nothing
 * reads or assigns. The processes above the lowest share one, exist from the start, and never
 * wait before their end, so they interrupt no process. */
bool priorities_only_order_setup(const struct ir_model *);

#endif
