/* paths.c - fires events that are named by their inner steps. See paths.h.
 *
 * The compiled code of a model with atomic sequences follows a guide (abi.h); other models
 * ignore it, and their events are not found here.
 */
#include "ts/paths.h"

#include "ts/forward.h"

#include "base/bits.h"

#include <string.h>

struct guided {
  struct forward forward;
  const struct ts_paths *paths;
  struct budget *budget;
};

struct ts_paths paths_copy(struct ts_paths p, struct arena *arena) {
  if (p.n == 0)
    return (struct ts_paths){0};
  const size_t steps = (size_t)p.at[p.n - 1].first + p.at[p.n - 1].n;
  p.at = memcpy(ARENA_ARRAY(arena, p.n, struct ts_path), p.at, p.n * sizeof *p.at);
  p.action = memcpy(ARENA_ARRAY(arena, steps, uint32_t), p.action, steps * sizeof *p.action);
  return p;
}

bool paths_fire(const struct ts *ts, const uint8_t *state, uint32_t length,
                const struct ts_paths *paths, const struct ts_path *path, bool is_alone,
                struct ts_batch *out) {
  struct ts_guide guide = {paths->action + path->first, path->n, is_alone, 0, TS_NONE};
  struct ts_event cursor = {guide.action[0], path->choice};
  struct ts_trace unrecorded = {0};
  struct ts_batch one = *out;
  one.capacity = one.n + 1;
  one.trace = out->trace != NULL ? out->trace : &unrecorded;
  one.trace->guide = &guide;
  const int32_t status = ts_code(ts)->successors(ts, state, length, &cursor, NULL, &one);
  one.trace->guide = NULL;
  return status != TS_STOPPED && one.n > out->n && guide.taken == guide.n &&
         out->edge[out->n].event.action == guide.action[0];
}

static int32_t guided_successors(const struct ts *ts, const uint8_t *state, uint32_t length,
                                 struct ts_event *cursor, const uint64_t *skip,
                                 struct ts_batch *out) {
  const struct guided *g = forward_of(ts);
  const struct ts *inner = g->forward.inner;
  const uint32_t from = out->n, half = cursor->choice / 2;
  if (cursor->choice % 2 == 0) {
    cursor->choice = half;
    const int32_t status = ts_code(inner)->successors(inner, state, length, cursor, skip, out);
    cursor->choice *= 2;
    for (uint32_t i = from; i < out->n; i++)
      out->edge[i].event.choice *= 2;
    return status;
  }
  if (out->n == out->capacity)
    return TS_MORE;
  if (half < g->paths->n && g->paths->action[g->paths->at[half].first] == cursor->action &&
      (skip == NULL || !bits_test(skip, cursor->action)) &&
      paths_fire(inner, state, length, g->paths, &g->paths->at[half], true, out))
    out->edge[out->n++].event = *cursor;
  return TS_DONE;
}

struct ts *paths_open(const struct ts *inner, const struct ts_paths *paths,
                      struct budget *budget) {
  struct guided *g = budget_alloc(budget, BUDGET_OTHER, sizeof *g);
  if (g == NULL)
    return NULL;
  forward_open(&g->forward, inner);
  g->forward.code.successors = guided_successors;
  g->paths = paths;
  g->budget = budget;
  return &g->forward.ts;
}

void paths_close(struct ts *ts) {
  struct guided *g = ts == NULL ? NULL : forward_of(ts);
  if (g != NULL)
    budget_free(g->budget, BUDGET_OTHER, g, sizeof *g);
}
