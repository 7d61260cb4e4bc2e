/* goals.h - open queries, restated as markings to look for.
 *
 * A marking that satisfies a goal decides its query or brings it closer to an answer. If no
 * reachable marking does, the query has an answer (goals_settle()). Walks try the former, and
 * proofs the latter.
 */
#ifndef CAIRN_NET_DECIDE_GOALS_H
#define CAIRN_NET_DECIDE_GOALS_H

#include "net/query.h"

struct goal {
  uint32_t query;
  uint32_t group; /* 1 + the place or transition, if the goal is for one of all; else 0 */
  const struct net_term *term;
  const struct net_term *sum; /* for a bound: what to maximise. Otherwise NULL */
  bool is_provable;           /* false: it shows nothing if the goal is unreachable */
  struct net_term node[3];    /* storage for `term`, so a goal must not be moved */
};

struct goals {
  struct net_queries *queries;
  const uint32_t *identity;        /* identity[i] is i, for the items of terms */
  const struct net_term *not_safe; /* some declared place has two tokens */
};

void goals_open(struct goals *, struct net_queries *, struct arena *);
/* The number of goals of a query: 0 if it is answered or has none, one for each undecided place
 * or transition if it concerns all of them, and otherwise 1. Liveness has one more, a dead
 * marking. */
uint32_t goals_count(const struct goals *, uint32_t query);
/* Sets *goal to goal number k of the query, as of now. */
void goals_get(const struct goals *, uint32_t query, uint32_t k, struct goal *);
/* True if a marking has satisfied the goal since then. */
bool goals_is_reached(const struct goals *, const struct goal *);
/* Answers the query of a provable goal that is unreachable. */
void goals_settle(const struct goals *, const struct goal *, enum net_technique);

/* A term that holds in the dead markings that are not final. */
const struct net_term *goals_stuck(const struct net *, struct arena *);

#endif
