/* pairs.c - see pairs.h. */
#include "search/symbolic/pairs.h"

#include "search/symbolic/labels.h"

#include <assert.h>
#include <string.h>

dd *pairs_copy(struct pair_sets *p, const dd *set) {
  dd *copy = graph_keep(p->graph, p->n);
  return set == NULL ? copy : memcpy(copy, set, p->n * sizeof *set);
}

bool pairs_are_empty(const struct pair_sets *p, const dd *set) {
  for (uint32_t q = 0; q < p->n; q++)
    if (set[q] != DD_EMPTY)
      return false;
  return true;
}

bool pairs_assign(const struct pair_sets *p, dd *set, const dd *value) {
  const bool differs = memcmp(set, value, p->n * sizeof *set) != 0;
  memcpy(set, value, p->n * sizeof *set);
  return differs;
}

void pairs_subtract(struct pair_sets *p, dd *set, const dd *removed) {
  for (uint32_t q = 0; q < p->n; q++)
    set[q] = graph_minus(p->graph, set[q], removed[q]);
}

bool pairs_is_strong(const struct pair_sets *p, uint32_t condition) {
  const struct ts_fairness *stated = p->graph->oracle->ts->shape->fairness;
  return stated != NULL ? stated->condition[condition].is_strong : p->fairness == SEARCH_STRONG;
}

void pairs_add_disabled(struct pair_sets *p, dd *set, const dd *within, uint32_t condition) {
  assert(condition < p->n_conditions);
  for (uint32_t q = 0; q < p->n; q++)
    set[q] =
        graph_union(p->graph, set[q], graph_minus(p->graph, within[q], p->enabled[condition]));
}

void pairs_select(struct pair_sets *p, dd *result, const dd *within, dd states) {
  for (uint32_t q = 0; q < p->n; q++)
    result[q] = graph_intersection(p->graph, within[q], states);
}

/* ---- steps ---- */

/* A step of the system from a state that enables the claim's edge, or a stutter step. */
static dd step_by(struct pair_sets *p, enum direction direction, dd set, dd within, dd enabling,
                  uint32_t condition) {
  struct graph *g = p->graph;
  dd *const from = direction == FORWARD ? &set : &within;
  *from = graph_intersection(g, *from, enabling);
  if (p->is_stopped)
    return graph_intersection(g, set, within);
  const dd dead = condition != TS_NONE || p->claim->ignores_finite_runs ? DD_EMPTY : g->dead;
  return graph_union(g, graph_step(g, direction, set, within, condition),
                     graph_intersection(g, graph_intersection(g, dead, set), within));
}

/* The edges between two states of the claim are taken together. */
void pairs_step(struct pair_sets *p, enum direction direction, const dd *set, const dd *within,
                struct demand demand, dd *result) {
  assert(result != set && result != within);
  const struct claim *claim = p->claim;
  const dd *from = direction == FORWARD ? set : within,
           *to = direction == FORWARD ? within : set;
  memset(result, 0, p->n * sizeof *result);
  dd_spend(p->graph->d, 1 + p->n / 8);
  for (uint32_t q = 0; q < p->n; q++) {
    const uint32_t first = claim->first[q], end = from[q] == DD_EMPTY ? 0 : claim->first[q + 1];
    for (uint32_t i = first; i < end; i++) {
      const struct claim_edge *e = &claim->edge[i];
      if (to[e->to] != DD_EMPTY && (demand.marks & ~e->marks) == 0 &&
          !(demand.skips_loops && e->to == q))
        p->merged[e->to] = graph_union(p->graph, p->merged[e->to], p->enabling[i]);
    }
    for (uint32_t i = first; i < end; i++) {
      const uint32_t next = claim->edge[i].to;
      const uint32_t source = direction == FORWARD ? q : next, at = q + next - source;
      if (p->merged[next] != DD_EMPTY && result[at] != within[at])
        result[at] = graph_union(
            p->graph, result[at],
            step_by(p, direction, set[source], within[at], p->merged[next], demand.condition));
      p->merged[next] = DD_EMPTY;
    }
  }
}

/* While the claim loops in one state, saturation takes all steps at once. */
void pairs_reach_back(struct pair_sets *p, dd *set, const dd *within) {
  struct graph *g = p->graph;
  struct kept *const before = g->kept;
  dd *grown = pairs_copy(p, set), *open = pairs_copy(p, NULL), *added = pairs_copy(p, NULL);
  while (!pairs_are_empty(p, grown)) {
    for (uint32_t q = 0; q < p->n; q++) {
      if (grown[q] != DD_EMPTY && set[q] != within[q] && !p->is_stopped) {
        graph_reach_into(g, BACKWARD, set[q], graph_intersection(g, within[q], p->looping[q]),
                         &set[q]);
        grown[q] = set[q];
      }
      open[q] = set[q] == within[q] ? DD_EMPTY : within[q];
    }
    pairs_step(p, BACKWARD, grown, open, (struct demand){0, TS_NONE, true}, added);
    for (uint32_t q = 0; q < p->n; q++) {
      const dd united = graph_union(g, set[q], added[q]);
      grown[q] = united == set[q] ? DD_EMPTY : united;
      set[q] = united;
    }
    dd_tidy(g->d);
  }
  g->kept = before;
}

/* ---- opening ---- */

static void read_edges(struct pair_sets *p) {
  struct graph *g = p->graph;
  const struct claim *claim = p->claim;
  graph_read(g, claim, p->enabling, p->faulty);
  for (uint32_t i = 0; i < claim->first[p->n]; i++) {
    const struct claim_edge *e = &claim->edge[i];
    if (e->to == e->from)
      p->looping[e->to] = graph_union(g, p->looping[e->to], p->enabling[i]);
    if (e->fault != 0)
      p->faulty[e->from] = graph_union(
          g, p->faulty[e->from],
          graph_minus(g, p->enabling[i], claim->ignores_finite_runs ? g->dead : DD_EMPTY));
  }
}

static void read_premises(struct pair_sets *p) {
  struct graph *g = p->graph;
  dd *undefined = graph_keep(g, 1);
  p->premise = graph_keep(g, 2 * p->claim->n_pairs);
  for (uint32_t i = 0; i < p->claim->n_pairs; i++) {
    graph_read(g, &p->claim->premise[i], &p->premise[2 * i], undefined);
    for (uint32_t q = 0; q < p->n; q++)
      p->faulty[q] = graph_union(g, p->faulty[q], *undefined);
  }
}

/* Adds the successors of the reached pairs with this state of the claim, and first all that
 * follow while the claim stays there. `from` is empty before and after; the others are scratch.
 */
static void expand(struct pair_sets *p, uint32_t q, dd *from, dd *open, dd *added) {
  struct graph *g = p->graph;
  if (p->reached[q] != g->stored && !p->is_stopped)
    graph_reach_into(g, FORWARD, graph_intersection(g, p->reached[q], p->looping[q]),
                     p->looping[q], &p->reached[q]);
  from[q] = p->reached[q];
  for (uint32_t k = 0; k < p->n; k++)
    open[k] = p->reached[k] == g->stored ? DD_EMPTY : g->stored;
  pairs_step(p, FORWARD, from, open, ANY_STEP, added);
  for (uint32_t k = 0; k < p->n; k++)
    if (added[k] != DD_EMPTY)
      p->reached[k] = graph_union(g, p->reached[k], added[k]);
  p->progress->expanded[q] = from[q];
  from[q] = DD_EMPTY;
}

/* Closes the reached pairs under successors, and finds the failing ones. It takes one state of
 * the claim at a time, so that a snapshot loses little. */
static void reach_all(struct pair_sets *p) {
  struct graph *g = p->graph;
  p->failing = pairs_copy(p, NULL);
  struct kept *const before = g->kept;
  dd *from = pairs_copy(p, NULL), *open = pairs_copy(p, NULL), *added = pairs_copy(p, NULL);
  for (bool has_expanded = true; has_expanded;) {
    has_expanded = false;
    for (uint32_t q = 0; q < p->n; q++)
      if (p->reached[q] != p->progress->expanded[q]) {
        expand(p, q, from, open, added);
        dd_tidy(g->d);
        has_expanded = true;
      }
  }
  g->kept = before;
  for (uint32_t q = 0; q < p->n; q++)
    p->failing[q] = p->claim->is_error != NULL && p->claim->is_error[q]
                        ? p->reached[q]
                        : graph_intersection(g, p->faulty[q], p->reached[q]);
}

void pairs_explore(struct pair_sets *p) {
  struct graph *g = p->graph;
  const struct claim *claim = p->claim;
  const struct learner *l = g->questions->learner;
  const struct ts_shape *shape = l->stepper->shape;
  const bool is_fair =
      claim->assumes_fairness || (p->fairness != SEARCH_UNFAIR && !l->stepper->is_static);
  p->n = claim->n_states;
  p->n_conditions = is_fair ? labels_conditions(shape) : 0;
  assert(!is_fair || l->n_labels == labels_count(shape));
  p->enabling = graph_keep(g, claim->first[p->n]);
  p->enabled = graph_keep(g, p->n_conditions);
  p->faulty = pairs_copy(p, NULL);
  p->reached = p->progress->reached;
  p->looping = pairs_copy(p, NULL);
  p->merged = pairs_copy(p, NULL);
  read_edges(p);
  read_premises(p);
  p->reached[claim->initial] = p->looping[claim->initial] == g->stored
                                   ? g->stored
                                   : graph_union(g, p->reached[claim->initial], *g->initial);
  reach_all(p);
  for (uint32_t i = 0; i < p->n_conditions && (claim->has_cycles || claim->assumes_fairness);
       i++) {
    const uint32_t label = labels_enabling(shape, i);
    if (learned(l, learned_label(l, label, false)) != DD_EMPTY ||
        learned(l, learned_label(l, label, true)) != DD_EMPTY)
      p->enabled[i] = graph_step(g, BACKWARD, g->stored, g->stored, label);
  }
}

/* Its steps are cheap, so no snapshot has its progress. */
struct pair_sets pairs_stop(struct pair_sets *p, dd *stopping) {
  struct graph *g = p->graph;
  dd quiet = graph_minus(g, g->stored, g->dead);
  for (uint32_t i = 0; i < p->n_conditions; i++)
    quiet = graph_minus(g, quiet, p->enabled[i]);
  pairs_select(p, stopping, p->reached, quiet);
  struct pair_sets stopped = *p;
  stopped.is_stopped = true;
  stopped.n_conditions = 0;
  stopped.progress = ARENA_NEW(g->arena, struct product_progress);
  *stopped.progress =
      (struct product_progress){.n = p->n,
                                .reached = pairs_copy(p, NULL),
                                .expanded = pairs_copy(p, NULL),
                                .candidates = pairs_copy(p, NULL),
                                .one_way = ARENA_ARRAY(g->arena, p->n, struct one_way)};
  for (uint32_t q = 0; q < p->n; q++)
    stopped.progress->candidates[q] = quiet;
  stopped.reached = stopped.progress->reached;
  pairs_step(&stopped, FORWARD, stopping, stopped.progress->candidates, ANY_STEP,
             stopped.reached);
  reach_all(&stopped);
  return stopped;
}
