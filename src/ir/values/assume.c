/* assume.c - converts what a pilot search observed to value sets and a table of pairs.
 *
 * The pilot (driver/methods/pilot.h) records which values each slot takes, and which pairs of
 * values occur together.
 *
 * Unlike the static analyses, these are assumptions. With them, predecessors also exclude
 * reachable states that the observations do not allow, and states reached only through those.
 * The search must check that there are none.
 */
#include "ir/values/pairs.h"

#include "base/bits.h"
#include "ts/observed.h"

/* A slot with too many values to list (n == 0) gets the interval that was observed. */
const struct values *bounds_assumed(const struct observed *observed,
                                    const struct ts_shape *shape, struct arena *arena) {
  struct values *all = ARENA_ARRAY(arena, shape->n_slots + (size_t)1, struct values);
  for (uint32_t slot = 0; slot < shape->n_slots; slot++) {
    const struct observed_values seen = observed_values(observed, slot);
    all[slot] = seen.n == 0 ? values_between(seen.low, seen.high) : values_empty();
    for (uint32_t i = 0; i < seen.n; i++) {
      const struct values one = values_one(seen.at[i]);
      values_unite(&all[slot], &one);
    }
  }
  return all;
}

/* Converts a bit set over the slot's list of observed values to a bit set over its indices in
 * the table. */
static uint64_t indices(const struct pairs *p, uint32_t number,
                        const struct observed_values *seen, uint64_t positions) {
  uint64_t bits = 0;
  for (; positions != 0; positions &= positions - 1) {
    const uint32_t index = pairs_index(p, number, seen->at[__builtin_ctzll(positions)]);
    bits |= index < PAIRS_VALUES ? UINT64_C(1) << index : 0;
  }
  return bits;
}

/* Fills in the pairs of tracked slots a and b. If either had too many values to list, all pairs
 * are allowed. A slot paired with itself has only the same value. */
static void fill(struct pairs *p, const struct observed *observed, uint32_t a, uint32_t b) {
  const struct observed_values mine = observed_values(observed, p->slot[a]);
  const struct observed_values other = observed_values(observed, p->slot[b]);
  if (mine.n == 0 || other.n == 0) {
    for (uint32_t i = 0; i < p->n_values[a]; i++)
      pairs_put(p, pairs_row(p, a, i), b,
                a == b ? UINT64_C(1) << i : bits_lowest(p->n_values[b]));
    return;
  }
  for (uint32_t i = 0; i < mine.n; i++) {
    const uint32_t index = pairs_index(p, a, mine.at[i]);
    if (index < PAIRS_VALUES)
      pairs_put(p, pairs_row(p, a, index), b,
                indices(p, b, &other, observed_pairs(observed, p->slot[a], i, p->slot[b])));
  }
}

void pairs_assume(struct pairs *p, const struct observed *observed) {
  for (uint32_t a = 0; a < p->n; a++)
    for (uint32_t b = 0; b < p->n; b++)
      fill(p, observed, a, b);
}
