/* audit.h - tests what proofs, slices and reduction rules assume against runs of the net.
 *
 * Each test returns NULL, or a sentence about what does not hold. A `cost` limits its work, in
 * nanoseconds as estimated from counts. The audit's own walks use counters of 32 bits.
 */
#ifndef CAIRN_NET_DECIDE_AUDIT_H
#define CAIRN_NET_DECIDE_AUDIT_H

#include "net/decide/facts.h"
#include "net/decide/samples.h"
#include "net/decide/walker.h"
#include "net/decide/workflow.h"

struct net_audit;

struct net_audit_counts {
  uint64_t sampled, walked; /* markings of searches; steps of walks */
  uint64_t cost;
};

struct net_audit *net_audit_open(const struct net_facts *, const struct net_model *,
                                 struct arena *);
/* Those since the last call. */
struct net_audit_counts net_audit_take_counts(struct net_audit *);

/* Tests the facts in the samples, and empties these. */
const char *net_audit_samples(struct net_audit *, struct net_samples *, uint64_t cost);
/* Tests them on a walk in the audit's model, as far as it fires transitions that are new. */
const char *net_audit_walk(struct net_audit *, struct net_walk, uint64_t cost);
/* Tests them on walks towards the transitions that have not fired yet. */
const char *net_audit_transitions(struct net_audit *, uint64_t cost);
/* Tests that a set of places, a bit for each, has a token in the markings tested so far. */
const char *net_audit_trap(struct net_audit *, const uint64_t *trap);
/* Tests that walks do not reach a marking in which the term holds. */
const char *net_audit_unreachable(struct net_audit *, const struct net_term *, uint64_t cost);

/* Tests that the slice of a query (slice_model()) follows walks of the net, with equal values
 * of its term. */
const char *net_audit_slice(struct net_audit *, const struct net_query *,
                            const struct net_model *slice, uint64_t cost);
/* Tests that the net follows walks of the reduced one, to equal markings. */
const char *net_audit_rules(struct net_audit *, const struct workflow *,
                            const struct net_model *reduced, uint64_t cost);
/* Tests that no transition of the group has fired in the markings tested so far. */
const char *net_audit_dead(struct net_audit *, uint32_t group);

#endif
