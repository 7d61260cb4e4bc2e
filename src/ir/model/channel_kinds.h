/* channel_kinds.h - which channels an operation of a model with instances may use.
 *
 * Channels with the same capacity and field types form a *kind*. An expression that is not
 * constant may denote a channel of any kind.
 */
#ifndef CAIRN_IR_MODEL_CHANNEL_KINDS_H
#define CAIRN_IR_MODEL_CHANNEL_KINDS_H

#include "ir/ir.h"

struct channel_kinds {
  const struct ir_model *model;
  const struct ir_channel **at;     /* by kind: its first channel */
  const struct ir_channel **global; /* by channel number, from 1; global[0] is NULL */
  uint32_t *of;                     /* by index in model->channel: its kind */
  uint32_t n, n_globals, max_fields;
  bool has_locals, has_rendezvous;
};

/* The model must be laid out. */
struct channel_kinds kinds_find(const struct ir_model *);
/* The number of the global channel that the expression always denotes, or 0. */
uint32_t kinds_constant(const struct channel_kinds *, const struct ir_expr *);

/* True if the edge, or some edge of the template, may be the receive of a rendezvous. */
bool kinds_may_receive(const struct channel_kinds *, const struct ir_edge *);
bool kinds_has_receive(const struct channel_kinds *, const struct ir_process *);
/* False for a receive from a known rendezvous channel, which only a sender can trigger. */
bool kinds_may_initiate(const struct channel_kinds *, const struct ir_edge *);

/* True if a rendezvous receive may be offered another number of fields than it has. */
bool kinds_may_differ(const struct channel_kinds *, const struct ir_operation *);
/* The range of field i of those messages. *always says whether all have the field. */
struct ir_range kinds_offered(const struct channel_kinds *, const struct ir_operation *,
                              uint32_t i, bool *always);

/* True if an argument of a receive is compared instead of assigned: eval() or a constant. */
static inline bool ir_is_match(const struct ir_expr *x) {
  return x->kind == IR_MATCH || x->kind == IR_CONST;
}

#endif
