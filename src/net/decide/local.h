/* local.h - decides CTL and LTL formulas from a few markings, if these suffice. */
#ifndef CAIRN_NET_DECIDE_LOCAL_H
#define CAIRN_NET_DECIDE_LOCAL_H

#include "net/decide/ctl.h"
#include "net/decide/near.h"

/* Whether the formula holds in the marking. */
enum near_truth local_ctl(struct near *, const struct net_ctl *, uint32_t marking,
                          uint64_t work);

/* Whether the claim of an LTL query accepts a run that avoids its useless states. */
enum near_truth local_ltl(struct near *, const struct net_query *, const bool *is_useful,
                          uint64_t work);

#endif
