/* bbfs.c - bounded breadth-first search: bbfs:W expands a level W states at a time.
 *
 * Evangelista and Kristensen, "Search-order independent state caching", section 5.1. The search
 * descends to the next level as soon as that holds W states, so bbfs:1 is depth-first.
 *
 * This file only supplies the width; levels.c does the search.
 */
#include "search/frontier/levels.h"

static uint64_t width(const uint64_t *parameter, uint64_t) {
  return parameter[0];
}

static struct frontier *bbfs_open(const struct frontier_config *config) {
  return levels_open(config, width);
}

const struct frontier_kind frontier_bbfs = {
    .name = "bbfs",
    .summary = "bounded-width breadth-first search: go on to the next level as soon as it "
               "holds W states",
    .traits = FRONTIER_TREE | FRONTIER_GATHERS | FRONTIER_REFIRES,
    .argument = "W",
    .n_parameters = 1,
    .open = bbfs_open,
    LEVELS_FUNCTIONS,
};
