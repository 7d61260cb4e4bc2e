/* parent_log.h - how each state of a partition was first reached, in one or two bytes.
 *
 * The parent is a state of any partition, so the bit string of error/parents.h does not apply.
 */
#ifndef CAIRN_SEARCH_PARALLEL_PARENT_LOG_H
#define CAIRN_SEARCH_PARALLEL_PARENT_LOG_H

#include "store/deferral.h"

struct parent_link {
  uint64_t parent; /* its number in the parent's partition; STORE_NONE for an initial state */
  uint32_t partition; /* the parent's partition */
  uint32_t nth;       /* as worker_follow() takes it, or which initial state */
};

struct parent_log {
  uint64_t n;              /* states */
  struct parent_link last; /* the last entry */
  uint8_t *code;
  uint64_t used, capacity;
  uint64_t *block; /* where in `code` each block of states begins */
  uint64_t n_blocks, block_capacity;
  struct budget *budget;
};

/* Adds the new states among rows [from, to): `pred` is the parent, and the event of the edge
 * holds the partition and nth. False, and nothing is added, if the budget is exhausted. */
[[nodiscard]] bool parent_log_add(struct parent_log *, const struct rows *, uint32_t from,
                                  uint32_t to);
struct parent_link parent_log_get(const struct parent_log *, uint64_t number);
/* Passes all links on, with events as above, and empties the log. False if `take` was. */
bool parent_log_hand_over(struct parent_log *, store_link_taker *take, void *context);
/* Saves the log, or loads it into an empty one. False if memory ran out or the sink refused. */
[[nodiscard]] bool parent_log_serialize(struct parent_log *, struct sink *);
void parent_log_free(struct parent_log *);

#endif
