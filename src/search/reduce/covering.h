/* covering.h - skips a successor if its state of the model is stored with a smaller set of the
 * specification (ts/refine/subsets.h). That state rejects all that this one would.
 *
 * A lossy table has the smallest set so far for the hash of each state of the model. A covered
 * row gets that set, and so proves old in the store. See src/ir/PROOFS.md.
 */
#ifndef CAIRN_SEARCH_REDUCE_COVERING_H
#define CAIRN_SEARCH_REDUCE_COVERING_H

#include "search/options.h"

#include "store/rows.h"

struct covering;

/* NULL if the budget is exhausted. */
struct covering *covering_open(const struct search_covering *, const struct ts_shape *,
                               struct budget *);
void covering_close(struct covering *);

/* Call it for hashed rows that are all about to be put. With `has_reduced_sets`, a row with a
 * note stays as it is, since the proviso may rely on it. Returns how many rows have changed. */
uint32_t covering_apply(struct covering *, const struct hash *, struct rows *,
                        bool has_reduced_sets);

#endif
