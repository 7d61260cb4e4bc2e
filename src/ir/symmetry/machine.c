/* machine.c - evaluates expressions and effects to terms. See machine.h.
 *
 * Each evaluation also collects the conditions under which it fails. A construct without a rule
 * here ends the analysis with an obstacle.
 */
#include "ir/symmetry/machine.h"

enum { MAX_UPDATED = 64 /* elements of an array */ };

void machine_open(struct machine *m, struct network *n) {
  *m = (struct machine){.network = n,
                        .terms = &n->terms,
                        .value = ARENA_ARRAY(n->arena, n->n_cells, uint32_t),
                        .faults = no_faults};
}

void machine_undo(struct machine *m, uint32_t mark) {
  while (m->log.n > mark) {
    const struct binding old = m->log.at[--m->log.n];
    m->value[old.key] = old.term;
  }
}

void machine_begin(struct machine *m, const struct actor *self, const struct ir_value *known) {
  machine_undo(m, 0);
  m->self = self;
  m->known = known;
  m->faults = no_faults;
  m->index.key = TERM_NONE;
  m->is_shared = false;
  m->has_message = false;
  m->ranged = NULL;
  m->scope = NULL;
}

/* ---- cells and faults ---- */

static bool is_own(const struct machine *m, const struct cell *c) {
  return m->self != NULL && c->owner == (uint32_t)(m->self - m->network->actor);
}

uint32_t machine_read(struct machine *m, uint32_t cell) {
  const struct cell *c = &m->terms->cell[cell];
  if (c->owner != TS_NONE && !is_own(m, c))
    network_refuse(m->network, "a process reads the variables of another", (struct span){0});
  m->is_shared |= !c->is_constant && c->owner == TS_NONE;
  if (m->value[cell] != TERM_NONE)
    return m->value[cell];
  if (c->channel != TS_NONE && m->network->channel[c->channel].count == cell)
    return TERM_FALSE;
  if (is_own(m, c) && m->known != NULL && m->known[c->tracked].known)
    return term_const(m->terms, m->known[c->tracked].value);
  return term_cell(m->terms, cell);
}

void machine_write(struct machine *m, uint32_t cell, uint32_t term) {
  const struct cell *c = &m->terms->cell[cell];
  if (c->is_constant)
    return;
  m->is_shared |= c->owner == TS_NONE && (m->self == NULL || cell != m->self->location);
  *ARENA_PUSH(m->network->arena, &m->log) = (struct binding){cell, m->value[cell]};
  m->value[cell] = term;
}

struct faults machine_take_faults(struct machine *m) {
  const struct faults taken = m->faults;
  m->faults = no_faults;
  return taken;
}

static void fail(struct machine *m, uint32_t kind, uint32_t condition) {
  m->faults.of[kind] = term_or(m->terms, m->faults.of[kind], condition);
}

void machine_add_faults(struct machine *m, struct faults faults, uint32_t condition) {
  for (uint32_t kind = 0; kind < FAULT_KINDS; kind++)
    fail(m, kind, term_and(m->terms, condition, faults.of[kind]));
}

/* Evaluates an operand that is only evaluated under a condition. */
static uint32_t evaluate_if(struct machine *m, uint32_t condition, const struct ir_expr *e) {
  if (condition == TERM_FALSE)
    return TERM_FALSE;
  const struct faults before = machine_take_faults(m);
  const uint32_t value = machine_evaluate(m, e);
  const struct faults own = m->faults;
  m->faults = before;
  machine_add_faults(m, own, condition);
  return value;
}

/* ---- indices ---- */

static uint32_t equals(struct machine *m, uint32_t term, int32_t value) {
  return term_compare(m->terms, IR_EQ, term, term_const(m->terms, value));
}

uint32_t machine_outside(struct machine *m, uint32_t term, int32_t low, int32_t high) {
  struct terms *t = m->terms;
  const uint32_t below = term_compare(t, IR_LT, term, term_const(t, low));
  return term_or(t, below, term_compare(t, IR_LT, term_const(t, high), term));
}

/* A term that must be in a range, and the values of that range which it may have. */
struct index {
  uint32_t term;
  int32_t low, high;
};

static struct index check_index(struct machine *m, uint32_t term, int32_t low, int32_t high) {
  term = term_enumerate(m->terms, term);
  term = term == m->index.key ? m->index.term : term;
  const struct ir_range range = term_at(m->terms, term).range;
  fail(m, FAULT_ERROR, machine_outside(m, term, low, high));
  return (struct index){term, MAX_OF(range.low, low), MIN_OF(range.high, high)};
}

static struct index element_index(struct machine *m, const struct ir_expr *e) {
  if (e->kind != IR_ELEMENT)
    return (struct index){TERM_FALSE, 0, 0};
  return check_index(m, machine_evaluate(m, e->a), 0, (int32_t)e->variable->length - 1);
}

static void push_case(struct machine *m, uint32_t condition, uint32_t value) {
  term_push(m->terms, condition);
  term_push(m->terms, value);
}

enum { MAX_LISTED = 32 /* values of an index that is no table */ };

/* Dropping the values that fail keeps them from aliasing other elements of a matrix. */
static uint32_t checked(struct machine *m, const struct ir_expr *e) {
  const struct index index = check_index(m, machine_evaluate(m, e->a), 0, e->value - 1);
  const struct term x = term_at(m->terms, index.term);
  const uint32_t mark = m->terms->stack.n;
  const bool may_list = x.kind == TERM_TABLE || e->value <= MAX_LISTED;
  if (x.kind != TERM_SWITCH && (!may_list || (x.range.low >= 0 && x.range.high < e->value)))
    return index.term;
  for (int32_t i = index.low; i <= index.high; i++)
    push_case(m, equals(m, index.term, i), term_const(m->terms, i));
  return term_switch(m->terms, mark);
}

/* ---- variables ---- */

static uint32_t cell_of(struct machine *m, const struct actor *owner, const struct ir_expr *e) {
  const struct ir_variable *v = e->variable;
  if (v->owner != NULL &&
      (v->owner->is_property ||
       (m->network->model->has_instances && (owner == NULL || owner->process != v->owner))))
    network_refuse(m->network, "a variable is used outside its process", e->span);
  return network_cell(m->network, owner, v);
}

static uint32_t read_variable(struct machine *m, const struct actor *owner,
                              const struct ir_expr *e, struct index index) {
  const struct ir_variable *v = e->variable;
  const uint32_t mark = m->terms->stack.n;
  for (int32_t i = index.low; i <= index.high; i++) {
    const uint32_t condition = equals(m, index.term, i);
    terms_spend(m->terms, 1);
    if (condition == TERM_FALSE)
      continue;
    push_case(m, condition,
              v->is_const ? term_const(m->terms, v->initial == NULL ? 0 : v->initial[i])
                          : machine_read(m, cell_of(m, owner, e) + (uint32_t)i));
  }
  return term_switch(m->terms, mark);
}

void machine_assign(struct machine *m, const struct ir_expr *target, uint32_t term) {
  if (target->kind != IR_VARIABLE && target->kind != IR_ELEMENT)
    network_refuse(m->network, "a process assigns to a variable of another", target->span);
  const struct index index = element_index(m, target);
  if (target->variable->is_const)
    return;
  term = term_truncate(m->terms, term, ir_type_range(target->variable->type));
  for (int32_t i = index.low; i <= index.high; i++) {
    const uint32_t condition = equals(m, index.term, i);
    const uint32_t cell = cell_of(m, m->self, target) + (uint32_t)i;
    if (condition == TERM_TRUE)
      machine_write(m, cell, term);
    else if (condition != TERM_FALSE)
      machine_write(m, cell, term_choose(m->terms, condition, term, machine_read(m, cell)));
  }
}

/* Assigns the value of an expression. Where that updates an element with a computed index, as
 * `n[k]++` does, it is evaluated for each element, so that the updates of a loop commute. */
static void assign(struct machine *m, const struct ir_expr *target,
                   const struct ir_expr *value) {
  struct terms *t = m->terms;
  const uint32_t term = machine_evaluate(m, value);
  const bool is_update = target->kind == IR_ELEMENT && !target->variable->is_const &&
                         target->variable->length <= MAX_UPDATED &&
                         (value->kind == IR_ADD || value->kind == IR_SUB) &&
                         ir_is_read(value, target->variable);
  const struct index index = is_update ? element_index(m, target) : (struct index){0};
  if (index.low >= index.high) {
    machine_assign(m, target, term);
    return;
  }
  const struct faults faults = m->faults;
  const struct ir_range range = ir_type_range(target->variable->type);
  const uint32_t first = cell_of(m, m->self, target);
  uint32_t updated[MAX_UPDATED];
  for (int32_t i = index.low; i <= index.high; i++) {
    const uint32_t condition = equals(m, index.term, i);
    updated[i] = TERM_NONE;
    if (condition == TERM_FALSE)
      continue;
    m->index = (struct binding){index.term, term_const(t, i)};
    const uint32_t own = term_truncate(t, machine_evaluate(m, value), range);
    updated[i] = term_merge(t, condition, own, machine_read(m, first + (uint32_t)i), range);
  }
  m->index.key = TERM_NONE;
  m->faults = faults;
  for (int32_t i = index.low; i <= index.high; i++)
    if (updated[i] != TERM_NONE)
      machine_write(m, first + (uint32_t)i, updated[i]);
}

/* ---- other processes ---- */

/* What a remote reference gives for one process, which is of the right proctype. */
static uint32_t remote_value(struct machine *m, const struct ir_expr *e, const struct actor *a,
                             struct index index) {
  switch (e->kind) {
  case IR_FOREIGN:
    return read_variable(m, a, e->b, index);
  case IR_NUMBER:
    return term_const(m->terms, (int32_t)(a - m->network->actor));
  case IR_ALIVE:
    return term_not(m->terms,
                    equals(m, machine_read(m, a->location), (int32_t)a->process->n_locations));
  default:
    return equals(m, machine_read(m, a->location), (int32_t)e->location);
  }
}

/* IR_AT, IR_FOREIGN, IR_NUMBER, IR_ALIVE and IR_LOCATED. */
static uint32_t remote(struct machine *m, const struct ir_expr *e) {
  const struct network *n = m->network;
  struct terms *t = m->terms;
  const uint32_t number = e->a == NULL ? TERM_NONE : machine_evaluate(m, e->a);
  const struct index index =
      e->kind == IR_FOREIGN ? element_index(m, e->b) : (struct index){TERM_FALSE, 0, 0};
  const bool is_test = e->kind != IR_FOREIGN && e->kind != IR_NUMBER;
  const uint32_t mark = t->stack.n;
  uint32_t exists = TERM_FALSE;
  if (e->process->is_property || (e->kind == IR_NUMBER && number != TERM_NONE))
    network_refuse(m->network, "a remote reference cannot be resolved", e->span);
  for (uint32_t i = 0; i < n->n_actors && exists != TERM_TRUE; i++) {
    if (n->actor[i].process != e->process)
      continue;
    const uint32_t condition = number == TERM_NONE ? TERM_TRUE : equals(m, number, (int32_t)i);
    exists = term_or(t, exists, condition);
    if (condition == TERM_FALSE)
      continue;
    const uint32_t value = remote_value(m, e, &n->actor[i], index);
    if (is_test)
      term_push(t, term_and(t, condition, value));
    else
      push_case(m, condition, value);
  }
  if (is_test)
    return term_junction(t, IR_OR, mark);
  fail(m, FAULT_ERROR, term_not(t, exists));
  return term_switch(t, mark);
}

/* ---- channels ---- */

static uint32_t exclusive(struct machine *m, const struct ir_expr *e) {
  const struct network *n = m->network;
  const struct actor *self = m->self;
  const uint32_t number = machine_evaluate(m, e->a);
  struct shared_term *const scope = m->scope;
  m->scope = NULL;
  for (uint32_t i = 0; i < e->exclusion->n; i++) {
    const struct ir_claimant *c = &e->exclusion->claimant[i];
    if (c->number >= n->n_actors || &n->actor[c->number] == self ||
        n->actor[c->number].process != c->claim->process)
      continue;
    m->self = &n->actor[c->number];
    const uint32_t claimed = c->channel.known ? term_const(m->terms, c->channel.value)
                                              : machine_evaluate(m, c->claim->channel);
    m->self = self;
    fail(m, FAULT_EXCLUSIVE, term_compare(m->terms, IR_EQ, number, claimed));
  }
  m->scope = scope;
  return number;
}

uint32_t machine_match(struct machine *m, const struct ir_operation *o, const struct channel *c,
                       uint32_t *field) {
  struct terms *t = m->terms;
  const struct faults before = machine_take_faults(m);
  uint32_t match = TERM_TRUE;
  for (uint32_t i = 0; i < o->n_values && i < c->declared->n_fields; i++) {
    const struct ir_expr *e = o->value[i];
    if (e->kind != IR_MATCH && e->kind != IR_CONST)
      continue;
    const uint32_t value = machine_evaluate(m, e->kind == IR_MATCH ? e->a : e);
    /* Whether it is evaluated depends on the messages, which no term describes. */
    if (t->has_tables && (m->faults.of[FAULT_ERROR] != TERM_FALSE ||
                          m->faults.of[FAULT_EXCLUSIVE] != TERM_FALSE))
      network_refuse(m->network, "the argument of eval() may raise an error", o->span);
    /* In a poll, the field cells stand for another message. */
    if (m->has_message && !term_is_const(t, value))
      network_refuse(m->network, "a receive contains a poll with eval()", o->span);
    match = term_and(t, match, term_compare(t, IR_EQ, term_cell(t, c->first_field + i), value));
    if (field != NULL)
      field[i] = value;
  }
  m->faults = before;
  return match;
}

static uint32_t poll(struct machine *m, const struct ir_expr *e, uint32_t index) {
  const struct channel *c = &m->network->channel[index];
  struct terms *t = m->terms;
  if (c->count == TS_NONE && t->has_tables)
    network_refuse(m->network, "a rendezvous channel is polled", e->span);
  const uint32_t match = machine_match(m, e->operation, c, NULL), mark = t->stack.n;
  term_push(t, match);
  return term_make(t,
                   (struct term){.kind = TERM_POLL,
                                 .op = ir_acts_anywhere(e->operation, c->declared),
                                 .value = (int32_t)index,
                                 .range = {0, 1}},
                   mark);
}

static uint32_t channel_value(struct machine *m, const struct ir_expr *e, uint32_t index) {
  const struct channel *c = &m->network->channel[index];
  struct terms *t = m->terms;
  m->is_shared = true;
  if (e->kind == IR_POLL)
    return poll(m, e, index);
  if (c->count == TS_NONE)
    return TERM_FALSE;
  const uint32_t count =
      term_apply(t, IR_ADD, term_cell(t, c->count), machine_read(m, c->count));
  return e->kind != IR_FREE_SPACE
             ? count
             : term_apply(t, IR_SUB, term_const(t, (int32_t)c->declared->capacity), count);
}

/* IR_LENGTH, IR_FREE_SPACE and IR_POLL. */
static uint32_t inspect(struct machine *m, const struct ir_expr *e) {
  const uint32_t number =
      machine_evaluate(m, e->kind == IR_POLL ? e->operation->channel : e->a);
  const struct index index = check_index(m, number, 1, (int32_t)m->network->n_channels);
  const uint32_t mark = m->terms->stack.n;
  for (int32_t i = index.low; i <= index.high; i++) {
    const uint32_t condition = equals(m, index.term, i);
    if (condition != TERM_FALSE)
      push_case(m, condition, channel_value(m, e, (uint32_t)i - 1));
  }
  return term_switch(m->terms, mark);
}

/* ---- quantifiers over messages ---- */

/* As in a poll, the field cells stand for each message in turn. */
static uint32_t message_value(struct machine *m, const struct ir_expr *e) {
  const struct channel *c = m->ranged;
  const uint32_t field = e->message->field;
  if (c == NULL || e->message->position != 0)
    network_refuse(m->network, "a quantifier over messages cannot be analysed", e->span);
  if (field >= c->declared->n_fields)
    return field == TS_NONE ? TERM_TRUE : TERM_FALSE;
  return term_cell(m->terms, c->first_field + field);
}

/* Joins the values that a term has for the messages of a channel. For IR_OR that is a poll. */
static uint32_t join_messages(struct terms *t, uint32_t channel, enum ir_expr_kind joint,
                              uint32_t each, struct ir_range range) {
  const uint32_t mark = t->stack.n;
  if (joint == IR_AND)
    return term_not(t,
                    join_messages(t, channel, IR_OR, term_not(t, term_truth(t, each)), range));
  if (joint == IR_OR && each == TERM_FALSE)
    return TERM_FALSE;
  term_push(t, joint == IR_OR ? term_truth(t, each) : each);
  return term_make(t,
                   (struct term){.kind = TERM_POLL,
                                 .op = joint == IR_OR ? 1 : (uint8_t)joint,
                                 .value = (int32_t)channel,
                                 .range = joint == IR_OR ? (struct ir_range){0, 1} : range},
                   mark);
}

/* A renaming may reorder the messages, so an error must not depend on which comes first. */
static uint32_t over_channel(struct machine *m, const struct ir_expr *e,
                             const struct ir_expr *copy, uint32_t index) {
  const struct channel *c = &m->network->channel[index];
  const enum ir_expr_kind joint = e->messages->joint;
  struct shared_term *const scope = m->scope;
  if (c->count == TS_NONE)
    return term_const(m->terms, joint == IR_AND ? 1 : ir_operators[joint].neutral);
  if (m->has_message || machine_read(m, c->count) != TERM_FALSE)
    network_refuse(m->network, "a quantifier over messages is nested, or follows a transfer",
                   e->span);
  const struct faults before = machine_take_faults(m);
  m->scope = NULL;
  m->ranged = c;
  m->has_message = m->is_shared = true;
  const uint32_t each = machine_evaluate(m, copy);
  const struct faults own = m->faults;
  m->scope = scope;
  m->ranged = NULL;
  m->has_message = false;
  m->faults = before;
  for (uint32_t kind = 0; kind < FAULT_KINDS; kind++) {
    if (own.of[kind] != TERM_FALSE && m->terms->has_tables && ir_operator_is(joint, IR_LAZY))
      network_refuse(m->network, "a quantifier over messages may raise an error", e->span);
    fail(m, kind, join_messages(m->terms, index, IR_OR, own.of[kind], ir_range(e)));
  }
  return join_messages(m->terms, index, joint, each, ir_range(e));
}

/* Each copy begins with the test of its position, which names the channel. */
static uint32_t over_messages(struct machine *m, const struct ir_expr *e) {
  const struct ir_expr *copy = e->a, *test;
  for (uint32_t n = e->messages->n_copies; n > 1; n /= 2, copy = copy->a)
    if (copy->kind != e->messages->joint)
      network_refuse(m->network, "a quantifier over messages cannot be analysed", e->span);
  for (test = copy; ir_is_operator(test->kind);)
    test = test->a;
  if (test->kind != IR_MESSAGE)
    network_refuse(m->network, "a quantifier over messages cannot be analysed", e->span);
  const struct index index =
      check_index(m, machine_evaluate(m, test->a), 1, (int32_t)m->network->n_channels);
  const uint32_t mark = m->terms->stack.n;
  for (int32_t i = index.low; i <= index.high; i++) {
    const uint32_t condition = equals(m, index.term, i);
    if (condition != TERM_FALSE)
      push_case(m, condition, over_channel(m, e, copy, (uint32_t)i - 1));
  }
  return term_switch(m->terms, mark);
}

/* ---- shared values ---- */

struct shared_term {
  uint32_t value; /* TERM_NONE before its first use */
  struct faults faults;
};

static bool is_node(const struct ir_expr *e, const void *node) {
  return e == node;
}

static uint32_t shared_value(struct machine *m, const struct ir_expr *e) {
  if (m->self != NULL && ir_is_vast(e) && /* removals.c could not evaluate it */
      ir_any_subexpr(m->self->process->provided, is_node, e))
    network_refuse(m->network, "a provided clause is too large", e->span);
  if (m->scope == NULL) {
    terms_spend(m->terms, e->shared->number);
    m->scope = ARENA_ARRAY(m->network->arena, e->shared->number + 1, struct shared_term);
    const uint32_t value = machine_evaluate(m, e->a);
    m->scope = NULL;
    return value;
  }
  struct shared_term *known = &m->scope[e->shared->number];
  if (known->value == TERM_NONE) {
    const struct faults before = machine_take_faults(m);
    known->value = machine_evaluate(m, e->a);
    known->faults = m->faults;
    m->faults = before;
  }
  machine_add_faults(m, known->faults, TERM_TRUE);
  return known->value;
}

/* ---- expressions ---- */

static uint32_t logical(struct machine *m, const struct ir_expr *e) {
  struct terms *t = m->terms;
  const uint32_t a = term_truth(t, machine_evaluate(m, e->a));
  const uint32_t b = evaluate_if(m, e->kind == IR_OR ? term_not(t, a) : a, e->b);
  if (e->kind == IR_COND)
    return term_choose(t, a, b, evaluate_if(m, term_not(t, a), e->c));
  if (e->kind == IR_AND && m->self == NULL) /* a property often names each pair only once */
    return term_close_equalities(t, term_and(t, a, term_truth(t, b)));
  if (e->kind == IR_AND)
    return term_and(t, a, term_truth(t, b));
  return term_or(t, e->kind == IR_OR ? a : term_not(t, a), term_truth(t, b));
}

static uint32_t fails_for(struct machine *m, const struct ir_failure *f, uint32_t b) {
  if (f->is_inside && f->low == f->high)
    return equals(m, b, f->low);
  const uint32_t outside = machine_outside(m, b, f->low, f->high);
  return f->is_inside ? term_not(m->terms, outside) : outside;
}

static uint32_t arithmetic(struct machine *m, const struct ir_expr *e) {
  if (!ir_is_operator(e->kind))
    network_refuse(m->network,
                   e->kind == IR_ENABLED    ? "enabled() is used"
                   : e->kind == IR_PC_VALUE ? "pc_value() is used"
                                            : "an expression cannot be analysed",
                   e->span);
  const uint32_t a = machine_evaluate(m, e->a);
  const uint32_t b = ir_arity(e->kind) == 1 ? a : machine_evaluate(m, e->b);
  if (!ir_is_total(e->kind))
    fail(m, FAULT_ERROR, fails_for(m, ir_operators[e->kind].failure, b));
  return e->kind == IR_SOME ? a : term_apply(m->terms, e->kind, a, b);
}

static uint32_t input(struct machine *m, uint32_t which) {
  return machine_read(m, m->network->shape->n_slots + which);
}

/* Moves IR_OLD into the cases of a switch and the operands of a junction, so that the normal
 * form still applies to them. */
static uint32_t as_old(struct terms *t, uint32_t a) {
  const struct term x = term_at(t, a);
  const uint32_t mark = t->stack.n;
  if (x.kind != TERM_SWITCH && !term_is_operator(t, a, IR_AND) &&
      !term_is_operator(t, a, IR_OR))
    return term_old(t, a);
  for (uint32_t i = 0; i < x.n; i++)
    term_push(t, as_old(t, x.arg[i]));
  return x.kind == TERM_SWITCH ? term_switch(t, mark)
                               : term_junction(t, (enum ir_expr_kind)x.op, mark);
}

static uint32_t old_value(struct machine *m, const struct ir_expr *e) {
  const struct faults before = machine_take_faults(m);
  const uint32_t value = machine_evaluate(m, e->a);
  const struct faults own = m->faults;
  m->faults = before;
  for (uint32_t kind = 0; kind < FAULT_KINDS; kind++)
    fail(m, kind, as_old(m->terms, own.of[kind]));
  return as_old(m->terms, value);
}

uint32_t machine_evaluate(struct machine *m, const struct ir_expr *e) {
  terms_spend(m->terms, 1);
  if (ir_operator_is(e->kind, IR_LAZY))
    return logical(m, e);
  switch (e->kind) {
  case IR_CONST:
    return term_const(m->terms, e->value);
  case IR_VARIABLE:
  case IR_ELEMENT:
    return read_variable(m, m->self, e, element_index(m, e));
  case IR_CHECKED:
    return checked(m, e);
  case IR_AT:
  case IR_FOREIGN:
  case IR_NUMBER:
  case IR_ALIVE:
  case IR_LOCATED:
    return remote(m, e);
  case IR_COUNT:
    return channel_value(m, e, e->channel->index);
  case IR_LENGTH:
  case IR_FREE_SPACE:
  case IR_POLL:
    return inspect(m, e);
  case IR_EXCLUSIVE:
    return exclusive(m, e);
  case IR_MESSAGE:
    return message_value(m, e);
  case IR_OVER:
    return over_messages(m, e);
  case IR_SHARED:
    return shared_value(m, e);
  case IR_OLD:
    return old_value(m, e);
  case IR_LIVE:
    return input(m, INPUT_LIVE);
  case IR_TIMEOUT:
    return input(m, INPUT_TIMEOUT);
  case IR_STUCK:
    return input(m, INPUT_STUCK);
  case IR_NONPROGRESS:
    return input(m, INPUT_NONPROGRESS);
  case IR_ACCEPTED:
    return input(m, INPUT_ACCEPTED);
  default:
    return e->kind == IR_SELF && m->self != NULL
               ? term_const(m->terms, (int32_t)(m->self - m->network->actor))
               : arithmetic(m, e);
  }
}

uint32_t machine_condition(struct machine *m, const struct ir_expr *e) {
  return e == NULL || e->kind == IR_ELSE ? TERM_TRUE
                                         : term_truth(m->terms, machine_evaluate(m, e));
}

/* ---- effects ---- */

/* Nothing is known of what a monitor makes of a print. So a renaming must preserve the order of
 * prints, each argument, and whether that fails. The first cell stands for its whole state. */
static void feed_monitor(struct machine *m, const struct ir_effect *e) {
  const uint32_t cell = m->network->model->monitor->state.first_slot, mark = m->terms->stack.n;
  const struct faults before = machine_take_faults(m);
  term_push(m->terms, machine_read(m, cell));
  for (uint32_t i = 0; i < e->n_arguments; i++) {
    term_push(m->terms, machine_evaluate(m, e->argument[i]));
    const struct faults own = machine_take_faults(m);
    term_push(m->terms, term_or(m->terms, own.of[FAULT_ERROR], own.of[FAULT_EXCLUSIVE]));
  }
  m->faults = before;
  const struct term printed = {
      .kind = TERM_PRINTED, .value = (int32_t)e->statement, .range = {0, INT32_MAX}};
  machine_write(m, cell, term_make(m->terms, printed, mark));
}

/* The step goes on after an error in the argument of a printf, but not after one in `_ = e`. */
static void print(struct machine *m, const struct ir_effect *e) {
  if (e->target != NULL)
    feed_monitor(m, e);
  for (uint32_t i = 0; i < e->n_arguments; i++) {
    if (!ir_may_fail(e->argument[i]))
      continue;
    const struct faults before = machine_take_faults(m);
    machine_evaluate(m, e->argument[i]);
    const struct faults own = m->faults;
    m->faults = before;
    if (e->text == NULL)
      machine_add_faults(m, own, TERM_TRUE);
    else
      fail(m, FAULT_PRINT, term_or(m->terms, own.of[FAULT_ERROR], own.of[FAULT_EXCLUSIVE]));
  }
}

/* The number of the process that a `run` has just started. */
static uint32_t new_number(struct machine *m) {
  return term_apply(m->terms, IR_SUB, input(m, INPUT_LIVE), TERM_TRUE);
}

void machine_effects(struct machine *m, const struct ir_effect *effect, uint32_t n) {
  for (uint32_t i = 0; i < n; i++) {
    const struct ir_effect *e = &effect[i];
    if (e->kind == IR_ASSIGN)
      assign(m, e->target, e->value);
    else if (e->kind == IR_ASSERT)
      fail(m, FAULT_ASSERTION, term_not(m->terms, machine_condition(m, e->value)));
    else if (e->kind == IR_PRINT)
      print(m, e);
    else if (e->kind != IR_RUN)
      network_refuse(m->network, "a statement cannot be analysed", e->span);
    else if (e->target != NULL)
      machine_assign(m, e->target, new_number(m));
  }
}
