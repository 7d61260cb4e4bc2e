/* value_set.h - sets of integers, the abstract domain of the value analyses. Private to src/ir.
 *
 * Each value from -32 to 287 has a bit, so that a sentinel such as 255 or -1 next to small
 * numbers does not fill the gap between them. Outside that range, a set contains every value
 * from `low` to `high`.
 */
#ifndef CAIRN_IR_VALUES_VALUE_SET_H
#define CAIRN_IR_VALUES_VALUE_SET_H

#include "ir/ir.h"

enum { VALUES_FIRST = -32, VALUES_BITS = 320, VALUES_WORDS = VALUES_BITS / 64 };

struct values { /* empty if low > high */
  int32_t low, high;
  uint64_t bit[VALUES_WORDS]; /* bits outside low..high are 0 */
};

struct values values_empty(void);
struct values values_one(int32_t);
struct values values_between(int64_t low, int64_t high);
struct values values_of_type(const struct ir_type *);

static inline bool values_is_empty(const struct values *s) {
  return s->low > s->high;
}

bool values_contain(const struct values *, int32_t);
uint64_t values_count(const struct values *);
/* Advances *at to the least member above it. Returns false if there is none. */
bool values_next(const struct values *, int64_t *at);

/* Adds all members of the second set to the first. Returns true if it grew. */
bool values_unite(struct values *, const struct values *);
struct values values_intersect(const struct values *, const struct values *);
/* The members from low to high. */
struct values values_within(const struct values *, int64_t low, int64_t high);

/* Widens a non-empty set to an interval: from 0 or a negative power of two, to a power of two
 * minus 1. The analysis of a counter then converges quickly. */
struct values values_widened(const struct values *);

/* The values after assignment to a variable of this type. */
struct values values_truncate(const struct values *, const struct ir_type *);
int32_t values_truncate_one(int32_t, const struct ir_type *);
/* The members that can satisfy the comparison with some member of `other`, which is not
 * empty. */
struct values values_related(enum ir_expr_kind, const struct values *,
                             const struct values *other);
/* A superset of the operator's results. Operands that cause a model error need not
 * contribute. */
struct values values_of_operator(enum ir_expr_kind, const struct values *a,
                                 const struct values *b);

#endif
