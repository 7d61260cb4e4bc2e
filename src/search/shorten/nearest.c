/* nearest.c - finds the shortest lasso in the graph of around.h.
 *
 * The first phase tries the accepting events, nearest first. For one from u to v, it searches
 * from v for the nearest state on the shortest path to u, where the cycle then begins. This
 * finds short lassos quickly, but not the shortest if another path to u is better.
 *
 * The second phase tries each state as the start of the cycle, nearest first. It finds a
 * shortest accepting cycle through the state by a search in two copies, or layers, of the
 * graph; an accepting event leads into the second.
 *
 * Each search stays within one strongly connected component, and stops where it cannot beat the
 * best lasso. The total effort is linear in the number of arcs. If that suffices, the result is
 * the shortest lasso.
 *
 * With goals, the shortest cycle is NP-hard. A *tour* from each state, nearest first, takes the
 * shortest path to an event that meets a goal that is due, and at last the shortest path back.
 *
 * lasso->most is the length to beat, and falls with each improvement.
 */
#include "search/shorten/nearest.h"

#include "base/cut.h"

#include <string.h>

enum {
  EFFORT_PER_ARC = 16,  /* arc visits per arc of the graph */
  BASE_EFFORT = 1000000 /* arc visits that any graph gets besides */
};

/* A state in the shortest-path tree: its parent, its distance from state 0, and the arc to
 * it. */
struct node {
  uint32_t parent, depth, arc;
};

/* How a cycle search reached a vertex. A vertex is a state number, plus around->n in the second
 * layer. */
struct step {
  uint32_t stamp, from, arc; /* stamp identifies the search; from is a vertex */
};

struct nearest {
  const struct around *around;
  struct budget *budget;
  struct node *node;
  uint32_t *order; /* states, nearest first */
  uint64_t reached;
  uint64_t *part;    /* [state]: its component, from 0 */
  uint64_t *met;     /* [component]: the goals of the events inside; bit 0 is the first mark */
  struct step *step; /* [vertex] */
  uint32_t *queue;   /* vertices */
  uint32_t *on_path; /* [state]: the stamp of the last search with the state on its path */
  uint32_t stamp;
  uint64_t effort; /* arc visits that remain */
  struct nearest_lasso *lasso;
  struct ts_event *tour; /* scratch for a cycle */
  bool found;
};

/* Allocates a zeroed array with one item per state. */
static void *alloc_per_state(const struct nearest *d, size_t item) {
  void *at = budget_alloc(d->budget, BUDGET_OTHER, (d->around->n + 1) * item);
  if (at != NULL)
    memset(at, 0, (d->around->n + 1) * item);
  return at;
}

static void release(const struct nearest *d, void *at, size_t item) {
  budget_free(d->budget, BUDGET_OTHER, at, (d->around->n + 1) * item);
}

/* ---- shortest paths from state 0 ---- */

static void find_paths(struct nearest *d) {
  const struct around *a = d->around;
  for (uint64_t i = 0; i < a->n; i++)
    d->node[i] = (struct node){AROUND_NONE, AROUND_NONE, 0};
  d->node[0].depth = 0;
  d->order[d->reached++] = 0;
  for (uint64_t k = 0; k < d->reached; k++) {
    const uint32_t at = d->order[k];
    for (uint64_t i = around_first(a, at); i < around_first(a, at + UINT64_C(1)); i++) {
      const uint32_t to = around_to(a, i);
      if (d->node[to].depth != AROUND_NONE)
        continue;
      d->node[to] = (struct node){at, d->node[at].depth + 1, (uint32_t)i};
      d->order[d->reached++] = to;
    }
  }
}

/* Writes the shortest path to a state as the first events of the lasso. */
static void write_path(struct nearest *d, uint32_t to) {
  for (uint32_t at = to; d->node[at].parent != AROUND_NONE; at = d->node[at].parent)
    d->lasso->event[d->node[at].depth - 1] = d->around->arc[d->node[at].arc].event;
}

static bool open_paths(struct nearest *d, const struct around *a, struct nearest_lasso *lasso) {
  *d = (struct nearest){.around = a, .budget = a->worker->search->budget, .lasso = lasso};
  if (a->n == 0)
    return false;
  d->node = alloc_per_state(d, sizeof *d->node);
  d->order = alloc_per_state(d, sizeof *d->order);
  if (d->node != NULL && d->order != NULL)
    find_paths(d);
  return d->node != NULL && d->order != NULL;
}

static void close_paths(struct nearest *d) {
  release(d, d->node, sizeof *d->node);
  release(d, d->order, sizeof *d->order);
}

bool nearest_stem(const struct around *a, const uint32_t *state, uint32_t n, uint32_t n_before,
                  struct nearest_lasso *stem, uint32_t *which) {
  struct nearest d;
  bool found = false;
  if (open_paths(&d, a, stem))
    for (uint32_t i = 0; i < n; i++) {
      const uint64_t rest = i < n_before ? n_before - i : 0;
      if (state[i] != AROUND_NONE && d.node[state[i]].depth + rest < stem->most) {
        stem->n = d.node[state[i]].depth;
        stem->most = stem->n + (uint32_t)rest;
        *which = i;
        found = true;
      }
    }
  if (found)
    write_path(&d, state[*which]);
  close_paths(&d);
  return found;
}

/* ---- first phase: accepting events ---- */

/* Searches from v, within u's component, for the nearest state on the shortest path to u, and
 * sets *length to its distance. AROUND_NONE if none is near enough for a shorter lasso. */
static uint32_t find_return(struct nearest *d, uint32_t u, uint32_t v, uint32_t *length) {
  const struct around *a = d->around;
  uint32_t n = 0, end = 1;
  *length = 0;
  for (uint32_t at = u; at != AROUND_NONE; at = d->node[at].parent)
    d->on_path[at] = d->stamp;
  if (d->on_path[v] == d->stamp)
    return v;
  d->step[v].stamp = d->stamp;
  d->queue[n++] = v;
  *length = 1;
  for (uint32_t k = 0; k < n && d->effort > 0; k++) {
    if (k == end) {
      ++*length;
      end = n;
    }
    if (d->node[u].depth + 1 + *length >= d->lasso->most)
      break;
    const uint32_t at = d->queue[k];
    for (uint64_t i = around_first(a, at); i < around_first(a, at + UINT64_C(1)); i++) {
      const uint32_t to = around_to(a, i);
      d->effort -= d->effort > 0 ? 1 : 0;
      if (d->part[to] != d->part[u] || d->step[to].stamp == d->stamp)
        continue;
      d->step[to] = (struct step){d->stamp, at, (uint32_t)i};
      if (d->on_path[to] == d->stamp)
        return to;
      d->queue[n++] = to;
    }
  }
  return AROUND_NONE;
}

/* Writes the last search's path between two vertices, so that it ends before event `end`. */
static void write_back(struct nearest *d, uint32_t from, uint32_t to, uint32_t end) {
  for (uint32_t at = to; at != from; at = d->step[at].from)
    d->lasso->event[--end] = d->around->arc[d->step[at].arc].event;
}

/* Records a new best lasso: the path to u, the arc, and `back` events to the cycle's start. */
static void write_lasso(struct nearest *d, uint32_t u, uint64_t arc, uint32_t back,
                        uint32_t start) {
  struct nearest_lasso *lasso = d->lasso;
  const uint32_t depth = d->node[u].depth;
  lasso->most = depth + 1 + back;
  lasso->n = lasso->most;
  lasso->n_cycle = lasso->n - d->node[start].depth;
  write_path(d, u);
  lasso->event[depth] = d->around->arc[arc].event;
  write_back(d, around_to(d->around, arc), start, lasso->n);
  d->found = true;
}

/* True if this arc of state u is accepting and stays in its component. */
static bool is_accepting(const struct nearest *d, uint64_t u, uint64_t arc) {
  return (d->around->arc[arc].to & AROUND_MARKED) != 0 &&
         d->part[around_to(d->around, arc)] == d->part[u];
}

static void try_accepting_arcs(struct nearest *d) {
  const struct around *a = d->around;
  for (uint64_t k = 0; k < d->reached && d->effort > 0; k++) {
    const uint32_t u = d->order[k];
    for (uint64_t i = around_first(a, u); i < around_first(a, u + UINT64_C(1)); i++) {
      const uint32_t v = around_to(a, i);
      uint32_t back;
      if (d->node[u].depth + 1 >= d->lasso->most || !is_accepting(d, u, i))
        continue;
      d->stamp++;
      const uint32_t start = find_return(d, u, v, &back);
      if (start != AROUND_NONE && d->node[u].depth + 1 + back < d->lasso->most)
        write_lasso(d, u, i, back, start);
    }
  }
}

/* ---- second phase: cycles through a state ---- */

/* Records a new best lasso of n events, whose final `arc` leads from the vertex `last` back to
 * the cycle's start. */
static void write_cycle(struct nearest *d, uint32_t start, uint32_t last, uint64_t arc,
                        uint32_t n) {
  struct nearest_lasso *lasso = d->lasso;
  lasso->n = n;
  lasso->most = n;
  lasso->n_cycle = n - d->node[start].depth;
  write_path(d, start);
  lasso->event[n - 1] = d->around->arc[arc].event;
  write_back(d, start, last, n - 1);
  d->found = true;
}

/* Finds the shortest accepting cycle through a state, and records it if the lasso is
 * shorter. */
static void try_cycle_through(struct nearest *d, uint32_t start) {
  const struct around *a = d->around;
  const uint32_t layer = (uint32_t)a->n;
  uint32_t n = 0, end = 1, length = d->node[start].depth + 1;
  d->step[start].stamp = ++d->stamp;
  d->queue[n++] = start;
  for (uint32_t k = 0; k < n && d->effort > 0; k++) {
    if (k == end) {
      length++;
      end = n;
    }
    if (length >= d->lasso->most)
      return;
    const uint32_t vertex = d->queue[k], at = vertex % layer;
    for (uint64_t i = around_first(a, at); i < around_first(a, at + UINT64_C(1)); i++) {
      const uint32_t to = around_to(a, i);
      const bool marked = vertex >= layer || (a->arc[i].to & AROUND_MARKED) != 0;
      const uint32_t next = to + (marked ? layer : 0);
      d->effort -= d->effort > 0 ? 1 : 0;
      if (d->part[to] != d->part[start] || d->step[next].stamp == d->stamp)
        continue;
      if (marked && to == start) {
        write_cycle(d, start, vertex, i, length);
        return;
      }
      d->step[next] = (struct step){d->stamp, vertex, (uint32_t)i};
      d->queue[n++] = next;
    }
  }
}

/* ---- tours ---- */

/* The nearest arc in the component that meets a wanted goal or, if none is wanted, leads to
 * `start`. Sets *from, where the search begins, to its source. AROUND_NONE if there is none. */
static uint32_t find_leg(struct nearest *d, uint32_t *from, uint64_t wanted, uint32_t start) {
  const struct around *a = d->around;
  uint32_t n = 0;
  d->step[*from].stamp = ++d->stamp;
  d->queue[n++] = *from;
  for (uint32_t k = 0; k < n && d->effort > 0; k++) {
    const uint32_t at = d->queue[k];
    *from = at;
    for (uint64_t i = around_first(a, at); i < around_first(a, at + UINT64_C(1)); i++) {
      const uint32_t to = around_to(a, i);
      d->effort -= d->effort > 0 ? 1 : 0;
      if (d->part[to] != d->part[start])
        continue;
      if (wanted != 0 ? (a->goals[i].met & wanted) != 0 : to == start)
        return (uint32_t)i;
      if (d->step[to].stamp != d->stamp) {
        d->step[to] = (struct step){d->stamp, at, (uint32_t)i};
        d->queue[n++] = to;
      }
    }
  }
  return AROUND_NONE;
}

static void try_tour_from(struct nearest *d, uint32_t start) {
  const struct around *a = d->around;
  const uint32_t stem = d->node[start].depth;
  uint64_t met = 0, due = 1;
  uint32_t n = 0;
  for (uint32_t at = start; at != start || (due & ~met) != 0;) {
    const uint32_t first = at, before = n++;
    uint32_t last = at, arc = find_leg(d, &last, due & ~met, start);
    for (uint32_t i = last; i != first; i = d->step[i].from)
      n++;
    if (arc == AROUND_NONE || stem + n >= d->lasso->most)
      return;
    at = around_to(a, arc);
    for (uint32_t i = n; i-- > before; arc = d->step[last].arc, last = d->step[last].from) {
      d->tour[i] = a->arc[arc].event;
      met |= a->goals[arc].met;
      due |= a->goals[arc].due;
    }
  }
  write_path(d, start);
  memcpy(d->lasso->event + stem, d->tour, n * sizeof *d->tour);
  d->lasso->most = stem + n;
  d->lasso->n = d->lasso->most;
  d->lasso->n_cycle = n;
  d->found = true;
}

/* ---- components ---- */

static uint64_t first_of(const void *around, uint64_t state) {
  return around_first(around, state);
}

static uint64_t to_of(const void *around, uint64_t arc) {
  return around_to(around, arc);
}

/* Fills d->part. All states start in part 1, so the components get ids from 2 on, which are
 * then shifted to start at 0. False if memory ran out. */
static bool cut(struct nearest *d) {
  struct scc_cut cut = {.budget = d->budget,
                        .n = d->around->n,
                        .part = d->part,
                        .parts = 1,
                        .context = d->around,
                        .first = first_of,
                        .to = to_of};
  for (uint64_t i = 0; i < cut.n; i++)
    d->part[i] = 1;
  if (!cut_into_sccs(&cut, 1))
    return false;
  for (uint64_t i = 0; i < cut.n; i++)
    d->part[i] -= 2;
  return true;
}

static void find_accepting(struct nearest *d) {
  const struct around *a = d->around;
  for (uint64_t u = 0; u < a->fired; u++)
    for (uint64_t i = a->first[u]; i < a->first[u + 1]; i++)
      if (d->part[around_to(a, i)] == d->part[u])
        d->met[d->part[u]] |= a->has_goals ? a->goals[i].met : is_accepting(d, u, i);
}

static bool may_start_cycle(const struct nearest *d, uint32_t state) {
  const struct around *a = d->around;
  const uint64_t met = d->met[d->part[state]];
  return (met & 1) && d->node[state].depth + 1 < d->lasso->most &&
         (!a->has_goals || (a->goals[around_first(a, state)].due & ~met) == 0);
}

bool nearest_lasso(const struct around *a, struct nearest_lasso *lasso) {
  struct nearest d;
  const size_t tour_bytes = lasso->most * sizeof *d.tour;
  bool fine = open_paths(&d, a, lasso);
  if (fine) {
    d.tour = budget_alloc(d.budget, BUDGET_OTHER, tour_bytes);
    d.part = alloc_per_state(&d, sizeof *d.part);
    d.met = alloc_per_state(&d, sizeof *d.met);
    d.step = alloc_per_state(&d, 2 * sizeof *d.step);
    d.queue = alloc_per_state(&d, 2 * sizeof *d.queue);
    d.on_path = alloc_per_state(&d, sizeof *d.on_path);
    fine = d.part != NULL && d.met != NULL && d.step != NULL && d.queue != NULL &&
           d.on_path != NULL && d.tour != NULL && cut(&d);
  }
  if (fine) {
    d.effort = BASE_EFFORT + EFFORT_PER_ARC * a->n_arcs;
    find_accepting(&d);
    if (!a->has_goals)
      try_accepting_arcs(&d);
    for (uint64_t k = 0; k < d.reached && d.effort > 0; k++)
      if (may_start_cycle(&d, d.order[k]))
        (a->has_goals ? try_tour_from : try_cycle_through)(&d, d.order[k]);
  }
  budget_free(d.budget, BUDGET_OTHER, d.tour, tour_bytes);
  release(&d, d.part, sizeof *d.part);
  release(&d, d.met, sizeof *d.met);
  release(&d, d.step, 2 * sizeof *d.step);
  release(&d, d.queue, 2 * sizeof *d.queue);
  release(&d, d.on_path, sizeof *d.on_path);
  close_paths(&d);
  return fine && d.found;
}
