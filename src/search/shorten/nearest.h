/* nearest.h - finds the shortest lasso or stem in the graph of around.h. */
#ifndef CAIRN_SEARCH_SHORTEN_NEAREST_H
#define CAIRN_SEARCH_SHORTEN_NEAREST_H

#include "search/shorten/around.h"

/* A lasso, which must have fewer than `most` events. The caller supplies `event`. */
struct nearest_lasso {
  struct ts_event *event;
  uint32_t n, n_cycle, most;
};

/* Finds a lasso from state 0 whose cycle has the first mark, or meets its goals. False if there
 * is none of fewer than `most` events, or memory ran out. */
[[nodiscard]] bool nearest_lasso(const struct around *, struct nearest_lasso *);

/* Finds a shortest path from state 0 to any of n states, and sets *which to its index. Entries
 * may be AROUND_NONE. The first `n_before` are not goals, but each is one event before the next
 * entry; those events count, though the path does not get them. False if no goal is fewer than
 * `most` events away, or memory ran out. */
[[nodiscard]] bool nearest_stem(const struct around *, const uint32_t *state, uint32_t n,
                                uint32_t n_before, struct nearest_lasso *, uint32_t *which);

#endif
