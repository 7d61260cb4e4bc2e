/* pairs.h - which values two slots can have at the same time. Private to this folder; see
 * pairs.c.
 *
 * A state with a pair of values that is not among these can never be reached.
 */
#ifndef CAIRN_IR_VALUES_PAIRS_H
#define CAIRN_IR_VALUES_PAIRS_H

#include "ir/values/bounds.h"
#include "ir/values/partial_state.h"

#include "base/bits.h"

/* Of the slots that are looked at, with their values numbered from 0. */
enum { PAIRS_VALUES = 64, PAIRS_NO_VALUE = 255, PAIRS_HOLE = 254 };

struct pairs {
  uint32_t n;
  const uint32_t *slot;   /* of the n that are looked at */
  const uint32_t *number; /* by slot: which of these it is, or TS_NONE */
  const uint8_t *index;   /* [VALUES_BITS * number + value - VALUES_FIRST]: or PAIRS_NO_VALUE */
  /* A *set* has a bit for each value of each slot; those of one slot are in one word. */
  const uint32_t *first;    /* by number: the bit of its first value */
  const uint32_t *n_values; /* by number */
  const int32_t *value;     /* by bit */
  uint32_t words;           /* of a set */
  uint64_t *all, *last;     /* sets: all values, and the last one of each slot */
  uint64_t *with;           /* by bit: the set of the values that go with that one */
};

/* The set of the values that go with this value of this slot. */
static inline uint64_t *pairs_row(const struct pairs *p, uint32_t number, uint32_t index) {
  return &p->with[(uint64_t)(p->first[number] + index) * p->words];
}

/* The values of one slot in a set, a bit for each index. */
static inline uint64_t pairs_get(const struct pairs *p, const uint64_t *set, uint32_t number) {
  const uint32_t first = p->first[number];
  return set[first / 64] >> first % 64 & bits_lowest(p->n_values[number]);
}

static inline void pairs_put(const struct pairs *p, uint64_t *set, uint32_t number,
                             uint64_t values) {
  const uint32_t first = p->first[number];
  set[first / 64] ^= (pairs_get(p, set, number) ^ values) << first % 64;
}

/* The values of slot number `other` that go with this value of this slot. */
static inline uint64_t pairs_with(const struct pairs *p, uint32_t number, uint32_t index,
                                  uint32_t other) {
  return pairs_get(p, pairs_row(p, number, index), other);
}

static inline uint32_t pairs_index(const struct pairs *p, uint32_t number, int32_t value) {
  const int64_t at = (int64_t)value - VALUES_FIRST;
  return at < 0 || at >= VALUES_BITS ? PAIRS_NO_VALUE
                                     : p->index[VALUES_BITS * number + (uint32_t)at];
}

/* Numbers the slots that are looked at, with room for their pairs, of which there are none;
 * NULL: that is too much. */
struct pairs *pairs_open(const struct ir_model *, const struct ts_shape *,
                         const struct bounds *, const bool *looked);

/* In the arena of the model; NULL: that would take too long, or too much room. `looked`: by
 * process, whether it may be looked at its slots, which are zero while it is not there; NULL:
 * all of them, and all are always there. */
const struct pairs *pairs_find(const struct ir_model *, const struct ir_actions *,
                               const struct ts_shape *, const struct small_steps *steps,
                               const struct bounds *, const bool *looked);

/* What that gives where the model has `assumed`: the pairs that a pilot observed. */
const struct pairs *pairs_assumed(const struct ir_model *, const struct ts_shape *,
                                  const struct bounds *, const bool *looked);

/* The index of each slot looked at in a row. */
void pairs_read(const struct pairs *, const struct holes *, uint8_t *now);
/* Whether what was changed in the row goes with all the rest of it, holes apart. `now`: room
 * with the indices of the row before the changes, left as it was. */
bool pairs_allow(const struct pairs *, const struct holes *, uint8_t *now);
/* The values that a hole, a slot that is looked at, may have beside all the rest; and whether
 * that one is among them. */
uint64_t pairs_left(const struct pairs *, const struct holes *, uint8_t *now, uint32_t slot);
bool pairs_have(const struct pairs *, uint64_t left, uint32_t slot, int32_t value);

#endif
