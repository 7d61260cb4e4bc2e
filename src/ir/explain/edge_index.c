/* edge_index.c - see edge_index.h. */
#include "ir/explain/edge_index.h"

#include "base/adjacency.h"

static size_t bytes_of(const struct ir_process *p) {
  return (3 * (size_t)p->n_locations + 2 + p->n_edges) * sizeof(uint32_t);
}

bool edge_index_open(struct edge_index *g, const struct ir_process *p, struct budget *budget) {
  *g = (struct edge_index){
      .process = p, .budget = budget, .first = budget_alloc(budget, BUDGET_OTHER, bytes_of(p))};
  if (g->first == NULL)
    return false;
  g->edge = g->first + p->n_locations + 2;
  g->mark = g->edge + p->n_edges;
  g->queue = g->mark + p->n_locations;
  for (uint32_t i = 0; i < p->n_edges; i++)
    adjacency_count(g->first, p->edge[i].from);
  adjacency_sum(g->first, p->n_locations);
  for (uint32_t i = 0; i < p->n_edges; i++)
    g->edge[adjacency_place(g->first, p->edge[i].from)] = i;
  return true;
}

void edge_index_close(struct edge_index *g) {
  budget_free(g->budget, BUDGET_OTHER, g->first, bytes_of(g->process));
}
