/* sums.c - see sums.h. */
#include "search/symbolic/sums.h"

#include "base/system/sort.h"

enum operation { LARGEST, NEGATED_SMALLEST, AT_MOST, OPERATIONS };

struct weights {
  struct diagrams *d;
  const struct ts_summand *at; /* with levels in place of the cells; sorted by both keys */
  uint32_t n, key;             /* the latter plus an operation is the third key of the cache */
  int64_t constant;
  bool is_largest;
};

static int compare(const void *left, const void *right) {
  const struct ts_summand *a = left, *b = right;
  return a->cell != b->cell ? (a->cell > b->cell) - (a->cell < b->cell)
                            : (a->value > b->value) - (a->value < b->value);
}

static int64_t combine(const struct weights *w, int64_t a, int64_t b) {
  return !w->is_largest ? a + b : a > b ? a : b;
}

static int64_t term_of(const struct ts_summand *s, int32_t value) {
  return (int64_t)s->weight * (s->value == TS_ANY_VALUE ? value : s->value == value);
}

static int32_t narrow(const struct weights *w, int64_t value) {
  if (value < -INT32_MAX || value > INT32_MAX)
    dd_leave(w->d, DD_TOO_WIDE);
  return (int32_t)value;
}

/* The summands are kept on the stack. */
static struct weights weights_of(struct learner *l, const struct ts_sum *sum) {
  struct ts_summand *at = dd_push(l->d, sum->n * (uint32_t)(sizeof *at / sizeof *l->d->stack));
  struct weights w = {l->d,           at, 0, DD_TAG | dd_stamp(l->d, OPERATIONS), sum->constant,
                      sum->is_largest};
  for (const struct ts_summand *s = sum->at; s != NULL && s < sum->at + sum->n; s++)
    if (l->level[s->cell] == TS_NONE)
      w.constant = combine(&w, w.constant, narrow(&w, term_of(s, l->initial[s->cell])));
    else
      at[w.n++] = (struct ts_summand){l->level[s->cell], s->value, s->weight};
  sort_items(at, w.n, sizeof *at, compare);
  return w;
}

/* The first summand that does not come before this level and value. */
static uint32_t find(const struct weights *w, uint32_t level, int32_t value) {
  uint32_t i = 0;
  for (uint32_t end = w->n; i < end;) {
    const uint32_t middle = (i + end) / 2;
    if (compare(&w->at[middle], &(struct ts_summand){level, value, 0}) < 0)
      i = middle + 1;
    else
      end = middle;
  }
  return i;
}

/* The summands of a level either all have a value, or none has. */
static int64_t weight_of(const struct weights *w, uint32_t level, int32_t value) {
  int64_t sum = 0;
  uint32_t i = find(w, level, TS_ANY_VALUE);
  if (i < w->n && w->at[i].cell == level && w->at[i].value != TS_ANY_VALUE)
    i = find(w, level, value);
  for (; i < w->n && w->at[i].cell == level && w->at[i].value <= value; i++)
    sum = combine(w, sum, narrow(w, term_of(&w->at[i], value)));
  return sum;
}

static int32_t extreme(const struct weights *w, dd set, enum operation operation) {
  struct diagrams *d = w->d;
  const uint32_t level = dd_level(d, DD_SET, set);
  dd known = 0;
  if (w->n == 0 || level > w->at[w->n - 1].cell ||
      dd_recall(d, set, 0, w->key + operation, &known))
    return (int32_t)known;
  int64_t best = INT64_MIN;
  for (const struct dd_edge *x = dd_edges(d, set), *end = x + dd_width(d, DD_SET, set); x < end;
       x++) {
    const int64_t own = weight_of(w, level, x->value) * (operation == LARGEST ? 1 : -1);
    const int64_t sum = combine(w, own, extreme(w, x->child, operation));
    best = sum > best ? sum : best;
  }
  return (int32_t)dd_remember(d, set, 0, w->key + operation, (uint32_t)narrow(w, best));
}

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
  const uint32_t base = l->d->top;
  const struct weights w = weights_of(l, sum);
  set = at_most(&w, set, -w.constant);
  l->d->top = base;
  return set;
}
