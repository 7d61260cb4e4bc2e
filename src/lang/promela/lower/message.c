/* message.c - lowers Promela's sends, and builds executability tests for channel operations.
 *
 * The tests are needed where a guard must stand in for an operation, as at the start of a
 * d_step.
 */
#include "lang/promela/lower/lower.h"

struct ir_operation *lower_send(struct promela_lower *l, const struct promela_stmt *stmt) {
  struct lower_exprs values = {NULL, 0, 0};
  lower_arguments(l, &stmt->arguments, &values);
  struct ir_operation *o = lower_operation(l, stmt->span, stmt->a, &values);
  o->is_send = true;
  o->sorted = stmt->sorted;
  lower_use(l, o->channel, IR_SENDS);
  return o;
}

uint32_t lower_unordered_size(const struct promela_lower *l,
                              const struct promela_expr *channel) {
  const struct promela_variable *v = channel->variable;
  uint32_t most = 0;
  if (v != NULL && v->channel != NULL && !v->is_assigned && !l->model->uses_c_code)
    return v->channel->is_unordered ? v->channel->capacity : 0;
  for (uint32_t i = 0; i < l->channels.n; i++)
    if (l->channels.at[i]->is_unordered)
      most = MAX_OF(most, l->channels.at[i]->capacity);
  return most;
}

/* The length (IR_LENGTH) or free capacity (IR_FREE_SPACE) of a channel. */
static struct ir_expr *channel_query(struct promela_lower *l, enum ir_expr_kind kind,
                                     struct ir_expr *channel) {
  struct ir_expr *e = lower_new(l, kind, channel->span);
  /* copied: the operation still uses the original */
  e->a = ARENA_NEW(l->arena, struct ir_expr);
  *e->a = *channel;
  return e;
}

/* Channels are numbered from 1. At run time, only a rendezvous channel has neither messages nor
 * free space. */
struct ir_expr *lower_is_rendezvous(struct promela_lower *l, struct ir_expr *a) {
  if (!l->has_rendezvous)
    return lower_constant(l, 0, a->span);
  if (a->kind == IR_CONST) {
    bool known = a->value >= 1 && (uint32_t)a->value <= l->channels.n;
    bool is = known && l->channels.at[a->value - 1]->capacity == 0;
    return lower_constant(l, is, a->span);
  }
  struct ir_expr *zero = lower_constant(l, 0, a->span);
  return lower_binary(l, IR_AND, lower_binary(l, IR_EQ, channel_query(l, IR_LENGTH, a), zero),
                      lower_binary(l, IR_EQ, channel_query(l, IR_FREE_SPACE, a), zero));
}

struct ir_expr *lower_sends_rendezvous(struct promela_lower *l, const struct ir_edge *edge) {
  const struct ir_operation *o = edge->operation;
  struct ir_expr *is = o != NULL && o->is_send ? lower_is_rendezvous(l, o->channel) : NULL;
  const bool may_be_rendezvous = is != NULL && (is->kind != IR_CONST || is->value != 0);
  return lower_record_revision(l, IR_REVISION_2, may_be_rendezvous) ? is : NULL;
}

struct ir_expr *lower_poll_for(struct promela_lower *l, const struct ir_operation *receive,
                               struct span span) {
  struct ir_expr *poll = lower_new(l, IR_POLL, span);
  poll->operation = receive;
  if (receive->is_placed) {
    struct ir_operation *anywhere = ARENA_NEW(l->arena, struct ir_operation);
    *anywhere = *receive;
    anywhere->is_placed = false;
    anywhere->position = 0;
    poll->operation = anywhere;
  }
  return poll;
}

/* A send that may lose its message (ir.lossy) never blocks. */
struct ir_expr *lower_executable(struct promela_lower *l, const struct ir_edge *edge) {
  if (edge->operation == NULL || (edge->operation->is_send && l->ir.lossy))
    return edge->guard;
  struct ir_expr *can;
  if (edge->operation->is_send) {
    can = lower_binary(l, IR_GT, channel_query(l, IR_FREE_SPACE, edge->operation->channel),
                       lower_constant(l, 0, edge->span));
    struct ir_expr *fails = lower_sends_rendezvous(l, edge);
    can = fails == NULL ? can : lower_binary(l, IR_OR, can, fails);
  } else {
    can = lower_poll_for(l, edge->operation, edge->span);
  }
  return lower_both(l, edge->guard, can);
}
