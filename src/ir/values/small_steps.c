/* small_steps.c - splits an action into small steps, in the order of evaluation that process.h
 * defines. See small_steps.h. */
#include "ir/values/small_steps.h"

struct small_step *step_builder_add(struct step_builder *m, enum small_step_kind kind) {
  struct small_step *step = ARENA_PUSH(m->arena, &m->steps);
  step->kind = kind;
  return step;
}

static bool part_may_fail(const struct ir_expr *e, const void *) {
  return !ir_is_special(e->kind) && ir_node_may_fail(e);
}

bool small_steps_may_fail(const struct ir_expr *e) {
  return ir_any_subexpr(e, part_may_fail, NULL);
}

static uint32_t size_of(const struct ir_expr *e) {
  if (ir_is_vast(e))
    return IR_VAST;
  return e == NULL ? 0 : 1 + size_of(e->a) + size_of(e->b) + size_of(ir_third(e));
}

/* Adds e to `size`, which estimates the cost of running the steps, and to may_fail: such an
 * action must be fired to confirm a predecessor. */
static void record_expr(struct step_builder *m, const struct ir_expr *e) {
  m->steps.may_fail |= small_steps_may_fail(e);
  m->steps.size += size_of(e);
}

struct small_step *step_builder_evaluate(struct step_builder *m, const struct ir_expr *value,
                                         const struct ir_type *type, uint32_t temporary) {
  struct small_step *step = step_builder_add(m, SMALL_EVALUATE);
  step->expr = value;
  record_expr(m, value);
  step->type = type;
  step->temporary = temporary;
  return step;
}

void step_builder_store(struct step_builder *m, const struct ir_expr *target,
                        uint32_t temporary) {
  struct small_step *step = step_builder_add(m, SMALL_STORE);
  step->expr = target;
  record_expr(m, target);
  step->temporary = temporary;
}

uint32_t step_builder_temporaries(struct step_builder *m, uint32_t n) {
  const uint32_t first = m->steps.n_temporaries;
  m->steps.n_temporaries += n;
  return first;
}

static void evaluate_message(struct step_builder *m, const struct ir_edge *sender,
                             uint32_t first) {
  for (uint32_t i = 0; i < sender->n_values; i++)
    step_builder_evaluate(m, sender->value[i], sender->channel->field[i], first + i);
}

static void store_message(struct step_builder *m, const struct ir_edge *receiver,
                          uint32_t first, uint32_t n) {
  for (uint32_t i = 0; i < n; i++)
    step_builder_store(m, receiver->value[i], first + i);
}

static void add_buffered_operation(struct step_builder *m, const struct ir_edge *edge) {
  const uint32_t first = step_builder_temporaries(m, edge->n_values);
  const bool is_send = edge->sync == IR_SEND;
  if (is_send)
    evaluate_message(m, edge, first);
  struct small_step *step = step_builder_add(m, is_send ? SMALL_PUT : SMALL_TAKE);
  step->channel = edge->channel;
  step->temporary = first;
  step->n = edge->n_values;
  if (!is_send)
    store_message(m, edge, first, edge->n_values);
}

static void move_and_effects(struct step_builder *m, const struct ir_move *move) {
  struct small_step *step = step_builder_add(m, SMALL_MOVE);
  step->process = move->process;
  step->edge = move->edge;
  for (uint32_t i = 0; i < move->edge->n_effects; i++) {
    const struct ir_effect *effect = &move->edge->effect[i];
    if (effect->kind == IR_ASSIGN) {
      const uint32_t temporary = step_builder_temporaries(m, 1);
      step_builder_evaluate(m, effect->value, NULL, temporary);
      step_builder_store(m, effect->target, temporary);
    } else {
      m->steps.is_incomplete |= effect->kind != IR_ASSERT && effect->kind != IR_PRINT;
    }
  }
}

struct small_steps small_steps_of(const struct ir_model *model,
                                  const struct ir_action *action) {
  struct step_builder m = {.arena = model->arena};
  const struct ir_move *move = action->move;
  const struct ir_edge *edge = move->edge;
  for (uint32_t i = 0; i < action->n_moves; i++)
    record_expr(&m, move[i].edge->guard);
  if (action->n_moves == 2) {
    const struct ir_edge *other = move[1].edge;
    const uint32_t n = MIN_OF(edge->n_values, other->n_values);
    const uint32_t first = step_builder_temporaries(&m, edge->n_values);
    evaluate_message(&m, edge, first);
    store_message(&m, other, first, n);
    move_and_effects(&m, &move[1]);
    move_and_effects(&m, move);
    return m.steps;
  }
  const bool buffered = edge->sync != IR_NO_SYNC && !model->synchronous;
  if (buffered && !edge->late)
    add_buffered_operation(&m, edge);
  move_and_effects(&m, move);
  if (buffered && edge->late)
    add_buffered_operation(&m, edge);
  m.steps.is_incomplete |= edge->operation != NULL || edge->flags != 0;
  return m.steps;
}

uint32_t small_steps_max_temporaries(const struct small_steps *steps, uint32_t n) {
  uint32_t most = 1;
  for (uint32_t i = 0; i < n; i++)
    most = MAX_OF(steps[i].n_temporaries, most);
  return most;
}
