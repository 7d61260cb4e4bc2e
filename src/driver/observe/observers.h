/* observers.h - what an attempt at a net observes beside its errors: token counts, answers to
 * queries, and flaws. */
#ifndef CAIRN_DRIVER_OBSERVE_OBSERVERS_H
#define CAIRN_DRIVER_OBSERVE_OBSERVERS_H

#include "driver/observe/flaws.h"
#include "driver/observe/visitor.h"
#include "driver/plan/net_plan.h"

/* All zero for a model that is no net. */
struct observers {
  struct net_survey survey;
  struct net_queries bound; /* the largest sum so far, in a search for one bound */
  struct visitor visitor;
  struct flaws flaws;
  struct outcome_marking marking;
};

/* Adds them to the options of a search of the net `l`, or of its product with the task's claim.
 * A search that answers queries goes on after errors. */
void observers_attach(struct observers *, struct plan *, const struct plan_task *,
                      const struct loaded *l, struct search_options *, struct outcome *);
/* Adds their findings to the outcome, which has its result. */
void observers_report(struct observers *, const struct plan_task *, const struct loaded *,
                      struct outcome *);

#endif
