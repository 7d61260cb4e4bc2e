/* pairs.h - the product of a graph (graph.h) with a claim that has no variables.
 *
 * A set of *pairs* is an array with a set of states for each state of the claim, which so needs
 * no level. The steps are those of ts/product/product.h.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_PAIRS_H
#define CAIRN_SEARCH_SYMBOLIC_PAIRS_H

#include "search/options.h"
#include "search/symbolic/graph.h"
#include "search/symbolic/products.h"

struct pair_sets {
  /* Set by the caller. */
  struct graph *graph;
  const struct claim *claim;
  enum search_fairness fairness;
  struct product_progress *progress;
  /* Set by pairs_explore(). All sets are kept. */
  uint32_t n;                    /* states of the claim */
  dd *enabling;                  /* by edge of the claim: the states that enable it */
  dd *failing;                   /* the pairs that are errors, or whose step is one */
  dd *reached;                   /* the pairs reached from the initial one */
  uint32_t n_conditions;         /* of fairness (labels.h), or 0 */
  dd *enabled;                   /* by condition: the states that enable it */
  dd *premise;                   /* see pairs_premise() */
  bool is_stopped;               /* see pairs_stop() */
  dd *looping, *merged, *faulty; /* private */
};

struct demand { /* what a step must satisfy */
  uint64_t marks;
  uint32_t condition; /* one that it takes, or TS_NONE */
  bool skips_loops;   /* the claim must change its state */
};

#define ANY_STEP ((struct demand){0, TS_NONE, false})

/* Those that may collect garbage say so. This one does. */
void pairs_explore(struct pair_sets *);
/* Under stated fairness: the product of the runs that have stopped, whose steps all repeat
 * their state. `stopping` gets the pairs of the explored product in which a run may stop. */
struct pair_sets pairs_stop(struct pair_sets *, dd *stopping);
bool pairs_is_strong(const struct pair_sets *, uint32_t condition);
/* A kept copy, or an empty set for NULL. */
dd *pairs_copy(struct pair_sets *, const dd *);
bool pairs_are_empty(const struct pair_sets *, const dd *);
/* Replaces `set`, and says whether it has changed. */
bool pairs_assign(const struct pair_sets *, dd *set, const dd *value);
void pairs_subtract(struct pair_sets *, dd *set, const dd *removed);
/* The states in which the trigger, or the response, of one of the claim's premises holds. */
static inline dd pairs_premise(const struct pair_sets *p, uint32_t premise, uint32_t edge) {
  return p->premise[2 * premise + edge];
}
/* Sets `result` to the pairs of `within` that have one of these states. */
void pairs_select(struct pair_sets *, dd *result, const dd *within, dd states);
/* Adds the pairs of `within` in which the condition is disabled. */
void pairs_add_disabled(struct pair_sets *, dd *set, const dd *within, uint32_t condition);

/* The pairs of `within` that one step connects with the set. `result` must be neither. */
void pairs_step(struct pair_sets *, enum direction, const dd *set, const dd *within,
                struct demand, dd *result);
/* Extends a part of `within` by all pairs that lead to it there. It collects garbage. */
void pairs_reach_back(struct pair_sets *, dd *set, const dd *within);

#endif
