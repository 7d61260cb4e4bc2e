/* needs.c - a backward data flow analysis. See needs.h. */
#include "ir/weak/needs.h"

#include "ir/weak/graph.h"
#include "ir/weak/loads.h"

uint8_t *weak_needs_at(const struct weak_needs *needs, const struct ir_process *p,
                       uint32_t location) {
  return needs->of[p->index] + (size_t)location * needs->n_cells;
}

/* True if that changes `to`. */
static bool raise_needs(const struct weak_needs *needs, uint8_t *to, const uint8_t *from) {
  bool has_changed = false;
  for (uint32_t c = 0; c < needs->n_cells; c++)
    if (from[c] > to[c]) {
      to[c] = from[c];
      has_changed = true;
    }
  return has_changed;
}

/* By location and cell: what the edges from there load. */
static uint8_t *find_loads(const struct weak_needs *needs, const struct weak_process *p) {
  struct weak *w = needs->weak;
  uint8_t *all = ARENA_ARRAY(w->arena, (size_t)p->locations.n * needs->n_cells, uint8_t);
  for (uint32_t i = 0; i < p->edges.n && !p->is_direct; i++) {
    const struct weak_loads loads = weak_edge_loads(w, p, i);
    uint8_t *need = all + (size_t)p->edges.at[i].edge.from * needs->n_cells;
    for (uint32_t k = 0; k < loads.n; k++) {
      if (weak_role(w, loads.at[k].source) != TS_DELAYED)
        continue;
      const struct ts_range cells = weak_cells(w, loads.at[k].source);
      for (uint32_t c = cells.first; c < cells.first + cells.n; c++)
        need[c] =
            loads.at[k].is_locked && loads.at[k].locked_if == NULL && need[c] != NEEDS_VIEW
                ? NEEDS_NEWEST
                : NEEDS_VIEW;
    }
  }
  return all;
}

/* A child begins with the view of its parent, so the parent needs what the child does. */
static bool propagate_needs(const struct weak_needs *needs, const struct weak_process *p) {
  bool has_changed = false;
  for (uint32_t i = p->edges.n; i-- > 0 && !p->is_direct;) {
    const struct ir_edge *e = &p->edges.at[i].edge;
    uint8_t *need = weak_needs_at(needs, p->process, e->from);
    has_changed |= raise_needs(needs, need, weak_needs_at(needs, p->process, e->to));
    for (uint32_t k = 0; k < e->n_effects; k++) {
      const struct ir_process *child = e->effect[k].process;
      if (e->effect[k].kind == IR_RUN)
        has_changed |= raise_needs(needs, need, weak_needs_at(needs, child, child->initial));
    }
  }
  return has_changed;
}

static bool counts_processes(struct weak *w, const struct weak_process *p) {
  for (uint32_t i = 0; i < p->edges.n && !p->is_direct; i++) {
    const struct weak_loads loads = weak_edge_loads(w, p, i);
    for (uint32_t k = 0; k < loads.n; k++)
      if (loads.at[k].source->kind == IR_LIVE)
        return true;
  }
  return false;
}

struct weak_needs weak_find_needs(struct weak *w) {
  struct weak_needs needs = {.weak = w, .n_cells = w->cells.n};
  const uint32_t n = w->model->n_processes;
  needs.of = ARENA_ARRAY(w->arena, n, uint8_t *);
  for (uint32_t i = 0; i < n; i++) {
    needs.of[i] = find_loads(&needs, &w->process[i]);
    needs.joins_ended |= counts_processes(w, &w->process[i]);
  }
  for (bool again = true; again;) {
    again = false;
    arena_poll(w->arena);
    for (uint32_t i = 0; i < n; i++)
      again |= propagate_needs(&needs, &w->process[i]);
  }
  return needs;
}

const uint8_t *weak_next_loads(const struct weak_needs *needs, const struct weak_process *p) {
  uint8_t *all = find_loads(needs, p);
  for (bool again = true; again;) {
    again = false;
    for (uint32_t i = p->edges.n; i-- > 0;) {
      const struct ir_edge *e = &p->edges.at[i].edge;
      if (weak_is_held(p, e))
        again |= raise_needs(needs, all + (size_t)e->from * needs->n_cells,
                             all + (size_t)e->to * needs->n_cells);
    }
  }
  return all;
}
