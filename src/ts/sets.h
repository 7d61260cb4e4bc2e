/* sets.h - iteration and membership tests for the read and write sets of a shape. */
#ifndef CAIRN_TS_SETS_H
#define CAIRN_TS_SETS_H

#include "ts/ts.h"

/* An iterator over one set, as ranges of slots. A slot may occur more than once.
 *   for (sets_begin(&walk, shape, &shape->reads, action); sets_next(&walk, &range);) */
struct sets_walk {
  const struct ts_shape *shape;
  const uint32_t *item, *end;
  const struct ts_range *range, *range_end; /* the rest of the current group */
};

void sets_begin(struct sets_walk *, const struct ts_shape *, const struct ts_rows *,
                uint32_t row);
bool sets_next(struct sets_walk *, struct ts_range *);

/* True if the slot is in set number `row`, or in the group. */
bool sets_contain(const struct ts_shape *, const struct ts_rows *, uint32_t row, uint32_t slot);
bool sets_group_contains(const struct ts_shape *, uint32_t group, uint32_t slot);

/* True if two groups share a slot. */
bool sets_groups_overlap(const struct ts_shape *, uint32_t a, uint32_t b);

#endif
