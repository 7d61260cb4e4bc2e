/* lasso.c - see lasso.h.
 *
 * Breadth-first rings around a goal guide a walk of the compiled model. A cycle visits its
 * goals in turn, and then returns to its start. If it cannot, it has descended into another
 * component, and begins again there (Clarke, Grumberg, McMillan and Zhao, DAC 1995).
 */
#include "search/symbolic/lasso.h"

#include "search/symbolic/guide.h"

#include "ts/product/premises.h"
#include "ts/product/shape.h"

#include "base/bits.h"

#include <string.h>

struct walk {
  struct pair_sets *pairs;
  struct {
    struct ts_event *at;
    uint32_t n, capacity;
  } event;
  int32_t *state, *next; /* the current pair, with `at`; scratch */
  uint32_t at;
  /* What the cycle has met so far. The arrays are by condition. */
  uint64_t marks;
  bool *was_taken, *was_enabled, *was_disabled;
  struct premise_tally premises;
  /* The step that is being sought. */
  const dd *target;
  dd way; /* the states and inner states that it may reach */
  struct demand demand;
  const struct claim_edge *taken;
  bool has_events;
};

static bool is_in(const struct walk *w, const dd *set) {
  return set_contains(w->pairs->graph->d, set[w->at], w->state);
}

[[noreturn]] static void complain(const struct walk *w) {
  w->pairs->graph->complaint = "the compiled model does not follow a counterexample";
  dd_leave(w->pairs->graph->d, DD_CANCELLED);
}

/* ---- steps ---- */

static bool may_take(const struct walk *w, uint32_t edge) {
  const struct pair_sets *p = w->pairs;
  const struct claim_edge *e = &p->claim->edge[edge];
  return (w->demand.marks & ~e->marks) == 0 && e->fault == 0 &&
         set_contains(p->graph->d, p->enabling[edge], w->state);
}

/* Takes the event, which leads to w->next, if some edge of the claim suits. */
static void try_event(struct walk *w, struct ts_event event, bool moves) {
  const struct pair_sets *p = w->pairs;
  const struct claim *claim = p->claim;
  const uint32_t first = claim->first[w->at];
  for (uint32_t i = first; i < claim->first[w->at + 1]; i++) {
    const struct claim_edge *e = &claim->edge[i];
    if (!set_contains(p->graph->d, w->target[e->to], w->next) || !may_take(w, i))
      continue;
    const bool *movers =
        moves && p->n_conditions > 0 ? oracle_movers(p->graph->oracle, event) : NULL;
    if (w->demand.condition != TS_NONE && (movers == NULL || !movers[w->demand.condition]))
      return;
    for (uint32_t k = 0; movers != NULL && k < p->n_conditions; k++)
      w->was_taken[k] |= movers[k];
    event.choice = event.choice * product_max_edges(claim) + i - first;
    *ARENA_PUSH(p->graph->arena, &w->event) = event;
    w->taken = e;
    return;
  }
}

static bool visit_event(void *walk, const struct ts_edge *edge, const uint8_t *row) {
  struct walk *w = walk;
  w->has_events = true;
  if (oracle_read(w->pairs->graph->oracle, row, w->next))
    try_event(w, edge->event, true);
  return w->taken == NULL;
}

static bool is_on_way(void *walk, const int32_t *state, uint32_t) {
  const struct walk *w = walk;
  return set_contains(w->pairs->graph->d, w->way, state);
}

static void seek_event(struct walk *w) {
  struct graph *g = w->pairs->graph;
  const struct claim *claim = w->pairs->claim;
  dd ends = DD_EMPTY;
  for (uint32_t i = claim->first[w->at]; i < claim->first[w->at + 1]; i++)
    if (may_take(w, i))
      ends = graph_union(g, ends, w->target[claim->edge[i].to]);
  w->way = graph_union(g, ends, graph_inner_before(g, ends));
  if (!guide_seek(g->oracle, is_on_way, TS_NONE, visit_event, w))
    oracle_examine(g->oracle, ORACLE_UNTIL_FAULT, visit_event, w);
}

static void note_state(struct walk *w) {
  const struct pair_sets *p = w->pairs;
  for (uint32_t i = 0; i < p->claim->n_pairs; i++) {
    if (set_contains(p->graph->d, pairs_premise(p, i, CLAIM_TRIGGER), w->state))
      bits_set(w->premises.triggered, i);
    if (set_contains(p->graph->d, pairs_premise(p, i, CLAIM_RESPONSE), w->state))
      bits_set(w->premises.met, i);
  }
  for (uint32_t i = 0; i < p->n_conditions; i++)
    (set_contains(p->graph->d, p->enabled[i], w->state) ? w->was_enabled : w->was_disabled)[i] =
        true;
}

static void step_into(struct walk *w, const dd *target, struct demand demand) {
  struct graph *g = w->pairs->graph;
  const size_t bytes = g->d->n_levels * sizeof *w->state;
  w->target = target;
  w->demand = demand;
  w->taken = NULL;
  w->has_events = false;
  memcpy(w->next, w->state, bytes);
  oracle_load(g->oracle, w->state);
  if (!w->pairs->is_stopped &&
      oracle_examine(g->oracle, ORACLE_BOUNDED, visit_event, w).is_partial)
    seek_event(w);
  if (!w->has_events)
    try_event(w, (struct ts_event){g->oracle->ts->shape->n_actions, 0}, false);
  if (w->taken == NULL)
    complain(w);
  memcpy(w->state, w->next, bytes);
  w->at = w->taken->to;
  w->marks |= w->taken->marks;
  note_state(w);
}

/* ---- paths ---- */

struct ring {
  const dd *set;
  const struct ring *inner;
};

/* The goal must be reachable within the set. */
static void walk_to(struct walk *w, const dd *goal, const dd *within) {
  struct pair_sets *p = w->pairs;
  struct kept *const before = p->graph->kept;
  const struct ring *ring = &(struct ring){goal, NULL};
  dd *seen = pairs_copy(p, goal);
  while (!is_in(w, ring->set)) {
    struct ring *outer = ARENA_NEW(p->graph->arena, struct ring);
    dd *set = pairs_copy(p, NULL);
    pairs_step(p, BACKWARD, ring->set, within, ANY_STEP, set);
    pairs_subtract(p, set, seen);
    if (pairs_are_empty(p, set))
      complain(w);
    for (uint32_t q = 0; q < p->n; q++)
      seen[q] = graph_union(p->graph, seen[q], set[q]);
    *outer = (struct ring){set, ring};
    ring = outer;
    dd_tidy(p->graph->d);
  }
  while ((ring = ring->inner) != NULL)
    step_into(w, ring->set, ANY_STEP);
  p->graph->kept = before;
}

/* If the goal is out of reach, the pairs that reach it are removed from the set instead. */
static bool try_walk(struct walk *w, const dd *goal, dd *within) {
  struct pair_sets *p = w->pairs;
  struct kept *const before = p->graph->kept;
  dd *reaching = pairs_copy(p, goal);
  if (!is_in(w, goal))
    pairs_reach_back(p, reaching, within);
  const bool reaches = is_in(w, reaching);
  if (reaches)
    walk_to(w, goal, reaching);
  else if (pairs_are_empty(p, reaching))
    complain(w);
  else
    pairs_subtract(p, within, reaching);
  p->graph->kept = before;
  return reaches;
}

/* ---- cycles ---- */

static bool is_owed(const struct walk *w, uint32_t condition) {
  return !w->was_taken[condition] && w->was_enabled[condition] &&
         (pairs_is_strong(w->pairs, condition) || !w->was_disabled[condition]);
}

/* A step that the cycle lacks; ANY_STEP if there is none. */
static struct demand next_demand(const struct walk *w) {
  const uint64_t marks = bits_lowest(w->pairs->claim->n_marks) & ~w->marks;
  for (uint32_t i = 0; i < w->pairs->n_conditions && marks == 0; i++)
    if (is_owed(w, i))
      return (struct demand){0, i, false};
  return (struct demand){marks & -marks, TS_NONE, false};
}

/* Walks to the response of each premise that the cycle has triggered. False as for try_walk().
 */
static bool try_responses(struct walk *w, dd *within, dd *goal) {
  for (uint32_t i = 0; !premises_are_met(&w->premises); i = (i + 1) % w->pairs->claim->n_pairs)
    if (bits_test(w->premises.triggered, i) && !bits_test(w->premises.met, i)) {
      pairs_select(w->pairs, goal, within, pairs_premise(w->pairs, i, CLAIM_RESPONSE));
      if (!try_walk(w, goal, within))
        return false;
    }
  return true;
}

/* False if the cycle from the current pair does not close. The set has then shrunk. */
static bool try_cycle(struct walk *w, dd *within, dd *start, dd *goal) {
  struct pair_sets *p = w->pairs;
  const uint32_t first = w->event.n;
  memset(start, 0, p->n * sizeof *start);
  start[w->at] = graph_state(p->graph, w->state);
  memset(w->was_taken, 0, 3 * (size_t)p->n_conditions * sizeof *w->was_taken);
  w->marks = 0;
  w->premises = (struct premise_tally){{0}, {0}};
  note_state(w);
  for (;;) {
    if (!try_responses(w, within, goal))
      return false;
    const struct demand demand = next_demand(w);
    const bool is_met = w->event.n > first && demand.marks == 0 && demand.condition == TS_NONE;
    if (is_met && is_in(w, start))
      return true;
    if (!is_met)
      pairs_step(p, BACKWARD, within, within, demand, goal);
    if (demand.condition != TS_NONE && !pairs_is_strong(p, demand.condition))
      pairs_add_disabled(p, goal, within, demand.condition);
    if (!try_walk(w, is_met ? start : goal, within))
      return false;
    if (!is_met && (demand.condition == TS_NONE || is_owed(w, demand.condition)))
      step_into(w, within, demand);
  }
}

/* Closes a cycle, and returns the number of events before it. */
static uint32_t close_cycle(struct walk *w, dd *within) {
  struct pair_sets *p = w->pairs;
  dd *start = pairs_copy(p, NULL), *scratch = pairs_copy(p, NULL);
  uint32_t stem = w->event.n;
  while (!try_cycle(w, within, start, scratch))
    stem = w->event.n;
  return stem;
}

/* The initial states from which the goal can be reached. */
static dd starts_towards(struct pair_sets *p, const dd *goal) {
  struct graph *g = p->graph;
  if (g->oracle->ts->shape->n_initial == 1)
    return *g->initial;
  struct kept *const before = g->kept;
  dd *reaching = pairs_copy(p, goal);
  pairs_reach_back(p, reaching, p->reached);
  const dd starts = graph_intersection(g, *g->initial, reaching[p->claim->initial]);
  g->kept = before;
  return starts;
}

/* Opens a walk that has come to the goal. Returns the number of its initial state. */
static uint32_t begin_walk(struct walk *w, struct pair_sets *p, const dd *goal) {
  struct graph *g = p->graph;
  *w = (struct walk){.pairs = p,
                     .state = ARENA_ARRAY(g->arena, g->d->n_levels, int32_t),
                     .next = ARENA_ARRAY(g->arena, g->d->n_levels, int32_t),
                     .at = p->claim->initial,
                     .was_taken = ARENA_ARRAY(g->arena, 3 * (size_t)p->n_conditions + 1, bool)};
  w->was_enabled = w->was_taken + p->n_conditions;
  w->was_disabled = w->was_enabled + p->n_conditions;
  set_draw(g->d, starts_towards(p, goal), &g->random, w->state);
  const uint32_t initial = oracle_find_initial(g->oracle, w->state);
  walk_to(w, goal, p->reached);
  return initial;
}

static struct search_trail end_walk(struct walk *w, uint32_t initial, dd *goal,
                                    bool has_cycle) {
  const uint32_t stem = has_cycle ? close_cycle(w, goal) : w->event.n;
  return (struct search_trail){initial, w->event.n, w->event.n - stem, w->event.at};
}

struct search_trail lasso_make(struct pair_sets *p, dd *goal, bool has_cycle) {
  struct walk w;
  const uint32_t initial = begin_walk(&w, p, goal);
  return end_walk(&w, initial, goal, has_cycle);
}

struct search_trail lasso_make_stopped(struct pair_sets *p, const dd *stopping,
                                       struct pair_sets *stopped, dd *goal, bool has_cycle) {
  struct walk w;
  dd *reaching = pairs_copy(p, goal), *last = pairs_copy(p, NULL);
  pairs_reach_back(stopped, reaching, stopped->reached);
  pairs_step(stopped, BACKWARD, reaching, stopping, ANY_STEP, last);
  const uint32_t initial = begin_walk(&w, p, last);
  w.pairs = stopped;
  step_into(&w, reaching, ANY_STEP);
  walk_to(&w, goal, reaching);
  return end_walk(&w, initial, goal, has_cycle);
}
