/* walker.h - random walks that look for markings which decide queries. */
#ifndef CAIRN_NET_DECIDE_WALKER_H
#define CAIRN_NET_DECIDE_WALKER_H

#include "net/decide/goals.h"

enum { WALKER_NANOSECONDS = 8 }; /* that a unit of work takes */

struct walker;

struct net_walk { /* a run from the initial marking, valid until the next walk */
  const uint32_t *transition;
  uint32_t n;
  uint64_t work;
};

/* Walks in the model of the queries. Equal seeds give equal walks. */
struct walker *walker_open(struct net_queries *, uint64_t seed, struct arena *);

/* Makes one walk towards the goal, and evaluates the open queries in its markings. It ends at
 * the first marking that answers one, or after about `work`. `counts` is NULL, or says how
 * often to fire each transition. */
struct net_walk walker_run(struct walker *, const struct goal *, const uint32_t *counts,
                           uint64_t work);

#endif
