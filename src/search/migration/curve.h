/* curve.h - records how a store grows with the number of states, and extrapolates.
 *
 * The store is measured each time its number of states doubles, at the target number divided by
 * powers of two. An index, which grows in steps, is then about as full at each measurement as
 * it will be at the target. Octave k is the measurement at target / 2^k states.
 */
#ifndef CAIRN_SEARCH_MIGRATION_CURVE_H
#define CAIRN_SEARCH_MIGRATION_CURVE_H

#include "store/store.h"

#define CURVE_OCTAVES 64u

struct curve {
  uint64_t states;     /* the target */
  uint32_t octave;     /* the next one to measure; CURVE_OCTAVES: none is due */
  uint32_t points;     /* measurements so far, at octaves from `last` upwards */
  uint32_t last;       /* octave of the latest measurement */
  double index_at_end; /* bytes of the index at the target; 0: not predictable */
  bool has_index;      /* the store has an index with an entry per state */
  double index[CURVE_OCTAVES], rest[CURVE_OCTAVES]; /* bytes, by octave */
};

/* The estimated bytes at the target. The true value is probably between `low` and `high`. */
struct curve_estimate {
  double likely, low, high;
};

void curve_begin(struct curve *, const struct store_kind *, uint64_t states);
/* The number of states at which to measure next; STORE_NONE: never. */
uint64_t curve_next(const struct curve *);
/* Measures the store, which has reached curve_next() states. */
void curve_measure(struct curve *, const struct store_kind *, const struct store *);
/* The number of states at the latest measurement; 0 if there are too few for an estimate. */
uint64_t curve_seen(const struct curve *);
/* Requires that curve_seen() is not 0. If the target was reached, the result is what was
 * measured. */
struct curve_estimate curve_extrapolate(const struct curve *);

#endif
