/* failing.c - finds the values with which a statement failed.
 *
 * The report of a failed assertion or model error shows these values. The statement may be in
 * the middle of an event, which is a whole transition between stored states, such as an atomic
 * sequence.
 *
 * The compiled code reports only which statement failed. The earlier statements of the event
 * are therefore replayed on a copy of the state: assignments, changes of location, messages,
 * and process creation (which records only that the process exists). After a statement that
 * cannot be replayed, such as a sorted send or embedded C, the values are unknown and no
 * explanation is given.
 *
 * An action is a statement (edge) of one process, or a pair of them in a DVE rendezvous; each
 * is a move. A slot is one number in the state. The replay functions return false if the result
 * is unknown. IR_MATCH is eval() in a receive, and IR_DROP is `_`.
 */
#include "ir/explain/failing.h"

#include <string.h>

struct replay {
  struct arena *arena;
  struct evaluation e;
  uint8_t *state; /* a writable alias of e.state */
  struct ts_position fault;
  int32_t *passed;   /* the message of a rendezvous, or NULL */
  uint32_t n_passed; /* 0 unless a rendezvous is in progress */
};

/* ---- replay ---- */

/* Stores a value, truncated to the width of the slot. */
static void put(struct replay *r, uint32_t slot, int32_t value) {
  const struct ts_slot *s = &r->e.shape->slot[slot];
  ts_write(r->state + s->offset, s->bytes, (uint32_t)ir_truncate(value, s->bits, s->is_signed));
}

static bool assign(struct replay *r, const struct ir_expr *target, struct ir_value value) {
  const uint32_t slot = evaluate_slot(&r->e, target);
  if (slot == TS_NONE || !value.known)
    return false;
  put(r, slot, value.value);
  return true;
}

/* Removes a message from a channel that holds n, and shifts the later ones forward. Field f of
 * message i is in slot c->cells[f] + i, and unused cells are zero. */
static void take(struct replay *r, const struct ts_channel *c, uint32_t message, uint32_t n) {
  const struct ts_slot *slot = r->e.shape->slot;
  for (uint32_t f = 0; f < c->n_fields; f++)
    for (uint32_t i = message; i < n; i++)
      put(r, c->cells[f] + i,
          i + 1 < n ? (int32_t)ts_value(&slot[c->cells[f] + i + 1], r->state) : 0);
  put(r, c->count, (int32_t)n - 1);
}

static bool receive(struct replay *r, const struct ir_operation *o, const struct ts_channel *c,
                    uint32_t n) {
  const struct ts_slot *slot = r->e.shape->slot;
  uint32_t message = 0;
  while (message < n && !evaluate_matches(&r->e, o, c, message))
    message = o->random ? message + 1 : n;
  if (message == n)
    return false;
  for (uint32_t i = 0; i < o->n_values && i < c->n_fields; i++) {
    const struct ir_expr *x = o->value[i];
    const struct ir_value value = {(int32_t)ts_value(&slot[c->cells[i] + message], r->state),
                                   true};
    if (x->kind != IR_MATCH && x->kind != IR_CONST && x->kind != IR_DROP &&
        !assign(r, x, value))
      return false;
  }
  if (!o->keep)
    take(r, c, message, n);
  return true;
}

static bool send(struct replay *r, const struct ir_operation *o, const struct ts_channel *c,
                 uint32_t n) {
  if (o->sorted || n >= c->capacity || o->n_values != c->n_fields)
    return false;
  for (uint32_t i = 0; i < o->n_values; i++) {
    const struct ir_value value = evaluate(&r->e, o->value[i]);
    if (!value.known)
      return false;
    put(r, c->cells[i] + n, value.value);
  }
  put(r, c->count, (int32_t)n + 1);
  return true;
}

/* ---- rendezvous ---- */

static bool rendezvous_send(struct replay *r, const struct ir_operation *o,
                            const struct ts_channel *c) {
  if (o->n_values != c->n_fields)
    return false;
  r->passed = ARENA_ARRAY(r->arena, c->n_fields, int32_t);
  for (uint32_t i = 0; i < c->n_fields; i++) {
    const struct ir_value value = evaluate(&r->e, o->value[i]);
    if (!value.known)
      return false;
    r->passed[i] = ir_truncate(value.value, c->field[i].bits, c->field[i].is_signed);
  }
  r->n_passed = c->n_fields;
  return true;
}

static bool rendezvous_receive(struct replay *r, const struct ir_operation *o) {
  if (o->n_values != r->n_passed)
    return false;
  for (uint32_t i = 0; i < o->n_values; i++) {
    const struct ir_expr *x = o->value[i];
    if (x->kind != IR_MATCH && x->kind != IR_CONST && x->kind != IR_DROP &&
        !assign(r, x, (struct ir_value){r->passed[i], true}))
      return false;
  }
  r->n_passed = 0;
  return true;
}

/* Replays the edge's channel operation. False if its result is unknown. */
static bool do_operation(struct replay *r, const struct ir_edge *edge) {
  if (edge->operation == NULL)
    return edge->sync == IR_NO_SYNC;
  const uint32_t index = evaluate_channel(&r->e, edge->operation->channel);
  if (index == TS_NONE)
    return false;
  const struct ts_channel *c = &ts_notes(r->e.shape)->channel[index];
  if (c->capacity == 0)
    return edge->operation->is_send ? rendezvous_send(r, edge->operation, c)
                                    : rendezvous_receive(r, edge->operation);
  const uint32_t n = (uint32_t)ts_value(&r->e.shape->slot[c->count], r->state);
  return edge->operation->is_send ? send(r, edge->operation, c, n)
                                  : receive(r, edge->operation, c, n);
}

/* ---- finding the failure ---- */

/* True if the span begins at the position of the fault, or if that position is unknown. */
static bool is_at_fault(const struct replay *r, struct span span) {
  const struct ts_position position = ir_position(span);
  return r->fault.file == NULL || (position.file != NULL && position.line == r->fault.line &&
                                   position.column == r->fault.column);
}

/* Explains the model error that evaluating `x` causes, or returns NULL. */
static const char *failure(struct replay *r, const struct ir_expr *x) {
  return x == NULL ? NULL : reason_failure(r->arena, &r->e, x);
}

static const char *values_or_null(struct replay *r, const struct ir_expr *x) {
  const char *values = reason_values(r->arena, &r->e, x);
  return *values == '\0' ? NULL : values;
}

/* Explains why an effect fails, or returns NULL if it is not known to. */
static const char *effect_failure(struct replay *r, const struct ir_effect *effect) {
  if (effect->kind == IR_ASSERT && is_at_fault(r, effect->span)) {
    const struct ir_value value = evaluate(&r->e, effect->value);
    if (value.known && value.value == 0)
      return values_or_null(r, effect->value);
  }
  const char *why = failure(r, effect->value);
  if (why == NULL)
    why = failure(r, effect->target);
  for (uint32_t i = 0; i < effect->n_arguments && why == NULL; i++)
    why = failure(r, effect->argument[i]);
  if (why == NULL && effect->kind == IR_SET_PRIORITY && is_at_fault(r, effect->span))
    why = reason_number(r->arena, &r->e, effect->value);
  if (why == NULL && effect->kind == IR_RUN && r->fault.file != NULL &&
      is_at_fault(r, effect->span))
    why = arena_printf(r->arena, "there are %u processes", evaluate_live(&r->e));
  return why;
}

/* Explains a channel expression that denotes no channel, or returns NULL. */
static const char *no_channel(struct replay *r, const struct ir_operation *o) {
  if (o->channel == NULL || evaluate_channel(&r->e, o->channel) != TS_NONE)
    return NULL;
  const char *why = failure(r, o->channel);
  return why != NULL ? why : reason_number(r->arena, &r->e, o->channel);
}

/* The new process gets the next number, because processes terminate youngest first. */
static bool begin_process(struct replay *r, const struct ir_expr *target) {
  const struct ir_value number = {(int32_t)evaluate_live(&r->e), true};
  r->e.n_created++;
  return target == NULL || assign(r, target, number);
}

/* Replays an effect. False if its result is unknown. */
static bool do_effect(struct replay *r, const struct ir_effect *effect) {
  if (effect->kind == IR_RUN)
    return begin_process(r, effect->target);
  if (effect->kind == IR_ASSIGN)
    return assign(r, effect->target, evaluate(&r->e, effect->value));
  return effect->kind == IR_ASSERT || effect->kind == IR_PRINT;
}

/* Explains why the edge fails. Otherwise replays it and returns NULL, with *replayed false if
 * its result is unknown. */
static const char *edge_failure(struct replay *r, const struct ir_edge *edge, bool *replayed) {
  const char *why = failure(r, edge->guard);
  const struct ir_operation *o = edge->operation;
  if (why == NULL && o != NULL)
    why = no_channel(r, o);
  for (uint32_t i = 0; o != NULL && i < o->n_values && why == NULL; i++)
    why = failure(r, o->value[i]->kind == IR_MATCH ? o->value[i]->a : o->value[i]);
  for (uint32_t i = 0; i < edge->n_values && why == NULL; i++)
    why = failure(r, edge->value[i]);
  *replayed = why == NULL && !(edge->flags & IR_ENDS) && do_operation(r, edge);
  for (uint32_t i = 0; i < edge->n_effects && why == NULL; i++) {
    why = effect_failure(r, &edge->effect[i]);
    if (why == NULL && !do_effect(r, &edge->effect[i])) {
      *replayed = false;
      return NULL;
    }
  }
  return why;
}

/* Moves the process to the target of the edge. A proctype's slots are numbered as in its first
 * instance, which starts at frame_slot; `shift` leads to the current one. */
static void move(struct replay *r, const struct ir_move *move) {
  const struct ir_process *p = move->process;
  const uint32_t shift = r->e.instance == NULL ? 0 : r->e.instance->first_slot - p->frame_slot;
  put(r, p->location_slot + shift, (int32_t)move->edge->to);
}

/* Replays `part`, the actions of the event up to the fault, from the state `before`. Returns
 * the explanation, or NULL if there is none. */
const char *failing_values(const struct ts_explain *explain, const uint8_t *before,
                           const struct ts_event_prefix *part, struct arena *arena) {
  const struct explain_model *x = explain->model;
  const struct ts_shape *shape = explain->shape;
  uint8_t *state = arena_alloc(arena, ts_stride(shape) + 8u);
  memcpy(state, before, ts_stride(shape));
  struct replay r = {.arena = arena,
                     .e = {.model = x->model, .shape = shape, .state = state},
                     .state = state,
                     .fault = part->position};
  for (uint32_t i = 0; i < part->n; i++) {
    const struct ir_action *action = &x->actions->at[part->action[i]];
    for (uint32_t k = 0; k < action->n_moves; k++) {
      const struct ir_move *m = &action->move[k];
      bool replayed;
      r.e.self = m->number;
      r.e.instance =
          x->model->has_instances ? evaluate_instance(x->model, shape, state, m->number) : NULL;
      if (x->model->has_instances &&
          (r.e.instance == NULL || r.e.instance->process != m->process))
        return NULL;
      const char *why = failure(&r, m->process->provided);
      if (why != NULL)
        return why;
      move(&r, m);
      why = edge_failure(&r, m->edge, &replayed);
      if (why != NULL || !replayed)
        return why;
    }
  }
  return NULL;
}
