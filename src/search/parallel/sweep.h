/* sweep.h - a partition's share of the passes of OWCTY over the stored states. */
#ifndef CAIRN_SEARCH_PARALLEL_SWEEP_H
#define CAIRN_SEARCH_PARALLEL_SWEEP_H

#include "search/parallel/team.h"

/* Each of these is a team_job. Those that begin a pass fill the queue, and sweep_round() drains
 * it. Unless noted, they leave its length in status.count. */

/* Starts with the set of all expanded states. status.count is 1 if memory ran out. */
void sweep_open(struct partition *);
void sweep_close(struct partition *);
/* Reduces the set to what is reached within it from the target of an accepting event. */
void sweep_begin_reach(struct partition *);
/* After that: removes states without a predecessor in the set, until there are none. */
void sweep_begin_trim(struct partition *);
/* After that: status.count is the size of the set. */
void sweep_measure(struct partition *);
/* When the set is stable: gives each state a predecessor in it, such that going backwards ends
 * in a cycle with an accepting event. */
void sweep_begin_link(struct partition *);
void sweep_round(struct partition *);

/* The first state of the set in this partition, which must have one. */
uint64_t sweep_first(const struct partition *);
/* The predecessor of a state; its parent is STORE_NONE if there is none. Sets *again if this
 * state was queried before. */
struct lineage_step sweep_link(struct partition *, uint64_t number, bool *again);

#endif
