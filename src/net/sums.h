/* sums.h - rules out predecessors in which a weighted token sum is too large or too small. */
#ifndef CAIRN_NET_SUMS_H
#define CAIRN_NET_SUMS_H

#include "net/fire.h"

struct net_sums;

enum { SUMS_WORDS = 16 }; /* words of an action bitmap; nets with more actions get no sums */

/* Finds the sums, in the net's arena. `reversed` is the net with its arcs reversed, and
 * `backward` has its actions. Returns NULL if no useful sum is found. */
const struct net_sums *net_sums_make(const struct net *, const struct net *reversed,
                                     const struct net_layout *, const struct fire *backward);

/* Adds to `skip` the actions that lead from this reachable marking back to an unreachable
 * one. */
void net_sums_rule_out(const struct net_sums *, const uint8_t *state, uint64_t *skip);

#endif
