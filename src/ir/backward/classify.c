/* classify.c - estimates statically what it costs to undo an action, for the report of `cairn
 * info --backward`.
 *
 * The steps are visited in reverse, as in predecessors.c, but on a list of unknowns instead of
 * a row. Each entry names an unknown slot, or an array with an unknown element. Where
 * predecessors.c would enumerate an unknown, the estimate is multiplied by its number of values
 * and the entry is removed. Anything uncertain, such as the element that an index selects,
 * takes the worst case, so the estimate is an upper bound.
 */
#include "ir/backward/predecessors.h"

#include "ir/backward/walk.h"

struct unknown {
  const struct ir_variable *variable;
  uint32_t slot;               /* TS_NONE for some element of the array */
  const struct ir_expr *index; /* selects that element; NULL once another step may change it */
};

struct visibility { /* whether the stored value of a temporary is still visible in the state */
  enum { NEVER, PERHAPS, ALWAYS } when;
  /* how many of its low bits the store kept */
  uint32_t bits;
};

struct estimate {
  const struct undo *u;
  struct unknown *unknown;
  struct visibility *seen; /* by temporary */
  uint32_t n_unknowns;
  uint64_t n_candidates; /* combinations of values of the unknowns removed so far */
  uint64_t changes; /* bound on the slots written, which the row's rollback log must hold */
  /* one of the limits of predecessors.c may be exceeded */
  bool limited;
};

/* The slot of a reference, or TS_NONE if it depends on the state. */
static uint32_t slot_of(const struct ir_expr *e) {
  const struct ir_variable *v = e->variable;
  if (e->kind == IR_VARIABLE)
    return v->first_slot;
  const struct ir_range r = ir_range(e->a);
  return r.low == r.high && r.low >= 0 && r.low < (int64_t)v->length
             ? v->first_slot + (uint32_t)r.low
             : TS_NONE;
}

static bool is_reference(const struct ir_expr *e) {
  return (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT) && !e->variable->is_const;
}

static bool may_be(const struct unknown *h, const struct ir_expr *reference) {
  const uint32_t slot = slot_of(reference);
  return h->variable == reference->variable &&
         (h->slot == TS_NONE || slot == TS_NONE || h->slot == slot);
}

/* The index of an unknown that the expression may depend on, or m->n_unknowns if there is
 * none. */
static uint32_t unknown_in(const struct estimate *m, const struct ir_expr *e) {
  uint32_t found = m->n_unknowns;
  if (e == NULL)
    return found;
  for (uint32_t i = 0; is_reference(e) && i < m->n_unknowns; i++)
    if (may_be(&m->unknown[i], e))
      return i;
  const struct ir_expr *part[] = {e->a, e->b, ir_third(e)};
  for (uint32_t i = 0; i < 3 && found == m->n_unknowns; i++)
    found = unknown_in(m, part[i]);
  return found;
}

static bool has_unknown(const struct estimate *m, const struct ir_expr *e) {
  return unknown_in(m, e) < m->n_unknowns;
}

static void remove_unknown(struct estimate *m, uint32_t i) {
  m->unknown[i] = m->unknown[--m->n_unknowns];
}

/* Accounts for a choice among n values. */
static void try_values(struct estimate *m, uint64_t n) {
  m->n_candidates = undo_times(m->n_candidates, n);
  m->changes++;
}

/* The largest number of values among the slots that the unknown may be. */
static uint64_t values_of(const struct estimate *m, const struct unknown *h,
                          const uint8_t *row) {
  const uint32_t first = h->slot == TS_NONE ? h->variable->first_slot : h->slot;
  const uint32_t n = h->slot == TS_NONE ? h->variable->length : 1;
  uint64_t max = 0;
  for (uint32_t slot = first; slot < first + n; slot++) {
    const uint64_t values = values_count(row == NULL ? bounds_ever(m->u->bounds, slot)
                                                     : bounds_at(m->u->bounds, slot, row));
    max = MAX_OF(values, max);
  }
  return max;
}

/* Accounts for enumerating all unknowns that the expression depends on. */
static void enumerate(struct estimate *m, const struct ir_expr *e) {
  for (uint32_t i; (i = unknown_in(m, e)) < m->n_unknowns; remove_unknown(m, i)) {
    const uint64_t n = values_of(m, &m->unknown[i], NULL);
    m->limited |= n > UNDO_MAX_VALUES;
    try_values(m, n);
  }
}

/* True if partial_solve() is certain to solve for an unknown, whose index goes to *unknown. The
 * equation holds in the low `bits` bits, so it cannot determine a wider variable. */
static bool is_solved(const struct estimate *m, const struct ir_expr *e, uint32_t bits,
                      uint32_t *unknown) {
  if (is_reference(e)) {
    *unknown = unknown_in(m, e);
    if (*unknown == m->n_unknowns || ir_type_bits(e->variable->type) > bits)
      return false;
    const struct unknown *h = &m->unknown[*unknown];
    if (e->kind == IR_ELEMENT && (has_unknown(m, e->a) || small_steps_may_fail(e->a)))
      return false;
    return h->slot != TS_NONE ? h->slot == slot_of(e)
                              : h->index != NULL && ir_same_sum(h->index, e->a);
  }
  if (ir_operators[e->kind].inverse == IR_CONST)
    return false;
  if (ir_arity(e->kind) == 1)
    return is_solved(m, e->a, bits, unknown);
  const bool left = has_unknown(m, e->a);
  const struct ir_expr *other = left ? e->b : e->a;
  return !has_unknown(m, other) && !small_steps_may_fail(other) &&
         is_solved(m, left ? e->a : e->b, bits, unknown);
}

/* ---- steps ---- */

/* A stored value is not visible if a later step overwrote it. */
static struct visibility seen_in(const struct estimate *m, const struct ir_expr *target) {
  struct visibility seen = {ALWAYS, ir_type_bits(target->variable->type)};
  for (uint32_t i = 0; i < m->n_unknowns && seen.when != NEVER; i++)
    if (may_be(&m->unknown[i], target))
      seen.when = m->unknown[i].slot != TS_NONE && m->unknown[i].slot == slot_of(target)
                      ? NEVER
                      : PERHAPS;
  return seen;
}

/* The target becomes an unknown, unless a later store has already made it one. `of_itself` is a
 * dummy estimate that tests whether the index reads the same array. */
static void undo_store(struct estimate *m, const struct small_step *s) {
  const struct ir_expr *target = s->expr;
  const struct ir_variable *v = target->variable;
  struct unknown any = {v, TS_NONE, NULL};
  const struct estimate of_itself = {.unknown = &any, .n_unknowns = 1};
  const bool is_element = target->kind == IR_ELEMENT;
  const bool varies = is_element && has_unknown(&of_itself, target->a);
  if (varies) /* the store may have changed its own index */
    try_values(m, v->length);
  else if (is_element)
    enumerate(m, target->a);
  const struct visibility seen = seen_in(m, target);
  m->seen[s->temporary] = seen;
  m->changes++;
  if (seen.when != NEVER)
    m->unknown[m->n_unknowns++] =
        (struct unknown){v, slot_of(target), is_element && !varies ? target->a : NULL};
  if (varies)
    enumerate(m, target->a);
}

/* An expression whose stored value may be visible must be checked against it, so its unknowns
 * are solved for or enumerated. An opaque one, whose value the slots do not determine, is
 * not. */
static void undo_evaluate(struct estimate *m, const struct small_step *s) {
  const struct visibility seen = m->seen[s->temporary];
  const uint32_t bits = MIN_OF(seen.bits, ir_type_bits(s->type));
  uint32_t unknown;
  if (seen.when == NEVER || s->is_opaque)
    return;
  if (seen.when == ALWAYS && has_unknown(m, s->expr) && is_solved(m, s->expr, bits, &unknown)) {
    m->changes++;
    remove_unknown(m, unknown);
  } else {
    enumerate(m, s->expr);
  }
}

/* Each received field that the state does not fully show is enumerated. Putting the message
 * back changes the channel's length, shifts the other messages, and writes this one. */
static void undo_take(struct estimate *m, const struct small_step *s) {
  const struct ir_channel *c = s->channel;
  m->changes += 1 + (uint64_t)c->n_fields * (c->capacity + 1);
  for (uint32_t i = 0; i < c->n_fields; i++) {
    const struct visibility seen =
        i < s->n ? m->seen[s->temporary + i] : (struct visibility){NEVER, 0};
    if (seen.when == ALWAYS && ir_type_bits(c->field[i]) <= seen.bits)
      continue;
    const uint64_t n = values_count(bounds_ever(m->u->bounds, ir_channel_cell(c, 0, i).slot));
    m->limited |= n > UNDO_MAX_VALUES;
    try_values(m, n);
  }
}

/* ---- with instances ---- */

/* The number of values of field i in channel c or, if c is NULL, its maximum over all
 * channels. */
static uint64_t values_of_field(const struct estimate *m, const struct ir_channel *c,
                                uint32_t i) {
  const struct ir_model *model = m->u->model;
  uint64_t max = 1;
  for (uint32_t k = 0; k < model->n_channels; k++) {
    const struct ir_channel *one = model->channel[k];
    if ((c != NULL && c != one) || one->capacity == 0 || i >= one->n_fields)
      continue;
    const uint64_t n = values_count(bounds_ever(m->u->bounds, ir_channel_cell(one, 0, i).slot));
    max = MAX_OF(n, max);
  }
  return max;
}

/* True if the state determines field i of the received message. */
static bool is_determined(const struct estimate *m, const struct small_step *s, uint32_t i) {
  const struct ir_expr *e = s->operation->value[i];
  if (e->kind == IR_MATCH || e->kind == IR_CONST)
    return e->kind == IR_CONST || !has_unknown(m, e->a);
  const struct visibility *seen = &m->seen[s->temporary + i];
  return e->kind != IR_DROP && seen->when == ALWAYS && s->channel != NULL &&
         ir_type_bits(s->channel->field[i]) <= seen->bits;
}

/* A Promela send or receive. If its channel is not constant, 255 stands in for the capacity. A
 * sorted send or random receive may have used any position in the channel. */
static void operate(struct estimate *m, const struct small_step *s) {
  const struct ir_operation *o = s->operation;
  const uint64_t capacity = s->channel == NULL ? 255 : s->channel->capacity;
  if (s->channel == NULL)
    enumerate(m, o->channel);
  if (s->channel != NULL && capacity > 0)
    m->changes += 1 + (capacity + 1) * s->channel->n_fields;
  const bool is_bag = s->channel != NULL && s->channel->is_unordered;
  if ((o->is_send ? o->sorted || is_bag : o->random && !o->keep) && capacity > 0)
    try_values(m, capacity);
  for (uint32_t i = 0; i < s->n; i++) {
    if (o->is_send)
      m->seen[s->temporary + i] = (struct visibility){ALWAYS, 32};
    else if (capacity > 0 && !o->keep && !is_determined(m, s, i))
      try_values(m, values_of_field(m, s->channel, i));
  }
}

/* Accounts for all contents that a channel may have had: 1 + messages + ... +
 * messages^capacity. The changes are its fields and three more: its length twice, and the
 * variable that holds its number. */
static void try_contents(struct estimate *m, const struct ir_channel *c) {
  uint64_t messages = 1, contents = 1;
  for (uint32_t i = 0; i < c->n_fields; i++)
    messages = undo_times(messages, values_of_field(m, c, i));
  for (uint32_t n = 0; n < c->capacity; n++)
    contents = undo_plus(undo_times(contents, messages), 1);
  try_values(m, contents);
  m->changes += 3 + (uint64_t)c->capacity * c->n_fields;
  m->limited |= undo_times(m->n_candidates, m->changes) > UNDO_MAX_TRIED;
}

/* True if the slot always holds the number of one of the instance's own channels. */
static bool is_fixed_handle(const struct flat_instance *instance, uint32_t slot) {
  for (uint32_t i = 0; i < instance->instance->process->n_own_channels; i++)
    if (instance->has_fixed_handle[i] &&
        instance->channel[i]->handle->first_slot + instance->channel[i]->handle_element == slot)
      return true;
  return false;
}

/* A termination leaves no trace of the variables and channels of the process. `row` is a dummy
 * that holds only its location, for bounds_at(). */
static void end_process(struct estimate *m, const struct small_step *s) {
  uint64_t at[TS_MAX_BYTES / 8] = {0}, unknown[TS_MAX_BYTES / 64] = {0};
  struct partial_change change[1];
  struct partial_state row = {m->u->shape, (uint8_t *)at, unknown, change, 0, false};
  const struct flat_instance *instance = &m->u->instances->flat->instance[s->process->index];
  partial_set(&row, s->process->location_slot, (int32_t)s->edge->from);
  for (uint32_t i = 0; i < s->process->n_own_channels; i++)
    try_contents(m, instance->channel[i]);
  for (uint32_t i = 0; i < s->process->n_variables; i++) {
    const struct ir_variable *v = s->process->variable[i];
    for (uint32_t k = 0; !v->is_const && k < v->length; k++)
      if (!is_fixed_handle(instance, v->first_slot + k))
        try_values(m, values_count(bounds_at(m->u->bounds, v->first_slot + k, row.at)));
  }
}

/* After another store, an index expression may select a different element. */
static void forget_indexes(struct estimate *m) {
  for (uint32_t i = 0; i < m->n_unknowns; i++)
    m->unknown[i].index = NULL;
}

static void undo_step(struct estimate *m, const struct small_step *s) {
  switch (s->kind) {
  case SMALL_EVALUATE:
    undo_evaluate(m, s);
    return;
  case SMALL_STORE:
    forget_indexes(m);
    undo_store(m, s);
    return;
  case SMALL_TAKE:
    undo_take(m, s);
    return;
  case SMALL_PUT:
    for (uint32_t i = 0; i < s->n; i++)
      m->seen[s->temporary + i] = (struct visibility){ALWAYS, 32};
    m->changes += 1 + (uint64_t)s->n;
    return;
  case SMALL_OPERATE:
    operate(m, s);
    return;
  case SMALL_RUN:
    /* The n arguments and then the number of the new process. */
    for (uint32_t i = 0; i <= s->n; i++)
      m->seen[s->temporary + i] = (struct visibility){ALWAYS, 32};
    return;
  case SMALL_END:
    end_process(m, s);
    return;
  default:
    m->changes++;
    return;
  }
}

/* ---- before the first step ---- */

/* Removes the unknowns that a conjunct of the guard determines. */
static void solve_guard(struct estimate *m, const struct ir_expr *e) {
  if (e == NULL)
    return;
  if (e->kind == IR_AND) {
    solve_guard(m, e->a);
    solve_guard(m, e->b);
  } else if (e->kind == IR_EQ && has_unknown(m, e->a) != has_unknown(m, e->b)) {
    const bool left = has_unknown(m, e->a);
    uint32_t unknown;
    if (!small_steps_may_fail(left ? e->b : e->a) &&
        is_solved(m, left ? e->a : e->b, 32, &unknown))
      remove_unknown(m, unknown);
  }
}

/* Accounts for the remaining unknowns, with the values possible at the source locations. `row`
 * is a dummy that holds only those locations. The limits are on the complete candidates, and on
 * the values assigned on the way, at most n for each. */
static void fill(struct estimate *m, const struct ir_action *action) {
  uint64_t at[TS_MAX_BYTES / 8] = {0}, unknown[TS_MAX_BYTES / 64] = {0};
  struct partial_change change[2]; /* an action has at most two moves */
  struct partial_state row = {m->u->shape, (uint8_t *)at, unknown, change, 0, false};
  for (uint32_t i = 0; i < action->n_moves; i++)
    partial_set(&row, action->move[i].process->location_slot,
                (int32_t)action->move[i].edge->from);
  for (uint32_t i = 0; i < action->n_moves; i++)
    solve_guard(m, action->move[i].edge->guard);
  const uint32_t n = m->n_unknowns;
  for (; m->n_unknowns > 0; m->n_unknowns--)
    try_values(m, values_of(m, &m->unknown[m->n_unknowns - 1], row.at));
  m->limited |= m->n_candidates > UNDO_MAX_CANDIDATES || n * m->n_candidates > UNDO_MAX_FILLED;
}

/* An action without moves is the joint step of a synchronous system. */
struct undo_cost undo_cost(const struct undo *u, uint32_t action) {
  const struct small_steps *steps = &u->steps[action];
  struct unknown unknown[UNDO_MAX_TEMPORARIES];
  struct visibility seen[UNDO_MAX_TEMPORARIES] = {{NEVER, 0}};
  struct estimate m = {.u = u, .unknown = unknown, .seen = seen, .n_candidates = 1};
  if (u->actions->at[action].n_moves == 0)
    return (struct undo_cost){UNDO_LIMITED, undo_joint_candidates(u)};
  if (steps->is_incomplete || steps->n_temporaries > UNDO_MAX_TEMPORARIES)
    return (struct undo_cost){UNDO_IMPOSSIBLE, 0};
  for (uint32_t k = steps->n; k > 0; k--)
    undo_step(&m, &steps->at[k - 1]);
  fill(&m, &u->actions->at[action]);
  m.limited |= m.changes > PARTIAL_CHANGES;
  const enum undo_class kind = m.limited             ? UNDO_LIMITED
                               : m.n_candidates <= 1 ? UNDO_EXACT
                                                     : UNDO_ENUMERATES;
  return (struct undo_cost){kind, m.n_candidates};
}
