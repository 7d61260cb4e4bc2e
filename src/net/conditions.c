/* conditions.c - see conditions.h.
 *
 * Linear comparisons become sums, since a leaf would be learned for each distribution of the
 * tokens.
 */
#include "net/conditions.h"

#include "net/fire.h"

/* Keeps the arithmetic far from the 64 bits at which terms wrap. */
enum { MAX_WEIGHT = 1 << 16 };
static const int64_t MAX_CONSTANT = INT64_C(1) << 32;

static struct ts_condition *negated(struct net_conditions c, struct ts_condition *operand) {
  return stepper_join(c.arena, TS_NOT, operand);
}

static struct ts_condition *both(struct net_conditions c, enum ts_condition_kind kind,
                                 struct ts_condition *a, struct ts_condition *b) {
  a->next = b;
  return stepper_join(c.arena, kind, a);
}

/* ---- sums ---- */

static struct ts_condition *of_sum(struct net_conditions c, const struct ts_sum *sum) {
  struct ts_condition *condition = stepper_join(c.arena, TS_SUM, NULL);
  condition->subject = sum;
  return condition;
}

static struct ts_sum *new_sum(struct net_conditions c, int64_t constant) {
  struct ts_sum *sum = ARENA_NEW(c.arena, struct ts_sum);
  sum->constant = constant;
  return sum;
}

static void add_place(struct net_conditions c, struct ts_sum *sum, uint32_t place,
                      int32_t weight) {
  const struct ts_flag at = net_cell(c.model, place);
  *ARENA_PUSH(c.arena, sum) =
      (struct ts_summand){at.cell, at.value != 0 ? at.value : TS_ANY_VALUE, weight};
}

static void add_group(struct net_conditions c, struct ts_sum *sum, uint32_t group) {
  const struct net_group *g = &c.model->net->place_group[group];
  for (uint32_t place = g->first; place < g->first + g->n; place++)
    add_place(c, sum, place, 1);
  if (!sum->is_largest)
    sum->constant += (int64_t)g->constant;
  else if ((int64_t)g->max_constant > sum->constant)
    sum->constant = (int64_t)g->max_constant;
}

static bool is_within(int64_t value, int64_t bound) {
  return value >= -bound && value <= bound;
}

/* False if the term is not linear. */
static bool add_term(struct net_conditions c, struct ts_sum *sum, const struct net_term *term,
                     int64_t weight) {
  if (!is_within(weight, MAX_WEIGHT) || !is_within(term->value, MAX_CONSTANT))
    return false;
  if (term->kind == NET_MUL) {
    const struct net_term *factor = term->a->kind == NET_CONST ? term->a : term->b;
    return factor->kind == NET_CONST && is_within(factor->value, MAX_WEIGHT) &&
           add_term(c, sum, factor == term->a ? term->b : term->a, weight * factor->value);
  }
  if (term->kind == NET_ADD || term->kind == NET_SUB)
    return add_term(c, sum, term->a, weight) &&
           add_term(c, sum, term->b, term->kind == NET_ADD ? weight : -weight);
  if (term->kind > NET_TOKENS)
    return term->kind == NET_NEG && add_term(c, sum, term->a, -weight);
  for (uint32_t i = 0; term->kind == NET_TOKENS && i < term->n; i++)
    add_place(c, sum, term->item[i], (int32_t)weight);
  sum->constant += weight * term->value;
  return is_within(sum->constant, MAX_WEIGHT * MAX_CONSTANT);
}

struct ts_condition *net_condition_sum(struct net_conditions c, const struct net_term *term) {
  struct ts_sum *sum = new_sum(c, 0);
  return add_term(c, sum, term, 1) ? of_sum(c, sum) : NULL;
}

struct ts_condition *net_condition_tokens(struct net_conditions c, bool is_largest) {
  struct ts_sum *sum = new_sum(c, 0);
  sum->is_largest = is_largest;
  for (uint32_t i = 0; i < c.model->net->n_place_groups; i++)
    add_group(c, sum, i);
  return of_sum(c, sum);
}

struct ts_condition *net_condition_at_most(struct net_conditions c, uint32_t group,
                                           int64_t tokens) {
  struct ts_sum *sum = new_sum(c, -tokens);
  add_group(c, sum, group);
  return of_sum(c, sum);
}

/* NULL if the comparison is not linear. */
static struct ts_condition *compared(struct net_conditions c, const struct net_term *term) {
  struct ts_sum *sum = new_sum(c, term->kind == NET_LT), *less = new_sum(c, 0);
  if (!add_term(c, sum, term->a, 1) || !add_term(c, sum, term->b, -1))
    return NULL;
  if (term->kind <= NET_LE)
    return of_sum(c, sum);
  *less = *sum;
  less->constant++;
  struct ts_condition *equal = both(c, TS_AND, of_sum(c, sum), negated(c, of_sum(c, less)));
  return term->kind == NET_EQ ? equal : negated(c, equal);
}

/* ---- whole markings ---- */

/* The marking covers a final one that has tokens, and if `is_exact` has no others. */
static struct ts_condition *covers_final(struct net_conditions c, bool is_exact) {
  const struct net *net = c.model->net;
  struct ts_condition *finals = NULL;
  for (const struct net_final *f = net->final; f != NULL && f < net->final + net->n_finals;
       f++) {
    struct ts_condition *parts = is_exact ? net_condition_tokens(c, false) : NULL;
    struct ts_sum *all = is_exact ? (struct ts_sum *)(uintptr_t)parts->subject : new_sum(c, 0);
    int64_t tokens = 0;
    for (const struct net_arc *arc = f->at; arc < f->at + f->n; arc++) {
      struct ts_condition *part =
          negated(c, net_condition_at_most(c, arc->place, (int64_t)arc->weight - 1));
      part->next = parts;
      parts = part;
      tokens += arc->weight;
    }
    all->constant -= tokens;
    if (tokens == 0)
      continue;
    parts = stepper_join(c.arena, TS_AND, parts);
    parts->next = finals;
    finals = parts;
  }
  return stepper_join(c.arena, TS_OR, finals);
}

struct ts_condition *net_condition_final(struct net_conditions c) {
  return covers_final(c, true);
}

static struct ts_condition *all_bounded(struct net_conditions c, const struct net_term *term) {
  const struct net *net = c.model->net;
  struct ts_condition *leaves = NULL;
  for (uint32_t i = 0; i < net->n_place_groups; i++)
    if (net->place_group[i].max_constant > (uint64_t)term->value)
      return stepper_join(c.arena, TS_OR, NULL);
  for (uint32_t place = 0; place < net->n_places && term->value < INT32_MAX; place++)
    leaves = stepper_leaf(c.arena, term, place, leaves);
  return negated(c, stepper_join(c.arena, TS_OR, leaves));
}

struct ts_condition *net_condition_safe(struct net_conditions c) {
  static const struct net_term safe = {.kind = NET_BOUNDED, .value = 1};
  const struct net *net = c.model->net;
  struct ts_condition *first = net_condition(c, &safe), *last = first;
  for (uint32_t i = 0; i < net->n_place_groups; i++)
    if (net->place_group[i].n + net->place_group[i].constant > 1) {
      last->next = net_condition_at_most(c, i, 1);
      last = last->next;
    }
  return stepper_join(c.arena, TS_AND, first);
}

/* ---- transitions ---- */

/* Of the n transitions in `item`, or else from `first` on. */
static struct ts_condition *any_enabled(struct net_conditions c, const uint32_t *item,
                                        uint32_t first, uint32_t n) {
  struct ts_condition *leaves = NULL;
  for (uint32_t i = 0; i < n; i++) {
    const uint32_t action = c.model->fire->number[item != NULL ? item[i] : first + i];
    if (action != TS_NONE)
      leaves = stepper_leaf(c.arena, NULL, action, leaves);
  }
  return stepper_join(c.arena, TS_OR, leaves);
}

struct ts_condition *net_condition_enabled(struct net_conditions c, uint32_t group) {
  const struct net_group *g = &c.model->net->transition_group[group];
  return any_enabled(c, NULL, g->first, g->n);
}

/* ---- terms ---- */

static struct ts_condition *translate(struct net_conditions c, const struct net_term *term) {
  struct ts_condition *linear =
      term->kind >= NET_LT && term->kind <= NET_NE ? compared(c, term) : NULL;
  switch (term->kind) {
  case NET_FIREABLE:
    return any_enabled(c, term->item, 0, term->n);
  case NET_DEAD:
    return negated(c, any_enabled(c, NULL, 0, c.model->net->n_transitions));
  case NET_BOUNDED:
    return all_bounded(c, term);
  case NET_PROPER:
    return both(c, TS_OR, negated(c, covers_final(c, false)), covers_final(c, true));
  case NET_NOT:
    return negated(c, translate(c, term->a));
  case NET_AND:
  case NET_OR:
    return both(c, term->kind == NET_AND ? TS_AND : TS_OR, translate(c, term->a),
                translate(c, term->b));
  default:
    return linear != NULL ? linear : stepper_leaf(c.arena, term, TS_NONE, NULL);
  }
}

struct ts_condition *net_condition(struct net_conditions c, const struct net_term *term) {
  struct ts_condition *condition = translate(c, term);
  condition->origin = term;
  return condition;
}
