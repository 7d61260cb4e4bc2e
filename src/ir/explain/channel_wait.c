/* channel_wait.c - explains what a blocked channel operation waits for: free capacity, a
 * matching message, or a rendezvous partner. */
#include "ir/explain/channel_wait.h"

#include "ir/step/interpreter.h"
#include "ts/describe/value.h"

/* A send or receive, whether the edge names its channel (DVE) or computes its number
 * (Promela). */
struct channel_op {
  uint32_t channel; /* an index into ts_notes.channel, or TS_NONE */
  bool sends;
};

static struct channel_op channel_op_of(const struct evaluation *e, const struct ir_edge *edge) {
  struct channel_op op = {TS_NONE, false};
  if (edge->operation != NULL) {
    op.channel = evaluate_channel(e, edge->operation->channel);
    op.sends = edge->operation->is_send;
  } else if (edge->sync != IR_NO_SYNC) {
    op.channel = edge->channel->index;
    op.sends = edge->sync == IR_SEND;
  }
  if (op.channel >= ts_notes(e->shape)->n_channels)
    op.channel = TS_NONE;
  return op;
}

/* ---- messages ---- */

static uint32_t count(const struct evaluation *e, const struct ts_channel *c) {
  return (uint32_t)ts_value(&e->shape->slot[c->count], e->state);
}

static const char *message_text(struct arena *arena, const struct evaluation *e,
                                const struct ts_channel *c, uint32_t message) {
  const char *text = "";
  for (uint32_t i = 0; i < c->n_fields; i++)
    text = arena_printf(arena, "%s%s%s", text, i > 0 ? ", " : "",
                        value_number(e->shape, &c->field[i],
                                     value_field(e->shape, c, message, i, e->state), e->state)
                            .at);
  return text;
}

/* Lists the non-constant values that the receive matches against. */
static const char *matched_values(struct arena *arena, const struct evaluation *e,
                                  const struct ir_operation *o) {
  const char *text = "";
  for (uint32_t i = 0; i < o->n_values; i++) {
    const struct ir_expr *x = o->value[i];
    const struct ir_value value =
        x->kind == IR_MATCH ? evaluate(e, x->a) : (struct ir_value){0, false};
    if (value.known && x->a->kind != IR_CONST)
      text =
          arena_printf(arena, "%s%s%s = %s", text, *text == '\0' ? " (" : ", ",
                       reason_text(arena, e, x->a), reason_value(arena, e, x->a, value.value));
  }
  return *text == '\0' ? "" : arena_printf(arena, "%s)", text);
}

/* NULL unless the index names a channel with a buffer. */
static const struct ts_channel *buffered(const struct evaluation *e, uint32_t channel) {
  const struct ts_notes *notes = ts_notes(e->shape);
  return channel < notes->n_channels && notes->channel[channel].capacity > 0
             ? &notes->channel[channel]
             : NULL;
}

static const char *fill_text(struct arena *arena, const struct evaluation *e,
                             const struct ts_channel *c) {
  const uint32_t n = count(e, c);
  if (n == 0 || n == c->capacity)
    return arena_printf(arena, "%s is %s", c->name, n == 0 ? "empty" : "full");
  return arena_printf(arena, "%s holds %u of %u messages", c->name, n, c->capacity);
}

const char *channel_fill(struct arena *arena, const struct evaluation *e, uint32_t channel) {
  const struct ts_channel *c = buffered(e, channel);
  return c == NULL ? NULL : fill_text(arena, e, c);
}

const char *channel_why_no_message(struct arena *arena, const struct evaluation *e,
                                   const struct ir_operation *o) {
  const struct ts_channel *c = buffered(e, evaluate_channel(e, o->channel));
  if (c == NULL || count(e, c) == 0)
    return c == NULL ? NULL : fill_text(arena, e, c);
  if (o->random || c->is_unordered)
    return arena_printf(arena, "no message in %s matches%s", c->name,
                        matched_values(arena, e, o));
  return arena_printf(arena, "the first message in %s is <%s>, which does not match%s", c->name,
                      message_text(arena, e, c, 0), matched_values(arena, e, o));
}

bool channel_has_mismatch(const struct evaluation *e, const struct ir_edge *edge) {
  const struct ir_operation *o = edge->operation;
  const struct ts_channel *c =
      o == NULL || o->is_send ? NULL : buffered(e, evaluate_channel(e, o->channel));
  return c != NULL && !o->random && !c->is_unordered && count(e, c) > 0 &&
         evaluate_message(e, o) == TS_NONE;
}

uint32_t channel_first_cell(const struct evaluation *e, const struct ir_edge *edge) {
  return buffered(e, channel_op_of(e, edge).channel)->cells[0];
}

const char *channel_leftover(struct arena *arena, const struct evaluation *e) {
  enum { MAX_NAMED = 3 };
  const char *text = NULL;
  for (uint32_t i = 0, n = 0; i < ts_notes(e->shape)->n_channels && n <= MAX_NAMED; i++) {
    const struct ts_channel *c = buffered(e, i);
    if (c == NULL || !ts_slot_exists(e->shape, c->count, e->state) || count(e, c) == 0)
      continue;
    const char *more =
        count(e, c) > 1 ? arena_printf(arena, " and %u more", count(e, c) - 1) : "";
    const char *entry = n++ == MAX_NAMED ? "…"
                                         : arena_printf(arena, "%s still holds <%s>%s", c->name,
                                                        message_text(arena, e, c, 0), more);
    text = text == NULL ? entry : arena_printf(arena, "%s, %s", text, entry);
  }
  return text;
}

/* ---- rendezvous ---- */

/* How far a process gets towards the rendezvous. */
enum readiness { ABSENT, SUSPENDED, GUARD_FAILS, MISMATCH, READY };

struct partner {
  const char *name;
  enum readiness readiness;
  uint32_t line;
};

/* One half of a rendezvous. */
struct half {
  const struct evaluation *e;
  const struct ir_edge *edge;
};

static bool is_false(const struct evaluation *e, const struct ir_expr *x) {
  const struct ir_value value = x == NULL ? ir_unknown : evaluate(e, x);
  return value.known && value.value == 0;
}

/* True if a field is known to differ from what the receive requires. */
static bool differs(const struct ts_channel *c, struct half sender, struct half receiver) {
  const struct ir_operation *send = sender.edge->operation, *receive = receiver.edge->operation;
  for (uint32_t i = 0;
       send != NULL && i < MIN_OF(send->n_values, receive->n_values) && i < c->n_fields; i++) {
    const struct ir_expr *x = receive->value[i];
    if (x->kind != IR_MATCH && x->kind != IR_CONST)
      continue;
    const struct ir_type type = {.bits = c->field[i].bits, .is_signed = c->field[i].is_signed};
    const struct ir_value sent = evaluate(sender.e, send->value[i]);
    const struct ir_value wanted = evaluate(receiver.e, x->kind == IR_MATCH ? x->a : x);
    if (sent.known && wanted.known && step_fit(sent.value, &type) != wanted.value)
      return true;
  }
  return false;
}

/* Records in *out an edge from the current location of `other` that has the opposite operation,
 * if it is readier. */
static void find_in(struct half own, const struct evaluation *other, const struct ir_process *p,
                    const char *name, struct partner *out) {
  const struct channel_op op = channel_op_of(own.e, own.edge);
  const struct ts_channel *c = &ts_notes(other->shape)->channel[op.channel];
  const uint32_t at = evaluate_location(other, p, other->instance);
  for (const struct ir_edge *edge = p->edge; p->n_edges > 0 && edge < p->edge + p->n_edges;
       edge++) {
    if (edge->from != at)
      continue;
    const struct channel_op opposite = channel_op_of(other, edge);
    if (opposite.channel != op.channel || opposite.sends == op.sends)
      continue;
    const struct half half = {other, edge};
    const enum readiness readiness =
        is_false(other, p->provided)                                 ? SUSPENDED
        : is_false(other, edge->guard)                               ? GUARD_FAILS
        : (op.sends ? differs(c, own, half) : differs(c, half, own)) ? MISMATCH
                                                                     : READY;
    if (readiness > out->readiness)
      *out = (struct partner){name, readiness, ir_position(edge->span).line};
  }
}

/* Looks for another process at the opposite operation on the channel. */
static struct partner find_partner(struct half own) {
  const struct evaluation *e = own.e;
  const struct ir_model *m = e->model;
  struct partner found = {0};
  struct evaluation other = *e;
  const uint32_t n = m->has_instances ? m->n_slots : m->n_processes;
  for (uint32_t i = 0; i < n && found.readiness != READY; i++) {
    other.self = i;
    other.instance = m->has_instances ? evaluate_instance(e, i) : NULL;
    if (i == e->self ||
        (m->has_instances ? other.instance == NULL : m->process[i]->is_property))
      continue;
    const struct ir_process *p = m->has_instances ? other.instance->process : m->process[i];
    find_in(own, &other, p, m->has_instances ? other.instance->owner->name : p->name, &found);
  }
  return found;
}

static const char *rendezvous(struct arena *arena, struct half own, const struct ts_channel *c,
                              bool sends) {
  static const char *const obstacle[] = {[SUSPENDED] = "its provided clause is false",
                                         [GUARD_FAILS] = "its guard is false",
                                         [MISMATCH] = "the message does not match"};
  const struct partner p = find_partner(own);
  const char *verb = sends ? "receives from" : "sends to";
  if (p.readiness == ABSENT)
    return arena_printf(arena, "no process %s %s now", verb, c->name);
  return p.readiness == READY ? ""
                              : arena_printf(arena, "%s (line %u) %s %s, but %s", p.name,
                                             p.line, verb, c->name, obstacle[p.readiness]);
}

/* An edge of DVE has no `operation`, and its receives match no values. */
const char *channel_wait(struct arena *arena, const struct evaluation *e,
                         const struct ir_edge *edge) {
  const struct ir_operation *o = edge->operation;
  const struct channel_op op = channel_op_of(e, edge);
  if (op.channel == TS_NONE && o != NULL)
    return arena_printf(arena, "%s is not a channel", reason_text(arena, e, o->channel));
  if (op.channel == TS_NONE || e->model->synchronous)
    return "";
  const struct ts_channel *c = &ts_notes(e->shape)->channel[op.channel];
  if (c->capacity == 0)
    return rendezvous(arena, (struct half){e, edge}, c, op.sends);
  if (op.sends)
    return count(e, c) < c->capacity || e->model->lossy ? "" : fill_text(arena, e, c);
  if (count(e, c) == 0)
    return fill_text(arena, e, c);
  return o == NULL || evaluate_message(e, o) != TS_NONE ? ""
                                                        : channel_why_no_message(arena, e, o);
}
