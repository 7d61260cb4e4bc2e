/* execute.c - has the interpreter repeat an event on a copy of the state, and watches it.
 *
 * Compiled code says which statements an event executes, but not with which values. The
 * observer learns of each message and of each value that does not fit its target, which costs
 * the search nothing.
 *
 * The interpreter cannot know the results of embedded C. Whatever a statement writes after
 * reading such a value is unknown too, and nothing is reported about unknown values.
 */
#include "ir/explain/execute.h"

#include "ir/explain/marks.h"
#include "ir/model/static_value.h"
#include "ir/step/interpreter.h"

#include <stdckdint.h>
#include <string.h>

struct machine {
  struct stepper_path path; /* first, for the callbacks */
  struct interpreter in;
  const struct execute_request *request;
  struct evaluation e;
  uint8_t *state; /* writable aliases of e.state and e.is_unknown */
  bool *is_unknown;
  uint32_t step;
  const struct ir_action *action;
  const struct ir_effect *effect;   /* the latest of this action, or NULL after a message */
  const struct ts_channel *channel; /* the latest message's channel; NULL: unknown */
  struct step_offer offer;
  bool has_stopped;
  bool is_obscure; /* the targets of this action are guesses */
};

/* ---- the state ---- */

/* Control locations and process counts are always known. */
static bool is_data(const struct machine *m, uint32_t slot, bool with_channels) {
  const struct ts_variable *v = &m->e.shape->variable[m->e.shape->slot[slot].variable];
  return v->channel != 0 ? with_channels : !v->is_location && v->position.file != NULL;
}

static void tell(const struct machine *m, enum ts_deed deed, uint32_t slot) {
  const struct ts_observer *observer = m->request->observer;
  if (observer != NULL && m->request->steps != NULL)
    observer->deed(observer->context, m->step, deed, slot);
}

static void forget(struct machine *m, bool with_channels) {
  tell(m, TS_OBSCURES, TS_NONE);
  m->is_obscure = true;
  for (uint32_t i = 0; i < m->e.shape->n_slots; i++)
    m->is_unknown[i] |= is_data(m, i, with_channels);
}

static int32_t read_cell(struct stepper_path *path, uint32_t cell) {
  struct machine *m = (struct machine *)path;
  m->in.has_guessed |= m->is_unknown[cell];
  return stepper_cell(m->e.shape, cell, m->state);
}

static bool is_at_least(struct stepper_path *path, uint32_t cell, int64_t bound) {
  return read_cell(path, cell) >= bound;
}

static void write_cell(struct stepper_path *path, uint32_t cell, int32_t value) {
  struct machine *m = (struct machine *)path;
  const struct ts_slot *s = &m->e.shape->slot[cell];
  const bool is_biased = value != 0 && m->e.shape->variable[s->variable].is_location;
  const bool changes = stepper_cell(m->e.shape, cell, m->state) != value;
  /* The code for weak memory assigns a variable to itself if no store is due. */
  const bool is_idle = !changes && m->effect != NULL && m->effect->is_added;
  if (is_data(m, cell, true) && !m->is_obscure && !is_idle)
    tell(m, changes ? TS_CHANGES : TS_REWRITES, cell);
  ts_write(m->state + s->offset, s->bytes, (uint32_t)(is_biased ? value - 1 : value));
  m->is_unknown[cell] = m->in.has_guessed && is_data(m, cell, true);
}

/* The machine of the interpreter, ready to evaluate expressions for its current process. */
static struct machine *machine_of(const struct interpreter *in) {
  struct machine *m = (struct machine *)in->path;
  if (in->self != NULL) {
    m->e.self = in->self->number;
    m->e.instance = evaluate_instance(&m->e, m->e.self);
  }
  return m;
}

/* ---- values that do not fit ---- */

static bool is_full_unsigned(const struct ir_type *type) {
  return type != NULL && type->bits == 32 && !type->is_signed;
}

/* The number that 32 bits stand for in a type. NULL is int. */
static int64_t widened(int32_t value, const struct ir_type *type) {
  return is_full_unsigned(type) ? (int64_t)(uint32_t)value : value;
}

/* Gives an operand's number. For an unsigned target of 32 bits, only the type of a variable
 * says whether a value with the top bit set is negative; the result is false for others. */
static bool exact_operand(const struct machine *m, const struct ir_expr *x,
                          const struct ir_type *target, int64_t *value) {
  const struct ir_expr *y = x->kind == IR_FOREIGN ? x->b : x;
  const bool is_variable = y->kind == IR_VARIABLE || y->kind == IR_ELEMENT;
  *value = widened(evaluate(&m->e, x).value, is_variable ? y->variable->type : NULL);
  return *value >= 0 || is_variable || !is_full_unsigned(target);
}

/* The value of a known expression if its outermost sums, products and left shifts did not wrap
 * at 32 bits. False if it is in doubt, or if even 64 bits are too few. */
static bool exact_value(const struct machine *m, const struct ir_expr *x,
                        const struct ir_type *target, int64_t *value) {
  int64_t a = 0, b = 0;
  if (x->kind == IR_NEG)
    return exact_value(m, x->a, target, &a) && !ckd_sub(value, b, a);
  if (x->kind == IR_SHL)
    return exact_value(m, x->a, target, &a) &&
           !ckd_mul(value, a, INT64_C(1) << (evaluate(&m->e, x->b).value & 31));
  if (x->kind != IR_ADD && x->kind != IR_SUB && x->kind != IR_MUL)
    return exact_operand(m, x, target, value);
  if (!exact_value(m, x->a, target, &a) || !exact_value(m, x->b, target, &b))
    return false;
  return x->kind == IR_ADD   ? !ckd_add(value, a, b)
         : x->kind == IR_SUB ? !ckd_sub(value, a, b)
                             : !ckd_mul(value, a, b);
}

static int64_t truncated(int64_t value, const struct ir_type *type) {
  return widened(step_fit((int32_t)(uint32_t)value, type), type);
}

/* What an expression means to put into a target; 0, which always fits, if that is unknown. */
static int64_t meant(const struct machine *m, const struct ir_expr *x,
                     const struct ir_type *target) {
  const struct ir_value value = evaluate(&m->e, x);
  int64_t exact = 0;
  if (!value.known || ir_is_mask(x))
    return truncated(value.value, target);
  return exact_value(m, x, target, &exact) ? exact : widened(value.value, target);
}

/* Reports a value unless it fits. `where` is a slot, or a field of the channel if there is one.
 */
static void report_wrap(const struct machine *m, const struct ts_channel *c, uint32_t where,
                        const struct ir_type *type, int64_t value, struct span span) {
  const struct ts_observer *observer = m->request->observer;
  const struct ir_range range = ir_type_range(type);
  const struct ts_shape *shape = m->e.shape;
  char name[200];
  if (observer == NULL || observer->wrap == NULL || truncated(value, type) == value)
    return;
  if (c == NULL)
    ts_slot_name(shape, where, name, sizeof name);
  const struct ts_wrap wrap = {c == NULL ? name : c->name,
                               c == NULL ? &shape->variable[shape->slot[where].variable].scope
                                         : &c->scope,
                               c == NULL ? 0 : where + 1,
                               value,
                               truncated(value, type),
                               is_full_unsigned(type) ? 0 : range.low,
                               is_full_unsigned(type) ? (int64_t)UINT32_MAX : range.high,
                               ir_position(span)};
  observer->wrap(observer->context, &wrap);
}

/* Reports the first operation that wraps around in a condition. */
static void report_wrap_in(const struct machine *m, const struct ir_expr *condition) {
  const struct ts_observer *observer = m->request->observer;
  enum { OPERATION_WIDTH = 40 };
  struct ts_wrap wrap = {0};
  if (observer == NULL || observer->wrap == NULL || condition == NULL)
    return;
  const struct ir_expr *x = evaluate_wrapping(&m->e, condition, &wrap.value);
  if (x == NULL)
    return;
  char text[OPERATION_WIDTH + sizeof "…" + 1];
  wrap.target =
      x->span.source == NULL ? "a value" : source_squeeze_into(text, x->span, OPERATION_WIDTH);
  wrap.stored = (int32_t)wrap.value;
  wrap.position = ir_position(x->span);
  observer->wrap(observer->context, &wrap);
}

/* An `else` depends on the guards beside it. The edges of a location are adjacent. */
static void report_guards(const struct machine *m, const struct ir_move *move) {
  const struct ir_edge *edge = move->edge, *e = edge;
  if (!edge->is_else && (edge->guard == NULL || edge->guard->kind != IR_ELSE)) {
    report_wrap_in(m, edge->guard);
    return;
  }
  while (e > move->process->edge && (--e)->from == edge->from)
    if (e->guard != NULL && e->guard->kind != IR_ELSE)
      report_wrap_in(m, e->guard);
}

/* ---- flows ---- */

/* The slot of which the expression is a copy, or TS_NONE. */
static uint32_t source_of(const struct machine *m, const struct ir_expr *x) {
  while (x->kind == IR_COND && evaluate(&m->e, x->a).known)
    x = evaluate(&m->e, x->a).value != 0 ? x->b : x->c;
  return evaluate_slot(&m->e, x);
}

static bool has_flows(const struct machine *m) {
  return m->request->observer != NULL && m->request->observer->flow != NULL;
}

/* Reports a flow from n expressions, and from the index of the target, which may be NULL. */
static void report_flow(const struct machine *m, struct ts_flow flow, struct ir_expr *const *x,
                        uint32_t n, const struct ir_expr *target) {
  if (!has_flows(m))
    return;
  struct ts_reads reads = {.wants_added = true};
  struct evaluation e = m->e;
  e.reads = &reads;
  for (uint32_t i = 0; i < n; i++)
    if (x[i] != NULL && x[i]->kind != IR_ELSE)
      evaluate(&e, x[i]);
  if (target != NULL)
    evaluate_slot(&e, target);
  flow.reads = &reads;
  m->request->observer->flow(m->request->observer->context, m->step, &flow);
}

static void report_use(const struct machine *m, struct ir_expr *const *x, uint32_t n,
                       bool is_passive) {
  report_flow(m,
              (struct ts_flow){.target = TS_NONE, .source = TS_NONE, .is_passive = is_passive},
              x, n, NULL);
}

static bool is_field(const struct machine *m, const struct ir_expr *target) {
  const struct ir_operation o = ir_edge_operation(m->action->move[m->action->n_moves - 1].edge);
  for (uint32_t i = 0; i < o.n_values; i++)
    if (o.value[i] == target)
      return true;
  return false;
}

static void report_store(const struct machine *m, const struct ir_expr *target, uint32_t cell) {
  const struct ir_effect *f = m->effect;
  if (!has_flows(m))
    return;
  const bool assigns = f != NULL && f->kind == IR_ASSIGN && f->target == target;
  const struct ts_flow flow = {.target = cell,
                               .source = assigns ? source_of(m, f->value) : TS_NONE,
                               .is_received = !assigns && is_field(m, target),
                               .is_added = assigns && f->is_added};
  report_flow(m, flow, assigns ? &f->value : NULL, assigns ? 1 : 0, target);
}

/* ---- the watcher ---- */

static struct ir_type field_type(const struct ts_channel *c, uint32_t i) {
  return (struct ir_type){.bits = c->field[i].bits, .is_signed = c->field[i].is_signed};
}

static void watch_transfer(struct interpreter *in, uint32_t position) {
  struct machine *m = machine_of(in);
  const struct ts_observer *observer = m->request->observer;
  const struct ir_edge *edge = m->action->move->edge;
  const struct ir_operation o = ir_edge_operation(edge);
  struct ts_transfer transfer = {
      o.is_send ? TS_SEND
      : o.keep  ? TS_PEEK
                : TS_RECEIVE,
      o.channel == NULL ? edge->channel->index : evaluate_channel(&m->e, o.channel), TS_NONE};
  const struct ts_channel *c =
      transfer.channel == TS_NONE ? NULL : &ts_notes(m->e.shape)->channel[transfer.channel];
  if (c == NULL)
    forget(m, true);
  else if (c->capacity == 0)
    in->has_guessed |= !o.is_send && m->channel == NULL;
  else if (!m->is_unknown[c->count] && position == c->capacity)
    transfer.kind = TS_LOSE;
  else if (!m->is_unknown[c->count] &&
           !(in->has_guessed && (o.sorted || o.random || c->is_unordered)))
    transfer.position = position;
  for (uint32_t i = 0; c != NULL && i < c->n_fields; i++) {
    const struct ir_type type = field_type(c, i);
    if (o.is_send && i < o.n_values) {
      const int64_t value = meant(m, o.value[i], &type);
      report_wrap(m, c, i, &type, value, o.value[i]->span);
      m->offer.value[i] = (int32_t)(uint32_t)truncated(value, &type);
    } else if (!o.is_send && c->capacity > 0) {
      m->offer.value[i] = step_read(in, c->cells[i] + position);
    }
  }
  report_use(m, o.value, o.is_send ? o.n_values : 0, false);
  m->effect = NULL;
  m->channel =
      in->has_guessed || c == NULL || (o.is_send && o.n_values != c->n_fields) ? NULL : c;
  if (observer != NULL && observer->transfer != NULL)
    observer->transfer(observer->context, m->step, &transfer,
                       m->channel == NULL ? NULL : m->offer.value);
}

/* The number that a target gets from a receive, by the type of its field, or else from `run`.
 */
static int64_t received(const struct machine *m, const struct ir_expr *target, int32_t value) {
  const struct ir_operation o = ir_edge_operation(m->action->move[m->action->n_moves - 1].edge);
  for (uint32_t i = 0; m->channel != NULL && i < o.n_values; i++)
    if (o.value[i] == target) {
      const struct ir_type type = field_type(m->channel, i);
      return widened(value, &type);
    }
  return value;
}

static void watch_store(struct interpreter *in, const struct ir_expr *target, uint32_t cell,
                        int32_t value) {
  struct machine *m = machine_of(in);
  const struct ir_effect *f = m->effect;
  const struct ir_variable *v = (target->kind == IR_FOREIGN ? target->b : target)->variable;
  const struct ir_type *type = v->type;
  report_store(m, target, cell);
  if (v->copy_of != NULL)
    cell = v->copy_of->first_slot + m->e.shape->slot[cell].index;
  if (evaluate_slot(&m->e, target) == TS_NONE)
    forget(m, false);
  else if (f != NULL && f->kind == IR_ASSIGN && f->target == target)
    report_wrap(m, NULL, cell, type, meant(m, f->value, type), f->span);
  else if (!in->has_guessed)
    report_wrap(m, NULL, cell, type, received(m, target, value), target->span);
}

static void watch_start(struct interpreter *in, const struct ir_effect *f,
                        const struct step_process *p) {
  const struct machine *m = machine_of(in);
  for (uint32_t i = 0; i < f->process->n_parameters && i < f->n_arguments; i++) {
    const struct ir_variable *v = f->process->variable[i];
    report_wrap(m, NULL, v->first_slot + p->shift, v->type, meant(m, f->argument[i], v->type),
                f->span);
  }
}

static void run_check(struct machine *m, const struct ir_move *move,
                      const struct ir_effect *effect) {
  const struct execute_request *r = m->request;
  if (!m->has_stopped && r->check != NULL)
    m->has_stopped = r->check(r->context, &m->e, move, effect);
}

static bool is_known_as(const struct machine *m, const struct ir_expr *x, bool truth) {
  const struct ir_value value = evaluate(&m->e, x);
  return value.known && (value.value != 0) == truth;
}

/* The initialisers of a new process are no effects of the edge. */
static void report_marks(const struct machine *m, const struct ir_effect *effect) {
  const struct ir_edge *edge = m->action == NULL ? NULL : m->action->move->edge;
  for (uint32_t i = 0; edge != NULL && edge->n_marks > 0 && i < edge->n_effects; i++)
    if (&edge->effect[i] == effect)
      marks_report(&m->e, edge, i, m->step, m->request->observer);
}

/* The event goes on after a failed assertion or print, where the interpreter would stop. */
static bool watch_effect(struct interpreter *in, const struct ir_effect *effect) {
  struct machine *m = machine_of(in);
  run_check(m, NULL, effect);
  report_marks(m, effect);
  m->effect = effect;
  in->has_guessed = false;
  m->has_stopped |= effect->n_arguments > STEP_MAX_VALUES;
  if (!m->has_stopped && effect->kind == IR_ASSERT)
    report_use(m, &effect->value, 1, true);
  if (!m->has_stopped && (effect->kind == IR_PRINT || effect->kind == IR_RUN))
    report_use(m, effect->argument, effect->n_arguments, effect->kind == IR_PRINT);
  if (effect->kind == IR_ASSERT && is_known_as(m, effect->value, false))
    tell(m, TS_FAILS, TS_NONE);
  if (effect->kind == IR_ASSIGN && effect->value->kind == IR_COND)
    report_wrap_in(m, effect->value->a);
  else if (effect->kind == IR_ASSIGN && ir_operator_is(effect->value->kind, IR_BOOLEAN))
    report_wrap_in(m, effect->value);
  if (effect->kind == IR_RUN)
    tell(m, TS_CHANGES, TS_NONE);
  if (effect->kind == IR_C_CODE)
    forget(m, false);
  return !m->has_stopped && effect->kind != IR_C_CODE && effect->kind != IR_ASSERT &&
         effect->kind != IR_PRINT;
}

/* ---- steps ---- */

/* True if another edge without a message is executable. The edges of a location are adjacent.
 */
static bool has_alternative(const struct machine *m, const struct ir_move *move) {
  const struct ir_process *p = move->process;
  const struct ir_edge *e = move->edge;
  if (!m->e.model->has_instances || (p->location[e->from].flags & IR_IN_DSTEP))
    return false;
  while (e > p->edge && e[-1].from == e->from)
    e--;
  for (; e < p->edge + p->n_edges && e->from == move->edge->from; e++)
    if (e != move->edge && e->operation == NULL && !e->is_arrival &&
        (e->guard == NULL || (e->guard->kind != IR_ELSE && is_known_as(m, e->guard, true))))
      return true;
  return false;
}

/* The end of a select counts as its write. Under weak memory, the value of a global may be in a
 * store buffer. */
static void report_select(const struct machine *m, const struct ir_edge *edge) {
  const struct ts_observer *observer = m->request->observer;
  if (edge->selected == NULL || observer == NULL)
    return;
  const struct ts_shape *shape = m->e.shape;
  const uint32_t slot = evaluate_slot(&m->e, edge->selected);
  const struct ir_value value = evaluate(&m->e, edge->selected);
  if (slot == TS_NONE || !value.known ||
      (m->e.model->weak != NULL &&
       shape->variable[shape->slot[slot].variable].scope.owner == NULL))
    return;
  if (edge->role == TS_STATEMENT)
    tell(m, TS_REWRITES, slot);
  if (observer->select != NULL)
    observer->select(observer->context, m->step, slot, value.value);
}

/* Only the last step can have a guard that fails: by a model error, or in a d_step that blocks.
 */
static void check_move(struct machine *m, const struct ir_move *move) {
  const struct ir_edge *edge = move->edge;
  if (m->e.model->has_instances) {
    m->in.self = step_process(&m->in, move->number);
    m->has_stopped |= m->in.self == NULL || m->in.self->process != move->process;
  }
  run_check(machine_of(&m->in), move, NULL);
  if (!m->has_stopped) {
    marks_report(&m->e, edge, TS_NONE, m->step, m->request->observer);
    report_select(m, edge);
    report_guards(m, move);
  }
  if (!m->has_stopped && edge->guard != NULL && !edge->is_arrival)
    report_use(m, &edge->guard, 1, false);
  m->has_stopped |=
      (edge->sync != IR_NO_SYNC ? edge->channel->n_fields : ir_edge_operation(edge).n_values) >
      STEP_MAX_VALUES;
  if (!m->has_stopped && has_alternative(m, move))
    tell(m, TS_CHOOSES, TS_NONE);
  else if (edge->guard != NULL && edge->guard->kind != IR_ELSE)
    tell(m, TS_TESTS, TS_NONE);
  if (!m->has_stopped && m->step + 1 == m->request->steps->n && edge->guard != NULL) {
    const struct ir_value guard = evaluate(&m->e, edge->guard);
    m->has_stopped =
        guard.known ? guard.value == 0 : evaluate_failing(&m->e, edge->guard) != NULL;
    if (m->has_stopped)
      tell(m, TS_FAILS, TS_NONE);
  }
}

static void set_timeout(struct machine *m, struct ir_value timeout) {
  m->e.timeout = timeout;
  m->in.timeout = timeout.value != 0;
  m->in.knows_timeout = timeout.known;
}

/* True if the next action receives the rendezvous of the last one, or continues its d_step. */
static bool is_same_transition(const struct ir_action *last, const struct ir_action *next) {
  const struct ir_move *a = last->move;
  return last->n_moves > 0 && next->n_moves > 0 &&
         (a->number != next->move->number ||
          ((a->process->location[a->edge->to].flags & IR_IN_DSTEP) &&
           !(a->edge->flags & IR_ENDS)));
}

/* Only the first transition of an atomic sequence can see `timeout` true. */
static void update_timeout(struct machine *m, const struct ir_action *next) {
  if (m->step == 0)
    set_timeout(m, evaluate(&m->e, &(struct ir_expr){.kind = IR_STUCK}));
  else if (!is_same_transition(m->action, next))
    set_timeout(m, value_known(0));
}

/* A fault that rests on a guess may not have happened. */
static void run_action(struct machine *m, uint32_t action) {
  if (m->in.m->stepper.has_timeout)
    update_timeout(m, &m->in.m->actions->at[action]);
  m->action = &m->in.m->actions->at[action];
  for (uint32_t k = 0; k < m->action->n_moves; k++)
    check_move(m, &m->action->move[k]);
  if (m->has_stopped || m->action->n_moves == 0)
    return;
  m->in.has_guessed = false;
  m->in.has_failed = false;
  m->is_obscure = false;
  if (m->e.model->has_instances)
    step_repeat_edge(&m->in, action, &m->offer);
  else
    step_take_action(&m->in, m->action);
  if (m->in.has_failed && m->in.has_guessed) {
    forget(m, true);
  } else if (m->in.has_failed) {
    m->has_stopped = true;
    tell(m, TS_FAILS, TS_NONE);
  }
}

/* An initial process has its values already, so its initialisers give the same ones again.
 * They see only the processes up to their own. */
static void run_initialisers(struct machine *m) {
  const struct ir_model *model = m->e.model;
  for (uint32_t i = 0; model->has_instances && i < model->n_active; i++) {
    if (model->live_varies)
      step_write(&m->in, model->live_slot, (int32_t)i + 1);
    m->in.self = step_process(&m->in, i);
    step_effects(&m->in, model->active[i]->start, model->active[i]->n_starts);
  }
}

/* The scratch space holds the state and the flags of the slots. */
size_t execute_bytes(const struct ts_shape *shape) {
  return (size_t)ts_stride(shape) + shape->n_slots;
}

void execute(const struct execute_request *request, void *scratch) {
  static const struct step_watcher watcher = {watch_effect, watch_start, watch_store,
                                              watch_transfer};
  const struct explain_model *x = request->explain->model;
  const struct ts_shape *shape = request->explain->shape;
  const struct ts_event_prefix *steps = request->steps;
  struct machine m = {
      .path = {.read = read_cell, .is_at_least = is_at_least, .write = write_cell},
      .in = {.m = (const struct step_model *)x->stepper, .path = &m.path, .watcher = &watcher},
      .request = request,
      .state = scratch,
      .is_unknown = (bool *)scratch + ts_stride(shape)};
  m.e = (struct evaluation){.model = x->model,
                            .shape = shape,
                            .stepper = x->stepper,
                            .state = m.state,
                            .is_unknown = m.is_unknown};
  memset(m.is_unknown, 0, shape->n_slots);
  memcpy(m.state, request->before, ts_stride(shape));
  if (steps == NULL)
    run_initialisers(&m);
  for (; steps != NULL && m.step < steps->n && !m.has_stopped; m.step++) {
    if (x->model->synchronous) /* no process sees the effects of another */
      memcpy(m.state, request->before, ts_stride(shape));
    run_action(&m, steps->action[m.step]);
  }
  if (steps != NULL && steps->after != NULL)
    memcpy(steps->after, m.state, ts_stride(shape));
}
