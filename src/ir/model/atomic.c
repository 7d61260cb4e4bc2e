/* atomic.c - finds loops and rendezvous within atomic sequences. See atomic.h.
 *
 * Each analysis errs on the side of true.
 */
#include "ir/model/atomic.h"

#include "base/cut.h"

static bool is_unconditional(const struct ir_edge *e) {
  return e->operation == NULL && e->sync == IR_NO_SYNC && e->escape == 0 &&
         !(e->flags & IR_ENDS) &&
         (e->guard == NULL || (e->guard->kind == IR_CONST && e->guard->value != 0));
}

uint32_t atomic_select_test(const struct ir_edge *const *edge, const uint32_t *first,
                            uint32_t location) {
  if (first[location + 1] - first[location] != 2)
    return TS_NONE;
  const uint32_t test = first[location] + (is_unconditional(edge[first[location]]) ? 1 : 0);
  const struct ir_edge *e = edge[test], *exit = edge[2 * first[location] + 1 - test];
  return is_unconditional(exit) && exit->to != location && exit->to != e->to &&
                 e->guard != NULL && e->guard->kind == IR_LT && e->operation == NULL &&
                 e->escape == 0 && first[e->to + 1] - first[e->to] == 1 &&
                 is_unconditional(edge[first[e->to]]) && edge[first[e->to]]->to == location
             ? test
             : TS_NONE;
}

bool *atomic_mark_backward(struct arena *arena, const struct ir_process *p, bool *marked) {
  uint32_t *into = ARENA_ARRAY(arena, p->n_locations, uint32_t); /* linked lists of edge + 1 */
  uint32_t *next = ARENA_ARRAY(arena, p->n_edges, uint32_t);
  uint32_t *open = ARENA_ARRAY(arena, p->n_locations, uint32_t), n = 0;
  for (uint32_t k = 0; k < p->n_edges; k++)
    if (atomic_continues(p, &p->edge[k])) {
      next[k] = into[p->edge[k].to];
      into[p->edge[k].to] = k + 1;
    }
  for (uint32_t l = 0; l < p->n_locations; l++)
    if (marked[l])
      open[n++] = l;
  while (n > 0)
    for (uint32_t k = into[open[--n]]; k > 0; k = next[k - 1]) {
      const uint32_t from = p->edge[k - 1].from;
      if (!marked[from])
        open[n++] = from;
      marked[from] = true;
    }
  return marked;
}

/* A location loops if an edge that keeps control stays within its strongly connected component,
 * which cut_graph() finds. Edges that give up control become self-loops there, so that they
 * join no components. */
const bool *atomic_may_loop(const struct ir_model *m, const struct ir_process *p) {
  const struct ir_edge **edge = ir_edges_in_order(m->arena, p);
  uint32_t *to = ARENA_ARRAY(m->arena, p->n_edges, uint32_t);
  uint32_t *component = ARENA_ARRAY(m->arena, p->n_locations, uint32_t);
  bool *loops = ARENA_ARRAY(m->arena, p->n_locations, bool);
  for (uint32_t k = 0; k < p->n_edges; k++)
    to[k] = atomic_continues(p, ir_original_edge(p, (uint32_t)(edge[k] - p->edge)))
                ? edge[k]->to
                : edge[k]->from;
  const struct cut_graph graph = {p->n_locations, ir_edges_first(m->arena, p), to};
  cut_graph(m->arena, &graph, CUT_NONE, component);
  for (uint32_t k = 0; k < p->n_edges; k++) {
    const struct ir_edge *e = edge[k];
    loops[e->from] |= atomic_continues(p, e) && !(e->flags & IR_ENDS) &&
                      component[e->from] == component[e->to] &&
                      !(p->location[e->from].flags & IR_IN_DSTEP);
  }
  return atomic_mark_backward(m->arena, p, loops);
}

/* Exact if the channel is a constant, which counts the global channels from 1. Otherwise true
 * if the model has any rendezvous channel. */
static bool may_be_rendezvous(const struct ir_model *m, const struct ir_edge *e) {
  if (e->operation == NULL)
    return false;
  const struct ir_expr *c = e->operation->channel;
  bool any = false;
  int32_t number = 0;
  for (uint32_t i = 0; i < m->n_channels; i++) {
    if (m->channel[i]->owner == NULL && c->kind == IR_CONST) {
      number++;
      if (number == c->value)
        return m->channel[i]->capacity == 0;
    }
    any |= m->channel[i]->capacity == 0;
  }
  return any;
}

bool atomic_is_unguarded(const struct ir_edge *e) {
  const struct ir_expr *g = e->guard;
  return e->operation == NULL &&
         (g == NULL || g->kind == IR_ELSE || (g->kind == IR_CONST && g->value != 0));
}

/* True if a process that has this edge among its options can always move. */
static bool never_blocks(const struct ir_edge *e) {
  for (uint32_t i = 0; i < e->n_effects; i++)
    if (e->effect[i].kind == IR_RUN)
      return false;
  return atomic_is_unguarded(e) && !(e->flags & IR_ENDS);
}

/* A process may also be in a stored state just before or after a rendezvous, but does not block
 * inside a d_step. */
const bool *atomic_may_be_stored(const struct ir_model *m, const struct ir_process *p) {
  bool *stored = ARENA_ARRAY(m->arena, p->n_locations, bool);
  for (uint32_t l = 0; l < p->n_locations; l++)
    stored[l] = !(p->location[l].flags & IR_IN_DSTEP);
  for (uint32_t k = 0; k < p->n_edges && p->provided == NULL && !m->uses_priority; k++)
    stored[p->edge[k].from] &= !never_blocks(&p->edge[k]);
  for (uint32_t k = 0; k < p->n_edges; k++) {
    const struct ir_edge *e = &p->edge[k];
    const bool meets = may_be_rendezvous(m, e);
    stored[e->from] |= meets;
    stored[e->to] |= meets || !atomic_continues(p, e);
  }
  stored[p->initial] = true;
  return stored;
}

/* True where a sequence may take part in a rendezvous. */
static bool *may_reach_rendezvous(const struct ir_model *m, const struct ir_process *p) {
  bool *meets = ARENA_ARRAY(m->arena, p->n_locations, bool);
  for (uint32_t k = 0; k < p->n_edges; k++)
    meets[p->edge[k].from] |= may_be_rendezvous(m, &p->edge[k]);
  return atomic_mark_backward(m->arena, p, meets);
}

const bool *atomic_may_meet(const struct ir_model *m, const struct ir_process *p) {
  const bool *meets = may_reach_rendezvous(m, p);
  bool *by_edge = ARENA_ARRAY(m->arena, p->n_edges, bool);
  for (uint32_t k = 0; k < p->n_edges; k++) {
    const struct ir_edge *e = &p->edge[k];
    by_edge[k] = may_be_rendezvous(m, e) || (atomic_continues(p, e) && meets[e->to]);
  }
  return by_edge;
}

bool atomic_may_relay(const struct ir_model *m, const struct ir_process *p) {
  const bool *meets = may_reach_rendezvous(m, p);
  for (const struct ir_edge *e = p->edge; e < p->edge + p->n_edges; e++)
    if (may_be_rendezvous(m, e) && !e->operation->is_send && atomic_continues(p, e) &&
        meets[e->to])
      return true;
  return false;
}

/* Under fairness, merge.c must not merge a step from such a location, since it may enable the
 * partner. */
const bool *atomic_may_end_at_rendezvous(const struct ir_model *m, const struct ir_process *p) {
  const bool *meets = may_reach_rendezvous(m, p);
  bool *approaches = ARENA_ARRAY(m->arena, p->n_locations, bool);
  for (uint32_t k = 0; k < p->n_edges; k++)
    approaches[p->edge[k].from] |= meets[p->edge[k].to];
  return atomic_mark_backward(m->arena, p, approaches);
}

/* If any receiver might keep control forever, every location that may reach a rendezvous
 * counts. */
const bool **atomic_may_never_end(const struct ir_model *m) {
  const bool **endless = ARENA_ARRAY(m->arena, m->n_processes, const bool *);
  bool **meets = ARENA_ARRAY(m->arena, m->n_processes, bool *);
  bool receivers = false; /* a receiver may loop, or pass control on */
  for (uint32_t i = 0; i < m->n_processes; i++) {
    const struct ir_process *p = m->process[i];
    endless[i] = atomic_may_loop(m, p);
    meets[i] = may_reach_rendezvous(m, p);
    for (uint32_t k = 0; k < p->n_edges; k++) {
      const struct ir_edge *e = &p->edge[k];
      receivers |= may_be_rendezvous(m, e) && !e->operation->is_send &&
                   atomic_continues(p, e) && (endless[i][e->to] || meets[i][e->to]);
    }
  }
  for (uint32_t i = 0; receivers && i < m->n_processes; i++) {
    for (uint32_t l = 0; l < m->process[i]->n_locations; l++)
      meets[i][l] |= endless[i][l];
    endless[i] = meets[i];
  }
  return endless;
}
