/* polling.h - what a search checks from time to time: limits, signals, progress and pauses. */
#ifndef CAIRN_SEARCH_POLLING_H
#define CAIRN_SEARCH_POLLING_H

#include "search/core.h"

void worker_begin_clock(struct worker *);
/* The memory of this search alone. */
struct search_usage search_own_usage(const struct search *);
/* After other searches have run: attributes all memory to them except `own`. */
void search_set_own_usage(struct search *, struct search_usage own);
/* Checks the time limit and reports progress. Call it when clock.work >= clock.next. */
void worker_check_limits(struct worker *);
/* Applies limit.deep, which must be set. True if that has stopped the search. */
bool search_check_deep(struct search *, uint64_t stored, uint64_t depth);
/* Called between two expansions. Runs the pause callback of the options. */
void worker_pause(struct worker *);
/* Returns SEARCH_TIME, SEARCH_INTERRUPTED after a signal, or SEARCH_NO_LIMIT. Does not stop the
 * search. */
enum search_limit search_reached_limit(const struct search *);
/* Whether a long call of the model's own code must be aborted (base/guard.h). */
bool worker_must_stop(void *worker);
/* The tick of a batch, called during events of many steps. Nonzero if the search must stop. */
int32_t worker_tick(void *worker);
/* For optional work, such as sampling states or shortening a trail: true from shortly after the
 * time limit or a signal. It does not end the search, and can be the tick of a batch. */
int32_t worker_is_overdue(void *worker);
/* Makes that true once this share of the remaining time has passed, if there is a time limit.
 */
void worker_ration_time(struct worker *, double share);
/* worker_is_overdue() as the tick of a batch, or between the blocks of a file. */
int32_t worker_tick_overdue(void *worker);
/* Updates the statistics in the result. */
void search_report(struct search *);

#endif
