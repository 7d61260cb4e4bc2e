/* best.c - best-first search: best:EXPR expands the open state with the lowest value of EXPR.
 *
 * After Edelkamp, Leue and Lluch-Lafuente, "Directed explicit-state model checking in the
 * validation of communication protocols". Ties go to the older state.
 *
 * This is one of the search orders, which pick the next open (not yet expanded) state. EXPR is
 * a user's estimate, such as the distance to an error. priority.c does the work, with a heap
 * keyed by that value. The traits say that the order needs the tree of open states and their
 * ancestors, looks successors up in batches, and sorts by an expression.
 */
#include "search/frontier/priority.h"

static struct frontier *best_open(const struct frontier_config *config) {
  return priority_open(config, PRIORITY_MEASURED);
}

const struct frontier_kind frontier_best = {
    .name = "best",
    .summary = "best-first search: expand the state with the lowest value of EXPR",
    .argument = "EXPR",
    .traits = FRONTIER_TREE | FRONTIER_GATHERS | FRONTIER_MEASURED,
    .open = best_open,
    PRIORITY_FUNCTIONS,
};
