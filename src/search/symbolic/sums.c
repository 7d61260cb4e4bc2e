/* sums.c - see sums.h. */
#include "search/symbolic/sums.h"

#include "base/system/sort.h"

#include <assert.h>

enum operation { LARGEST, NEGATED_SMALLEST, AT_MOST, OPERATIONS };

struct term { /* a struct ts_summand, with the level of its cell */
  uint32_t level;
  int32_t value, weight;
};

struct weights {
  struct diagrams *d;
  const struct term *at; /* sorted by level, and then by value */
  uint32_t n;
  uint32_t
      key; /* `key + operation` identifies an operation on this sum in the diagrams' cache */
  int64_t constant;
  bool is_largest; /* the terms are combined by their maximum, and not added */
};

static int compare(const void *left, const void *right) {
  const struct term *a = left, *b = right;
  if (a->level != b->level)
    return a->level < b->level ? -1 : 1;
  if (a->value != b->value)
    return a->value < b->value ? -1 : 1;
  return 0;
}

static int64_t combine(const struct weights *w, int64_t a, int64_t b) {
  if (w->is_largest)
    return MAX_OF(a, b);
  return a + b;
}

/* What a term contributes if its cell has this value. */
static int64_t evaluate(const struct term *t, int32_t value) {
  if (t->value == TS_ANY_VALUE)
    return (int64_t)t->weight * value;
  return t->value == value ? t->weight : 0;
}

static int32_t narrow(const struct weights *w, int64_t value) {
  if (value < -INT32_MAX || value > INT32_MAX)
    dd_leave(w->d, DD_TOO_WIDE);
  return (int32_t)value;
}

/* The terms are kept on the diagrams' stack. A cell without a level has its initial value, so
 * it goes into the constant. */
static struct weights weights_of(struct learner *l, const struct ts_sum *sum) {
  struct term *at = dd_push(l->d, sum->n * (uint32_t)(sizeof *at / sizeof *l->d->stack));
  struct weights w = {.d = l->d,
                      .at = at,
                      .key = DD_TAG | dd_stamp(l->d, OPERATIONS),
                      .constant = sum->constant,
                      .is_largest = sum->is_largest};
  for (uint32_t i = 0; i < sum->n; i++) {
    const struct ts_summand *s = &sum->at[i];
    const struct term t = {.level = l->level[s->cell], .value = s->value, .weight = s->weight};
    if (t.level == TS_NONE)
      w.constant = combine(&w, w.constant, narrow(&w, evaluate(&t, l->initial[s->cell])));
    else
      at[w.n++] = t;
  }
  sort_items(at, w.n, sizeof *at, compare);
  return w;
}

/* The first term that does not come before this level and value. */
static uint32_t find(const struct weights *w, uint32_t level, int32_t value) {
  const struct term wanted = {.level = level, .value = value};
  uint32_t i = 0;
  for (uint32_t end = w->n; i < end;) {
    const uint32_t middle = (i + end) / 2;
    if (compare(&w->at[middle], &wanted) < 0)
      i = middle + 1;
    else
      end = middle;
  }
  return i;
}

static bool is_term(const struct weights *w, uint32_t i, uint32_t level, int32_t value) {
  return i < w->n && w->at[i].level == level && w->at[i].value == value;
}

/* What the cell of a level contributes if it has this value. Either all terms of the level are
 * linear in the cell, or each is the weight of one value. */
static int64_t weight_of(const struct weights *w, uint32_t level, int32_t value) {
  int32_t wanted = TS_ANY_VALUE;
  uint32_t i = find(w, level, wanted); /* the level's first term, as other values are > 0 */
  const bool is_by_value =
      i < w->n && w->at[i].level == level && w->at[i].value != TS_ANY_VALUE;
  if (is_by_value) {
    wanted = value;
    i = find(w, level, wanted);
  }
  int64_t sum = 0;
  for (; is_term(w, i, level, wanted); i++)
    sum = combine(w, sum, narrow(w, evaluate(&w->at[i], value)));
  return sum;
}

/* The largest value of the terms in a set, or the negated smallest one, without the constant.
 */
static int32_t extreme(const struct weights *w, dd set, enum operation operation) {
  struct diagrams *d = w->d;
  const uint32_t level = dd_level(d, DD_SET, set);
  if (w->n == 0 || level > w->at[w->n - 1].level)
    return 0;
  uint32_t cached; /* the bits of a signed number */
  if (dd_recall(d, set, 0, w->key + operation, &cached))
    return (int32_t)cached;
  int64_t best = INT64_MIN;
  for (const struct dd_edge *x = dd_edges(d, set), *end = x + dd_width(d, DD_SET, set); x < end;
       x++) {
    const int64_t own = weight_of(w, level, x->value) * (operation == LARGEST ? 1 : -1);
    const int64_t sum = combine(w, own, extreme(w, x->child, operation));
    best = MAX_OF(sum, best);
  }
  return (int32_t)dd_remember(d, set, 0, w->key + operation, (uint32_t)narrow(w, best));
}

/* The states of a set in which the terms add up to at most `bound`. */
static dd at_most(const struct weights *w, dd set, int64_t bound) {
  struct diagrams *d = w->d;
  dd result = set;
  if (bound < -extreme(w, set, NEGATED_SMALLEST))
    return DD_EMPTY;
  if (bound >= extreme(w, set, LARGEST) ||
      dd_recall(d, set, (uint32_t)bound, w->key + AT_MOST, &result))
    return result;
  const uint32_t level = dd_level(d, DD_SET, set), base = d->top;
  for (const struct dd_edge *x = dd_edges(d, set), *end = x + dd_width(d, DD_SET, set); x < end;
       x++)
    dd_push_edge(d, x->value, at_most(w, x->child, bound - weight_of(w, level, x->value)));
  return dd_remember(d, set, (uint32_t)bound, w->key + AT_MOST, dd_pop_set(d, level, base));
}

int64_t sums_maximum(struct learner *l, dd set, const struct ts_sum *sum) {
  const uint32_t base = l->d->top;
  const struct weights w = weights_of(l, sum);
  const int64_t largest = combine(&w, w.constant, extreme(&w, set, LARGEST));
  l->d->top = base;
  return largest;
}

dd sums_not_positive(struct learner *l, dd set, const struct ts_sum *sum) {
  assert(!sum->is_largest);
  const uint32_t base = l->d->top;
  const struct weights w = weights_of(l, sum);
  set = at_most(&w, set, -w.constant);
  l->d->top = base;
  return set;
}
