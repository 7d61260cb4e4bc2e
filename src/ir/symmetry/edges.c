/* edges.c - executes one edge symbolically, with its channel operation. See machine.h. */
#include "ir/symmetry/machine.h"

uint32_t machine_channels(struct machine *m, const struct ir_edge *e, uint32_t *first,
                          uint32_t *end) {
  *first = 0;
  *end = 0;
  if (e->sync != IR_NO_SYNC) {
    *first = e->channel->index;
    *end = *first + 1;
  }
  if (e->operation == NULL)
    return TERM_NONE;
  const uint32_t number = term_enumerate(m->terms, machine_evaluate(m, e->operation->channel));
  const struct ir_range range = term_at(m->terms, number).range;
  const int32_t last = (int32_t)m->network->n_channels;
  if (range.high >= 1 && range.low <= last) {
    *first = range.low < 1 ? 0 : (uint32_t)range.low - 1;
    *end = (uint32_t)MIN_OF(range.high, last);
  }
  return number;
}

static void send(struct machine *m, const struct ir_operation *o, struct step *s) {
  for (uint32_t i = 0; i < o->n_values; i++) {
    const uint32_t value = machine_evaluate(m, o->value[i]);
    if (i < s->n_fields)
      s->field[i] = value;
  }
}

static void receive(struct machine *m, const struct ir_operation *o, const struct channel *c,
                    struct step *s) {
  s->match = machine_match(m, o, c, s->field);
  m->has_message = true;
  for (uint32_t i = 0; i < o->n_values && i < s->n_fields; i++) {
    const enum ir_expr_kind kind = o->value[i]->kind;
    if (kind != IR_DROP)
      s->used_fields |= UINT64_C(1) << i % 64;
    if (kind != IR_DROP && kind != IR_MATCH && kind != IR_CONST)
      machine_assign(m, o->value[i], term_cell(m->terms, c->first_field + i));
  }
}

static void operate(struct machine *m, const struct ir_edge *e, struct step *s) {
  const struct ir_operation o = ir_edge_operation(e);
  s->flags |= (o.is_send ? STEP_SENDS : STEP_RECEIVES) | (o.sorted ? STEP_SORTED : 0u) |
              (o.random ? STEP_RANDOM : 0u) | (o.keep ? STEP_KEEPS : 0u) |
              (e->late ? STEP_LATE : 0u);
  m->is_shared = true;
  if (s->channel == TS_NONE)
    return;
  const struct channel *c = &m->network->channel[s->channel];
  const struct faults before = machine_take_faults(m);
  if (c->declared->is_unordered)
    s->flags &= ~(unsigned)(STEP_SORTED | STEP_RANDOM);
  s->n_fields = c->declared->n_fields;
  s->field = ARENA_ARRAY(m->network->arena, s->n_fields, uint32_t);
  s->flags |= o.n_values != s->n_fields ? STEP_BAD_ARITY : 0u;
  /* In DVE, such a message would leave the receiver's variables as they are. */
  if (e->sync == IR_SEND && (s->flags & STEP_BAD_ARITY))
    network_refuse(m->network, "a message lacks the values of its channel", e->span);
  if (o.is_send)
    send(m, &o, s);
  else
    receive(m, &o, c, s);
  s->faults[PHASE_MESSAGE] = m->faults;
  m->faults = before;
}

/* ---- edges inside a step ---- */

/* `timeout` may be true in the first edge of a sequence, but not in the others. A poll would
 * not see the messages that the step has sent. */
static bool is_opaque(const struct ir_expr *e, const void *) {
  return e->kind == IR_TIMEOUT || e->kind == IR_POLL || e->kind == IR_MESSAGE;
}

/* The channel of an operation, or NULL if it depends on the state or does not exist. */
static const struct channel *known_channel(struct machine *m, const struct ir_operation *o) {
  const struct term x = term_at(m->terms, machine_evaluate(m, o->channel));
  return x.kind == TERM_CONST && x.value >= 1 && (uint32_t)x.value <= m->network->n_channels
             ? &m->network->channel[x.value - 1]
             : NULL;
}

/* A lost message would depend on the order of the sends. */
static bool is_bag(const struct machine *m, const struct channel *c) {
  return c->declared->is_unordered && !m->network->model->lossy;
}

/* True of the step's first send to a known buffer, and of any to a known bag. Sends to
 * different buffers commute, unless a trace assertion observes them. */
static bool may_append(struct machine *m, const struct ir_operation *o) {
  if (!o->is_send || m->network->model->trace != NULL ||
      ir_any_subexpr(o->channel, is_opaque, NULL))
    return false;
  for (uint32_t i = 0; i < o->n_values; i++)
    if (ir_any_subexpr(o->value[i], is_opaque, NULL))
      return false;
  const struct faults faults = m->faults;
  const bool is_shared = m->is_shared;
  const struct channel *c = known_channel(m, o);
  const bool is_first = c != NULL && c->count != TS_NONE &&
                        (!o->sorted || c->declared->is_unordered) &&
                        o->n_values == c->declared->n_fields &&
                        (is_bag(m, c) || machine_read(m, c->count) == TERM_FALSE);
  m->faults = faults;
  m->is_shared = is_shared;
  return is_first;
}

bool machine_fills_bag(struct machine *m, const struct ir_edge *e) {
  return e->operation != NULL && e->n_effects == 0 && may_append(m, e->operation) &&
         is_bag(m, known_channel(m, e->operation));
}

bool machine_may_pass(struct machine *m, const struct ir_edge *e, bool is_in_dstep) {
  for (uint32_t i = 0; i < e->n_effects; i++) {
    const struct ir_effect *f = &e->effect[i];
    if (f->kind == IR_RUN || ir_any_subexpr(f->value, is_opaque, NULL) ||
        ir_any_subexpr(f->target, is_opaque, NULL))
      return false;
  }
  return e->sync == IR_NO_SYNC && !(e->flags & IR_ENDS) && (e->escape == 0 || is_in_dstep) &&
         !ir_any_subexpr(e->guard, is_opaque, NULL) &&
         (e->operation == NULL || (e->guard == NULL && may_append(m, e->operation)));
}

/* The condition that a buffer is not full. It is true if `assumed` says so in a usual way. */
static uint32_t has_space(struct terms *t, const struct channel *c, uint32_t assumed) {
  const uint32_t count = term_cell(t, c->count);
  const uint32_t capacity = term_const(t, (int32_t)c->declared->capacity);
  const uint32_t space = term_apply(t, IR_SUB, capacity, count);
  const uint32_t is_full = term_and(t, term_compare(t, IR_LT, TERM_FALSE, count),
                                    term_compare(t, IR_EQ, space, TERM_FALSE));
  const uint32_t test[] = {term_compare(t, IR_LT, count, capacity),
                           term_compare(t, IR_EQ, count, TERM_FALSE), term_not(t, is_full)};
  for (size_t i = 0; i < COUNT_OF(test); i++)
    if (term_and(t, assumed, term_not(t, test[i])) == TERM_FALSE)
      return TERM_TRUE;
  return test[0];
}

uint32_t machine_ready(struct machine *m, const struct ir_edge *e, uint32_t assumed) {
  if (e->operation == NULL)
    return machine_condition(m, e->guard);
  const struct channel *c = known_channel(m, e->operation);
  const uint32_t n_sent = machine_read(m, c->count);
  m->is_shared = true;
  if (n_sent != TERM_FALSE)
    return term_compare(m->terms, IR_LT,
                        term_apply(m->terms, IR_ADD, term_cell(m->terms, c->count), n_sent),
                        term_const(m->terms, (int32_t)c->declared->capacity));
  return m->network->model->lossy ? TERM_TRUE : has_space(m->terms, c, assumed);
}

static void append(struct machine *m, const struct ir_operation *o) {
  struct terms *t = m->terms;
  const struct channel *c = known_channel(m, o);
  uint32_t *field = ARENA_ARRAY(m->network->arena, o->n_values, uint32_t);
  for (uint32_t i = 0; i < o->n_values; i++) {
    const uint32_t cell = c->first_field + i;
    field[i] = term_truncate(t, machine_evaluate(m, o->value[i]), t->cell[cell].range);
    if (!is_bag(m, c))
      machine_write(m, cell, field[i]);
  }
  if (is_bag(m, c))
    m->sent = (struct message){(uint32_t)(c - m->network->channel), TERM_TRUE, field};
  machine_write(m, c->count,
                m->network->model->lossy
                    ? has_space(t, c, TERM_TRUE)
                    : term_apply(t, IR_ADD, machine_read(m, c->count), TERM_TRUE));
}

/* ---- whole edges ---- */

void machine_edge(struct machine *m, const struct ir_edge *e, struct step *s) {
  const bool operates = s != NULL && (e->operation != NULL || e->sync != IR_NO_SYNC);
  terms_spend(m->terms, 4);
  m->sent.field = NULL;
  if (operates && !e->late)
    operate(m, e, s);
  if (s == NULL && e->operation != NULL)
    append(m, e->operation);
  if (!ir_moves_first(m->network->model))
    machine_effects(m, e->effect, e->n_effects);
  machine_write(m, m->self->location, term_const(m->terms, (int32_t)e->to));
  if (ir_moves_first(m->network->model))
    machine_effects(m, e->effect, e->n_effects);
  if (operates && e->late)
    operate(m, e, s);
  for (uint32_t i = 0; s != NULL && i < e->n_effects; i++)
    s->flags |= e->effect[i].kind == IR_RUN ? STEP_RUNS : 0u;
}

/* Promela tries a receive from a constant rendezvous channel only when a message is offered. */
static bool is_passive(const struct network *n, const struct ir_operation *o) {
  if (o == NULL || !ir_awaits_offer(n->model, o))
    return false;
  const int32_t number = ir_fixed_channel(n->model, o->channel);
  return number >= 1 && (uint32_t)number <= n->n_channels &&
         n->channel[number - 1].count == TS_NONE;
}

/* Whether the guard of such a receive, or of a handshake in DVE, raises its error depends on
 * the edges of the partner, even on those that are never executable and so have no step. */
void network_check_handshakes(struct network *n) {
  for (const struct actor *a = n->actor; a < n->actor + n->n_actors; a++)
    for (uint32_t i = 0; i < a->step.n; i++) {
      const struct ir_edge *e = a->edge[a->step.at[i].edge];
      if ((e->sync != IR_NO_SYNC || is_passive(n, e->operation)) &&
          has_faults(&a->step.at[i].faults[PHASE_GUARD]))
        network_refuse(n, "the guard of a synchronisation may raise an error", e->span);
    }
}

/* True if the step need not say what a cell gets. Its value follows from the target, or it is a
 * hidden variable at the end of an event. */
static bool is_implied(const struct machine *m, uint32_t cell, const struct ir_value *known,
                       const struct step *s) {
  const struct cell *c = &m->terms->cell[cell];
  if (c->owner != TS_NONE)
    return known[c->tracked].known;
  return (m->self != NULL && cell == m->self->location) ||
         (c->is_hidden && !(s->flags & (STEP_CONTINUES | STEP_SENDS)));
}

void machine_collect(struct machine *m, const struct ir_value *known, struct step *s) {
  struct arena *arena = m->network->arena;
  const uint32_t n_tracked = m->self == NULL || m->known == NULL ? 0 : m->self->tracked.n;
  terms_spend(m->terms, m->log.n + n_tracked / 4);
  for (uint32_t i = 0; i < n_tracked; i++) {
    const uint32_t cell = m->self->tracked.at[i];
    if (m->known[i].known && !known[i].known && m->value[cell] == TERM_NONE)
      machine_write(m, cell, machine_read(m, cell));
  }
  for (uint32_t i = 0; i < m->log.n; i++) {
    const uint32_t cell = m->log.at[i].key;
    if (m->log.at[i].term == TERM_NONE && !is_implied(m, cell, known, s))
      *ARENA_PUSH(arena, &s->writes) = (struct binding){cell, m->value[cell]};
  }
}
