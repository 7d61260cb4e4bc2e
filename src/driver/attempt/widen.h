/* widen.h - handles places of a net that overflow their counters: proves them unbounded, or
 * gives them more bits. */
#ifndef CAIRN_DRIVER_ATTEMPT_WIDEN_H
#define CAIRN_DRIVER_ATTEMPT_WIDEN_H

#include "driver/attempt/attempt.h"

enum { WIDEN_MAX_BITS = 32 }; /* the widest counter */

/* True if the model is a net in which a counter can overflow, and --token-bits does not fix its
 * width. */
bool widen_applies(const struct attempt *);
/* Replaces attempt_search() for such a net. If the search ends at an overflow or runs out of
 * memory, and a firing sequence proves a place unbounded, that proof becomes the result's
 * error. */
bool widen_search(struct attempt *, double deadline);
/* True if the search must restart with wider counters: one overflowed, can still grow, and no
 * place is proved unbounded. */
bool widen_is_needed(const struct attempt *, double deadline);
/* The width of those counters, in bits. */
uint32_t widen_next_bits(const struct attempt *);
/* True if a place is proved unbounded, with an effort that suits a search of this much work. */
bool widen_is_unbounded(const struct net_model *, uint64_t work, double deadline);

#endif
