/* random.c - expands open states in random order, by a key drawn when each is discovered. */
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
