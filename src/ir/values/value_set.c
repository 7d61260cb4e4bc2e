/* value_set.c - sets of integers: exact for small values, an interval for the rest. A result
 * may have too many members but never too few. See value_set.h. */
#include "ir/values/value_set.h"

#include "base/bits.h"

/* Up to this many pairs of operands are evaluated one by one; beyond it, intervals are used. */
#define VALUES_PAIRS 4096u

enum { VALUES_LAST = VALUES_FIRST + VALUES_BITS - 1 };

static bool has_bit(int64_t v) {
  return v >= VALUES_FIRST && v <= VALUES_LAST;
}

struct values values_empty(void) {
  return (struct values){.low = 1, .high = 0};
}

/* A mask of the lowest n bits; n is clamped to 0..64. */
static uint64_t lowest(int64_t n) {
  return n <= 0 ? 0 : bits_lowest((uint32_t)MIN_OF(n, 64));
}

static void add_bits(struct values *s, int64_t low, int64_t high) {
  for (int64_t w = 0; w < VALUES_WORDS; w++) {
    const int64_t first = VALUES_FIRST + 64 * w;
    s->bit[w] |= lowest(high + 1 - first) & ~lowest(low - first);
  }
}

struct values values_between(int64_t low, int64_t high) {
  struct values s = values_empty();
  low = MAX_OF(low, INT32_MIN);
  high = MIN_OF(high, INT32_MAX);
  if (low > high)
    return s;
  s.low = (int32_t)low;
  s.high = (int32_t)high;
  add_bits(&s, low, high);
  return s;
}

struct values values_one(int32_t v) {
  struct values s = {.low = v, .high = v};
  if (has_bit(v))
    bits_set(s.bit, (uint64_t)(v - VALUES_FIRST));
  return s;
}

struct values values_of_type(const struct ir_type *type) {
  const struct ir_range r = ir_type_range(type);
  return values_between(r.low, r.high);
}

bool values_contain(const struct values *s, int32_t v) {
  return v >= s->low && v <= s->high &&
         (!has_bit(v) || bits_test(s->bit, (uint64_t)(v - VALUES_FIRST)));
}

uint64_t values_count(const struct values *s) {
  if (values_is_empty(s))
    return 0;
  uint64_t n = 0;
  for (uint32_t i = 0; i < VALUES_WORDS; i++)
    n += bits_count(s->bit[i]);
  if (s->low < VALUES_FIRST)
    n +=
        (uint64_t)((s->high < VALUES_FIRST ? s->high : VALUES_FIRST - 1) - (int64_t)s->low + 1);
  if (s->high > VALUES_LAST)
    n += (uint64_t)(s->high - (int64_t)(s->low > VALUES_LAST ? s->low : VALUES_LAST + 1) + 1);
  return n;
}

bool values_next(const struct values *s, int64_t *at) {
  int64_t v = *at < s->low ? s->low : *at + 1;
  while (v <= s->high && has_bit(v)) {
    const uint64_t i = (uint64_t)(v - VALUES_FIRST);
    const uint64_t rest = s->bit[i / 64] >> (i % 64);
    if (rest != 0) {
      *at = v + __builtin_ctzll(rest);
      return true;
    }
    v += 64 - (int64_t)(i % 64);
  }
  *at = v;
  return v <= s->high;
}

/* Moves `low` and `high` inwards to the outermost members. */
static void tighten(struct values *s) {
  int64_t first = (int64_t)s->low - 1;
  if (values_is_empty(s))
    return;
  if (!values_next(s, &first)) {
    *s = values_empty();
    return;
  }
  s->low = (int32_t)first;
  while (has_bit(s->high) && !values_contain(s, s->high))
    s->high--;
}

bool values_unite(struct values *s, const struct values *more) {
  if (values_is_empty(more))
    return false;
  if (values_is_empty(s)) {
    *s = *more;
    return true;
  }
  bool grows = more->low < s->low || more->high > s->high;
  s->low = MIN_OF(more->low, s->low);
  s->high = MAX_OF(more->high, s->high);
  for (uint32_t i = 0; i < VALUES_WORDS; i++) {
    grows |= (more->bit[i] & ~s->bit[i]) != 0;
    s->bit[i] |= more->bit[i];
  }
  return grows;
}

struct values values_intersect(const struct values *a, const struct values *b) {
  struct values s = *a;
  s.low = MAX_OF(a->low, b->low);
  s.high = MIN_OF(a->high, b->high);
  if (values_is_empty(&s))
    return values_empty();
  for (uint32_t i = 0; i < VALUES_WORDS; i++)
    s.bit[i] = a->bit[i] & b->bit[i];
  tighten(&s);
  return s;
}

struct values values_within(const struct values *s, int64_t low, int64_t high) {
  if (s->low >= low && s->high <= high)
    return *s;
  const struct values part = values_between(low, high);
  return values_intersect(s, &part);
}

struct values values_widened(const struct values *s) {
  int64_t low = s->low < 0 ? -1 : 0, high = 0;
  while (low > s->low)
    low *= 2;
  while (high < s->high)
    high = 2 * high + 1;
  return values_between(low, high);
}

static struct values values_without(const struct values *s, int32_t v) {
  struct values rest = *s;
  if (!values_contain(s, v))
    return rest;
  if (has_bit(v))
    bits_clear(rest.bit, (uint64_t)(v - VALUES_FIRST));
  else if (v == s->low && v == s->high)
    return values_empty();
  else if (v == s->low)
    rest.low++;
  else if (v == s->high)
    rest.high--;
  tighten(&rest);
  return rest;
}

int32_t values_truncate_one(int32_t v, const struct ir_type *type) {
  return type == NULL ? v : ir_truncate(v, type->bits, type->is_signed);
}

/* ---- operators ---- */

static void add_one(struct values *s, int32_t v) {
  if (values_is_empty(s)) {
    *s = values_one(v);
    return;
  }
  s->low = MIN_OF(v, s->low);
  s->high = MAX_OF(v, s->high);
  if (has_bit(v))
    bits_set(s->bit, (uint64_t)(v - VALUES_FIRST));
}

/* Word w of the bit set shifted up by `by`. Sums and truncations work on whole words, not value
 * by value, which halves the analysis time for models with much arithmetic. */
static uint64_t shifted_word(const uint64_t *bit, int64_t w, int64_t by) {
  const int64_t from = 64 * w - by; /* the old position of its lowest bit */
  const int64_t first = from >= 0 ? from / 64 : (from - 63) / 64;
  const uint32_t rest = (uint32_t)(from - 64 * first);
  uint64_t word = first >= 0 && first < VALUES_WORDS ? bit[first] >> rest : 0;
  if (rest > 0 && first + 1 >= 0 && first + 1 < VALUES_WORDS)
    word |= bit[first + 1] << (64 - rest);
  return word;
}

/* Adds `by` to every member. The set must not be empty, and no sum may overflow. */
static struct values shifted(const struct values *s, int64_t by) {
  struct values to = {.low = (int32_t)(s->low + by), .high = (int32_t)(s->high + by)};
  if (by == 0)
    return *s;
  for (int64_t w = 0; w < VALUES_WORDS; w++)
    to.bit[w] = shifted_word(s->bit, w, by);
  if (s->low < VALUES_FIRST)
    add_bits(&to, s->low + by, (s->high < VALUES_FIRST ? s->high : VALUES_FIRST - 1) + by);
  if (s->high > VALUES_LAST)
    add_bits(&to, (s->low > VALUES_LAST ? s->low : VALUES_LAST + 1) + by, s->high + by);
  return to;
}

/* Truncation is modular. The set is cut into windows as wide as the type's range and aligned
 * with it, and each window is shifted onto that range. */
struct values values_truncate(const struct values *s, const struct ir_type *type) {
  const struct ir_range r = ir_type_range(type);
  if (values_is_empty(s) || (s->low >= r.low && s->high <= r.high))
    return *s;
  if (values_count(s) > VALUES_PAIRS)
    return values_of_type(type);
  const int64_t width = (int64_t)r.high - r.low + 1;
  struct values result = values_empty();
  for (int64_t low = s->low - (((int64_t)s->low - r.low) % width + width) % width;
       low <= s->high; low += width) {
    const struct values part = values_within(s, low, low + width - 1);
    const struct values one = values_is_empty(&part) ? part : shifted(&part, r.low - low);
    values_unite(&result, &one);
  }
  return result;
}

struct values values_related(enum ir_expr_kind kind, const struct values *values,
                             const struct values *other) {
  if (kind == IR_EQ)
    return values_intersect(values, other);
  if (kind == IR_NE)
    return other->low == other->high ? values_without(values, other->low) : *values;
  const int64_t gap = ir_operator_is(kind, IR_EQUAL) ? 0 : 1;
  return ir_operator_is(kind, IR_LESS) ? values_within(values, INT32_MIN, other->high - gap)
                                       : values_within(values, other->low + gap, INT32_MAX);
}

/* An operand as an interval. For a connective, that is the range of `x != 0`. */
static struct ir_range operand_range(enum ir_expr_kind kind, const struct values *s) {
  if (ir_operator_is(kind, IR_CONNECTIVE))
    return (struct ir_range){!values_contain(s, 0), s->low != 0 || s->high != 0};
  return (struct ir_range){s->low, s->high};
}

/* Computes a + b or a - b by shifting one set by each member of the other. Returns false if a
 * result may overflow. */
static bool sums(enum ir_expr_kind kind, const struct values *a, const struct values *b,
                 struct values *all) {
  const bool is_swapped = kind == IR_ADD && values_count(a) < values_count(b);
  const struct values *offsets = is_swapped ? a : b, *s = is_swapped ? b : a;
  const int64_t low = kind == IR_ADD ? (int64_t)a->low + b->low : (int64_t)a->low - b->high;
  const int64_t high = kind == IR_ADD ? (int64_t)a->high + b->high : (int64_t)a->high - b->low;
  if (low < INT32_MIN || high > INT32_MAX)
    return false;
  *all = values_empty();
  for (int64_t by = INT64_MIN; values_next(offsets, &by);) {
    const struct values one = shifted(s, kind == IR_ADD ? by : -by);
    values_unite(all, &one);
  }
  return true;
}

/* Applies the operator to every pair of members, of which there are at most VALUES_PAIRS. */
static struct values by_pairs(enum ir_expr_kind kind, const struct values *a,
                              const struct values *b) {
  struct values all = values_empty();
  if ((kind == IR_ADD || kind == IR_SUB) && sums(kind, a, b, &all))
    return all;
  int32_t second[VALUES_PAIRS], value;
  uint32_t n = 0;
  for (int64_t y = INT64_MIN; values_next(b, &y);)
    second[n++] = (int32_t)y;
  for (int64_t x = INT64_MIN; values_next(a, &x);)
    for (uint32_t i = 0; i < n; i++)
      if (ir_fold(kind, (int32_t)x, second[i], &value))
        add_one(&all, value);
  return all;
}

/* Intervals are exact for connectives and comparisons, except for == and != of disjoint sets.
 */
struct values values_of_operator(enum ir_expr_kind kind, const struct values *a,
                                 const struct values *b) {
  const bool is_lazy = ir_operator_is(kind, IR_LAZY);
  /* With short-circuit evaluation there can be a result even if an operand has none. */
  if (values_is_empty(a) || values_is_empty(b))
    return is_lazy ? values_between(0, 1) : values_empty();
  if (kind == IR_EQ || kind == IR_NE) {
    const struct values both = values_intersect(a, b);
    if (values_is_empty(&both))
      return values_one(kind == IR_NE);
  }
  if (!is_lazy && !ir_is_comparison(kind) && values_count(a) <= VALUES_PAIRS &&
      values_count(b) <= VALUES_PAIRS && values_count(a) * values_count(b) <= VALUES_PAIRS)
    return by_pairs(kind, a, b);
  const struct ir_range r =
      ir_range_of_operator(kind, operand_range(kind, a), operand_range(kind, b));
  return values_between(r.low, r.high);
}
