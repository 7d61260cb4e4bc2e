/* spawn_bounds.c - bounds on the processes that a template runs. See spawn_bounds.h.
 *
 * An instance takes an edge that is on no cycle at most once. If all `run`s of a template are
 * on such edges, the longest path bounds their number. Edges between strongly connected
 * components lead to smaller numbers, so one pass in ascending order finds the longest paths.
 */
#include "ir/layout/spawn_bounds.h"

#include "base/adjacency.h"
#include "base/cut.h"

#include <string.h>

/* Numbers the strongly connected components. Unreachable locations get CUT_NONE. */
static void find_sccs(const struct ir_model *m, struct control_graph *c) {
  const struct ir_process *p = c->process;
  uint32_t *to = ARENA_ARRAY(m->arena, p->n_edges, uint32_t);
  for (uint32_t i = 0; i < p->n_edges; i++)
    to[i] = c->edge[i]->to;
  c->scc = ARENA_ARRAY(m->arena, p->n_locations, uint32_t);
  c->n_sccs = cut_graph(m->arena, &(struct cut_graph){p->n_locations, c->first, to}, p->initial,
                        c->scc);
}

/* The *n reachable edges, sorted by the component of their source. */
static const struct ir_edge **in_order(const struct ir_model *m, const struct control_graph *c,
                                       uint32_t *n) {
  const struct ir_process *p = c->process;
  uint32_t *at = ARENA_ARRAY(m->arena, c->n_sccs + (size_t)2, uint32_t);
  const struct ir_edge **sorted = ARENA_ARRAY(m->arena, p->n_edges, const struct ir_edge *);
  for (uint32_t i = 0; i < p->n_edges; i++)
    if (c->scc[p->edge[i].from] != CUT_NONE)
      adjacency_count(at, c->scc[p->edge[i].from]);
  *n = adjacency_sum(at, c->n_sccs);
  for (uint32_t i = 0; i < p->n_edges; i++)
    if (c->scc[p->edge[i].from] != CUT_NONE)
      sorted[adjacency_place(at, c->scc[p->edge[i].from])] = &p->edge[i];
  return sorted;
}

/* The number of `run`s of `child` on the edge, or of any template if `child` is NULL. */
static uint32_t runs_on(const struct ir_edge *e, const struct ir_process *child) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < e->n_effects; i++)
    if (e->effect[i].kind == IR_RUN && (child == NULL || e->effect[i].process == child))
      n++;
  return n;
}

/* The largest number of `run`s of `child` on one path, or IR_MAX_LIVE if one is on a cycle.
 * `best` is scratch space, by component. */
static uint32_t longest(const struct control_graph *c, const struct ir_edge *const *edge,
                        uint32_t n, const struct ir_process *child, uint32_t *best) {
  memset(best, 0, c->n_sccs * sizeof *best);
  for (uint32_t i = 0; i < n; i++) {
    uint32_t from = c->scc[edge[i]->from], to = c->scc[edge[i]->to];
    uint32_t here = runs_on(edge[i], child);
    if (from == to && here > 0)
      best[from] = IR_MAX_LIVE;
    uint64_t sum = (uint64_t)here + best[to];
    if (from != to && sum > best[from])
      best[from] = (uint32_t)MIN_OF(IR_MAX_LIVE, sum);
  }
  return best[c->scc[c->process->initial]];
}

static void bounds(const struct ir_model *m, struct control_graph *c,
                   const struct ir_process *goal) {
  uint32_t n;
  const struct ir_edge **edge = in_order(m, c, &n);
  uint32_t *best = ARENA_ARRAY(m->arena, c->n_sccs, uint32_t);
  c->max_runs = ARENA_ARRAY(m->arena, m->n_processes, uint32_t);
  c->runs = ARENA_ARRAY(m->arena, c->n_sccs, bool);
  bool any = false;
  for (uint32_t i = 0; i < n; i++) {
    uint32_t from = c->scc[edge[i]->from];
    c->runs[from] |= runs_on(edge[i], goal) > 0 || c->runs[c->scc[edge[i]->to]];
    c->can_end |= (edge[i]->flags & IR_ENDS) != 0;
    any |= c->runs[from];
  }
  for (uint32_t q = 0; any && q < m->n_processes; q++)
    c->max_runs[q] = longest(c, edge, n, m->process[q], best);
}

struct control_graph *control_graph_of(const struct ir_model *m, const struct ir_process *p,
                                       const struct ir_process *goal) {
  struct control_graph *c = ARENA_NEW(m->arena, struct control_graph);
  c->process = p;
  c->edge = ir_edges_in_order(m->arena, p);
  c->first = ir_edges_first(m->arena, p);
  find_sccs(m, c);
  bounds(m, c, goal);
  return c;
}
