/* facts.h - what the proofs assume about the runs of a net, and the audit tests. */
#ifndef CAIRN_NET_DECIDE_FACTS_H
#define CAIRN_NET_DECIDE_FACTS_H

#include "net/change.h"
#include "net/layout.h"

/* None of this depends on the width of the counters. */
struct net_facts {
  const struct net *net;
  const struct net_layout *layout; /* supplies the units, sets and proven bounds */
  struct changes changes;
  bool *is_dead;  /* [transition]: it is never enabled */
  bool *is_reset; /* [place]: it may have fewer tokens than the state equation says */
};

struct net_model;

void net_facts_find(struct net_facts *, const struct net_model *);

#endif
