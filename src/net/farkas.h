/* farkas.h - bounds of places by weighted sums of tokens that never grow. */
#ifndef CAIRN_NET_FARKAS_H
#define CAIRN_NET_FARKAS_H

#include "net/change.h"

/* Whether a net is small enough for the functions below. */
bool farkas_is_small(const struct net *);

/* Lowers bound[place] wherever such a sum gives a tighter bound. The work is limited, so a
 * bound may be higher than necessary, but it is never too low. */
void farkas_bounds(const struct net *, const struct changes *, uint32_t *bound);

/* A weighted token sum that no transition increases and some transition decreases. */
struct farkas_sum {
  const int64_t *weight; /* [place]: at least 0 */
  const int64_t *by;     /* [transition]: its change of the sum, at most 0 */
};

/* Finds up to `max` such sums, allocated in the net's arena. Returns their number. */
uint32_t farkas_sums(const struct net *, struct farkas_sum *, uint32_t max);

#endif
