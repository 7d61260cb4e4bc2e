/* simplify.h - simplifies CTL and LTL queries by what is known of their conditions.
 *
 * A condition is a largest part of a formula that has no temporal operator. Each becomes a
 * query of its own: whether it always keeps its initial value. Walks and proofs answer those.
 */
#ifndef CAIRN_NET_DECIDE_SIMPLIFY_H
#define CAIRN_NET_DECIDE_SIMPLIFY_H

#include "net/decide/ctl.h"

struct simplifier;

/* Begins `conditions`, in the given model, for the open formulas. It has at least one query. */
struct simplifier *simplify_open(struct net_queries *formulas, struct net_queries *conditions,
                                 const struct net_model *, struct arena *);

/* Replaces each open CTL formula by one with the same value in the initial marking, and answers
 * those that become constant. Conditions that no open formula has any more are closed. */
void simplify_all(struct simplifier *);
/* Simplifies one CTL formula likewise. Unless `part` is NULL, it is a subformula under no
 * temporal operator, and has this value in the initial marking. */
void simplify_given(struct simplifier *, struct net_query *, const struct net_ctl *part,
                    bool value);

/* By state of an LTL query's claim: false if the constant conditions let it accept nothing. */
const bool *simplify_useful(const struct simplifier *, const struct net_query *);

/* True if the edge reads some letter in which the atoms `ones` are true, and `zeros` false. */
static inline bool simplify_may_take(const struct claim_edge *e, uint64_t ones,
                                     uint64_t zeros) {
  for (uint32_t k = 0; k < e->n_cubes; k++)
    if ((e->cube[k].positive & zeros) == 0 && (e->cube[k].negative & ones) == 0)
      return true;
  return false;
}

#endif
