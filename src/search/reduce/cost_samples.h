/* cost_samples.h - picks the states by which the cost model (por/cost_model.h) estimates what
 * partial order reduction saves.
 *
 * A skipped successor is a saving only if the search does not reach it by another path. Only
 * choose.c includes this, so that its per-state code is one translation unit.
 */
#ifndef CAIRN_SEARCH_REDUCE_COST_SAMPLES_H
#define CAIRN_SEARCH_REDUCE_COST_SAMPLES_H

#include "search/fire.h"
#include "search/nodes/search_tree.h"
#include "search/reduce/skip_set.h"

/* A partition can observe only whether its own states are reached. */
static bool is_own(const struct worker *w, const struct rows *rows, uint32_t i) {
  return w->overrides.owns == NULL || w->overrides.owns(w, rows_at(rows, i), rows->raw[i]);
}

/* Gives the first skipped row to the cost model as a sample. The rows must be hashed. */
static void sample_skipped(struct worker *w, const struct open *open,
                           enum por_strategy strategy, uint32_t from,
                           const struct skip_set *skipped) {
  struct rows *rows = open->into;
  uint32_t i = from;
  while (i < rows->batch.n && !is_skipped(rows, from, i, skipped))
    i++;
  if (i == rows->batch.n) { /* the local steps were all the events, so nothing was saved */
    cost_model_note_nothing(&w->reducer.cost_model, strategy);
    return;
  }
  if (!is_own(w, rows, i)) {
    cost_model_note_next(&w->reducer.cost_model, strategy);
    return;
  }
  if (rows->has_parents)
    rows->parent[i] = tree_ref(w->search, open);
  w->search->store_kind->find(w->store, rows, i, i + 1);
  cost_model_note(&w->reducer.cost_model, strategy, rows->raw[i], rows->answer[i] != STORE_NEW);
}

/* Samples a successor that a set of local steps skipped. Those events were never fired, so this
 * fires them and then discards the rows. */
static void sample_unfired(struct worker *w, const struct open *open, const uint64_t *skip) {
  struct ts_batch *batch = &open->into->batch;
  struct ts_event cursor = {0, 0};
  uint32_t from = batch->n;
  if (from == batch->capacity)
    return;
  worker_fire(w, open, &cursor, NULL);
  if (worker_faults(batch, from) == TS_FINE) {
    worker_hash(w, open, from);
    sample_skipped(w, open, POR_LOCAL, from, &(struct skip_set){skip, 0});
  }
  batch->n = from;
}

/* Takes a short unreduced walk from the state, with events picked by its hash, and gives the
 * end to the cost model as a sample. The walk uses the free rows of the batch; the first of
 * them holds its current state. */
static void sample_walk(struct worker *w, const struct open *open) {
  enum { MIN_STEPS = 4, EXTRA_STEPS = 8 };
  struct rows *rows = open->into;
  struct ts_batch *batch = &rows->batch;
  uint32_t at = batch->n, steps = 0;
  struct open here;
  open_copy(&here, open);
  uint64_t seed = here.hashed ? here.raw : hash_raw(w->search->hash, here.row, here.length);
  uint32_t n_steps = MIN_STEPS + (uint32_t)(seed >> 20) % EXTRA_STEPS;
  for (; steps < n_steps && at + 1 < batch->capacity; steps++) {
    struct ts_event cursor = {0, 0};
    uint32_t from = batch->n = at + 1;
    if (worker_fire(w, &here, &cursor, NULL) || batch->n == from ||
        worker_faults(batch, from) != TS_FINE)
      break;
    worker_hash(w, &here, from);
    rows_move(rows, at, from + (uint32_t)((bits_next_random(&seed) >> 32) % (batch->n - from)));
    here.row = rows_at(rows, at);
    here.length = batch->edge[at].length;
    here.raw = rows->raw[at];
    here.hashed = true;
  }
  if (steps > 0 && is_own(w, rows, at)) {
    w->search->store_kind->find(w->store, rows, at, at + 1);
    cost_model_note_walk(&w->reducer.cost_model, rows->raw[at], rows->answer[at] != STORE_NEW);
  }
  batch->n = at;
}

#endif
