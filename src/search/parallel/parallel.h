/* parallel.h - breadth-first search with the states divided among partitions.
 *
 * After Stern and Dill, "Parallelizing the Murphi Verifier" (CAV 1997). Each partition is an
 * ordinary search with its own store, queue and share of the budget, and sends every successor
 * to the partition that owns it. src/search/README.md explains the method; team.h the
 * files.
 */
#ifndef CAIRN_SEARCH_PARALLEL_PARALLEL_H
#define CAIRN_SEARCH_PARALLEL_PARALLEL_H

#include "search/search.h"

/* As search_run(), for options with parallel.partitions > 0. Only rank 0 gets a trail. */
void parallel_run(const struct ts *, const struct search_options *, struct budget *,
                  struct search_result *);

#endif
