/* apply.c - connects the reductions that skip commuting actions to the main loop. Partial order
 * reduction is applied in choose.c. */
#include "search/reduce/apply.h"

#include "ts/check/por_check.h"

#include <string.h>

/* Whether a store of this kind is to keep, in bits beside each state, the marks of the queue
 * proviso (proviso/queue_proviso.h). The engine must not need those bits itself. */
bool search_wants_marks(const struct search *s, const struct store_kind *kind) {
  const unsigned needs = STORE_HANDLES | STORE_GETS | STORE_KEEPS_BITS;
  const struct engine *engine = s->worker->engine;
  return (kind->has & needs) == needs && engine->bits == 0 &&
         !(engine->needs & ENGINE_CYCLES) && reducer_uses_marks(s->shape, s->options);
}

/* An insertion sort, since the rows are few and nearly sorted. */
void worker_sort_events(struct worker *w, struct ts_batch *batch, uint32_t from) {
  const uint32_t *rank = w->search->options->reduce.action_rank;
  uint8_t *spare = w->walk.rows; /* free, as no trail is being walked */
  for (uint32_t i = from + 1; i < batch->n; i++) {
    struct ts_edge edge = batch->edge[i];
    uint32_t to = i;
    while (to > from && rank[batch->edge[to - 1].event.action] > rank[edge.event.action])
      to--;
    if (to == i)
      continue;
    uint8_t *row = batch->rows + to * batch->stride;
    memcpy(spare, batch->rows + i * batch->stride, batch->stride);
    memmove(row + batch->stride, row, (i - to) * (size_t)batch->stride);
    memmove(&batch->edge[to + 1], &batch->edge[to], (i - to) * sizeof edge);
    memcpy(row, spare, batch->stride);
    batch->edge[to] = edge;
  }
}

static void notify_fired(struct worker *w, const struct reduction_kind *kind,
                         struct reduction *reduction, const struct open *open, uint32_t from,
                         bool done) {
  if (kind->traits & REDUCTION_OBSERVES)
    kind->fired(reduction, open, from, done);
  if ((kind->traits & REDUCTION_MAY_LOSE) && kind->may_lose(reduction))
    search_limit(w->search, SEARCH_CYCLE);
  if ((kind->traits & REDUCTION_ALLOCATES) && kind->failed(reduction))
    search_limit(w->search, SEARCH_MEMORY);
}

/* Reports the rows just fired in state `open` to the reduction, and to a second one that is
 * applied on top of partial order reduction. */
void worker_reduction_fired(struct worker *w, const struct open *open, uint32_t from,
                            bool done) {
  notify_fired(w, w->reducer.kind, w->reducer.reduction, open, from, done);
  if (w->reducer.secondary != NULL)
    notify_fired(w, w->reducer.secondary_kind, w->reducer.secondary, open, from, done);
}

bool worker_any_enabled(const struct worker *w, const struct open *open) {
  const struct ts *ts = w->search->ts;
  struct ts_batch *batch = &open->into->batch;
  struct ts_event cursor = {0, 0};
  uint32_t from = batch->n;
  if (w->reducer.reduction == NULL)
    return false;
  int32_t more = ts_code(ts)->successors(ts, open->row, open->length, &cursor, NULL, batch);
  bool any = batch->n > from || more != TS_DONE;
  batch->n = from;
  return any;
}

/* Passes the chosen events of a state to --check por, which tests the reduction. An outcome
 * from POR_REDUCED on means that events were skipped. */
void worker_report_choice(struct worker *w, const struct open *open, uint32_t from) {
  const struct ts_batch *batch = &open->into->batch;
  por_check_add(w->search->options->reduce.check,
                (struct por_check_expansion){
                    .state = open->row,
                    .length = open->length,
                    .chosen = batch->edge + from,
                    .n_chosen = w->reducer.outcome >= POR_REDUCED ? batch->n - from : 0,
                    .batch = batch,
                    .is_fair = w->reducer.is_fair});
}
