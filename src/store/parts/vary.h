/* vary.h - measures how parts of the state vector vary in a sample of states.
 *
 * A unit is a slot, or several slots that overlap. For a set of units, each row of the sample
 * has a sum: the XOR of one hash per unit. Rows that agree on all these units have the same
 * sum. So a unit is added to a set or removed from it in one pass (vary_flip), and the number
 * of distinct sums (vary_count) is the number of entries that a table for the set would have.
 */
#ifndef CAIRN_STORE_PARTS_VARY_H
#define CAIRN_STORE_PARTS_VARY_H

#include "ts/ts.h"

#include "base/budget.h"

struct vary_unit {
  uint32_t offset, bytes; /* its place in a row */
  uint32_t component;
  uint32_t mask; /* the bits that its values need */
  bool varies;   /* it varies in the sample */
};

struct vary {
  struct budget *budget;
  size_t size;
  const struct ts_batch *sample;
  uint32_t n_rows; /* rows of the sample that are used */
  size_t step;     /* bytes from one of them to the next */
  uint32_t n_units;
  struct vary_unit *unit; /* sorted by offset */
  uint64_t *set;          /* [set_slots]: a hash set for vary_count(), at most half full */
  uint32_t set_slots;
};

/* Uses up to `rows` evenly spaced rows of the sample, which must outlive it. False if the
 * budget is exhausted; there is then nothing to close. */
[[nodiscard]] bool vary_open(struct vary *, const struct ts_shape *,
                             const struct ts_batch *sample, uint32_t rows, struct budget *);
void vary_close(struct vary *);

/* The unit's value in one of the rows used. */
static inline uint32_t vary_value(const struct vary *v, const struct vary_unit *unit,
                                  uint32_t row) {
  const uint8_t *bytes = v->sample->rows + row * v->step + unit->offset;
  uint32_t value = bytes[0];
  if (unit->bytes > 1)
    value |= (uint32_t)bytes[1] << 8;
  if (unit->bytes > 2)
    value |= (uint32_t)bytes[2] << 16 | (uint32_t)bytes[3] << 24;
  return value & unit->mask;
}

/* Adds a unit to a set, or removes it, by updating the sums of all rows. */
void vary_flip(const struct vary *, uint32_t unit, uint64_t *sum);
/* The number of distinct values among the first `rows` sums. */
uint32_t vary_count(const struct vary *, const uint64_t *sum, uint32_t rows);

#endif
