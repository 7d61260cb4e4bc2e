/* judge.h - decides what the result of a search proves about its task. */
#ifndef CAIRN_DRIVER_ATTEMPT_JUDGE_H
#define CAIRN_DRIVER_ATTEMPT_JUDGE_H

#include "driver/plan/plan.h"

#include "report/outcome.h"

/* Why a search without errors does not prove its claim (an atomic sequence may never end), or
 * NULL. */
const char *judge_endless(const struct loaded *, const struct outcome *);
/* Why the cycle found is no counterexample, or NULL. After a restart with more process slots,
 * there may be more processes than the search can track for fairness (FAIR_GOALS). */
const char *judge_fairness(const struct loaded *, const struct ts *, const struct outcome *);
/* True if the error may lie in a merged step that a never claim would not have followed. Such
 * claims block in order to exclude runs. */
bool judge_overruns_claim(const struct loaded *, const struct claim *,
                          const struct search_error *);
/* By fault of the searched system: true if merging may have put an assertion after it into the
 * same event, which reports only its first fault. NULL if no statements are merged. */
const bool *judge_hiding_faults(const struct loaded *, const struct ts_shape *searched);
/* Why the search has to be repeated without statement merging, or NULL. The claim is NULL
 * for safety. */
const char *judge_merging(const struct loaded *, const struct claim *,
                          const struct search_options *, const struct search_result *);
/* True if the error is one of the system and not of a claim. */
bool judge_is_of_system(const struct ts_shape *system, const struct search_error *);
/* The result for the task's property. Its strings are in the model's arena. */
struct outcome_claim judge_task(const struct loaded *, const struct plan_task *,
                                const struct outcome *);
/* The result for a task that was never searched. */
struct outcome_claim judge_unsearched(const struct loaded *, const struct plan_task *,
                                      const char *why);

/* A message if the search ended, without an error, at a step that exceeds a limit of Cairn;
 * else NULL. */
const char *judge_limit(const struct loaded *, const struct outcome *);
/* Why C memory outside the state leaves a complete search without a proof, or NULL. */
const char *judge_c_memory(const struct loaded *);

#endif
