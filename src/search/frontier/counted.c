/* counted.c - best:pseudo-root: the open state first that completes most counters.
 *
 * Parashkevov and Yantchev, "Space efficient reachability analysis through use of pseudo-root
 * states" (1997), section 5.2, ask for an order that lets --forget pseudo-root forget most.
 * That says what expanding each open state gains (search/forget/gain.c). There are few values,
 * so buckets (search/tree/buckets.h) move a state in constant time. Among equals the one that
 * has waited longest comes first.
 */
#include "search/frontier/priority.h"

static struct frontier *counted_open(const struct frontier_config *config) {
  return priority_open(config, PRIORITY_COUNTED);
}

const struct frontier_kind frontier_counted = {
    .name = "best:pseudo-root",
    .summary =
        "best-first search: expand the state that frees the most states and adds the fewest",
    .traits = FRONTIER_TREE | FRONTIER_GATHERS | FRONTIER_COUNTED,
    .open = counted_open,
    .counted = priority_counted,
    PRIORITY_FUNCTIONS,
};
