/* hiding_trial.h - tries a choice of hidden data (hiding.h) on random walks.
 *
 * Most bad choices soon show an error there. The walks also complete the classes and their
 * ranges, which would otherwise take many restarts of the search.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_HIDING_TRIAL_H
#define CAIRN_SEARCH_SYMBOLIC_HIDING_TRIAL_H

#include "search/symbolic/hiding.h"
#include "search/symbolic/task.h"

#include <stdatomic.h>

/* `holds` has the questions that are wanted, and loses those that a walk violates. A fault, or
 * a violation of safety, violates all. Returns the work, in the units of the diagrams. */
uint64_t hiding_try(struct hiding *, const struct symbolic_options *, bool *holds,
                    const atomic_bool *stop);

#endif
