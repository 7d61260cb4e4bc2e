/* boxes.h - counts the states in a union of boxes. Private to this folder; see boxes.c.
 *
 * A box is a Cartesian product of value sets: a row in which some slots are known, while each
 * other slot ranges independently over a set of its own. A fully known row is also a box.
 */
#ifndef CAIRN_IR_BACKWARD_BOXES_H
#define CAIRN_IR_BACKWARD_BOXES_H

#include "ir/values/value_set.h"

#include "ts/ts.h"

/* Limits for the predecessors of one state: the number of boxes, including the intersections
 * made while counting; words for their rows; value sets; and comparisons of two boxes. */
enum { BOXES_MAX = 2048, BOXES_WORDS = 1 << 15, BOXES_SETS = 4096, BOXES_MAX_WORK = 1 << 22 };

struct boxes_set { /* the values of an unknown slot */
  uint32_t slot;
  struct values values;
};

struct value_box {
  uint32_t group; /* boxes of the same group are disjoint */
  uint32_t first, n_sets;
};

struct boxes {
  const struct ts_shape *shape;
  uint32_t n, n_sets, words, work;
  bool full; /* a limit was exceeded, so the count is unknown */
  struct value_box box[BOXES_MAX];
  uint64_t word[BOXES_WORDS]; /* per box: a row, then a mask of its known bytes */
  struct boxes_set set[BOXES_SETS];
};

void boxes_open(struct boxes *, const struct ts_shape *);

/* Adds a box that holds just this row, which must be a full stride long. */
void boxes_add(struct boxes *, const uint8_t *row, uint32_t group);
/* Lets a slot of the last box range over `values`. The slot must be 0 in the row. An empty set
 * makes the box empty. */
void boxes_set_unknown(struct boxes *, uint32_t slot, const struct values *);

/* Sets *states to the size of the union and *sum to the sum of the sizes of the boxes. False if
 * a limit was exceeded. */
bool boxes_count(struct boxes *, uint64_t *states, uint64_t *sum);

#endif
