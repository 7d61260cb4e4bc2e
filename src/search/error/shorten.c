/* shorten.c - shortens a counterexample, with bounded effort.
 *
 * Depth-first search finds long paths, and its first cycle is seldom the nearest. So the
 * product is explored again (around.h), breadth-first from the initial state. If that is cut
 * short, it is also explored from all states of the lasso. With one mark, the
 * shortest lasso in that graph (nearest.h) replaces the original. With several marks or
 * fairness, the cycle stays, and the shortest path to one of its states becomes the stem.
 *
 * A larger graph has shorter lassos, and a shorter lasso bounds the depth that is worth
 * exploring. The graph is therefore searched repeatedly while it grows.
 *
 * A trail without a cycle is replaced by the shortest path to the same error in its
 * neighbourhood. Then the steps that the error does not need are removed (slice.c).
 */
#include "search/error/nearest.h"
#include "search/error/walk.h"

#include "base/guard.h"

#include "ts/memory.h"

#include <string.h>

enum {
  /* Exploring may have this part of the searches' cost. An event takes it somewhat longer,
   * since it keeps and searches the graph. */
  COST_PART = 8,
  MIN_COST = 20000000,      /* which a user does not notice, */
  NOTICED_COST = 100000000, /* and which one does */
  /* A long trail is useless as it is. It may have this much for each event, up to a limit. */
  EVENT_COST = 30000,
  MAX_EVENTS = 10000,
  FIRST_SEARCH = 500, /* states expanded before the first search for a lasso, */
  GROWTH = 8,         /* and the factor from one search to the next */
  MAX_ROUNDS = 4,     /* of shortening a path; another round follows only if */
  MIN_GAIN = 8,       /* the last one removed more than 1/MIN_GAIN of the events */
  MAX_ENDS = 4096     /* error states that are compared */
};

struct shorten {
  struct search *search;
  struct search_trail *trail;
  struct around around;
  uint64_t cost_left;
  bool plain;             /* one mark and no fairness: any cycle with the mark will do */
  struct ts_event *event; /* scratch for another trail */
  /* Unless `plain`, state[i] is where the cycle's event i is fired, and the first state is
   * repeated at the end. For a trail without a cycle, these are the error states. */
  uint32_t *state;
};

static uint32_t stem_length(const struct shorten *d) {
  return d->trail->n_events - d->trail->n_cycle;
}

/* The exploration gets this part of the cost that is left. */
static bool open_around(struct shorten *d, uint32_t part) {
  return around_open(&d->around, d->search->worker, d->cost_left / part);
}

static void close_around(struct shorten *d) {
  const uint64_t cost = around_cost(&d->around);
  d->cost_left -= cost < d->cost_left ? cost : d->cost_left;
  around_close(&d->around);
}

/* ---- along the lasso ---- */

/* Adds the initial state to the graph, and ends the replay there. */
static bool add_initial(void *context, uint32_t n, const struct ts_edge *edge,
                        const uint8_t *state, uint32_t length) {
  struct shorten *d = context;
  (void)n;
  (void)edge;
  d->around.stopped |= around_add(&d->around, state, length) == AROUND_NONE;
  return false;
}

/* Adds every state of the trail to the graph. */
static bool add_state(void *context, uint32_t n, const struct ts_edge *edge,
                      const uint8_t *state, uint32_t length) {
  struct shorten *d = context;
  (void)add_initial(context, n, edge, state, length);
  return !d->around.stopped;
}

/* Notes the graph's numbers of the cycle's states in d->state. */
static bool find_state(void *context, uint32_t n, const struct ts_edge *edge,
                       const uint8_t *state, uint32_t length) {
  struct shorten *d = context;
  (void)edge;
  if (n >= stem_length(d))
    d->state[n - stem_length(d)] = around_find(&d->around, state, length);
  return true;
}

static bool replay(struct shorten *d, walk_step *step) {
  return walk_replay(d->search->ts, d->trail, &d->search->worker->walk, step, d);
}

/* ---- searching the graph ---- */

/* Replaces the trail by a shorter lasso of the graph, if there is one. */
static void improve_lasso(struct shorten *d) {
  struct search_trail *trail = d->trail;
  struct nearest_lasso lasso = {.event = d->event, .most = trail->n_events};
  if (!nearest_lasso(&d->around, &lasso))
    return;
  memcpy(trail->event, lasso.event, lasso.n * sizeof *lasso.event);
  trail->n_events = lasso.n;
  trail->n_cycle = lasso.n_cycle;
}

/* Keeps the cycle, rotated to start at the state that is nearest to the initial one, and makes
 * the shortest path there the stem, if that is shorter. */
static void improve_stem(struct shorten *d) {
  struct search_trail *trail = d->trail;
  struct nearest_lasso lasso = {.event = d->event, .most = stem_length(d)};
  const struct ts_event *cycle = trail->event + stem_length(d);
  const uint32_t n = trail->n_cycle;
  uint32_t which;
  if (!replay(d, find_state) || !nearest_stem(&d->around, d->state, n, &lasso, &which))
    return;
  for (uint32_t i = 0; i < n; i++)
    lasso.event[lasso.n + i] = cycle[(which + i) % n];
  trail->n_events = lasso.n + n;
  memcpy(trail->event, lasso.event, trail->n_events * sizeof *lasso.event);
}

/* The distance beyond which states cannot shorten the lasso. */
static uint32_t levels(const struct shorten *d) {
  return d->plain ? d->trail->n_events : stem_length(d);
}

/* Explores the product from the states that `add` supplies: the initial one, or all of the
 * lasso. True if every useful state was explored. */
static bool explore_and_improve(struct shorten *d, walk_step *add) {
  struct around *a = &d->around;
  bool is_done = false;
  if (open_around(d, add == add_initial ? 2 : 1) && replay(d, add) && a->n > 0)
    for (uint64_t most = FIRST_SEARCH; !a->stopped && !is_done; most *= GROWTH) {
      around_explore(a, most, levels(d));
      (d->plain ? improve_lasso : improve_stem)(d);
      is_done = around_is_done(a, levels(d));
    }
  close_around(d);
  return is_done;
}

static void shorten_lasso(struct shorten *d) {
  const size_t states = (d->trail->n_cycle + UINT64_C(1)) * sizeof *d->state;
  d->state = budget_alloc(d->search->budget, BUDGET_OTHER, states);
  if (d->state != NULL && !explore_and_improve(d, add_initial))
    (void)explore_and_improve(d, add_state);
  budget_free(d->search->budget, BUDGET_OTHER, d->state, states);
}

/* ---- paths ---- */

/* True if the error occurs in a known state; *last is then the event that fails, if any. */
static bool has_error(struct shorten *d, uint64_t state, struct ts_event *last) {
  struct around *a = &d->around;
  struct ts_batch *batch = &a->rows.batch;
  const struct ts *ts = d->search->ts;
  const uint32_t length = a->kind->get(a->work, state, a->row);
  struct ts_event cursor = {0, 0};
  if (!d->search->result->error.in_last_event)
    return worker_is_error_state(a->worker, a->row, length);
  for (int32_t left = 1; left == 1;) {
    batch->n = 0;
    left = ts_code(ts)->successors(ts, a->row, length, &cursor, NULL, batch);
    for (uint32_t i = 0; left != 2 && i < batch->n; i++)
      if (worker_is_error_edge(a->worker, &batch->edge[i])) {
        *last = batch->edge[i].event;
        return true;
      }
  }
  return false;
}

/* The last event may have no successor. */
static bool add_path_state(void *context, uint32_t n, const struct ts_edge *edge,
                           const uint8_t *state, uint32_t length) {
  return (edge == NULL || edge->kind != TS_MODEL_ERROR) &&
         add_state(context, n, edge, state, length);
}

/* Explores around the trail, and replaces it by the shortest path to a state with the same
 * error. `failing` is 1 if the error is in an event, which is then appended. */
static void improve_path(struct shorten *d) {
  struct around *a = &d->around;
  struct search_trail *trail = d->trail;
  const uint32_t failing = d->search->result->error.in_last_event;
  struct nearest_lasso path = {.event = d->event, .most = trail->n_events - failing};
  struct ts_event last = {0, 0};
  uint32_t n = 0, which;
  if (open_around(d, 3) && replay(d, add_path_state) && !a->stopped) {
    around_explore(a, UINT64_MAX, trail->n_events);
    for (uint64_t i = 0; i < a->n && n < MAX_ENDS && !worker_is_overdue(a->worker); i++)
      if (has_error(d, i, &last))
        d->state[n++] = (uint32_t)i;
  }
  if (n > 0 && nearest_stem(a, d->state, n, &path, &which) &&
      has_error(d, d->state[which], &last)) {
    path.event[path.n] = last;
    trail->n_events = path.n + failing;
    memcpy(trail->event, path.event, trail->n_events * sizeof *path.event);
  }
  close_around(d);
}

static void shorten_path(struct shorten *d) {
  const size_t states = MAX_ENDS * sizeof *d->state;
  d->state = budget_alloc(d->search->budget, BUDGET_OTHER, states);
  for (uint32_t i = 0; d->state != NULL && i < MAX_ROUNDS && d->trail->n_events > 1; i++) {
    const uint32_t before = d->trail->n_events;
    improve_path(d);
    search_slice_trail(d->search);
    if (before - d->trail->n_events <= before / MIN_GAIN)
      break;
  }
  budget_free(d->search->budget, BUDGET_OTHER, d->state, states);
}

/* A long-running call of the model's code is aborted, since shortening is optional. */
static bool always_stop(void *context) {
  (void)context;
  return true;
}

void search_shorten_trail(struct search *s) {
  struct search_trail *trail = &s->result->error.trail;
  /* With unmatched variables or changed C memory, successors depend on the path taken, so a new
   * exploration might not meet the same states. */
  if (s->options->as_found || trail->n_events == 0 || s->ts->stateful != NULL ||
      ts_memory_has_changed(s->ts))
    return;
  const struct search_stats *stats = &s->result->stats;
  const uint64_t earned = (s->options->earlier_cost +
                           search_cost(s->shape, stats, stats->events + stats->visited)) /
                          COST_PART;
  const uint64_t needed =
      MIN_COST +
      (uint64_t)EVENT_COST * (trail->n_events < MAX_EVENTS ? trail->n_events : MAX_EVENTS);
  if (earned >= NOTICED_COST && s->options->found != NULL)
    s->options->found(s->options->context, s->shape, trail->n_events);
  struct shorten d = {.search = s,
                      .cost_left = earned > needed ? earned : needed,
                      .trail = trail,
                      .plain = s->shape->n_marks == 1 && s->options->fairness == SEARCH_UNFAIR};
  const size_t events = trail->n_events * sizeof *d.event;
  const struct guard_stop outer = guard_stop_by((struct guard_stop){always_stop, NULL});
  d.event = budget_alloc(s->budget, BUDGET_OTHER, events);
  if (d.event != NULL)
    (trail->n_cycle > 0 ? shorten_lasso : shorten_path)(&d);
  budget_free(s->budget, BUDGET_OTHER, d.event, events);
  guard_stop_by(outer);
}
