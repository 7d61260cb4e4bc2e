/* spawn_bounds.c - bounds on the processes that a template runs, from its control graph alone.
 *
 * An instance takes an edge that is on no cycle at most once. If all `run`s of a template are
 * on such edges, the longest path bounds their number. Edges between strongly connected
 * components lead to smaller numbers, so one pass in ascending order finds the longest paths.
 */
#include "ir/layout/spawn_bounds.h"

#include "base/cut.h"

#include <string.h>

static void groups(const struct ir_model *m, struct control *c) {
  const struct ir_process *p = c->process;
  uint32_t *to = ARENA_ARRAY(m->arena, p->n_edges, uint32_t);
  for (uint32_t i = 0; i < p->n_edges; i++)
    to[i] = c->edge[i]->to;
  c->group = ARENA_ARRAY(m->arena, p->n_locations, uint32_t);
  c->n_groups = cut_graph(m->arena, &(struct cut_graph){p->n_locations, c->first, to},
                          p->initial, c->group);
}

/* The *n reachable edges, sorted by the component of their source. */
static const struct ir_edge **in_order(const struct ir_model *m, const struct control *c,
                                       uint32_t *n) {
  const struct ir_process *p = c->process;
  uint32_t *at = ARENA_ARRAY(m->arena, c->n_groups + (size_t)1, uint32_t);
  const struct ir_edge **sorted = ARENA_ARRAY(m->arena, p->n_edges, const struct ir_edge *);
  for (uint32_t i = 0; i < p->n_edges; i++)
    if (c->group[p->edge[i].from] != CUT_NONE)
      at[c->group[p->edge[i].from] + 1]++;
  for (uint32_t g = 1; g <= c->n_groups; g++)
    at[g] += at[g - 1];
  *n = at[c->n_groups];
  for (uint32_t i = 0; i < p->n_edges; i++)
    if (c->group[p->edge[i].from] != CUT_NONE)
      sorted[at[c->group[p->edge[i].from]]++] = &p->edge[i];
  return sorted;
}

static uint32_t runs_on(const struct ir_edge *e, const struct ir_process *child) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < e->n_effects; i++)
    n += e->effect[i].kind == IR_RUN && (child == NULL || e->effect[i].process == child);
  return n;
}

/* The largest number of `run`s of `child` on one path. `best` is scratch space, by
 * component. */
static uint32_t longest(const struct control *c, const struct ir_edge *const *edge, uint32_t n,
                        const struct ir_process *child, uint32_t *best) {
  memset(best, 0, c->n_groups * sizeof *best);
  for (uint32_t i = 0; i < n; i++) {
    uint32_t from = c->group[edge[i]->from], to = c->group[edge[i]->to];
    uint32_t here = runs_on(edge[i], child);
    if (from == to && here > 0)
      best[from] = IR_MAX_LIVE;
    uint64_t sum = (uint64_t)here + best[to];
    if (from != to && sum > best[from])
      best[from] = sum > IR_MAX_LIVE ? IR_MAX_LIVE : (uint32_t)sum;
  }
  return best[c->group[c->process->initial]];
}

static void bounds(const struct ir_model *m, struct control *c) {
  uint32_t n;
  const struct ir_edge **edge = in_order(m, c, &n);
  uint32_t *best = ARENA_ARRAY(m->arena, c->n_groups, uint32_t);
  c->most = ARENA_ARRAY(m->arena, m->n_processes, uint32_t);
  c->runs = ARENA_ARRAY(m->arena, c->n_groups, bool);
  bool any = false;
  for (uint32_t i = 0; i < n; i++) {
    uint32_t from = c->group[edge[i]->from];
    c->runs[from] |= runs_on(edge[i], NULL) > 0 || c->runs[c->group[edge[i]->to]];
    c->can_end |= (edge[i]->flags & IR_ENDS) != 0;
    any |= c->runs[from];
  }
  for (uint32_t q = 0; any && q < m->n_processes; q++)
    c->most[q] = longest(c, edge, n, m->process[q], best);
}

struct control *control_of(const struct ir_model *m, const struct ir_process *p) {
  struct control *c = ARENA_NEW(m->arena, struct control);
  c->process = p;
  c->edge = ir_edges_in_order(m->arena, p);
  c->first = ir_edges_first(m->arena, p);
  groups(m, c);
  bounds(m, c);
  return c;
}
