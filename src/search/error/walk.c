/* walk.c - replays a trail by firing its events one by one from the initial state. See walk.h.
 */
#include "search/error/walk.h"

#include "ts/starts.h"

#include "base/guard.h"
#include "ts/memory.h"

#include <string.h>

bool walk_open(struct ts_batch *walk, size_t *bytes, const struct ts_shape *shape,
               struct budget *budget) {
  size_t stride = ts_stride(shape);
  size_t edges = WALK_ROWS * sizeof *walk->edge;
  *bytes = WALK_ALL_ROWS * stride + edges;
  uint8_t *at = budget_map(budget, BUDGET_OTHER, *bytes, false);
  *walk = (struct ts_batch){.edge = (struct ts_edge *)(void *)at,
                            .rows = at == NULL ? NULL : at + edges,
                            .stride = stride,
                            .capacity = WALK_ROWS};
  return at != NULL;
}

void walk_close(struct ts_batch *walk, size_t bytes, struct budget *budget) {
  if (walk->edge != NULL)
    budget_unmap(budget, BUDGET_OTHER, walk->edge, bytes);
  walk->edge = NULL;
}

bool worker_open_walk(struct worker *w) {
  return walk_open(&w->walk, &w->walk_bytes, w->search->shape, w->search->budget);
}

void worker_close_walk(struct worker *w) {
  walk_close(&w->walk, w->walk_bytes, w->search->budget);
}

void walk_begin(struct search_walk *w, const struct ts *ts, const struct search_trail *trail,
                const struct ts_batch *rows) {
  *w = (struct search_walk){.ts = ts,
                            .trail = trail,
                            .row = {walk_row(rows, WALK_PARENT), walk_row(rows, WALK_CHILD)},
                            .stride = rows->stride,
                            .has_failed = !starts_has_number(ts->shape, trail->initial)};
}

void search_walk_open(struct search_walk *w, const struct ts *ts,
                      const struct search_trail *trail, struct budget *budget) {
  struct ts_batch rows;
  size_t bytes;
  if (!walk_open(&rows, &bytes, ts->shape, budget)) {
    *w = (struct search_walk){.has_failed = true};
    return;
  }
  walk_begin(w, ts, trail, &rows);
  w->budget = budget;
  w->own = rows;
  w->own_bytes = bytes;
}

bool search_walk_close(struct search_walk *w) {
  walk_close(&w->own, w->own_bytes, w->budget);
  return !w->has_failed;
}

/* The memory of embedded C is reset first. */
static void enter_initial(struct search_walk *w) {
  ts_memory_request(w->ts, TS_MEMORY_RESET);
  memset(w->row[0], 0, w->stride);
  w->length = ts_code(w->ts)->initial(w->ts, w->trail->initial, w->row[0]);
  w->state = w->row[0];
}

/* A model error has no successor, so it must come last. */
static bool fire_next(struct search_walk *w) {
  const struct ts *ts = w->ts;
  uint8_t *next = w->row[(w->n + 1) % 2];
  if (w->edge != NULL && w->edge->kind == TS_MODEL_ERROR)
    return false;
  if (guard_ends_replay(w->n) ||
      (ts_memory_is_large(ts) && guard_must_stop() && guard_tick_overdue(NULL)))
    return false;
  if (w->budget != NULL)
    ts_memory_request(ts, TS_MEMORY_MARK);
  if (!ts_fire_traced(ts, w->state, w->length, w->trail->event[w->n], &w->last, next, NULL))
    return false;
  w->n++;
  w->edge = &w->last;
  w->before = w->state;
  w->before_length = w->length;
  w->state = next;
  w->length = w->last.length;
  return true;
}

bool search_walk_next(struct search_walk *w) {
  if (w->has_failed)
    return false;
  if (w->state == NULL) {
    enter_initial(w);
    return true;
  }
  if (w->n == w->trail->n_events)
    return false;
  w->has_failed = !fire_next(w);
  return !w->has_failed;
}
