/* observed.h - which values the slots had in some states, and which two came together.
 *
 * A summary of a set of states, of a size that depends on the model and not on their number.
 * It allows each of these states, and mostly many more. Of each slot the least and the greatest
 * value are kept, and the values themselves as long as they are few; of two such slots among
 * the first OBSERVED_SLOTS, the pairs. Bytes beyond the end of a state count as zero.
 */
#ifndef CAIRN_TS_OBSERVED_H
#define CAIRN_TS_OBSERVED_H

#include "ts/ts.h"

#include "base/budget.h"

enum { OBSERVED_VALUES = 64, OBSERVED_SLOTS = 512 };

struct observed;

/* Of no state. The shape need not outlive it. NULL if the budget is exhausted. */
struct observed *observed_open(const struct ts_shape *, struct budget *);
void observed_close(struct observed *); /* NULL: nothing happens */

/* Adds a state. True: it was not allowed before. It takes a look at each slot for each one that
 * differs from the state added last. Where memory is exhausted less is known of a slot. */
bool observed_add(struct observed *, const uint8_t *state, uint32_t length);

/* How many rows of a batch are allowed, of a model whose states are equally long. Only what
 * differs from `state` is tested: if that is not allowed, they may be taken for too many. */
uint32_t observed_count(const struct observed *, const uint8_t *state, const struct ts_batch *);

struct observed_values {
  int32_t low, high; /* low > high: no state was added */
  uint32_t n;        /* 0: any value in between */
  const int32_t *at; /* else these, in no order; valid until a state is added */
};

struct observed_values observed_values(const struct observed *, uint32_t slot);
/* Of two slots whose values are listed: a bit for each value of the other one, by its place in
 * the list, that came together with the one at this place. */
uint64_t observed_with(const struct observed *, uint32_t slot, uint32_t place, uint32_t other);
/* What it takes. */
uint64_t observed_bytes(const struct observed *);

#endif
