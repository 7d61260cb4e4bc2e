/* dve.c - follows one action of a DVE process. See interpreter.h.
 *
 * The control cell counts the processes at committed locations, so that a step need not read
 * all of them.
 */
#include "ir/step/interpreter.h"

static bool is_committed(const struct ir_process *p, uint32_t location) {
  return (p->location[location].flags & IR_COMMITTED) != 0;
}

static void move(struct interpreter *in, const struct ir_move *m) {
  const int32_t change = (is_committed(m->process, m->edge->to) ? 1 : 0) -
                         (is_committed(m->process, m->edge->from) ? 1 : 0);
  step_write(in, m->process->location_slot, (int32_t)m->edge->to + 1);
  if (change != 0 && in->watcher == NULL && in->log == NULL)
    in->path->add(in->path, stepper_control_cell(&in->m->stepper), change);
  step_effects(in, m->edge->effect, m->edge->n_effects);
}

static uint32_t compose(struct interpreter *in, const struct ir_edge *edge, int32_t *value) {
  const uint32_t n = edge->channel->n_fields;
  for (uint32_t f = 0; f < n; f++)
    value[f] = f < edge->n_values
                   ? step_truncate(in, edge->value[f], step_value(in, edge->value[f]),
                                   edge->channel->field[f])
                   : 0;
  return n;
}

static void handshake(struct interpreter *in, const struct ir_move *sender,
                      const struct ir_move *receiver) {
  int32_t value[STEP_MAX_VALUES];
  const uint32_t n = compose(in, sender->edge, value);
  step_tell_transfer(in, TS_NONE);
  for (uint32_t f = 0; f < n && f < sender->edge->n_values && f < receiver->edge->n_values; f++)
    step_store(in, receiver->edge->value[f], value[f]);
  move(in, receiver);
  move(in, sender);
}

static void communicate(struct interpreter *in, const struct ir_edge *edge) {
  const struct step_queue q = {&in->m->channel[edge->channel->index], 0};
  int32_t value[STEP_MAX_VALUES];
  if (edge->sync == IR_SEND) {
    compose(in, edge, value);
    step_enqueue(in, q, value, false);
    return;
  }
  for (uint32_t f = 0; f < edge->n_values; f++)
    value[f] = step_read(in, step_field_cell(q, f, 0));
  step_tell_transfer(in, 0);
  step_dequeue(in, q, 0);
  for (uint32_t f = 0; f < edge->n_values; f++)
    step_store(in, edge->value[f], value[f]);
}

void step_take_action(struct interpreter *in, const struct ir_action *action) {
  const struct ir_move *m = action->move;
  const bool communicates = m->edge->sync != IR_NO_SYNC && !in->m->model->synchronous;
  if (action->n_moves == 2) {
    handshake(in, m, m + 1);
    return;
  }
  if (communicates && !m->edge->late)
    communicate(in, m->edge);
  move(in, m);
  if (communicates && m->edge->late)
    communicate(in, m->edge);
}

bool step_is_executable(struct interpreter *in, const struct ir_action *action) {
  const struct ir_edge *edge = action->move->edge;
  const struct ir_move *receiver = action->move + 1;
  const struct ir_channel *c = edge->channel;
  if (action->n_moves == 2)
    return stepper_equals(in->path, receiver->process->location_slot,
                          receiver->edge->from + 1) &&
           step_holds(in, edge->guard) && step_holds(in, receiver->edge->guard);
  return step_holds(in, edge->guard) &&
         (edge->sync != IR_SEND || !step_is_at_least(in, c->count_slot, c->capacity)) &&
         (edge->sync != IR_RECEIVE || step_is_at_least(in, c->count_slot, 1));
}

bool step_follow_process(struct interpreter *in) {
  const uint32_t at = step_location(in, in->self);
  const uint32_t *first = &in->self->tables->first[at];
  if (first[0] == first[1] || (in->m->has_committed && !is_committed(in->self->process, at) &&
                               step_is_at_least(in, stepper_control_cell(&in->m->stepper), 1)))
    return false;
  const uint32_t action = first[0] + step_choose(in, first[1] - first[0]);
  if (!step_is_executable(in, &in->m->actions->at[action]))
    return false;
  in->path->execute(in->path, action, TS_NONE);
  step_take_action(in, &in->m->actions->at[action]);
  return true;
}
