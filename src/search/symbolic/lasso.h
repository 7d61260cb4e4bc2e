/* lasso.h - makes a run of the product (pairs.h) that leads into a set, or round a cycle. */
#ifndef CAIRN_SEARCH_SYMBOLIC_LASSO_H
#define CAIRN_SEARCH_SYMBOLIC_LASSO_H

#include "search/search.h"
#include "search/symbolic/pairs.h"

/* A shortest path to some of the reached pairs. With `has_cycle`, these are from cycles_find()
 * and are changed, and a fair accepting cycle follows. The events are those of
 * ts/product/product.h, in the graph's arena. It collects garbage. */
struct search_trail lasso_make(struct pair_sets *, dd *goal, bool has_cycle);
/* Likewise for a goal among the stopped runs; the other arguments are as for pairs_stop(). */
struct search_trail lasso_make_stopped(struct pair_sets *, const dd *stopping,
                                       struct pair_sets *stopped, dd *goal, bool has_cycle);

#endif
