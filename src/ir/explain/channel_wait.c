/* channel_wait.c - explains what a blocked channel operation waits for: free capacity, a
 * matching message, or a rendezvous partner. */
#include "ir/explain/channel_wait.h"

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

/* ---- rendezvous ---- */

struct partner {
  const char *name; /* a process that is at the opposite operation, or NULL */
  bool guard_holds; /* its guard is not known to be false */
  uint32_t line;
};

/* Records in *out an edge from the current location of `other` that has the opposite operation,
 * preferring one whose guard holds. */
static void find_in(const struct evaluation *other, const struct ir_process *p,
                    const char *name, struct channel_op op, struct partner *out) {
  const uint32_t at = evaluate_location(other, p, other->instance);
  for (uint32_t i = 0; i < p->n_edges && !out->guard_holds; i++) {
    const struct ir_edge *edge = &p->edge[i];
    if (edge->from != at)
      continue;
    const struct channel_op half = channel_op_of(other, edge);
    if (half.channel != op.channel || half.sends == op.sends)
      continue;
    const struct ir_value guard =
        edge->guard == NULL ? (struct ir_value){1, true} : evaluate(other, edge->guard);
    *out =
        (struct partner){name, !guard.known || guard.value != 0, ir_position(edge->span).line};
  }
}

/* Looks for another process at the opposite operation on the channel. */
static struct partner find_partner(struct arena *arena, const struct evaluation *e,
                                   struct channel_op op) {
  const struct ir_model *m = e->model;
  struct partner found = {0};
  struct evaluation other = *e;
  const uint32_t n = m->has_instances ? m->n_slots : m->n_processes;
  for (uint32_t i = 0; i < n && !found.guard_holds; i++) {
    other.self = i;
    other.instance = m->has_instances ? evaluate_instance(e, i) : NULL;
    if (i == e->self ||
        (m->has_instances ? other.instance == NULL : m->process[i]->is_property))
      continue;
    const struct ir_process *p = m->has_instances ? other.instance->process : m->process[i];
    find_in(&other, p, m->has_instances ? arena_printf(arena, "%s[%u]", p->name, i) : p->name,
            op, &found);
  }
  return found;
}

static const char *rendezvous(struct arena *arena, const struct evaluation *e,
                              const struct ts_channel *c, struct channel_op op,
                              const char *preempted) {
  const struct partner p = find_partner(arena, e, op);
  const char *half = op.sends ? "receives from" : "sends to";
  if (p.name == NULL)
    return arena_printf(arena, "no process %s %s now", half, c->name);
  const char *who = arena_printf(arena, "%s (line %u)", p.name, p.line);
  if (!p.guard_holds)
    return arena_printf(arena, "%s %s %s, but its guard is false", who, half, c->name);
  if (*preempted == '\0')
    return arena_printf(arena, "%s %s %s, but the message does not match", who, half, c->name);
  return arena_printf(arena, "the message of %s does not match, or %s", who, preempted);
}

/* An edge of DVE has no `operation`, and its receives match no values. */
const char *channel_wait(struct arena *arena, const struct evaluation *e,
                         const struct ir_edge *edge, const char *preempted) {
  const struct ir_operation *o = edge->operation;
  const struct channel_op op = channel_op_of(e, edge);
  if (op.channel == TS_NONE && o != NULL)
    return arena_printf(arena, "%s is not a channel", reason_text(arena, e, o->channel));
  if (op.channel == TS_NONE || e->model->synchronous)
    return "";
  const struct ts_channel *c = &ts_notes(e->shape)->channel[op.channel];
  if (c->capacity == 0)
    return rendezvous(arena, e, c, op, preempted);
  if (op.sends)
    return count(e, c) < c->capacity || e->model->lossy ? "" : fill_text(arena, e, c);
  if (count(e, c) == 0)
    return fill_text(arena, e, c);
  return o == NULL || evaluate_message(e, o) != TS_NONE ? ""
                                                        : channel_why_no_message(arena, e, o);
}
