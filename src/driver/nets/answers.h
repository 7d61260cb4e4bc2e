/* answers.h - results for a net that do not come straight from a search of it, and how they are
 * reported. */
#ifndef CAIRN_DRIVER_NETS_ANSWERS_H
#define CAIRN_DRIVER_NETS_ANSWERS_H

#include "driver/nets/job_nets.h"

struct net_run { /* a run from the initial marking */
  const uint32_t *transition;
  uint32_t n;
};

/* The whole net, with counters that are as wide as the options and the memory allow.
 */
struct variant *answers_wide_net(struct job_nets *);

/* Evaluates the open queries at the end of a run, and writes its trail for those that it
 * decides, if --trail asks for that. */
void answers_witness(struct job_nets *, struct net_run);
/* Prints the new answers to queries, once the user has had to wait. */
void answers_announce(struct job_nets *);

/* Likewise, but first takes the symbolic engine's answers, which nothing else collects during
 * walks and proofs. */
static inline void answers_collect(struct job_nets *nets) {
  nets->collect(nets->context);
  answers_announce(nets);
}

/* Takes the results of the searches that have ended, and evaluates the CTL formulas once one
 * has visited all markings. */
void answers_update(struct job_nets *);
/* After the searches. If no explicit one has had a part in the answers, the report shows none.
 */
void answers_finish(struct job_nets *, bool has_searched, bool has_used_sets);

/* An attempt with an inconclusive result that has no states. NULL if memory ran out. */
struct attempt *answers_begin(struct job_nets *, uint32_t task, const char *technique);
/* Hands it to job_keep() as a proof for all markings. It counts if audits.c has accepted it. */
void answers_prove(struct job_nets *, struct attempt *, bool is_audited);
/* Makes a run the attempt's counterexample, for an invariant, a deadlock or a flaw. That is
 * shortened unless it is a flaw. False, and the attempt is dropped, if it does not replay. */
bool answers_refute(struct job_nets *, struct attempt *, struct search_error, struct net_run);

#endif
