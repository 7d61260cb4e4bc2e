/* shorten.c - shortens a counterexample, with bounded effort.
 *
 * In rounds, the trail loses the steps that the error does not need (slice.c), and is replaced
 * by the shortest one to the same error in its neighbourhood (around.h, nearest.h). That is
 * explored with the trail's own actions alone, which gets further, and then with all.
 *
 * The first cycle of a depth-first search is seldom the nearest, so for a lasso the product is
 * first explored from the initial state. A shorter lasso bounds the depth that is worth
 * exploring, so the graph is searched repeatedly while it grows. With several marks or fairness
 * that search is greedy, and the cycle at hand also gets the shortest stem. If the exploration
 * ends before it has a cycle, the stem takes a shortcut to one of its late states: the path of
 * a depth-first search often comes near the initial state again.
 */
#include "search/cycles/fairness.h"
#include "search/error/trail.h"
#include "search/error/walk.h"
#include "search/polling.h"
#include "search/shorten/nearest.h"
#include "search/shorten/trails.h"

#include "base/bits.h"
#include "base/guard.h"

#include "ts/memory.h"

#include <string.h>

enum {
  /* Shortening may have this part of the searches' cost. An event takes it about twice as long,
   * since it keeps and searches the graph. */
  COST_PART = 10,
  MIN_COST = 20000000,      /* a cost that a user does not notice */
  NOTICED_COST = 100000000, /* a cost that a user notices */
  /* A short trail is easy to read, and a long one useless. So it may have this much times the
   * square of its length, up to a limit. */
  PAIR_COST = 80000,
  MAX_EVENTS = 40,
  /* The exploration from the initial state may have this much for each event of a lasso, up to
   * this many times the cost of the searches. */
  LASSO_EVENT_COST = 400000,
  LASSO_FACTOR = 2,
  MIN_LASSO_LIMIT = 500000000, /* the least limit for a lasso, after a short search */
  FIRST_SEARCH = 500,          /* states expanded before the first search for a lasso */
  GROWTH = 8,                  /* the factor from one search for a lasso to the next */
  ROUND_PART = 4,              /* a round gets this part of the cost that is left */
  GAIN_PART = 10,              /* a round must remove this part of the trail to earn another */
  REPLAY_FACTOR = 2,  /* multiplies the cost of an event that is replayed and looked up alone */
  POLL_EVENTS = 4096, /* events of a replay between two looks at the clock */
  MAX_ENDS = 4096     /* error states that are compared */
};

struct shorten {
  struct search *search;
  struct search_trail *trail;
  struct around around;
  uint64_t searched, cost_left; /* the cost so far, and that for shortening */
  uint64_t n_replayed;          /* events of the trail that have yet to be charged */
  bool plain;                   /* one mark and no fairness: any cycle with the mark will do */
  struct ts_event *event;       /* scratch for another trail */
  /* For a lasso, state[i] is where event i is fired. For a trail without a cycle, these are the
   * error states. */
  uint32_t *state;
};

static uint32_t stem_length(const struct shorten *d) {
  return d->trail->n_events - d->trail->n_cycle;
}

static bool open_around(struct shorten *d, uint64_t max_cost) {
  return around_open(&d->around, d->search->worker, max_cost);
}

uint64_t search_shortening_cost(uint64_t searched, uint32_t n_events) {
  const uint64_t n = MIN_OF(n_events, MAX_EVENTS), needed = MIN_COST / 2 + PAIR_COST * n * n;
  return MAX_OF(searched / COST_PART, needed);
}

static uint64_t own_share(const struct shorten *d, uint64_t cost) {
  return cost / MAX_OF(d->search->options->effort_divisor, 1u);
}

/* The cost of the exploration from the initial state. Only a lasso that is too long to read
 * makes the user wait. */
static uint64_t lasso_cost(const struct shorten *d) {
  const uint64_t usual = search_shortening_cost(d->searched, d->trail->n_events) / 2;
  const uint64_t earned = (uint64_t)LASSO_EVENT_COST * d->trail->n_events;
  const uint64_t share = LASSO_FACTOR * d->searched;
  const uint64_t limit = MAX_OF(share, MIN_LASSO_LIMIT);
  return own_share(d, earned <= usual ? usual : MIN_OF(earned, limit));
}

/* What is left also shrinks with the trail. */
static void spend(struct shorten *d, uint64_t cost) {
  const uint64_t most = search_shortening_cost(d->searched, d->trail->n_events);
  d->cost_left -= MIN_OF(cost, d->cost_left);
  d->cost_left = MIN_OF(d->cost_left, most);
}

static uint64_t event_cost(const struct shorten *d) {
  const struct search_stats *stats = &d->search->result->stats;
  const uint64_t work = stats->events + stats->visited + 1;
  return 1 + 2 * search_cost(d->search->shape, stats, work) / work;
}

static void close_around(struct shorten *d) {
  spend(d, around_cost(&d->around) + event_cost(d) * d->n_replayed);
  d->n_replayed = 0;
  around_close(&d->around);
}

/* ---- along the lasso ---- */

/* The states with which an exploration begins. */
enum roots { INITIAL_STATE, WHOLE_TRAIL };

static void begin_replay(struct shorten *d, struct search_walk *walk) {
  walk_begin(walk, d->search->ts, d->trail, &d->search->worker->walk);
}

static void charge_replay(struct shorten *d) {
  d->n_replayed += REPLAY_FACTOR * (uint64_t)d->trail->n_events;
}

/* Adds states of the trail to the graph, until that is stopped. False if the replay fails. */
static bool add_roots(struct shorten *d, enum roots roots) {
  struct around *a = &d->around;
  struct search_walk walk;
  if (roots == WHOLE_TRAIL)
    charge_replay(d);
  for (begin_replay(d, &walk); search_walk_next(&walk);) {
    if (walk.edge != NULL && walk.edge->kind == TS_MODEL_ERROR) /* it has no successor */
      break;
    a->stopped |= around_add(a, walk.state, walk.length) == AROUND_NONE;
    if (roots == INITIAL_STATE)
      break;
    a->stopped |= walk.n % POLL_EVENTS == 0 && worker_is_overdue(d->search->worker);
    if (a->stopped)
      break;
  }
  return !walk.has_failed;
}

/* Notes the graph's numbers of the lasso's states in d->state. False if the replay fails. */
static bool find_lasso_states(struct shorten *d) {
  struct search_walk walk;
  charge_replay(d);
  for (begin_replay(d, &walk); search_walk_next(&walk);)
    d->state[walk.n] = around_find(&d->around, walk.state, walk.length);
  return !walk.has_failed;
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

/* Keeps the cycle, and takes the best shortcut from the initial state to a state of the lasso.
 * If that is on the cycle, this is rotated to start there. A cycle that renames goals keeps its
 * start, since only from there does one round meet them all. */
static void improve_stem(struct shorten *d) {
  struct search_trail *trail = d->trail;
  struct nearest_lasso lasso = {.event = d->event, .most = stem_length(d)};
  const struct ts_event *cycle = trail->event + stem_length(d);
  const uint32_t n = trail->n_cycle, stem = stem_length(d);
  const uint32_t n_targets = search_renames_goals(d->search) ? stem + 1 : trail->n_events;
  uint32_t which;
  if (!find_lasso_states(d) ||
      !nearest_stem(&d->around, d->state, n_targets, stem, &lasso, &which))
    return;
  for (; which < stem; which++)
    lasso.event[lasso.n++] = trail->event[which];
  for (uint32_t i = 0; i < n; i++)
    lasso.event[lasso.n + i] = cycle[(which - stem + i) % n];
  trail->n_events = lasso.n + n;
  memcpy(trail->event, lasso.event, trail->n_events * sizeof *lasso.event);
}

/* Explores the product from these states of the lasso. True if every useful state was
 * explored. */
static bool explore_and_improve(struct shorten *d, enum roots roots, const uint64_t *skip) {
  struct around *a = &d->around;
  bool is_done = false;
  const struct ts_shape *shape = d->search->shape;
  const bool is_fair = search_assumes_fairness(d->search);
  const bool is_open =
      open_around(d, roots == INITIAL_STATE ? lasso_cost(d) : d->cost_left / ROUND_PART);
  a->skip = skip;
  a->first_pair = shape->n_marks + fair_conditions(d->search);
  const bool fits = a->first_pair + search_n_pairs(d->search) <= FAIR_GOALS &&
                    !search_renames_goals(d->search);
  if (is_fair && fits)
    a->fair = fair_open(a->worker, worker_tick_overdue);
  a->has_goals = !d->plain && fits && (!is_fair || a->fair != NULL);
  if (is_open && add_roots(d, roots) && a->n > 0)
    for (uint64_t most = FIRST_SEARCH; !a->stopped && !is_done; most *= GROWTH) {
      around_explore(a, most, d->trail->n_events);
      if (d->plain || a->has_goals)
        improve_lasso(d);
      if (!d->plain || (roots == INITIAL_STATE && a->stopped))
        improve_stem(d);
      is_done = around_is_done(a, d->trail->n_events);
      const uint64_t worth = lasso_cost(d);
      a->max_cost = MIN_OF(worth, a->max_cost);
    }
  if (a->fair != NULL)
    fair_close(a->fair);
  const uint64_t for_rounds = roots == INITIAL_STATE ? d->cost_left / 2 : 0;
  close_around(d);
  d->cost_left = MAX_OF(d->cost_left, for_rounds);
  spend(d, 0);
  return is_done;
}

/* ---- paths ---- */

/* True if the error occurs in a known state; *last is then the event that fails, if any. */
static bool has_error(struct shorten *d, uint64_t state, struct ts_event *last) {
  struct around *a = &d->around;
  struct ts_batch *batch = &a->rows.batch;
  const uint32_t length = a->kind->get(a->work, state, a->row);
  if (!d->search->result->error.in_last_event)
    return worker_is_error_state(a->worker, a->row, length);
  struct ts_events events = around_events(a, length);
  while (around_next_batch(a, &events)) {
    for (uint32_t i = 0; i < batch->n; i++)
      if (worker_is_error_edge(a->worker, &batch->edge[i])) {
        *last = batch->edge[i].event;
        return true;
      }
  }
  return false;
}

/* Firing the events of all states that were left open would cost more than the exploration. */
static bool is_candidate(const struct shorten *d, uint64_t state) {
  const struct search_error *error = &d->search->result->error;
  const struct around *a = &d->around;
  if (error->kind == SEARCH_DEADLOCK || error->kind == SEARCH_INVALID_END)
    return state < a->fired && a->first[state] == a->first[state + 1];
  return state < a->fired || !error->in_last_event;
}

/* Explores around the trail, and replaces it by the shortest path to a state with the same
 * error. `failing` is 1 if the error is in an event, which is then appended. */
static void improve_path(struct shorten *d, const uint64_t *skip) {
  struct around *a = &d->around;
  struct search_trail *trail = d->trail;
  const uint32_t failing = d->search->result->error.in_last_event ? 1 : 0;
  struct nearest_lasso path = {.event = d->event, .most = trail->n_events - failing};
  struct ts_event last = {0, 0};
  uint32_t n = 0, which;
  if (open_around(d, d->cost_left / ROUND_PART) && add_roots(d, WHOLE_TRAIL) && !a->stopped) {
    const uint64_t on_trail = a->n;
    a->skip = skip;
    around_explore(a, UINT64_MAX, trail->n_events + 1);
    a->max_cost += around_cost(a); /* for the events that are listed again */
    for (uint64_t i = 0; i < a->n && n < MAX_ENDS && !worker_is_overdue(a->worker); i++)
      if ((i < on_trail || is_candidate(d, i)) && has_error(d, i, &last))
        d->state[n++] = (uint32_t)i;
  }
  if (n > 0 && nearest_stem(a, d->state, n, 0, &path, &which) &&
      has_error(d, d->state[which], &last)) {
    path.event[path.n] = last;
    trail->n_events = path.n + failing;
    memcpy(trail->event, path.event, trail->n_events * sizeof *path.event);
    if (skip == NULL && a->fired == a->n && n < MAX_ENDS) /* none is shorter */
      d->cost_left = 0;
  }
  close_around(d);
}

/* ---- rounds ---- */

/* A round replays the trail several times, which may take longer than the search did. */
static bool affords_replay(const struct shorten *d) {
  return event_cost(d) * REPLAY_FACTOR * d->trail->n_events <=
         search_shortening_cost(d->searched, d->trail->n_events);
}

static void slice(struct shorten *d) {
  const uint64_t unit = event_cost(d);
  spend(d, unit * search_slice_trail(d->search, d->event, d->cost_left / 2 / unit));
}

static void improve(struct shorten *d, const uint64_t *skip) {
  if (d->trail->n_cycle > 0)
    explore_and_improve(d, WHOLE_TRAIL, skip);
  else
    improve_path(d, skip);
}

static void shorten(struct shorten *d) {
  const struct search_trail *trail = d->trail;
  const size_t states = (MAX_ENDS + (size_t)trail->n_events) * sizeof *d->state;
  const size_t actions = BITS_WORDS(d->search->shape->n_actions) * sizeof(uint64_t);
  uint64_t *skip = budget_alloc(d->search->budget, BUDGET_OTHER, actions);
  d->state = budget_alloc(d->search->budget, BUDGET_OTHER, states);
  const bool is_done = d->state == NULL || skip == NULL || trail->n_events == 1 ||
                       (trail->n_cycle > 0 && explore_and_improve(d, INITIAL_STATE, NULL));
  for (uint32_t before = UINT32_MAX;
       !is_done && trail->n_events < before - before / GAIN_PART &&
       d->cost_left >= MIN_COST / 4 && !worker_is_overdue(d->search->worker);) {
    slice(d);
    before = trail->n_events;
    if (trail->n_cycle == 0 && before <= d->search->options->short_enough)
      break;
    memset(skip, 0xFF, actions);
    for (uint32_t i = 0; i < trail->n_events; i++)
      bits_clear(skip, trail->event[i].action);
    improve(d, skip);
    if (d->cost_left > 0 && !worker_is_overdue(d->search->worker))
      improve(d, NULL);
  }
  budget_free(d->search->budget, BUDGET_OTHER, d->state, states);
  budget_free(d->search->budget, BUDGET_OTHER, skip, actions);
}

/* Of the time that is left. A trail that stays long needs the rest to be replayed and written.
 */
static const double TIME_SHARE = 0.25;

/* A long-running call of the model's code is aborted, since shortening is optional. */
static bool always_stop(void *) {
  return true;
}

void search_shorten_trail(struct search *s) {
  struct search_trail *trail = &s->result->error.trail;
  /* With unmatched variables, changed C memory or external state, successors depend on the path
   * taken, so a new exploration might not meet the same states. */
  if (s->options->as_found || trail->n_events == 0 || s->ts->stateful != NULL ||
      ts_memory_has_changed(s->ts) || ts_external(s->ts) != NULL)
    return;
  const struct search_stats *stats = &s->result->stats;
  const uint64_t searched =
      s->options->earlier_cost + search_cost(s->shape, stats, stats->events + stats->visited);
  const uint64_t cost = search_shortening_cost(searched, trail->n_events);
  struct shorten d = {.search = s,
                      .searched = searched,
                      .trail = trail,
                      .plain = s->shape->n_marks == 1 && !search_needs_fair_cycle(s)};
  d.cost_left = MAX_OF(own_share(&d, cost), MIN_COST / 2);
  if (trail->n_cycle == 0 && !affords_replay(&d))
    return;
  if (d.cost_left >= NOTICED_COST && searched >= MIN_COST && s->options->found != NULL)
    s->options->found(s->options->context, s->shape, trail->n_events);
  const size_t events = trail->n_events * sizeof *d.event;
  const struct guard_stop outer =
      guard_stop_by((struct guard_stop){.must_stop = always_stop, .spares_replays = true});
  worker_ration_time(s->worker, TIME_SHARE);
  d.event = budget_alloc(s->budget, BUDGET_OTHER, events);
  if (d.event != NULL)
    shorten(&d);
  s->result->is_replayed &= trail->n_events * sizeof *d.event == events;
  budget_free(s->budget, BUDGET_OTHER, d.event, events);
  guard_stop_by(outer);
}
