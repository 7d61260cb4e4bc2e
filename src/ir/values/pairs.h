/* pairs.h - which values two slots can have at the same time. Private to src/ir; pairs.c
 * describes the analysis.
 *
 * Only slots with few values are tracked. Each has a `number` among the tracked slots, and each
 * of its values an `index`. Two values are compatible if the table lists them as a pair. A
 * state with an incompatible pair is unreachable.
 */
#ifndef CAIRN_IR_VALUES_PAIRS_H
#define CAIRN_IR_VALUES_PAIRS_H

#include "ir/values/bounds.h"
#include "ir/values/partial_state.h"

#include "base/bits.h"

/* The most values of a tracked slot, and the indices for an impossible and an unknown value. */
enum { PAIRS_VALUES = 64, PAIRS_NO_VALUE = 255, PAIRS_UNKNOWN = 254 };

struct pairs {
  uint32_t n;
  const uint32_t *slot;   /* [number]: the slot, for each of the n tracked ones */
  const uint32_t *number; /* [slot]: its number, or TS_NONE if it is not tracked */
  const uint8_t *index;   /* [VALUES_BITS * number + value - VALUES_FIRST]: or PAIRS_NO_VALUE */
  /* A set has a bit for each value of each tracked slot. The bits of a slot are in one word. */
  const uint32_t *first;    /* [number]: the bit of its first value */
  const uint32_t *n_values; /* [number] */
  const int32_t *value;     /* [bit] */
  uint32_t words;           /* the length of a set */
  uint64_t *all, *last;     /* sets: all values, and the last value of each slot */
  uint64_t *with;           /* [bit]: the set of values compatible with it */
};

/* The set of values that are compatible with the given value of the given slot. */
static inline uint64_t *pairs_row(const struct pairs *p, uint32_t number, uint32_t index) {
  return &p->with[(uint64_t)(p->first[number] + index) * p->words];
}

/* Extracts one slot's values from a set, with a bit for each index. */
static inline uint64_t pairs_get(const struct pairs *p, const uint64_t *set, uint32_t number) {
  const uint32_t first = p->first[number];
  return set[first / 64] >> first % 64 & bits_lowest(p->n_values[number]);
}

static inline void pairs_put(const struct pairs *p, uint64_t *set, uint32_t number,
                             uint64_t values) {
  const uint32_t first = p->first[number];
  set[first / 64] ^= (pairs_get(p, set, number) ^ values) << first % 64;
}

/* The values of tracked slot `other` that are compatible with the given value. */
static inline uint64_t pairs_with(const struct pairs *p, uint32_t number, uint32_t index,
                                  uint32_t other) {
  return pairs_get(p, pairs_row(p, number, index), other);
}

static inline uint32_t pairs_index(const struct pairs *p, uint32_t number, int32_t value) {
  const int64_t at = (int64_t)value - VALUES_FIRST;
  return at < 0 || at >= VALUES_BITS ? PAIRS_NO_VALUE
                                     : p->index[VALUES_BITS * number + (uint32_t)at];
}

/* Runs the analysis in the model's arena. Returns NULL if it would take too much time or
 * memory. tracked[p] says whether the slots of process p may be tracked; they are zero while it
 * does not exist. If `tracked` is NULL, all may be, and all processes always exist. */
const struct pairs *pairs_find(const struct ir_model *, const struct ir_actions *,
                               const struct ts_shape *, const struct small_steps *steps,
                               const struct bounds *, const bool *tracked);

/* Sets now[number] to the index of each tracked slot's value in the state. */
void pairs_read(const struct pairs *, const struct partial_state *, uint8_t *now);
/* True if each changed slot is compatible with all known slots of the state. `now` holds the
 * indices from before the logged changes; it is used as scratch space and restored. */
bool pairs_allow(const struct pairs *, const struct partial_state *, uint8_t *now);
/* pairs_candidates() returns the indices that an unknown, tracked slot may have, given the
 * known slots. pairs_is_candidate() tests a value against that result. */
uint64_t pairs_candidates(const struct pairs *, const struct partial_state *, uint8_t *now,
                          uint32_t slot);
bool pairs_is_candidate(const struct pairs *, uint64_t candidates, uint32_t slot,
                        int32_t value);

#endif
