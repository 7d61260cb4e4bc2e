/* judge.h - what a finished search says about its task. */
#ifndef CAIRN_DRIVER_JUDGE_H
#define CAIRN_DRIVER_JUDGE_H

#include "driver/plan.h"

#include "report/outcome.h"

/* Why a search that found no error says nothing about its claim, or NULL. */
const char *judge_endless(const struct loaded *, const struct outcome *);
/* Why a cycle that was found in this system is no counterexample, or NULL: a search that has
 * started again with more process slots may have no goals left for the last ones. */
const char *judge_fairness(const struct loaded *, const struct ts *, const struct outcome *);
/* True, after a note, if the search has to be repeated without merging. */
bool judge_merging(const struct loaded *, const struct search_options *,
                   const struct search_result *);
/* True if the error is one of the system and not of a claim. */
bool judge_is_of_system(const struct ts_shape *system, const struct search_error *);
/* The result for the task's property; its texts are in the model's arena. */
struct outcome_claim judge_task(const struct loaded *, const struct plan_task *,
                                const struct outcome *);
/* The same of a task for which no search was made. */
struct outcome_claim judge_unsearched(const struct loaded *, const struct plan_task *,
                                      const char *why);

/* Which limit of Cairn a step exceeded, if that ended a search without an error; else NULL. */
const char *judge_limit(const struct loaded *, const struct outcome *);

#endif
