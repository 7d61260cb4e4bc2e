/* events.h - an iterator over the events of a state.
 *
 * It hides the protocol of successors() (abi.h): the cursor, refilling the batch, and the rows
 * that are invalid after a stop. A caller takes either single events or whole batches:
 *
 *   struct ts_events events = ts_events_of(ts, state, length, &batch);
 *   while (ts_events_next(&events))
 *     use(events.edge, events.row);
 *   if (ts_events_are_stopped(&events))
 *     ...
 *
 * The main loops of the searches call successors() themselves, since they append to a batch.
 */
#ifndef CAIRN_TS_EVENTS_H
#define CAIRN_TS_EVENTS_H

#include "ts/ts.h"

struct ts_events {
  const struct ts *ts;
  const uint8_t *state;
  uint32_t length;
  struct ts_batch *batch; /* scratch; its tick may stop the iteration */
  /* These two may be set before the first event is taken. */
  const uint64_t *skip;   /* a bitmap of the actions to omit, or NULL */
  struct ts_event cursor; /* where the next batch begins */
  /* The current event, after ts_events_next(). A model error has no state in its row. */
  const struct ts_edge *edge;
  const uint8_t *row;
  uint64_t n_fired; /* the events in all batches so far */
  uint32_t n_left;  /* events of the batch that ts_events_next() has yet to return */
  int32_t status;   /* enum ts_status, of the latest batch */
};

static inline struct ts_events ts_events_of(const struct ts *ts, const uint8_t *state,
                                            uint32_t length, struct ts_batch *batch) {
  return (struct ts_events){
      .ts = ts, .state = state, .length = length, .batch = batch, .status = TS_MORE};
}

/* True if the tick has ended the iteration, so that events may be missing. */
static inline bool ts_events_are_stopped(const struct ts_events *e) {
  return e->status == TS_STOPPED;
}

/* Replaces the contents of the batch by the next events. A state without events has one empty
 * batch. False after the last batch, and after a stop, which leaves the batch empty. */
static inline bool ts_events_next_batch(struct ts_events *e) {
  if (e->status != TS_MORE)
    return false;
  e->batch->n = 0;
  e->status =
      ts_code(e->ts)->successors(e->ts, e->state, e->length, &e->cursor, e->skip, e->batch);
  if (ts_events_are_stopped(e))
    e->batch->n = 0;
  e->n_left = e->batch->n;
  e->n_fired += e->batch->n;
  return !ts_events_are_stopped(e);
}

/* Sets `edge` and `row` to the next event. False if there is none, or after a stop. */
static inline bool ts_events_next(struct ts_events *e) {
  while (e->n_left == 0)
    if (!ts_events_next_batch(e))
      return false;
  const uint32_t i = e->batch->n - e->n_left;
  e->n_left--;
  e->edge = &e->batch->edge[i];
  e->row = e->batch->rows + i * e->batch->stride;
  return true;
}

/* Between two batches: omits the remaining outcomes of the action at the cursor. */
static inline void ts_events_skip_outcomes(struct ts_events *e) {
  e->cursor = (struct ts_event){e->cursor.action + 1, 0};
  if (e->status == TS_MORE && e->cursor.action >= e->ts->shape->n_actions)
    e->status = TS_DONE;
}

#endif
