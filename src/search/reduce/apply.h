/* apply.h - applies a worker's reductions to the state that it expands. */
#ifndef CAIRN_SEARCH_REDUCE_APPLY_H
#define CAIRN_SEARCH_REDUCE_APPLY_H

#include "search/core.h"

/* The set of actions that need not be fired in a state because of how it was discovered, as
 * with sleep sets. NULL if there are none. */
static inline const uint64_t *worker_skip(const struct worker *w, const struct open *open) {
  if (w->reducer.secondary != NULL)
    return w->reducer.secondary_kind->skip(w->reducer.secondary, open);
  return w->reducer.reduction == NULL || w->reducer.uses_por
             ? NULL
             : w->reducer.kind->skip(w->reducer.reduction, open);
}
/* Whether the queue proviso needs marks and a store of this kind can keep them. */
bool search_wants_marks(const struct search *, const struct store_kind *);
/* For reducer.sorts_events: sorts the newly fired rows [from, n) by the rank of their
 * actions. */
void worker_sort_events(struct worker *, struct ts_batch *, uint32_t from);
/* For reducer.reports_fired: passes the newly fired rows to the reductions. */
void worker_reduction_fired(struct worker *, const struct open *, uint32_t from, bool done);
/* Whether a state that yielded no successors has an enabled event, which a reduction
 * skipped. */
bool worker_any_enabled(const struct worker *, const struct open *);
/* Reports the expansion of a state, with the rows from `from` on, to --check por. */
void worker_report_choice(struct worker *, const struct open *, uint32_t from);

#endif
