/* invariants.c - evaluates a term over all markings that the place invariants allow. See
 * invariants.h.
 *
 * The layout assigns places to sets whose tokens never exceed a constant; in a unit there is
 * always exactly one. A linear sum is largest if each set has all its tokens in the place with
 * the largest coefficient. Comparisons of sums are thus true, false or open, and the Boolean
 * operators combine these three values.
 */
#include "net/decide/invariants.h"

#include <math.h>

/* Integers up to this size are exact in a double. */
static const double EXACT = 0x1p52;

enum truth { NEVER, MAYBE, ALWAYS };

struct set_summary { /* sums up the coefficients of a set's places in a sum */
  uint32_t n;
  double largest;
};

struct invariants {
  const struct net_facts *facts;
  double constant, *coefficient; /* the sum under construction; [place] */
  uint32_t *place, n;            /* the places in the sum */
  bool *is_listed;               /* [place] */
  struct set_summary *set;       /* [net_bound.set] */
};

struct invariants *invariants_open(const struct net_facts *facts, struct arena *arena) {
  const uint32_t n = facts->net->n_places;
  struct invariants *v = ARENA_NEW(arena, struct invariants);
  *v = (struct invariants){.facts = facts,
                           .coefficient = ARENA_ARRAY(arena, n, double),
                           .place = ARENA_ARRAY(arena, n, uint32_t),
                           .is_listed = ARENA_ARRAY(arena, n, bool),
                           .set = ARENA_ARRAY(arena, n, struct set_summary)};
  return v;
}

/* ---- linear sums ---- */

/* A bound on the absolute value of the term and its parts, if a place has at most `tokens`.
 * Infinite if it is not linear. */
static double magnitude(const struct net_term *term, double tokens) {
  if (term == NULL)
    return 0;
  if (term->kind <= NET_TOKENS)
    return fabs((double)term->value) + tokens * term->n;
  const double a = magnitude(term->a, tokens), b = magnitude(term->b, tokens);
  if (term->kind == NET_MUL)
    return term->a->kind == NET_CONST || term->b->kind == NET_CONST ? (a + 1) * (b + 1)
                                                                    : INFINITY;
  return net_term_is_number(term) ? a + b : fmax(1, fmax(a, b));
}

bool invariants_is_linear(const struct net_term *term) {
  return magnitude(term, 0x1p32) < 0x1p62;
}

/* Adds factor * term to the sum. False if it has a truth value as an operand. */
static bool add(struct invariants *v, const struct net_term *term, double factor) {
  if (!net_term_is_number(term))
    return false;
  if (term->kind == NET_MUL) {
    const bool is_left = term->a->kind == NET_CONST;
    return add(v, is_left ? term->b : term->a,
               factor * (double)(is_left ? term->a : term->b)->value);
  }
  if (term->kind == NET_NEG)
    return add(v, term->a, -factor);
  if (term->kind > NET_TOKENS)
    return add(v, term->a, factor) && add(v, term->b, term->kind == NET_SUB ? -factor : factor);
  v->constant += factor * (double)term->value;
  for (uint32_t i = 0; i < term->n; i++) {
    if (!v->is_listed[term->item[i]])
      v->place[v->n++] = term->item[i];
    v->is_listed[term->item[i]] = true;
    v->coefficient[term->item[i]] += factor;
  }
  return true;
}

static void clear(struct invariants *v) {
  for (; v->n > 0; v->n--) {
    v->coefficient[v->place[v->n - 1]] = 0;
    v->is_listed[v->place[v->n - 1]] = false;
  }
  v->constant = 0;
}

/* An upper bound on sign * sum; infinite if there is none or rounding may have lowered it. */
static double maximum(struct invariants *v, double sign) {
  const struct net_layout *layout = v->facts->layout;
  double by_sets = sign * v->constant, by_places = by_sets, size = fabs(by_sets);
  for (uint32_t i = 0; i < v->n; i++) {
    const struct net_slot *slot = &layout->slot[layout->encoding[v->place[i]].slot];
    struct set_summary *set = &v->set[layout->bound[v->place[i]].set];
    const double coefficient = sign * v->coefficient[v->place[i]];
    set->largest = set->n++ == 0 ? coefficient : fmax(set->largest, coefficient);
    if (coefficient > 0)
      by_places += slot->is_unit      ? coefficient
                   : slot->is_bounded ? coefficient * slot->max
                                      : INFINITY;
  }
  for (uint32_t i = 0; i < v->n; i++) {
    const struct net_slot *slot = &layout->slot[layout->encoding[v->place[i]].slot];
    const struct net_bound *bound = &layout->bound[v->place[i]];
    struct set_summary *set = &v->set[bound->set];
    if (set->n > 0 && (set->largest > 0 || (slot->is_unit && set->n == slot->n_places))) {
      by_sets += bound->tokens == UINT32_MAX ? INFINITY : set->largest * bound->tokens;
      size += fabs(set->largest) * bound->tokens;
    }
    set->n = 0;
  }
  return fmin(size < EXACT ? by_sets : INFINITY, by_places < EXACT ? by_places : INFINITY);
}

/* ---- truth values ---- */

static enum truth truth_of(bool may_hold, bool may_fail) {
  return !may_hold ? NEVER : may_fail ? MAYBE : ALWAYS;
}

/* Compares a - b with 0. A NULL `b` is 0. */
static enum truth compare(struct invariants *v, enum net_term_kind kind,
                          const struct net_term *a, const struct net_term *b) {
  const bool is_known =
      magnitude(a, 1) + magnitude(b, 1) < EXACT && add(v, a, 1) && (b == NULL || add(v, b, -1));
  const double high = is_known ? maximum(v, 1) : INFINITY;
  const double low = is_known ? -maximum(v, -1) : -INFINITY;
  clear(v);
  if (kind == NET_LT || kind == NET_LE)
    return kind == NET_LT ? truth_of(low < 0, high >= 0) : truth_of(low <= 0, high > 0);
  const bool may_be_zero = low <= 0 && high >= 0, may_differ = low < 0 || high > 0;
  return kind == NET_EQ ? truth_of(may_be_zero, may_differ) : truth_of(may_differ, may_be_zero);
}

static enum truth of_fireable(const struct invariants *v, const struct net_term *term) {
  for (uint32_t i = 0; i < term->n; i++)
    if (!v->facts->is_dead[term->item[i]])
      return MAYBE;
  return NEVER;
}

static enum truth of_bounded(const struct invariants *v, int64_t bound) {
  const struct net_facts *f = v->facts;
  for (uint32_t i = 0; i < f->net->n_place_groups; i++)
    if (f->net->place_group[i].max_constant > (uint64_t)bound)
      return NEVER;
  for (uint32_t i = 0; i < f->layout->n_slots; i++) {
    const struct net_slot *slot = &f->layout->slot[i];
    if (!slot->is_bounded || (slot->is_unit ? 1 : slot->max) > bound)
      return MAYBE;
  }
  return ALWAYS;
}

static enum truth evaluate(struct invariants *v, const struct net_term *term) {
  if (net_term_is_number(term))
    return compare(v, NET_NE, term, NULL);
  if (term->kind >= NET_LT && term->kind <= NET_NE)
    return compare(v, term->kind, term->a, term->b);
  if (term->kind == NET_NOT)
    return (enum truth)(ALWAYS - evaluate(v, term->a));
  if (term->kind == NET_AND || term->kind == NET_OR) {
    const enum truth a = evaluate(v, term->a), b = evaluate(v, term->b);
    return (a < b) == (term->kind == NET_AND) ? a : b;
  }
  return term->kind == NET_FIREABLE  ? of_fireable(v, term)
         : term->kind == NET_BOUNDED ? of_bounded(v, term->value)
                                     : MAYBE;
}

bool invariants_refute(struct invariants *v, const struct net_term *term) {
  return invariants_is_linear(term) && evaluate(v, term) == NEVER;
}
