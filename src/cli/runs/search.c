/* search.c - passes a query to the driver, shows its states in a view, and translates its
 * paths. See runs.h. */
#include "cli/runs/runs.h"

#include "base/guard.h"

#include <string.h>

struct asking {
  struct runs *runs;
  const struct runs_query *query;
};

static const struct ir_variable *monitor_state(const struct runs *r) {
  return &r->replay.searched->loaded->model->monitor->state;
}

struct line_position runs_position_in(const struct runs *r, const uint8_t *state) {
  struct line_position at;
  memcpy(&at, state + monitor_state(r)->offset, sizeof at);
  return at;
}

void runs_set_position(const struct runs *r, uint8_t *state, struct line_position at) {
  memcpy(state + monitor_state(r)->offset, &at, sizeof at);
}

/* A run without faults passes no state that violates an invariant. */
static bool is_excluded(const struct asking *a, const uint8_t *state, uint32_t length) {
  return a->query->restriction.stops_at_assertions &&
         invariants_test(&a->runs->invariants, a->query->view->ts, state, length).kind != NULL;
}

static bool is_last(const void *asking, const uint8_t *state, uint32_t length) {
  const struct asking *a = asking;
  const struct restriction *own = &a->query->restriction;
  return (own->is_last != NULL && own->is_last(own->context, state, length)) ||
         is_excluded(a, state, length);
}

static void begins(void *asking, const struct variant *searched) {
  struct runs *r = ((const struct asking *)asking)->runs;
  r->replay.searched = searched;
  runs_begin(r, &r->reduced, searched->loaded->ts);
}

static bool wants(void *asking, const uint8_t *state, uint32_t length) {
  const struct asking *a = asking;
  struct runs_view *v = a->query->view;
  if (is_excluded(a, state, length))
    return false;
  v->length = length;
  ts_copy(v->ts->shape, v->state, state, length);
  return a->query->wants(a->query->context);
}

static bool take(void *asking, const struct search_trail *path) {
  const struct runs_query *q = ((const struct asking *)asking)->query;
  return q->take(q->context, path);
}

enum exploration_outcome runs_search(struct runs *r, const struct runs_query *q) {
  struct asking a = {.runs = r, .query = q};
  const bool is_reduced = q->view == &r->reduced;
  struct exploration_query query = {.system = is_reduced ? NULL : q->view->ts,
                                    .restriction = q->restriction,
                                    .order = q->order,
                                    .max_states = q->max_states,
                                    .is_proof = q->is_proof,
                                    .reached = q->reached,
                                    .begins = begins,
                                    .wants = wants,
                                    .take = take,
                                    .context = &a,
                                    .cut = is_reduced ? &r->lines.limit : NULL};
  query.restriction.is_last = is_last;
  query.restriction.context = &a;
  const struct exploration_result result = exploration_search(&r->exploration, &query);
  r->limit = result.limit;
  r->lacks_slots |= result.lacks_slots;
  r->has_met_fault |= result.has_failed_event;
  r->visited += result.visited;
  if (result.outcome != EXPLORATION_COMPLETE || !r->lacks_slots)
    return result.outcome;
  r->limit = search_limit_text(SEARCH_PROCESS_SLOTS); /* that the callbacks have met */
  return EXPLORATION_STOPPED;
}

static void close_guided(void *ts) {
  paths_close(ts);
}

static void forget_positions(void *runs, uint8_t *state) {
  struct runs *r = runs;
  struct line_position at = runs_position_in(r, state);
  lines_keep_only(&r->lines, &at);
  runs_set_position(r, state, at);
}

struct event_list runs_translate(struct runs *r, const struct search_trail *path,
                                 bool is_searching, struct arena *arena) {
  r->replay.normalise =
      r->exploration.monitor != NULL && !is_searching ? forget_positions : NULL;
  r->replay.context = r;
  const enum replay_status status = replay_translate(&r->replay, r->reduced.ts, path);
  if (status == REPLAY_BROKEN && !guard_is_overdue())
    runs_fail_replay(r);
  if (status != REPLAY_FINE)
    arena_fail(arena);
  const uint32_t n = r->replay.trail.n_events;
  struct event_list *run = ARENA_NEW(arena, struct event_list);
  *run = (struct event_list){r->replay.variant->loaded->ts, paths_copy(r->replay.paths, arena),
                             ARENA_ARRAY(arena, n + 1, struct ts_event), n, n + 1};
  memcpy(run->at, r->replay.trail.event, n * sizeof *run->at);
  if (run->paths.n > 0) {
    struct ts *guided = paths_open(run->ts, &run->paths, r->loaded.budget);
    if (guided == NULL)
      arena_fail(arena);
    arena_at_close(arena, close_guided, guided);
    run->ts = guided;
  }
  return *run;
}
