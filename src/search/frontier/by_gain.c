/* by_gain.c - the order best:pseudo-root, which expands the state that frees the most memory.
 *
 * A state's gain weighs the states that expanding it deletes against those that it adds.
 *
 * Parashkevov and Yantchev, "Space efficient reachability analysis through use of pseudo-root
 * states" (1997), section 5.2, ask for an order that lets --forget pseudo-root delete the most
 * states. search/forget/pseudo_root.c computes the gain of expanding each open state. Gains are
 * small numbers, so a bucket queue (search/nodes/buckets.h) updates one in constant time. Ties
 * go to the state that has waited longest.
 */
#include "search/frontier/priority.h"

static struct frontier *by_gain_open(const struct frontier_config *config) {
  return priority_open(config, PRIORITY_GAIN);
}

const struct frontier_kind frontier_by_gain = {
    .name = "best:pseudo-root",
    .summary = "best-first search for --forget pseudo-root: expand the state that lets it "
               "delete the most states and adds the fewest",
    .traits = FRONTIER_TREE | FRONTIER_GATHERS | FRONTIER_BY_GAIN,
    .open = by_gain_open,
    .add_gain = priority_add_gain,
    PRIORITY_FUNCTIONS,
};
