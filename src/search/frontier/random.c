/* random.c - expands open states in random order, by a key drawn when each is discovered.
 *
 * This is the search order `random`. An open state is one that is still to be expanded;
 * priority.c keeps them in a heap by that key.
 *
 * The traits say that the order needs the tree of open states and their ancestors, and looks
 * successors up in batches.
 */
#include "search/frontier/priority.h"

static struct frontier *random_open(const struct frontier_config *config) {
  return priority_open(config, PRIORITY_RANDOM);
}

const struct frontier_kind frontier_random = {
    .name = "random",
    .summary = "expand states in a random order determined by the seed",
    .traits = FRONTIER_TREE | FRONTIER_GATHERS,
    .open = random_open,
    PRIORITY_FUNCTIONS,
};
