/* order.c - arranges the cells so that each support spans few levels. See order.h.
 *
 * Three arrangements are improved by moving single cells, and the best is taken: the state
 * vector, the result of FORCE (Aloul, Markov and Sakallah), and a sweep that keeps few supports
 * open at a time.
 */
#include "search/symbolic/order.h"

#include "base/adjacency.h"
#include "base/system/sort.h"

#include <string.h>

enum {
  MAX_WORK = 30000000, /* for each method: some hundredths of a second */
  FORCE_ROUNDS = 60,
  SIFT_ROUNDS = 12
};

/* The supports as a hypergraph. An arrangement lists its n cells from the top down. */
struct graph {
  struct arena *arena;
  struct support *edge;
  uint32_t n_edges, n_cells, n;
  uint32_t *first, *of; /* by cell: its edges */
  uint32_t *position;   /* by cell, in the arrangement that was last indexed */
  uint64_t size;
};

static uint32_t degree(const struct graph *g, uint32_t cell) {
  return g->first[cell + 1] - g->first[cell];
}

/* Adds an edge for each process, as heavy as its steps together, that holds its own cells. */
static void add_processes(struct graph *g, const struct supports *s) {
  int64_t *weight = ARENA_ARRAY(g->arena, s->stepper->n_processes + 1u, int64_t);
  bool *is_used = ARENA_ARRAY(g->arena, g->n_cells, bool);
  for (uint32_t i = 0; i < s->n; i++) {
    const struct support *e = &s->at[i];
    weight[e->process] += e->weight;
    for (uint32_t k = 0; k < e->n; k++)
      is_used[e->cell[k]] = true;
  }
  for (uint32_t p = 0; p < s->stepper->n_processes; p++) {
    const struct ts_range own = s->stepper->own[p];
    uint32_t *cell = ARENA_ARRAY(g->arena, own.n + 1u, uint32_t), n = 0;
    for (uint32_t i = own.first; i < own.first + own.n; i++)
      if (is_used[i])
        cell[n++] = i;
    if (n > 1)
      g->edge[g->n_edges++] = (struct support){cell, n, p, weight[p]};
  }
}

static void open_graph(struct graph *g, const struct supports *s, bool holds_processes) {
  g->n_cells = stepper_cells(s->stepper);
  g->edge = ARENA_ARRAY(g->arena, s->n + s->stepper->n_processes + 1u, struct support);
  for (; g->n_edges < s->n; g->n_edges++)
    g->edge[g->n_edges] = s->at[g->n_edges];
  if (holds_processes && s->stepper->own != NULL)
    add_processes(g, s);
  g->first = ARENA_ARRAY(g->arena, g->n_cells + 2u, uint32_t);
  g->position = ARENA_ARRAY(g->arena, g->n_cells, uint32_t);
  for (uint32_t i = 0; i < g->n_edges; i++)
    for (uint32_t k = 0; k < g->edge[i].n; k++)
      adjacency_count(g->first, g->edge[i].cell[k]);
  g->size = adjacency_sum(g->first, g->n_cells) + 1u;
  g->of = ARENA_ARRAY(g->arena, g->size, uint32_t);
  for (uint32_t i = 0; i < g->n_edges; i++)
    for (uint32_t k = 0; k < g->edge[i].n; k++)
      g->of[adjacency_place(g->first, g->edge[i].cell[k])] = i;
  for (uint32_t i = 0; i < g->n_cells; i++)
    g->n += degree(g, i) > 0 ? 1 : 0;
}

static uint32_t *as_declared(const struct graph *g) {
  uint32_t *cell = ARENA_ARRAY(g->arena, g->n + 1u, uint32_t);
  for (uint32_t i = 0, n = 0; i < g->n_cells; i++)
    if (degree(g, i) > 0)
      cell[n++] = i;
  return cell;
}

static void index_cells(struct graph *g, const uint32_t *cell) {
  for (uint32_t i = 0; i < g->n; i++)
    g->position[cell[i]] = i;
}

struct extent {
  uint32_t top, bottom; /* top > bottom: empty */
};

static struct extent extent_of(const struct graph *g, const struct support *e,
                               uint32_t except) {
  struct extent x = {UINT32_MAX, 0};
  for (uint32_t k = 0; k < e->n; k++) {
    const uint32_t at = g->position[e->cell[k]];
    x.top = e->cell[k] != except && at < x.top ? at : x.top;
    x.bottom = e->cell[k] != except && at > x.bottom ? at : x.bottom;
  }
  return x;
}

static int64_t total_span(struct graph *g, const uint32_t *cell) {
  int64_t sum = 0;
  index_cells(g, cell);
  for (const struct support *e = g->edge; e < g->edge + g->n_edges; e++) {
    const struct extent x = extent_of(g, e, TS_NONE);
    sum += e->weight * (x.bottom - x.top);
  }
  return sum;
}

/* ---- FORCE: each cell moves to the mean of the centres of its edges ---- */

static int by_key(const void *a, const void *b, void *keys) {
  const uint32_t i = *(const uint32_t *)a, k = *(const uint32_t *)b;
  const double *key = keys;
  if (key[i] != key[k])
    return key[i] < key[k] ? -1 : 1;
  return (i > k) - (i < k);
}

static uint32_t *by_force(struct graph *g) {
  uint32_t *cell = as_declared(g), *best = as_declared(g);
  double *centre = ARENA_ARRAY(g->arena, g->n_edges + 1u, double);
  double *key = ARENA_ARRAY(g->arena, g->n_cells, double);
  int64_t least = total_span(g, cell);
  for (uint64_t round = 0; round < FORCE_ROUNDS && 4 * round * g->size < MAX_WORK; round++) {
    for (uint32_t i = 0; i < g->n_edges; i++) {
      centre[i] = 0;
      for (uint32_t k = 0; k < g->edge[i].n; k++)
        centre[i] += (double)g->position[g->edge[i].cell[k]] / g->edge[i].n;
    }
    for (uint32_t i = 0; i < g->n; i++) {
      double sum = 0, weight = 0;
      for (uint32_t k = g->first[cell[i]]; k < g->first[cell[i] + 1]; k++) {
        sum += centre[g->of[k]] * (double)g->edge[g->of[k]].weight;
        weight += (double)g->edge[g->of[k]].weight;
      }
      key[cell[i]] = sum / (weight + 1e-9);
    }
    sort_with(cell, g->n, sizeof *cell, by_key, key);
    const int64_t span = total_span(g, cell);
    if (span < least)
      memcpy(best, cell, g->n * sizeof *cell);
    least = MIN_OF(span, least);
  }
  return best;
}

/* ---- the sweep: next is the cell that is most tied to those before it ---- */

/* Begins with cell[start], and returns the arrangement in `cell`. */
static void sweep(struct graph *g, uint32_t *cell, uint32_t start) {
  double *pull = ARENA_ARRAY(g->arena, g->n_cells, double);
  uint32_t *placed = ARENA_ARRAY(g->arena, g->n_edges + 1u, uint32_t);
  for (uint32_t i = 0, next = start; i < g->n; i++) {
    const uint32_t c = cell[next];
    memmove(cell + i + 1, cell + i, (next - i) * sizeof *cell);
    cell[i] = c;
    for (uint32_t k = g->first[c]; k < g->first[c + 1]; k++) {
      const struct support *e = &g->edge[g->of[k]];
      const uint32_t n = ++placed[g->of[k]];
      for (uint32_t m = 0; (n == 1 || n + 1 == e->n) && m < e->n; m++)
        pull[e->cell[m]] += (double)e->weight * ((n == 1 ? 1 : 0) + (n + 1 == e->n ? 1 : 0));
    }
    double most = -1;
    for (uint32_t k = next = i + 1; k < g->n; k++)
      if (pull[cell[k]] > most * degree(g, cell[k])) {
        most = pull[cell[k]] / degree(g, cell[k]);
        next = k;
      }
  }
}

/* The cell that a first sweep reaches last lies at an end of the graph. */
static uint32_t *by_sweep(struct graph *g) {
  uint32_t *cell = as_declared(g);
  if (g->n > 1 && (uint64_t)g->n * g->n < 8 * (uint64_t)MAX_WORK) {
    sweep(g, cell, 0);
    sweep(g, cell, g->n - 1);
  }
  return cell;
}

/* ---- sifting: each cell moves to where the sum of the spans is least ---- */

/* Gap i lies above position i. The arrays are by gap. */
struct sifter {
  struct graph *g;
  uint32_t *cell;
  int64_t *cut; /* the weight of the edges that cross it */
  /* Once a cell is taken out: the weight of its edges whose other cells are all below the gap,
   * and all above it. */
  int64_t *below, *above;
  uint64_t work;
};

static void take_out(struct sifter *s, uint32_t c) {
  const struct graph *g = s->g;
  const uint32_t at = g->position[c];
  memset(s->below, 0, (g->n + 1u) * sizeof *s->below);
  memset(s->above, 0, (g->n + 1u) * sizeof *s->above);
  for (uint32_t k = g->first[c]; k < g->first[c + 1]; k++) {
    const struct support *e = &g->edge[g->of[k]];
    const struct extent x = extent_of(g, e, c);
    s->work += e->n;
    if (x.top > x.bottom)
      continue;
    s->below[x.top - (x.top > at ? 1 : 0)] += e->weight;
    s->above[x.bottom - (x.bottom > at ? 1 : 0) + 1] += e->weight;
  }
  for (uint32_t i = 1; i < g->n; i++) {
    s->above[i] += s->above[i - 1];
    s->below[g->n - 1 - i] += s->below[g->n - i];
  }
  for (uint32_t i = 0; i < g->n; i++)
    s->cut[i] = i <= at ? s->cut[i] - s->above[i] : s->cut[i + 1] - s->below[i];
  memmove(s->cell + at, s->cell + at + 1, (g->n - 1 - at) * sizeof *s->cell);
  s->work += 2 * (uint64_t)g->n;
}

/* True if the cell has moved. */
static bool sift_cell(struct sifter *s, uint32_t c) {
  struct graph *g = s->g;
  const uint32_t was = g->position[c];
  uint32_t best = 0;
  int64_t least = INT64_MAX, stretch = 0;
  take_out(s, c);
  for (uint32_t i = 0; i < g->n; stretch -= s->below[i++]) {
    stretch += s->above[i];
    if (stretch + s->cut[i] < least + (i == was && least < INT64_MAX ? 1 : 0)) {
      least = stretch + s->cut[i];
      best = i;
    }
  }
  for (uint32_t i = g->n + 1; i-- > 0;)
    s->cut[i] = i <= best ? s->cut[i] + s->above[i] : s->cut[i - 1] + s->below[i - 1];
  memmove(s->cell + best + 1, s->cell + best, (g->n - 1 - best) * sizeof *s->cell);
  s->cell[best] = c;
  for (uint32_t i = MIN_OF(best, was); i <= best || i <= was; i++)
    g->position[s->cell[i]] = i;
  return best != was;
}

static uint32_t *sift(struct graph *g, uint32_t *cell) {
  struct sifter s = {g,
                     cell,
                     ARENA_ARRAY(g->arena, g->n + 2u, int64_t),
                     ARENA_ARRAY(g->arena, g->n + 2u, int64_t),
                     ARENA_ARRAY(g->arena, g->n + 2u, int64_t),
                     0};
  index_cells(g, cell);
  for (const struct support *e = g->edge; e < g->edge + g->n_edges; e++) {
    const struct extent x = extent_of(g, e, TS_NONE);
    s.cut[x.top + 1] += e->weight;
    s.cut[x.bottom + 1] -= e->weight;
  }
  for (uint32_t i = 1; i <= g->n; i++)
    s.cut[i] += s.cut[i - 1];
  bool has_moved = true;
  for (uint32_t round = 0; round < SIFT_ROUNDS && has_moved; round++) {
    has_moved = false;
    for (uint32_t c = 0; c < g->n_cells && s.work < MAX_WORK; c++)
      has_moved |= degree(g, c) > 0 && sift_cell(&s, c);
  }
  return cell;
}

/* ---- the kinds ---- */

static void reverse(uint32_t *cell, uint32_t n) {
  for (uint32_t i = 0; i < n / 2; i++) {
    const uint32_t c = cell[i];
    cell[i] = cell[n - 1 - i];
    cell[n - 1 - i] = c;
  }
}

/* The direction in which the supports begin lower, or for a program the other one, which has
 * more often been the better. */
static void orient(struct graph *g, const struct supports *s, uint32_t *cell) {
  int64_t gain = 0;
  index_cells(g, cell);
  for (const struct support *e = g->edge; e < g->edge + g->n_edges; e++) {
    const struct extent x = extent_of(g, e, TS_NONE);
    gain += e->weight * ((int64_t)g->n - 1 - x.bottom - x.top);
  }
  if ((gain > 0) == s->stepper->is_static)
    reverse(cell, g->n);
}

/* Lists all variable cells but the control cell. One that no walk has used follows its
 * neighbour in the state vector. */
static uint32_t *complete(const struct graph *g, const struct supports *s, const uint32_t *used,
                          uint32_t *out) {
  const uint32_t control = g->n_cells - 1;
  for (uint32_t i = 0; i < g->n; i++) {
    *out++ = used[i];
    for (uint32_t c = used[i] + 1; c < control && degree(g, c) == 0; c++)
      if (s->is_variable[c])
        *out++ = c;
  }
  for (uint32_t c = 0; c < control && degree(g, c) == 0; c++)
    if (s->is_variable[c])
      *out++ = c;
  return out;
}

static void shorten(const struct orders *o, bool holds_processes, uint32_t *out) {
  struct graph g = {.arena = arena_open_nested(o->arena)};
  open_graph(&g, o->supports, holds_processes);
  uint32_t *best = sift(&g, as_declared(&g));
  for (int method = 0; method < 2 && !atomic_load(o->stop); method++) {
    uint32_t *cell = sift(&g, method == 0 ? by_force(&g) : by_sweep(&g));
    best = total_span(&g, cell) < total_span(&g, best) ? cell : best;
  }
  orient(&g, o->supports, best);
  complete(&g, o->supports, best, out);
  arena_close(g.arena);
}

/* A cell is shared if it belongs to no process, and more than two and half of them use it. */
static void lower_shared(const struct orders *o, uint32_t *cell, uint32_t n) {
  const struct supports *s = o->supports;
  struct graph g = {.arena = arena_open_nested(o->arena)};
  open_graph(&g, s, false);
  uint32_t *last = ARENA_ARRAY(g.arena, s->stepper->n_processes + 1u, uint32_t), n_active = 0;
  double *key = ARENA_ARRAY(g.arena, g.n_cells, double);
  for (uint32_t i = 0; i < s->n; i++) {
    n_active += last[s->at[i].process] == 0 ? 1 : 0;
    last[s->at[i].process] = TS_NONE;
  }
  for (uint32_t i = 0; i < n; i++) {
    uint32_t users = 0;
    for (uint32_t k = g.first[cell[i]]; k < g.first[cell[i] + 1]; k++) {
      users += last[g.edge[g.of[k]].process] != i + 1 ? 1 : 0;
      last[g.edge[g.of[k]].process] = i + 1;
    }
    key[cell[i]] = i + (users > 2 && 2 * users > n_active ? n : 0);
  }
  sort_with(cell, n, sizeof *cell, by_key, key);
  arena_close(g.arena);
}

const uint32_t *order_make(struct orders *o, enum order_kind kind, uint32_t *n_levels) {
  const struct supports *s = o->supports;
  const uint32_t control = stepper_control_cell(s->stepper);
  uint32_t *cell = ARENA_ARRAY(o->arena, control + 1u, uint32_t), n = 0;
  for (uint32_t c = 0; c < control; c++)
    if (s->is_variable[c])
      cell[n++] = c;
  if (kind <= ORDER_SHARED_LAST && o->shortest == NULL) {
    uint32_t *shortest = ARENA_ARRAY(o->arena, n + 1u, uint32_t);
    shorten(o, true, shortest);
    o->shortest = shortest;
  }
  if (kind <= ORDER_SHARED_LAST)
    memcpy(cell, o->shortest, n * sizeof *cell);
  if (kind == ORDER_LOOSE)
    shorten(o, false, cell);
  if (kind == ORDER_SHARED_LAST)
    lower_shared(o, cell, n);
  else if (kind != ORDER_SHORT)
    reverse(cell, n);
  cell[n] = control;
  *n_levels = n + (s->is_variable[control] || n == 0 ? 1 : 0);
  return cell;
}
