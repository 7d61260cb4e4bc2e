/* values.c - finds the values that each cell may hold between steps.
 *
 * The analysis ignores control flow. Its result is an inductive invariant, and a renaming must
 * map it to itself. So the proof need not consider values that no cell can have, such as the
 * successor of 200 in a ring of five. Guards count only in the creator, whose loops store their
 * counters as ids.
 */
#include "ir/symmetry/network.h"

struct closure {
  struct network *network;
  struct terms *terms;
  struct value_list *of_term; /* valid if `round` has the current one */
  uint32_t *round, current;
  uint32_t assumed[2]; /* conditions under which the current step has a successor */
  bool has_grown;
};

static const struct value_list any_value = {.is_any = true};

/* True if that changed `to`. */
static bool add_all(struct closure *c, struct value_list *to, struct value_list from) {
  bool grows = from.is_any && !to->is_any;
  to->is_any |= from.is_any;
  terms_spend(c->terms, 1 + from.n);
  for (uint32_t i = 0; i < from.n && !to->is_any; i++)
    grows |= network_add_value(c->network, to, from.at[i]);
  return grows;
}

static struct value_list whole_range(struct closure *c, struct ir_range range) {
  struct value_list list = {0};
  if ((int64_t)range.high - range.low >= c->network->max_values)
    return any_value;
  for (int64_t value = range.low; value <= range.high; value++)
    network_add_value(c->network, &list, (int32_t)value);
  return list;
}

/* ---- what a step may assume ---- */

/* Shrinks the range of a cell by the comparisons with constants that a condition demands. */
static void bound(const struct terms *t, uint32_t condition, int32_t cell, int64_t range[2]) {
  const bool is_negated = term_is_operator(t, condition, IR_NOT);
  const uint32_t test = is_negated ? term_at(t, condition).arg[0] : condition;
  const struct term x = term_at(t, test);
  for (uint32_t i = 0; term_is_operator(t, condition, IR_AND) && i < x.n; i++)
    bound(t, x.arg[i], cell, range);
  for (uint32_t i = 0; term_is_operator(t, test, IR_LT) && i < 2; i++) {
    const struct term own = term_at(t, x.arg[i]), other = term_at(t, x.arg[1 - i]);
    if (own.kind != TERM_CELL || own.value != cell || other.kind != TERM_CONST)
      continue;
    const int64_t limit = other.value, gap = is_negated ? 0 : 1;
    if ((i == 0) != is_negated)
      range[1] = MIN_OF(limit - gap, range[1]);
    else
      range[0] = MAX_OF(limit + gap, range[0]);
  }
}

static struct value_list of_cell(struct closure *c, struct term x) {
  const struct value_list all = c->terms->cell[x.value].values;
  struct value_list list = {0};
  int64_t range[] = {x.range.low, x.range.high};
  bound(c->terms, c->assumed[0], x.value, range);
  bound(c->terms, c->assumed[1], x.value, range);
  if (range[0] == x.range.low && range[1] == x.range.high)
    return all;
  if (all.is_any && range[0] <= range[1])
    return whole_range(c, (struct ir_range){(int32_t)range[0], (int32_t)range[1]});
  for (uint32_t i = 0; i < all.n; i++)
    if (all.at[i] >= range[0] && all.at[i] <= range[1])
      network_add_value(c->network, &list, all.at[i]);
  return list;
}

/* True if a condition rules out entry i of a table, by a table of the same cell. */
static bool excludes(const struct terms *t, uint32_t condition, const struct term *table,
                     uint32_t i) {
  const struct term x = term_at(t, condition);
  for (uint32_t k = 0; term_is_operator(t, condition, IR_AND) && k < x.n; k++)
    if (excludes(t, x.arg[k], table, i))
      return true;
  return x.kind == TERM_TABLE && x.value == table->value && x.arg[i] == 0;
}

/* ---- terms ---- */

static struct value_list values_of(struct closure *, uint32_t term);

static struct value_list combine(struct closure *c, enum ir_expr_kind op, struct value_list a,
                                 struct value_list b) {
  struct value_list list = {.is_any = a.is_any || b.is_any};
  for (uint32_t i = 0; i < a.n && !list.is_any; i++) {
    terms_spend(c->terms, b.n);
    for (uint32_t k = 0; k < b.n; k++) {
      int32_t value = 0;
      network_add_value(c->network, &list, ir_fold(op, a.at[i], b.at[k], &value) ? value : 0);
    }
  }
  return list;
}

static struct value_list of_operator(struct closure *c, struct term x) {
  if (ir_operator_is((enum ir_expr_kind)x.op, IR_BOOLEAN))
    return any_value;
  struct value_list list = values_of(c, x.arg[0]);
  for (uint32_t i = 1; i < x.n && !list.is_any; i++)
    list = combine(c, (enum ir_expr_kind)x.op, list, values_of(c, x.arg[i]));
  return x.value == 0 ? list
                      : combine(c, IR_ADD, list, (struct value_list){&x.value, 1, false});
}

static struct value_list truncated(struct closure *c, struct value_list all,
                                   struct ir_range range) {
  const int64_t size = (int64_t)range.high - range.low + 1;
  struct value_list list = {0};
  if (all.is_any)
    return whole_range(c, range);
  for (uint32_t i = 0; i < all.n; i++)
    network_add_value(c->network, &list,
                      (int32_t)((((int64_t)all.at[i] - range.low) & (size - 1)) + range.low));
  return list;
}

static struct value_list compute(struct closure *c, struct term x) {
  struct value_list list = {0};
  switch (x.kind) {
  case TERM_CELL:
    return of_cell(c, x);
  case TERM_OPERATOR:
    return of_operator(c, x);
  case TERM_TRUNCATE:
    return truncated(c, values_of(c, x.arg[0]), x.range);
  case TERM_TABLE:
    for (uint32_t i = 0; i < x.n; i++)
      if (!excludes(c->terms, c->assumed[0], &x, i) &&
          !excludes(c->terms, c->assumed[1], &x, i))
        network_add_value(c->network, &list, (int32_t)x.arg[i]);
    return list;
  case TERM_SWITCH:
    for (uint32_t i = 1; i < x.n; i += 2)
      add_all(c, &list, values_of(c, x.arg[i]));
    return list;
  default:
    return any_value;
  }
}

/* A superset of the values of a term, as of the time when this round first asked for it. */
static struct value_list values_of(struct closure *c, uint32_t term) {
  const struct term x = term_at(c->terms, term);
  if (c->round[term] == c->current || (x.kind == TERM_CONST && c->round[term] != 0))
    return c->of_term[term];
  terms_spend(c->terms, 2 + x.n);
  struct value_list list = {0};
  add_all(c, &list, compute(c, x));
  c->round[term] = c->current;
  c->of_term[term] = list.is_any ? whole_range(c, x.range) : list;
  return c->of_term[term];
}

/* ---- steps ---- */

static void write_to(struct closure *c, uint32_t cell, uint32_t term) {
  struct cell *target = &c->terms->cell[cell];
  if (target->values.is_any)
    return;
  struct value_list list = values_of(c, term);
  const struct ir_range range = term_at(c->terms, term).range;
  if (range.low < target->range.low || range.high > target->range.high)
    list = truncated(c, list, target->range);
  c->has_grown |= add_all(c, &target->values, list);
}

static void follow(struct closure *c, const struct step *s) {
  terms_spend(c->terms, 1);
  if (s->channel != TS_NONE && s->selector != TERM_NONE) {
    const struct value_list numbers = values_of(c, s->selector);
    if (!numbers.is_any && value_list_find(&numbers, (int32_t)s->channel + 1) == TS_NONE)
      return;
  }
  for (uint32_t i = 0; i < s->writes.n; i++)
    write_to(c, s->writes.at[i].key, s->writes.at[i].term);
  for (uint32_t i = 0; i < s->messages.n; i++) {
    const struct channel *bag = &c->network->channel[s->messages.at[i].channel];
    for (uint32_t f = 0; f < bag->declared->n_fields; f++)
      write_to(c, bag->first_field + f, s->messages.at[i].field[f]);
  }
  for (uint32_t i = 0; (s->flags & STEP_SENDS) && i < s->n_fields; i++)
    if (s->field[i] != TERM_NONE)
      write_to(c, c->network->channel[s->channel].first_field + i, s->field[i]);
}

/* The values of terms depend on the assumptions, so they get a round of their own. */
static void follow_guarded(struct closure *c, const struct step *s) {
  c->assumed[0] = s->guard;
  c->assumed[1] = term_not(c->terms, s->faults[PHASE_EFFECT].of[FAULT_ERROR]);
  c->current++;
  follow(c, s);
  c->assumed[0] = TERM_TRUE;
  c->assumed[1] = TERM_TRUE;
  c->current++;
}

/* ---- message fields that no receiver reads ---- */

static bool may_meet(const struct network *n, const struct step *send,
                     const struct step *receive) {
  const struct channel *c = &n->channel[send->channel];
  if (!(receive->flags & STEP_RECEIVES) || receive->channel != send->channel)
    return false;
  for (uint32_t i = 0; i < send->n_fields; i++) {
    const uint32_t a = send->field[i], b = receive->field[i];
    const struct ir_range field = n->terms.cell[c->first_field + i].range;
    if (a == TERM_NONE || b == TERM_NONE || a == b || !term_is_const(&n->terms, a) ||
        !term_is_const(&n->terms, b))
      continue;
    const int32_t value = term_at(&n->terms, a).value;
    if (value >= field.low && value <= field.high)
      return false;
  }
  return true;
}

/* Forgets the values of a rendezvous send that every receive which fits it discards. They are
 * often a 0 that stands for nothing, and must not be taken for an id. A field that any receive
 * compares is kept, since it may be the reason why that one does not fit. */
static void drop_unread(struct network *n, struct step *send) {
  uint64_t used = 0;
  for (const struct actor *a = n->actor; a < n->actor + n->n_actors; a++) {
    terms_spend(&n->terms, 1 + a->step.n / 4);
    for (uint32_t i = 0; i < a->step.n; i++) {
      const struct step *s = &a->step.at[i];
      if (may_meet(n, send, s))
        used |= s->used_fields;
      for (uint32_t f = 0; s->channel == send->channel && f < s->n_fields; f++)
        if ((s->flags & STEP_RECEIVES) && s->field[f] != TERM_NONE)
          used |= UINT64_C(1) << f % 64;
    }
  }
  for (uint32_t f = 0; f < send->n_fields; f++)
    if (!(used >> f % 64 & 1))
      send->field[f] = TERM_NONE;
}

static void drop_unread_fields(struct network *n) {
  for (struct actor *a = n->actor; a < n->actor + n->n_actors; a++)
    for (uint32_t i = 0; i < a->step.n; i++) {
      struct step *s = &a->step.at[i];
      if ((s->flags & STEP_SENDS) && s->n_fields > 1 && n->channel[s->channel].count == TS_NONE)
        drop_unread(n, s);
    }
}

/* ---- the fixed point ---- */

/* Gives the value 0 to the fields that are never sent, since that is how tables treat them. */
static bool fill_empty(struct network *n) {
  bool any = false;
  for (uint32_t i = 0; i < n->n_cells; i++) {
    struct cell *c = &n->terms.cell[i];
    if (c->values.n == 0 && c->channel != TS_NONE)
      any |= network_add_value(n, &c->values, 0);
  }
  return any;
}

bool network_close_values(struct network *n) {
  struct closure c = {.network = n,
                      .terms = &n->terms,
                      .of_term = ARENA_ARRAY(n->arena, n->terms.term.n, struct value_list),
                      .round = ARENA_ARRAY(n->arena, n->terms.term.n, uint32_t),
                      .assumed = {TERM_TRUE, TERM_TRUE}};
  uint32_t rounds = 0;
  drop_unread_fields(n);
  do {
    rounds++;
    c.current++;
    c.has_grown = false;
    for (const struct actor *a = n->actor; a < n->actor + n->n_actors; a++) {
      follow(&c, &a->start);
      for (uint32_t i = 0; i < a->step.n; i++)
        if (a - n->actor == n->creator && a->step.at[i].channel == TS_NONE)
          follow_guarded(&c, &a->step.at[i]);
        else
          follow(&c, &a->step.at[i]);
    }
  } while (c.has_grown || fill_empty(n));
  return rounds > 1;
}

void network_settle_values(struct network *n) {
  for (const struct actor *a = n->actor; a < n->actor + n->n_actors; a++)
    for (uint32_t i = 0; i < a->tracked.n; i++) {
      const struct value_list *list = &n->terms.cell[a->tracked.at[i]].values;
      for (uint32_t l = 0; l < a->process->n_locations && !list->is_any && list->n <= 1; l++)
        if (a->node[l].is_node && !a->node[l].known[i].known)
          a->node[l].known[i] = (struct ir_value){list->n == 0 ? 0 : list->at[0], true};
    }
}
