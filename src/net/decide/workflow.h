/* workflow.h - reduction rules that preserve the soundness of a net, and its unsoundness. */
#ifndef CAIRN_NET_DECIDE_WORKFLOW_H
#define CAIRN_NET_DECIDE_WORKFLOW_H

#include "net/net.h"

struct workflow;

/* Applies the rules, in the given arena. NULL if none applies. */
struct workflow *workflow_reduce(const struct net *, struct arena *);

/* The reduced net. Each of its transitions is a group of its own. */
const struct net *workflow_net(const struct workflow *);

/* The transitions of the original net that one of the reduced net stands for, in the order in
 * which they fire. Returns their number, and writes them unless `run` is NULL. */
uint32_t workflow_expand(const struct workflow *, uint32_t transition, uint32_t *run);

/* Given which transitions of the reduced net are enabled in some reachable marking, sets
 * is_live[g] for each transition group of the original that is. */
void workflow_live_groups(const struct workflow *, const bool *is_enabled, bool *is_live);

#endif
