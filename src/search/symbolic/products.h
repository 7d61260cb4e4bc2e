/* products.h - the progress on the product with each claim that is in work. It is valid at
 * every poll, so a check of the claim can go on from a snapshot (saving.h). */
#ifndef CAIRN_SEARCH_SYMBOLIC_PRODUCTS_H
#define CAIRN_SEARCH_SYMBOLIC_PRODUCTS_H

#include "search/options.h"
#include "search/symbolic/one_way.h"
#include "search/symbolic/task.h"

struct product_progress {
  struct product_progress *next;
  uint64_t key;   /* a hash of the claim, the fairness, and whether results are audited */
  uint32_t n;     /* states of the claim, by which the arrays are */
  dd *reached;    /* some reachable pairs */
  dd *expanded;   /* a part of `reached` whose successors are all in `reached` */
  dd *candidates; /* have all fair accepting cycles */
  struct one_way *one_way; /* by state of the claim; a component uses that of its first state */
};

struct products { /* all zero: empty */
  struct product_progress *first;
};

/* Within a step, once the graph is open: the claim's entry, which may be new. */
struct product_progress *products_take(struct products *, const struct graph *,
                                       const struct claim *, enum search_fairness);
void products_remove(struct products *, const struct product_progress *);
/* Keeps only those of the questions that are not withdrawn, as answered ones are. */
void products_prune(struct products *, const struct symbolic_options *,
                    const atomic_bool *is_withdrawn);
void products_roots(const struct products *, struct diagrams *);
void products_archive(struct products *, struct archive *);

#endif
