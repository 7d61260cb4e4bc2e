/* ctl.h - CTL formulas, evaluated on the graph of all reachable markings.
 *
 * As in the Model Checking Contest, a run that reaches a dead marking ends there. So EX is
 * false in it and AX true, and the other operators have the value of their last operand.
 */
#ifndef CAIRN_NET_DECIDE_CTL_H
#define CAIRN_NET_DECIDE_CTL_H

#include "net/query.h"

/* The other operators are expressed by these. */
enum net_ctl_kind { CTL_TERM, CTL_NOT, CTL_AND, CTL_OR, CTL_EX, CTL_EU, CTL_AU };

struct net_ctl {
  enum net_ctl_kind kind;
  const struct net_term *term;
  const struct net_ctl *a, *b; /* for until: a holds until b does */
};

/* Answers the CTL queries after net_queries_end(). Those that are left when memory runs out, or
 * at `deadline` unless that is 0, get a reason. */
void ctl_answer(struct net_queries *, double deadline);

#endif
