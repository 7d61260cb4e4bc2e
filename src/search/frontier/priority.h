/* priority.h - a priority queue of open states, shared by the orders best, best:pseudo-root and
 * random. See priority.c. */
#ifndef CAIRN_SEARCH_FRONTIER_PRIORITY_H
#define CAIRN_SEARCH_FRONTIER_PRIORITY_H

#include "search/frontier/frontier.h"

/* The source of a state's key: the user's measure, a random number, or the pseudo-root gain. */
enum priority_key { PRIORITY_MEASURED, PRIORITY_RANDOM, PRIORITY_GAIN };

/* As in struct frontier_kind. */
struct frontier *priority_open(const struct frontier_config *, enum priority_key);
void priority_close(struct frontier *);
bool priority_ready(struct frontier *, bool flush, struct open_range *);
bool priority_settled(struct frontier *, const struct open_range *);
bool priority_next(struct frontier *, struct open *);
bool priority_push(struct frontier *, const struct open *, uint32_t from, bool done);
bool priority_add(struct frontier *, uint32_t node);
void priority_add_gain(struct frontier *, uint32_t node, int32_t more);
bool priority_can_save(const struct frontier *);
[[nodiscard]] bool priority_serialize(struct frontier *, struct sink *);
void priority_report(const struct frontier *, struct search_stats *);

/* Initialises all functions of a frontier_kind except open and add_gain. */
#define PRIORITY_FUNCTIONS                                                                     \
  .close = priority_close, .ready = priority_ready, .settled = priority_settled,               \
  .next = priority_next, .push = priority_push, .add = priority_add,                           \
  .can_save = priority_can_save, .serialize = priority_serialize, .report = priority_report

#endif
