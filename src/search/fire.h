/* fire.h - fires the events of a state, hashes its successors and looks them up.
 *
 * Shared by step.c, partial order reduction and the engines. The functions are inline because
 * they run for every state.
 */
#ifndef CAIRN_SEARCH_FIRE_H
#define CAIRN_SEARCH_FIRE_H

#include "search/reduce/apply.h"

#include "ts/samples.h"

#include <assert.h>

/* Hashes rows [from, n), which are successors of the state. */
static inline void worker_hash(const struct worker *w, const struct open *open, uint32_t from) {
  struct hash *hash = w->search->hash;
  struct rows *rows = open->into;
  uint64_t raw = open->hashed ? open->raw : hash_raw_next(hash, open->row, open->length);
  struct hash_parent parent = {open->row, open->length, raw};
  hash_successors(hash, &parent, &rows->batch, from, rows->raw, rows->hash);
}

/* Appends the successors of an open state from *cursor on, except for the actions in `skip`.
 * Returns true if not all fit, or if the search was stopped during an event; in that case
 * nothing is appended. */
static inline bool worker_fire(struct worker *w, const struct open *open,
                               struct ts_event *cursor, const uint64_t *skip) {
  const struct ts *ts = w->search->ts;
  struct ts_batch *batch = &open->into->batch;
  uint32_t from = batch->n;
  int32_t left = ts_code(ts)->successors(ts, open->row, open->length, cursor, skip, batch);
  if (left == TS_STOPPED)
    batch->n = from;
  assert(left == TS_DONE || batch->n > from || w->search->stop);
  if (w->reducer.sorts_events)
    worker_sort_events(w, batch, from);
  return left != TS_DONE;
}

/* Offers a state with its rows [from, n) to the audit. Under a second reduction, these need not
 * be a whole reduced set. */
static inline void worker_offer_sample(const struct worker *w, const struct open *open,
                                       uint32_t from) {
  if (w->samples != NULL)
    samples_offer(w->samples, open->row, open->length, &open->into->batch, from,
                  w->reducer.outcome >= POR_REDUCED && w->reducer.secondary == NULL);
}

/* Removes the model errors, which hold no state, from rows [from, n). */
static inline void worker_keep_states(struct rows *rows, uint32_t from) {
  uint32_t kept = from;
  for (uint32_t i = from; i < rows->batch.n; i++)
    if (rows->batch.edge[i].kind != TS_MODEL_ERROR)
      rows_move(rows, kept++, i);
  rows->batch.n = kept;
}

/* Removes the model errors from the successors of `row`, and hashes the rest. */
static inline void worker_hash_states(const struct worker *w, struct rows *rows,
                                      const uint8_t *row, uint32_t length) {
  const struct search *s = w->search;
  const struct hash_parent parent = {row, length, hash_raw(s->hash, row, length)};
  worker_keep_states(rows, 0);
  hash_successors(s->hash, &parent, &rows->batch, 0, rows->raw, rows->hash);
}

/* As worker_hash_states(), and then looks the successors up in the store. */
static inline void worker_find(const struct worker *w, struct rows *rows, const uint8_t *row,
                               uint32_t length) {
  worker_hash_states(w, rows, row, length);
  w->search->store_kind->find(w->store, rows, 0, rows->batch.n);
}

/* The union of the kinds of faults in rows [from, n); TS_FINE if there are none. */
static inline unsigned worker_faults(const struct ts_batch *batch, uint32_t from) {
  unsigned faults = TS_FINE;
  for (uint32_t i = from; i < batch->n; i++)
    faults |= batch->edge[i].kind;
  return faults;
}

#endif
