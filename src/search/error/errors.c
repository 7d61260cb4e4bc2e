/* errors.c - detects safety errors in states and events, and decides which one is reported.
 *
 * A row without a state stands for an event that failed with a model error.
 *
 * Rows are gathered before they are stored, so errors are not found in the order in which they
 * should be reported. Each error therefore has a key: the length of its trail, and then its
 * position in the sequence of rows. A row without a state counts as just before the next row. A
 * breadth-first search reports the error with the smallest key, which makes the result
 * independent of the batch size; other orders report the first one found.
 */
#include "search/error/errors.h"
#include "search/error/trail.h"

#include <string.h>

/* An error and where it occurred. at.length and at.order are its key: `order` is 2 i + 1 for
 * the search's row number i, and 2 i for an error just before that row. w->rows_settled counts
 * the rows of earlier lookups. */
struct finding {
  enum search_error_kind kind;
  uint32_t index;
  bool in_last_event;
  struct search_found at;
};

/* Counts an error, and makes it the search's result if it is the first or has a smaller key.
 * Once a call of the model's C code was aborted, results are invalid and are ignored. A source
 * of paths that is not durable, such as the stack, will change, so the trail is built at
 * once. */
static void record_error(struct worker *w, const struct finding *found) {
  struct search *s = w->search;
  struct search_error *error = &s->result->error;
  const struct search_error noted = {.kind = found->kind,
                                     .index = found->index,
                                     .in_last_event = found->in_last_event,
                                     .trail.initial = TS_NONE};
  if (w->was_aborted)
    return;
  if (found->kind == SEARCH_ASSERTION && s->options->ignores_assertions)
    return;
  if (!worker_count_error(w))
    return;
  if (found->in_last_event && s->options->hiding != NULL && s->options->hiding[found->index])
    w->stats.hiding_errors++;
  search_emit_error(s, &noted, &found->at);
  if (error->kind != SEARCH_NO_ERROR) {
    if (!(w->order->traits & FRONTIER_SHORTEST))
      return;
    if (found->at.length > s->found.length ||
        (found->at.length == s->found.length && found->at.order >= s->found.order))
      return;
  }
  *error = noted;
  s->found = found->at;
  if (!s->path_source.is_durable)
    search_replace_trail(s);
}

/* True if the fault is a limit of Cairn that a step exceeded, which is no error of the
 * model. */
static bool is_limit(const struct ts_shape *shape, uint32_t fault) {
  return fault < shape->n_faults && shape->fault[fault].is_limit;
}

static void stop_at_limit(struct search *s, uint32_t fault) {
  if (s->result->limit == SEARCH_MAX_DEPTH) /* which would not say why the search ended */
    s->result->limit = SEARCH_NO_LIMIT;
  s->result->limit_fault = fault;
  search_limit(s, SEARCH_STEP_LIMIT);
}

/* True if this occurrence of a fault counts. A revisit may repeat an event, or be the first to
 * fire it, so it counts only faults that are new. */
static bool counts_fault(struct worker *w, const struct open *open, uint32_t fault) {
  if (fault >= SEARCH_COUNTED_FAULTS)
    return true;
  const bool is_known = bits_test(w->stats.counted_faults, fault);
  bits_set(w->stats.counted_faults, fault);
  return !is_known || !search_defers(w->search) || open->revisits == 0;
}

/* Events before open->noted are not recorded again. The fault no_slot_fault - 1 means that the
 * state vector needs more process slots. */
void worker_note_faults(struct worker *w, const struct open *open, uint32_t from) {
  struct ts_batch *batch = &open->into->batch;
  uint32_t kept = from;
  for (uint32_t i = from; i < batch->n; i++) {
    const struct ts_edge *edge = &batch->edge[i];
    bool lost = edge->kind == TS_MODEL_ERROR;
    bool needs_more_slots = lost && edge->fault + 1 == w->search->shape->no_slot_fault;
    bool known = open_before(edge->event, open->noted);
    if (needs_more_slots)
      search_limit(w->search, SEARCH_PROCESS_SLOTS);
    else if (lost && is_limit(w->search->shape, edge->fault))
      stop_at_limit(w->search, edge->fault);
    else if (edge->kind != TS_FINE && !known && counts_fault(w, open, edge->fault))
      record_error(
          w, &(struct finding){.kind = search_fault_error(w->search->shape, edge),
                               .index = edge->fault,
                               .in_last_event = true,
                               .at = {.number = open->number,
                                      .event = edge->event,
                                      .length = open->depth + 1,
                                      .order = 2 * (w->rows_settled + kept) + (lost ? 0 : 1)}});
    if (lost) {
      w->lost += known ? 0 : 1;
      w->stats.events += known ? 0 : 1;
      continue;
    }
    if (kept < i) {
      batch->edge[kept] = *edge;
      memcpy(batch->rows + kept * batch->stride, batch->rows + i * batch->stride,
             batch->stride);
    }
    kept++;
  }
  batch->n = kept;
}

/* A property that cannot be evaluated is a model error. */
void worker_check_state(struct worker *w, const struct rows *rows, uint32_t i, uint64_t depth) {
  struct search *s = w->search;
  const struct ts_shape *shape = s->shape;
  const struct ts_code *code = ts_code(s->ts);
  const uint8_t *row = rows->batch.rows + i * rows->batch.stride;
  const struct ts_edge *edge = &rows->batch.edge[i];
  for (uint32_t from = s->options->first_property;;) {
    uint32_t fault = TS_NONE;
    uint32_t p = code->violated(s->ts, row, edge->length, from, &fault);
    if (p >= shape->n_properties)
      return;
    enum search_error_kind kind =
        fault != TS_NONE ? SEARCH_MODEL_ERROR : search_property_error(&shape->property[p]);
    record_error(w, &(struct finding){.kind = kind,
                                      .index = fault != TS_NONE ? fault : p,
                                      .at = {.number = rows->pred[i],
                                             .event = edge->event,
                                             .length = depth,
                                             .order = 2 * (w->rows_settled + i) + 1}});
    if (search_is_decided(s))
      return;
    from = p + 1;
  }
}

/* Unless the state is a valid end state or is revisited, it is counted, and is an error if the
 * options say so. */
void worker_note_deadlock(struct worker *w, const struct open *open) {
  struct search *s = w->search;
  if ((search_defers(s) && open->revisits > 0) ||
      ts_is_valid_end(s->ts, open->row, open->length))
    return;
  w->stats.deadlocks++;
  if (s->options->deadlock_is_error)
    record_error(w, &(struct finding){.kind = s->shape->has_end_states ? SEARCH_INVALID_END
                                                                       : SEARCH_DEADLOCK,
                                      .index = TS_NONE,
                                      .at = {.number = open->number,
                                             .event = {TS_NONE, TS_NONE},
                                             .length = open->depth,
                                             .order = 2 * w->rows_settled}});
}
