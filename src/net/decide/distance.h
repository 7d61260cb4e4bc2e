/* distance.h - how far a marking is from satisfying a term; the heuristic of guided walks. */
#ifndef CAIRN_NET_DECIDE_DISTANCE_H
#define CAIRN_NET_DECIDE_DISTANCE_H

#include "net/fire.h"
#include "net/query.h"

/* Roughly the tokens that must move until the term has the truth value `wanted`. 0 if and only
 * if it has. */
uint64_t distance_to(const struct fire *, const struct net_term *, bool wanted,
                     const uint8_t *state);

/* The cost of that, and of evaluating the term, in nodes and items. */
uint64_t distance_cost(const struct net *, const struct net_term *);
/* The same for evaluating all open queries in a marking. */
uint64_t distance_cost_of_open(const struct net_queries *);

#endif
