/* judge.h - what a finished search says about its task. */
#ifndef CAIRN_DRIVER_JUDGE_H
#define CAIRN_DRIVER_JUDGE_H

#include "driver/plan.h"

#include "report/outcome.h"

/* Why a search that found no error says nothing about its claim, or NULL. */
const char *judge_endless(const struct loaded *, const struct outcome *);
/* True if the search has to be repeated without merging, which is then switched off. */
bool judge_merging(struct loaded *, const struct search_options *,
                   const struct search_result *);
/* The result for the task's property; its texts are in the model's arena. */
struct outcome_claim judge_task(const struct loaded *, const struct plan_task *,
                                const struct outcome *);

#endif
