/* observed.h - the values, and pairs of values, that slots had in a set of states.
 *
 * This is a summary whose size depends on the model, not on the number of states. It *allows*
 * every state that was added, and usually many more. For each slot it keeps the minimum and
 * maximum, and a list of the values while there are few. For two slots with such lists, among
 * the first OBSERVED_SLOTS, it keeps the pairs of values that occurred together. Bytes beyond
 * the end of a state count as zero.
 */
#ifndef CAIRN_TS_OBSERVED_H
#define CAIRN_TS_OBSERVED_H

#include "ts/ts.h"

#include "base/budget.h"

enum { OBSERVED_VALUES = 64, OBSERVED_SLOTS = 512 };

struct observed;

/* Creates an empty summary. The shape need not outlive it. NULL if the budget is exhausted. */
struct observed *observed_open(const struct ts_shape *, struct budget *);
void observed_close(struct observed *); /* accepts NULL */

/* Adds a state, and returns true if it was not allowed before. It visits all slots once for
 * each slot that differs from the previous state added. If memory runs out, the summary becomes
 * less precise. */
bool observed_add(struct observed *, const uint8_t *state, uint32_t length);

/* Counts the allowed rows of a batch; the model's states must have a fixed length. Only the
 * slots that differ from `state` are tested, so the count may be too high if `state` itself is
 * not allowed. */
uint32_t observed_count(const struct observed *, const uint8_t *state, const struct ts_batch *);

struct observed_values {
  int32_t low, high; /* low > high: no state was added */
  uint32_t n;        /* 0: any value from low to high is allowed */
  const int32_t *at; /* the n values, unordered; valid until a state is added */
};

struct observed_values observed_values(const struct observed *, uint32_t slot);
/* For two slots whose values are listed: a bitmap, by index in the list of `other`, of the
 * values that occurred together with value number `index` of `slot`. */
uint64_t observed_pairs(const struct observed *, uint32_t slot, uint32_t position,
                        uint32_t other);
/* The memory that the summary takes. */
uint64_t observed_bytes(const struct observed *);

#endif
