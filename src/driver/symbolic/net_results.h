/* net_results.h - turns the symbolic engine's answers about a net into those to its queries,
 * and into the counterexamples for its flaws. */
#ifndef CAIRN_DRIVER_SYMBOLIC_NET_RESULTS_H
#define CAIRN_DRIVER_SYMBOLIC_NET_RESULTS_H

#include "driver/symbolic/state.h"

/* Takes the new ones. The set of all markings must have passed its audit. */
void net_results_take(struct job_sets *);

#endif
