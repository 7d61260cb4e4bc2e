/* route.h - finds a path from the initial state to a state of a set, from its end backwards.
 *
 * Saturation keeps no distances. Breadth-first *rings*, one set for each distance, give a
 * shortest path, but can be far larger than the closed set. Retracing keeps no rings: it
 * saturates again up to the state, and follows the log of that (saturate.h).
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_ROUTE_H
#define CAIRN_SEARCH_SYMBOLIC_ROUTE_H

#include "search/symbolic/saturate.h"

struct route {
  /* Set by the caller. */
  struct learner *learner;
  /* The wanted states of a learned ring, with its stuck states. Called within a step. */
  dd (*wanted)(void *context, dd ring, dd stuck);
  /* Receives the states of the path, the last one first. Called within a step; it makes no
   * nodes. */
  void (*visit)(void *context, const int32_t *state);
  void *context;
  dd initial;
  int32_t *state, *earlier; /* by level; the former is the state that has been reached */
  /* Private. */
  struct saturation again;
  dd *ring, seen, moves;
  uint64_t n_rings, ring_capacity, until, position;
  bool is_found;
};

/* Within a step. */
void route_open(struct route *);
/* Sets is_found, unless that takes more than this work or the memory that is left. If the work
 * ran out, `keeps_rings` lets the next call continue; otherwise n_rings is 0. */
enum dd_status route_by_rings(struct route *, uint64_t work, bool keeps_rings);
/* The path to `state`, which must be reachable. Sets is_found unless it is not. It is
 * postponed, and must begin again, once the diagrams have done this much work in all. */
enum dd_status route_retrace(struct route *, uint64_t until);
void route_roots(struct route *);
void route_close(struct route *);

#endif
