/* instances.c - the successors of an interpreted model with instances (Promela).
 *
 * This file includes the run-time support of compiled models, which explores sequences, joins
 * their paths and numbers the events. It supplies what native/emit/dynamic prints for each
 * model, and must make the same calls. As there, functions take and return the number n of
 * rows.
 */
#include "native/interpret/view.h"

#include "native/emit/dynamic/step.h"

#include <string.h>

struct run;
static const struct interpreted *code_of(const struct run *);

#define MODEL          (code_of(run)->m->model)
#define STRIDE         ts_stride(code_of(run)->m->stepper.shape)
#define HELD           (code_of(run)->numbering.held)
#define JOINED         (code_of(run)->numbering.joined)
#define MAY_RELAY      (code_of(run)->numbering.may_relay)
#define JOINS_NOW      ((MODEL->applied & REDUCE_JOIN) || run->out->joins)
#define FIRST_SLOT     (MODEL->slot[0].component)
#define LIVE(row)      (MODEL->live_varies ? (row)[MODEL->live_offset] : MODEL->n_active)
#define LENGTH_NOW     (run->length)
#define ROW(n)         (run->rows + (n) * run->stride)
#define COPY(to, from) memcpy((to), (from), STRIDE)
#define CLEAR(row)     view_clear_hidden(code_of(run)->m, (row))
#define FIELDS         1 /* messages and resets are in struct call */
#define ZEROES         1
#define NOINLINE
#define OPTIONAL

#pragma GCC diagnostic ignored "-Wunused-function"
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wconversion"
#pragma GCC diagnostic ignored "-Wsign-conversion"
#include "native/emit/machine.inc"

#include "native/emit/sequence.inc"

#include "native/emit/d_step.inc"
#include "native/emit/join.inc"
#include "native/emit/rendezvous.inc"
#pragma GCC diagnostic pop

enum { GIVES_UP_CONTROL, KEEPS_CONTROL, FAILS }; /* `how` of proceed() */

struct call {
  struct run run; /* must be first */
  const struct interpreted *code;
  struct view view; /* nested visits share it, so each aims it before use */
  /* The rendezvous being offered. */
  const struct step_offer *offer;
  const struct step_process *sender;
  uint32_t send;
};

/* A pass over the edges of a location. */
struct visit {
  struct run *run;
  const uint8_t *state;
  const struct step_process *self;
  struct step_scan scan; /* k is the current edge */
  bool is_passive;       /* it answers an offer */
  enum { NEXT_EDGE, NEXT_LOCATION, DONE } next;
};

static const struct interpreted *code_of(const struct run *run) {
  return ((const struct call *)run)->code;
}

static struct view *aim(struct run *run, const struct step_process *self, const uint8_t *row) {
  struct view *v = &((struct call *)run)->view;
  view_turn(v, row);
  v->in.self = self;
  v->in.timeout = run->timeout != 0;
  v->log.trace = run->muted ? NULL : run->trace;
  return v;
}

static const struct step_edge *edge_of(const struct visit *t) {
  return &t->self->tables->edge[t->scan.k];
}

static uint32_t action_of(const struct visit *t) {
  return t->self->first_action + t->scan.k;
}

static uint32_t fault_of(const struct run *run, const void *construct, enum ir_numbered use) {
  return ir_number_of(&code_of(run)->numbering.faults, construct, use);
}

/* ---- executable steps ---- */

static bool enters_dstep(const struct step_process *p, const struct ir_edge *edge) {
  return (p->process->location[edge->to].flags & IR_IN_DSTEP) != 0;
}

/* Executes the current edge in a row. */
static struct view *change_row(const struct visit *t, const uint8_t *row) {
  const struct call *call = (const struct call *)t->run;
  struct view *v = aim(t->run, t->self, row);
  if (t->is_passive) {
    v->in.self = call->sender;
    step_hand_over(&v->in, call->send);
    v->in.self = t->self;
    step_take_over(&v->in, t->scan.k, call->offer);
  } else {
    step_execute(&v->in, t->scan.k);
  }
  return v;
}

static uint32_t plain_step(const struct visit *t, uint32_t n) {
  struct run *run = t->run;
  uint8_t *row = new_row(run, t->state, n, action_of(t), 0);
  if (row == NULL)
    return n;
  struct view *v = change_row(t, row);
  if (v->in.has_failed)
    return failed(run, n, action_of(t), view_take_fault(v));
  run->edges[n].changed = v->changed;
  run->edges[n].length = v->length;
  CLEAR(row);
  if (v->log.broken != TS_NONE)
    broke(run, n + 1, v->log.broken);
  return n + 1;
}

/* Executes the rest of the d_step that an edge has entered, if any. */
static uint32_t finish_dstep(struct run *run, struct view *v, const struct ir_edge *edge) {
  const struct step_process *p = v->in.self;
  struct watch watch = {0, run->first_fuel};
  while (!v->in.has_failed && enters_dstep(p, edge)) {
    const uint32_t k = step_next_inside(&v->in, edge->to);
    if (v->in.has_failed)
      break;
    if (v->log.trace != NULL)
      tell_inner(run, p->first_action + k);
    edge = step_execute(&v->in, k);
    if (!v->in.has_failed && enters_dstep(p, edge) &&
        code_of(run)->numbering.step[p->tables->edge[k].statement].cycle &&
        cycles(run, v->row, &watch))
      step_raise(&v->in, edge, IR_SECOND_FAULT);
  }
  return v->in.has_failed                 ? FAILS
         : edge->flags & IR_KEEPS_CONTROL ? KEEPS_CONTROL
                                          : GIVES_UP_CONTROL;
}

static uint32_t checks_of(const struct numbering_step *step, bool is_passive) {
  return (step->cycle || is_passive ? CHECK_CYCLE : 0u) | (step->joins ? CHECK_JOIN : 0u) |
         (step->cycle && step->is_deterministic ? CHECK_LATER : 0u);
}

/* True if the state after a step needs no check, which may cost fuel. Now and then one is
 * made all the same, so that the sequence polls. */
static bool skips_checks(struct run *run, uint32_t checks) {
  if (!(checks & CHECK_LATER) || run->fuel % FUEL_PER_TEST == 0)
    return checks == 0;
  run->fuel--;
  return true;
}

/* A step that keeps control or enters a d_step. */
static uint32_t long_step(struct visit *t, uint32_t n) {
  struct run *run = t->run;
  const struct ir_edge *edge = edge_of(t)->edge;
  const struct numbering_step step = code_of(run)->numbering.step[edge_of(t)->statement];
  const bool is_final = step.is_final && !t->is_passive, is_dstep = enters_dstep(t->self, edge);
  const uint32_t checks = checks_of(&step, t->is_passive);
  const uint32_t overflow = run->top >= HELD ? fault_of(run, edge, IR_SECOND_FAULT) : TS_NONE;
  t->next = is_final ? DONE : NEXT_EDGE;
  if (!is_final || !run->owns)
    n = (is_dstep ? enter_dstep : enter)(run, t->state, n, action_of(t), overflow);
  if (run->row == NULL)
    return n;
  run->n_rows = n;
  struct view *v = change_row(t, run->row);
  const uint32_t how = finish_dstep(run, v, edge);
  if (how == FAILS)
    return abandon(run, n, view_take_fault(v));
  run->changed |= v->changed;
  run->grown = v->length;
  run->broken = run->broken == TS_NONE ? v->log.broken : run->broken;
  if (is_dstep || !run->owns || !skips_checks(run, checks))
    return leave(run, n, t->self->number, how, checks);
  run->in_place++;
  t->next = NEXT_LOCATION;
  return n;
}

/* Counts an executable edge. Returns the fault of a D_proctype with a choice, or TS_NONE. */
static uint32_t count_option(struct visit *t) {
  const struct ir_edge *edge = edge_of(t)->edge;
  t->scan.escape = edge->escape;
  return t->scan.n_ready++ > 0 && (t->scan.flags & STEP_IS_DETERMINISTIC)
             ? fault_of(t->run, &edge->from, IR_FAULT)
             : TS_NONE;
}

/* Takes an edge whose conditions hold or have raised a model error. */
static uint32_t take(struct visit *t, struct view *v, uint32_t n) {
  const uint32_t fault = v->in.has_failed ? view_take_fault(v) : count_option(t);
  if (fault != TS_NONE)
    return condition_failed(t->run, n, action_of(t), fault);
  return atomic_is_held(t->self->process, edge_of(t)->edge) ? long_step(t, n)
                                                            : plain_step(t, n);
}

/* ---- conditions ---- */

static uint32_t offer(struct visit *t, struct view *v, uint32_t n) {
  struct run *run = t->run;
  struct call *call = (struct call *)run;
  const struct step_edge *e = edge_of(t);
  const uint32_t before = n;
  struct step_offer message;
  if (!step_compose(&v->in, e->edge, &message) || v->in.has_failed)
    return take(t, v, n);
  const bool is_outer = begin(run, action_of(t)) != 0;
  step_log_message(&aim(run, t->self, t->state)->in, TS_TRACE_SEND, message.channel,
                   message.value, message.n_fields);
  call->offer = &message;
  call->sender = t->self;
  call->send = t->scan.k;
  run->channel = message.channel;
  run->sender_at = v->slot[t->self->location].offset;
  run->sender_bytes = v->slot[t->self->location].bytes;
  run->sender_to = e->edge->to;
  n = handshake(run, t->state, n, t->self->number, 0, UINT64_MAX);
  call->offer = NULL;
  t->scan.escape = 0;
  if (run->partner) {
    const uint32_t fault = count_option(t);
    v->path.execute(&v->path, action_of(t), e->statement);
    n = fault == TS_NONE ? n : stop(run, n, fault);
  }
  return is_outer ? end(run, n, before) : n;
}

static uint32_t try_active(struct visit *t, uint32_t n) {
  struct view *v = aim(t->run, t->self, t->state);
  const enum step_readiness found = step_test_edge(&v->in, &t->scan, edge_of(t)->edge);
  return found == STEP_READY || v->in.has_failed ? take(t, v, n)
         : found == STEP_OFFERS                  ? offer(t, v, n)
                                                 : n;
}

/* `denied` is the model error of the `provided` clause, or TS_NONE. */
static uint32_t try_passive(struct visit *t, uint32_t denied, uint32_t n) {
  const struct step_offer *message = ((const struct call *)t->run)->offer;
  const struct step_edge *e = edge_of(t);
  const struct ir_operation *o = e->edge->operation;
  struct view *v = aim(t->run, t->self, t->state);
  const bool listens =
      step_holds(&v->in, e->edge->guard) &&
      (e->channel != 0 ? e->channel : step_value(&v->in, o->channel)) == message->channel &&
      !v->in.has_failed;
  if (listens && denied != TS_NONE) {
    t->next = DONE;
    return receiver_failed(t->run, n, action_of(t), denied);
  }
  return (listens && step_accepts(&v->in, o, message)) || v->in.has_failed ? take(t, v, n) : n;
}

static uint32_t visit_location(struct visit *t, uint32_t n) {
  struct view *v = aim(t->run, t->self, t->state);
  t->next = NEXT_EDGE;
  t->scan = step_scan_begin(&v->in, step_location(&v->in, t->self));
  while (t->is_passive && t->scan.k < t->scan.end && !edge_of(t)->is_passive)
    t->scan.k++;
  if (t->scan.k == t->scan.end ||
      (!step_holds(&v->in, t->self->process->provided) && !v->in.has_failed))
    return n;
  const uint32_t denied = view_take_fault(v);
  if (denied != TS_NONE && !t->is_passive)
    return condition_failed(t->run, n, action_of(t), denied);
  if (step_is_preempted(&v->in))
    return n;
  for (; t->scan.k < t->scan.end && t->next == NEXT_EDGE; t->scan.k++) {
    const struct step_edge *e = edge_of(t);
    if (t->is_passive ? !e->is_passive : e->is_only_passive)
      continue;
    if (t->scan.escape != 0 && t->scan.escape != e->edge->escape)
      break;
    n = t->is_passive ? try_passive(t, denied, n) : try_active(t, n);
  }
  return n;
}

/* ---- what the run-time support calls ---- */

/* The process with this number, which must be live. */
static const struct step_process *process_in(const struct run *run, const uint8_t *s,
                                             uint32_t number) {
  const struct step_model *m = code_of(run)->m;
  const struct ir_slot *slot = &m->model->slot[number];
  const struct step_process *p = &m->process[m->in_slot[number]];
  while (slot->n_instances > 1 && p->process->index + 1 != s[slot->offset])
    p++;
  return p;
}

static uint32_t move(struct run *run, const uint8_t *s, uint32_t n, uint32_t number) {
  struct visit t = {
      .run = run, .state = s, .self = process_in(run, s, number), .next = NEXT_LOCATION};
  while (t.next == NEXT_LOCATION)
    n = visit_location(&t, n);
  return n;
}

static uint32_t receive(struct run *run, const uint8_t *s, uint32_t n, uint32_t number) {
  struct visit t = {
      .run = run, .state = s, .self = process_in(run, s, number), .is_passive = true};
  return t.self->tables->n_passive > 0 ? visit_location(&t, n) : n;
}

/* The edges at the location of a live process, which end before *last. */
static const struct step_edge *edges_at(struct run *run, const uint8_t *s, uint32_t number,
                                        const struct step_edge **last) {
  const struct step_process *p = process_in(run, s, number);
  const uint32_t *first = &p->tables->first[step_location(&aim(run, p, s)->in, p)];
  *last = p->tables->edge + first[1];
  return p->tables->edge + first[0];
}

static void note_endless(struct run *run, const uint8_t *s, uint32_t number) {
  const struct step_edge *last, *e = edges_at(run, s, number, &last);
  if (run->endless != NULL && e < last)
    run->endless[e->statement] = 1;
}

/* ---- all processes ---- */

/* The rule of --reduce calls: no other process moves if the youngest is at its end. */
static bool is_removed_first(struct run *run, const uint8_t *s) {
  if (!MODEL->removes_ended || run->out->defers_removals || LIVE(s) == 0)
    return false;
  const struct step_edge *last, *e = edges_at(run, s, LIVE(s) - 1, &last);
  while (e < last && !(e->edge->flags & IR_ENDS))
    e++;
  return e < last;
}

/* The processes before the cursor matter only to `timeout`. */
static uint32_t move_all(struct run *run, const uint8_t *s, uint32_t n) {
  for (uint32_t i = LIVE(s); i-- > 0;) {
    const struct step_process *p = process_in(run, s, i);
    if (p->first_action + p->process->n_edges > run->first ||
        code_of(run)->m->stepper.has_timeout)
      n = move(run, s, n, i);
  }
  return n;
}

static uint32_t move_any(struct run *run, const uint8_t *s) {
  uint32_t n = run->out->n;
  run->any = is_removed_first(run, s);
  n = run->any ? move(run, s, n, LIVE(s) - 1) : move_all(run, s, n);
  if (n == run->out->n && !run->any && code_of(run)->m->stepper.has_timeout) {
    run->timeout = 1;
    n = move_all(run, s, n);
  }
  add_effort(run);
  return n;
}

/* The space for sequences is on the stack, so that threads share nothing. */
static void look(struct run *run, const uint8_t *s) {
  struct joins joins = {.bucket = __builtin_alloca((JOINED + 1) * sizeof *joins.bucket),
                        .entry = __builtin_alloca((JOINED + 1) * sizeof *joins.entry),
                        .rows = __builtin_alloca((JOINED + (size_t)1) * STRIDE)};
  run->joins = &joins;
  run->held = __builtin_alloca((HELD + 1) * sizeof *run->held);
  run->stack = __builtin_alloca((HELD + (size_t)2) * STRIDE);
  const struct run initial = *run;
  uint32_t n = move_any(run, s);
  if (run->must_restart && prepare_restart(run)) {
    *run = initial;
    run->first_fuel = 0;
    n = move_any(run, s);
  }
  run->out->n = n;
  run->joins = NULL;
  run->held = NULL;
  run->stack = NULL;
}

static void open_call(struct call *call, const struct ts *ts, const uint8_t *state,
                      struct ts_event *cursor, const uint64_t *skip, struct ts_batch *out) {
  const struct ts_guide *guide = out->trace == NULL ? NULL : out->trace->guide;
  const bool is_fresh = cursor->action == 0 && cursor->choice == 0 && out->trace == NULL;
  call->code = ts->self;
  view_open(&call->view, ts->self, state);
  call->view.log.truncated = out->truncated;
  call->view.reached = out->reached;
  call->run = (struct run){.edges = out->edge,
                           .rows = out->rows,
                           .stride = out->stride,
                           .limit = is_fresh && skip == NULL ? out->capacity : 0,
                           .sieve = is_fresh && skip != NULL ? out->capacity : 0,
                           .capacity = out->capacity,
                           .first = cursor->action,
                           .first_choice = cursor->choice,
                           .skip = skip,
                           .cursor = cursor,
                           .endless = out->endless,
                           .trace = out->trace,
                           .out = out,
                           .length = call->view.length,
                           .first_fuel = out->trace == NULL ? FIRST_FUEL : 0,
                           .checks = guide != NULL && guide->is_alone ? CHECK_PATH : 0};
}

int32_t interpret_instances(const struct ts *ts, const uint8_t *state, uint32_t,
                            struct ts_event *cursor, const uint64_t *skip,
                            struct ts_batch *out) {
  struct call call;
  open_call(&call, ts, state, cursor, skip, out);
  if (call.code->failed_start == 0)
    look(&call.run, state);
  return call.run.stopped ? TS_STOPPED : call.run.full ? TS_MORE : TS_DONE;
}

/* A state whose only sequences never end is no deadlock. */
int32_t interpret_ends(const struct ts *ts, const uint8_t *state, uint32_t) {
  struct ts_event cursor = {0, 0};
  struct ts_batch none = {0};
  struct call call;
  open_call(&call, ts, state, &cursor, NULL, &none);
  if (call.code->failed_start > 0)
    return 1;
  if (call.code->numbering.held > 0)
    look(&call.run, state);
  const struct ts_stepper *stepper = &call.code->m->stepper;
  view_turn(&call.view, state);
  for (struct ts_condition leaf = {0}; !call.run.any && leaf.index <= stepper->n_processes;
       leaf.index++)
    if (stepper->test(stepper, &leaf, &call.view.path) != TS_PASSED)
      return 0;
  return 1;
}
