/* boxes.h - sets of states that are products, and how many states several of them have
 * together. Private to this folder; see boxes.c.
 *
 * A box is a row of which some slots are known, while each of the others has a set of values of
 * its own, whatever the rest has. A row of which all is known is a box, too.
 */
#ifndef CAIRN_IR_BACKWARD_BOXES_H
#define CAIRN_IR_BACKWARD_BOXES_H

#include "ir/values/value_set.h"

#include "ts/ts.h"

/* Room of one state: boxes, with what they have in common while they are counted; words of
 * their rows; sets of values; and how often two of them are compared. */
enum { BOXES_MOST = 2048, BOXES_WORDS = 1 << 15, BOXES_SETS = 4096, BOXES_MOST_WORK = 1 << 22 };

struct boxes_set { /* of a slot that is not known */
  uint32_t slot;
  struct values values;
};

struct box {
  uint32_t group; /* boxes of one group have no state in common */
  uint32_t first, n_sets;
};

struct boxes {
  const struct ts_shape *shape;
  uint32_t n, n_sets, words, work;
  bool full; /* there was no room for all, or not time enough: nothing can be told */
  struct box box[BOXES_MOST];
  uint64_t word[BOXES_WORDS]; /* of each box a row, and a mask with the bytes that are known */
  struct boxes_set set[BOXES_SETS];
};

void boxes_open(struct boxes *, const struct ts_shape *);

/* Adds a box of which all is known, as in a row of the stride. */
void boxes_add(struct boxes *, const uint8_t *row, uint32_t group);
/* In the box added last this slot, of which the row has 0, has one of these values; where there
 * is none, the box has no states. */
void boxes_free_slot(struct boxes *, uint32_t slot, const struct values *);

/* How many states are in the boxes, those that are in several of them once; *sum: as often as
 * they are in one. False: that cannot be told. */
bool boxes_count(struct boxes *, uint64_t *states, uint64_t *sum);

#endif
