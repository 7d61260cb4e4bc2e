/* slice.c - removes the steps that an error does not need from its trail.
 *
 * A reduced or depth-first search runs processes that have no part in the error. From the last
 * event to the first, each is left out and the rest is fired again. If that still ends in the
 * same error, it is the new trail. The effort is bounded, so early events of a long trail stay.
 *
 * MAX_FIRED bounds the events that are fired in all.
 */
#include "search/core.h"
#include "search/error/walk.h"

#include <string.h>

enum {
  MAX_FIRED = 200000,
  MAX_BYTES = 16 << 20 /* for the states of the trail */
};

struct slice {
  struct worker *worker;
  struct search_trail *trail;
  uint32_t first;   /* the states before the events from this one on are kept */
  uint8_t *rows;    /* these states */
  uint32_t *length; /* and their lengths */
  size_t stride;
  uint64_t fired;
};

/* The callback of the replay: saves the state after n events, so that each trial can start in
 * the middle. */
static bool keep_state(void *context, uint32_t n, const struct ts_edge *edge,
                       const uint8_t *state, uint32_t length) {
  struct slice *d = context;
  (void)edge;
  if (n >= d->first && n < d->trail->n_events) {
    memcpy(d->rows + (n - d->first) * d->stride, state, d->stride);
    d->length[n - d->first] = length;
  }
  return true;
}

/* Replays the trail without the event `omitted`. Returns the index after the event at which the
 * error occurs, or 0 if it does not. */
static uint32_t end_without(struct slice *d, uint32_t omitted) {
  struct worker *w = d->worker;
  const bool in_event = w->search->result->error.in_last_event;
  uint8_t *row = walk_row(&w->walk, WALK_PARENT), *next = walk_row(&w->walk, WALK_CHILD);
  uint32_t length = d->length[omitted - d->first];
  memcpy(row, d->rows + (omitted - d->first) * d->stride, d->stride);
  for (uint32_t i = omitted + 1; i < d->trail->n_events; i++) {
    struct ts_edge edge;
    d->fired++;
    if (!ts_fire_traced(w->search->ts, row, length, d->trail->event[i], &edge, next, NULL))
      return 0;
    if (edge.kind != TS_FINE)
      return in_event && worker_is_error_edge(w, &edge) ? i + 1 : 0;
    uint8_t *const old = row;
    row = next;
    next = old;
    length = edge.length;
    if (!in_event && worker_is_error_state(w, row, length))
      return i + 1;
  }
  return 0;
}

static void remove_events(struct slice *d) {
  struct search_trail *trail = d->trail;
  for (uint32_t i = trail->n_events - 1; i-- > d->first;) {
    if (d->fired >= MAX_FIRED || worker_is_overdue(d->worker))
      return;
    const uint32_t end = end_without(d, i);
    if (end == 0)
      continue;
    memmove(trail->event + i, trail->event + i + 1, (end - i - 1) * sizeof *trail->event);
    trail->n_events = end - 1;
  }
}

void search_slice_trail(struct search *s) {
  struct slice d = {
      .worker = s->worker, .trail = &s->result->error.trail, .stride = s->worker->walk.stride};
  const size_t n =
      d.trail->n_events < MAX_BYTES / d.stride ? d.trail->n_events : MAX_BYTES / d.stride;
  if (n < 2)
    return;
  d.first = d.trail->n_events - (uint32_t)n;
  d.rows = budget_alloc(s->budget, BUDGET_OTHER, n * d.stride);
  d.length = budget_alloc(s->budget, BUDGET_OTHER, n * sizeof *d.length);
  if (d.rows != NULL && d.length != NULL &&
      walk_replay(s->ts, d.trail, &s->worker->walk, keep_state, &d))
    remove_events(&d);
  budget_free(s->budget, BUDGET_OTHER, d.rows, n * d.stride);
  budget_free(s->budget, BUDGET_OTHER, d.length, n * sizeof *d.length);
}
