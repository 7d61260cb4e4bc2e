/* slice.c - removes the steps that an error does not need from its trail.
 *
 * A reduced or depth-first search runs processes that have no part in the error. From the end
 * to the start, a block of events is left out and the rest is fired again, without those that
 * are no longer enabled. If that still leads to the same error, it is the new trail. The blocks
 * halve from pass to pass, as in delta debugging (Zeller and Hildebrandt 2002). Of a lasso,
 * only the stem is sliced.
 */
#include "search/error/trail.h"
#include "search/error/walk.h"
#include "search/polling.h"
#include "search/shorten/trails.h"

#include "base/bits.h"
#include "base/guard.h"

#include <string.h>

enum { MAX_BYTES = 16 << 20 }; /* for the states of the trail; earlier events stay */

struct slice {
  struct worker *worker;
  struct search_trail *trail;
  uint32_t first;             /* the states before the events from this one on are kept */
  uint8_t *rows;              /* the kept states */
  uint32_t *length;           /* by kept state */
  const uint8_t *cycle_start; /* the kept state at which the cycle starts */
  size_t stride;
  struct ts_event *rest; /* the events that a trial has fired */
  uint64_t left;         /* events that may still be fired */
};

/* Replays the trail and saves its states, so that each trial can start in the middle. */
static bool keep_states(struct slice *d) {
  struct search_walk walk;
  for (walk_begin(&walk, d->worker->search->ts, d->trail, &d->worker->walk);
       search_walk_next(&walk);)
    if (walk.n >= d->first && walk.n < d->trail->n_events) {
      memcpy(d->rows + (walk.n - d->first) * d->stride, walk.state, d->stride);
      d->length[walk.n - d->first] = walk.length;
    }
  return !walk.has_failed;
}

/* Where the events end that may be left out. */
static uint32_t end_of_stem(const struct search_trail *trail) {
  return trail->n_events - (trail->n_cycle > 0 ? trail->n_cycle : 1);
}

/* Whether the lasso's cycle is an accepting one from this state too. Overwrites both rows. */
static bool closes_from(struct slice *d, uint8_t *row, uint8_t *next, uint32_t length) {
  const struct ts *ts = d->worker->search->ts;
  const uint8_t *start = memcpy(walk_row(&d->worker->walk, 0), row, d->stride);
  uint64_t missing = bits_lowest(ts->shape->n_marks);
  struct ts_edge edge = {.length = length};
  if (search_needs_fair_cycle(d->worker->search)) /* elsewhere it may be unfair */
    return memcmp(row, d->cycle_start, d->stride) == 0;
  for (uint32_t i = end_of_stem(d->trail); i < d->trail->n_events; i++) {
    const uint32_t before = edge.length;
    d->left -= d->left > 0 ? 1 : 0;
    if (!ts_fire_traced(ts, row, before, d->trail->event[i], &edge, next, NULL) ||
        edge.kind != TS_FINE)
      return false;
    missing &= ~ts_code(ts)->marks(ts, row, before, edge.event);
    memcpy(row, next, d->stride);
    if (search_stops_in(d->worker->search, row, edge.length))
      return false;
  }
  return missing == 0 && edge.length == length && memcmp(row, start, length) == 0;
}

/* Replays the trail without the events [from, to). Returns the number of events in d->rest that
 * lead to the error, or 0 if they do not. */
static uint32_t try_without(struct slice *d, uint32_t from, uint32_t to) {
  struct worker *w = d->worker;
  const bool in_event = w->search->result->error.in_last_event;
  uint8_t *row = walk_row(&w->walk, WALK_PARENT), *next = walk_row(&w->walk, WALK_CHILD);
  uint32_t length = d->length[from - d->first], n = 0;
  memcpy(row, d->rows + (from - d->first) * d->stride, d->stride);
  const uint32_t n_cycle = d->trail->n_cycle, end = d->trail->n_events - n_cycle;
  for (uint32_t i = to; i < end && d->left > 0 && !guard_is_overdue(); i++) {
    struct ts_edge edge;
    d->left--;
    if (!ts_fire_traced(w->search->ts, row, length, d->trail->event[i], &edge, next, NULL))
      continue;
    d->rest[n++] = edge.event;
    if (edge.kind != TS_FINE)
      return in_event && worker_is_error_edge(w, &edge) ? n : 0;
    uint8_t *const old = row;
    row = next;
    next = old;
    length = edge.length;
    if (!in_event && n_cycle == 0 && worker_is_error_state(w, row, length))
      return n;
    if (search_stops_in(w->search, row, length))
      return 0;
  }
  if (n_cycle == 0 || !closes_from(d, row, next, length))
    return 0;
  memcpy(d->rest + n, d->trail->event + end, n_cycle * sizeof *d->rest);
  return n + n_cycle;
}

static void remove_blocks(struct slice *d, uint32_t size) {
  struct search_trail *trail = d->trail;
  if (end_of_stem(trail) <= d->first || !keep_states(d))
    return;
  d->left -= MIN_OF(d->left, trail->n_events);
  d->cycle_start = d->rows + (end_of_stem(trail) - d->first) * d->stride;
  for (uint32_t to = end_of_stem(trail), from; to > d->first && d->left > 0; to = from) {
    from = to - d->first > size ? to - size : d->first;
    d->left = worker_is_overdue(d->worker) ? 0 : d->left;
    const uint32_t n = try_without(d, from, to);
    memcpy(trail->event + from, d->rest, n * sizeof *d->rest);
    trail->n_events = n > 0 ? from + n : trail->n_events;
  }
}

uint64_t search_slice_trail(struct search *s, struct ts_event *scratch, uint64_t max_fired) {
  struct slice d = {.worker = s->worker,
                    .trail = &s->result->error.trail,
                    .stride = s->worker->walk.stride,
                    .rest = scratch,
                    .left = max_fired};
  const size_t n = MIN_OF(d.trail->n_events, MAX_BYTES / d.stride);
  if (n < 2)
    return 0;
  d.first = d.trail->n_events - (uint32_t)n;
  d.rows = budget_alloc(s->budget, BUDGET_OTHER, n * d.stride);
  d.length = budget_alloc(s->budget, BUDGET_OTHER, n * sizeof *d.length);
  for (size_t size = n / 2; d.rows != NULL && d.length != NULL && size > 0 && d.left > 0 &&
                            !worker_is_overdue(d.worker);
       size /= 2)
    remove_blocks(&d, (uint32_t)size);
  budget_free(s->budget, BUDGET_OTHER, d.rows, n * d.stride);
  budget_free(s->budget, BUDGET_OTHER, d.length, n * sizeof *d.length);
  return max_fired - d.left;
}
