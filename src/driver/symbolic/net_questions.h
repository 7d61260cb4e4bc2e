/* net_questions.h - the queries and flaws of a net, as questions of the symbolic engine. */
#ifndef CAIRN_DRIVER_SYMBOLIC_NET_QUESTIONS_H
#define CAIRN_DRIVER_SYMBOLIC_NET_QUESTIONS_H

#include "driver/symbolic/state.h"

enum { NETS_FLAW_QUESTIONS = 2 };

/* True if the query is open, and has no claim, whose task would stand for it. */
bool nets_may_answer(const struct job *, const struct net_query *);
void nets_add_queries(struct job *, struct session *);
/* Gives a question the current formula of its CTL query. */
void nets_restate(struct session *, uint32_t question);
/* Asks what the task demands beside safety: soundness, liveness or reversibility. */
void nets_add_flaws(struct job *, struct session *, uint32_t task);

#endif
