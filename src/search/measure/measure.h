/* measure.h - maps a state to a 64-bit key, for best-first search and the sweep-line.
 *
 * A measure is a list of parts, each a user's expression or a slot, compared lexicographically.
 * The parts are packed into 64 bits with the first one highest, so keys compare as numbers.
 */
#ifndef CAIRN_SEARCH_MEASURE_MEASURE_H
#define CAIRN_SEARCH_MEASURE_MEASURE_H

#include "ts/ts.h"

#define MEASURE_PARTS 64u

struct measure_part {
  uint32_t expression; /* index into shape->measure, or TS_NONE for a slot */
  uint32_t slot;       /* used if there is no expression */
  int64_t least;       /* the lowest value */
  uint8_t bits;        /* the width of value - least */
  bool descending;     /* larger values come first */
};

struct measure {
  const struct ts *ts;
  uint32_t n, bits; /* bits: the total width of the parts */
  struct measure_part part[MEASURE_PARTS];
};

/* Appends the shape's expression `which`, or a slot. False if the parts would exceed 64
 * bits. */
bool measure_add_expression(struct measure *, uint32_t which);
bool measure_add_slot(struct measure *, uint32_t slot, bool descending);
/* Appends a slot whose values are clamped to [least, most], which takes fewer bits. */
bool measure_add_range(struct measure *, uint32_t slot, bool descending, int64_t least,
                       int64_t most);

/* The key of a state. */
uint64_t measure_of(const struct measure *, const uint8_t *state, uint32_t length);

#endif
