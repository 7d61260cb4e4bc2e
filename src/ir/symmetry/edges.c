/* edges.c - executes one edge symbolically, with its channel operation. See machine.h. */
#include "ir/symmetry/machine.h"

uint32_t machine_channels(struct machine *m, const struct ir_edge *e, uint32_t *first,
                          uint32_t *end) {
  *first = *end = 0;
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
    *end = (uint32_t)(range.high < last ? range.high : last);
  }
  return number;
}

/* The operation of an edge, in the form of one on a channel value. */
static struct ir_operation operation_of(const struct ir_edge *e) {
  if (e->operation != NULL)
    return *e->operation;
  return (struct ir_operation){.span = e->span,
                               .is_send = e->sync == IR_SEND,
                               .n_values = e->n_values,
                               .value = e->value};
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
  const struct ir_operation o = operation_of(e);
  s->flags |= (o.is_send ? STEP_SENDS : STEP_RECEIVES) | (o.sorted ? STEP_SORTED : 0u) |
              (o.random ? STEP_RANDOM : 0u) | (o.keep ? STEP_KEEPS : 0u) |
              (e->late ? STEP_LATE : 0u);
  m->is_shared = true;
  if (s->channel == TS_NONE)
    return;
  const struct channel *c = &m->network->channel[s->channel];
  const struct faults before = machine_take_faults(m);
  s->n_fields = c->declared->n_fields;
  s->field = ARENA_ARRAY(m->network->arena, s->n_fields, uint32_t);
  s->flags |= o.n_values != s->n_fields ? STEP_MISFIT : 0u;
  /* In DVE, such a message would leave the receiver's variables as they are. */
  if (e->sync == IR_SEND && (s->flags & STEP_MISFIT))
    network_refuse(m->network, "a message lacks the values of its channel", e->span);
  if (o.is_send)
    send(m, &o, s);
  else
    receive(m, &o, c, s);
  s->faults[PHASE_MESSAGE] = m->faults;
  m->faults = before;
}

void machine_edge(struct machine *m, const struct ir_edge *e, struct step *s) {
  const bool operates = e->operation != NULL || e->sync != IR_NO_SYNC;
  terms_spend(m->terms, 4);
  if (operates && !e->late)
    operate(m, e, s);
  machine_write(m, m->self->location, term_const(m->terms, (int32_t)e->to));
  machine_effects(m, e->effect, e->n_effects);
  if (operates && e->late)
    operate(m, e, s);
  for (uint32_t i = 0; i < e->n_effects; i++)
    s->flags |= e->effect[i].kind == IR_RUN ? STEP_RUNS : 0u;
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
