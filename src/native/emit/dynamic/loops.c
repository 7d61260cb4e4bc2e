/* loops.c - see loops.h. */
#include "native/emit/dynamic/loops.h"

#include "base/cut.h"
#include "base/pair_map.h"
#include "ir/model/atomic.h"

static bool is_in_dstep(const struct ir_process *p, uint32_t location) {
  return (p->location[location].flags & IR_IN_DSTEP) != 0;
}

/* By edge: 0 if it lies on no cycle of the included edges, and otherwise 1 + the number of its
 * strongly connected component. */
static uint32_t *find_cycles(struct arena *arena, const struct ir_process *p,
                             const bool *is_included) {
  const struct ir_edge **sorted = ir_edges_in_order(arena, p);
  uint32_t *to = ARENA_ARRAY(arena, p->n_edges, uint32_t);
  uint32_t *component = ARENA_ARRAY(arena, p->n_locations, uint32_t);
  uint32_t *cycle = ARENA_ARRAY(arena, p->n_edges, uint32_t);
  for (uint32_t k = 0; k < p->n_edges; k++)
    to[k] = is_included[sorted[k] - p->edge] ? sorted[k]->to : sorted[k]->from;
  const struct cut_graph graph = {p->n_locations, ir_edges_first(arena, p), to};
  cut_graph(arena, &graph, CUT_NONE, component);
  for (uint32_t k = 0; k < p->n_edges; k++) {
    const struct ir_edge *e = &p->edge[k];
    if (is_included[k] && component[e->from] == component[e->to])
      cycle[k] = 1 + component[e->from];
  }
  return cycle;
}

/* ---- deterministic loops ---- */

/* By location: true if a cycle through it is not deterministic, or its steps depend on more
 * than their guards. A cycle within a d_step does not count, but one through a d_step does. */
static bool *find_other_loops(struct arena *arena, const struct ir_process *p,
                              const struct numbering_step *step, const uint32_t *cycle) {
  bool *is_outer = ARENA_ARRAY(arena, p->n_locations + (size_t)1, bool);
  bool *may_branch = ARENA_ARRAY(arena, p->n_locations, bool);
  bool *is_other = ARENA_ARRAY(arena, p->n_locations, bool);
  for (uint32_t k = 0; k < p->n_edges; k++) {
    const struct ir_edge *e = &p->edge[k];
    is_outer[cycle[k]] |= !is_in_dstep(p, e->from);
    may_branch[e->from] |= !step[k].is_final || e->escape != 0;
  }
  for (uint32_t k = 0; k < p->n_edges; k++) {
    const uint32_t from = p->edge[k].from;
    if (cycle[k] != 0 && is_outer[cycle[k]])
      is_other[from] |= may_branch[from] || step[k].joins || is_in_dstep(p, from);
  }
  return is_other;
}

/* Where another kind of loop is cut depends on the tests that came before it in the sequence,
 * and decides the numbers of the events. So no test is left out on the way to such a loop, or
 * to a rendezvous, after which any may follow. */
void loops_mark_deterministic(const struct ir_model *m, const struct ir_process *p,
                              struct numbering_step *step) {
  if (m->embedded != NULL)
    return;
  bool *is_held = ARENA_ARRAY(m->arena, p->n_edges, bool);
  for (uint32_t k = 0; k < p->n_edges; k++)
    is_held[k] = atomic_is_held(p, &p->edge[k]);
  const uint32_t *cycle = find_cycles(m->arena, p, is_held);
  const bool *meets = atomic_may_meet(m, p);
  bool *must_test = find_other_loops(m->arena, p, step, cycle);
  for (uint32_t k = 0; k < p->n_edges; k++)
    must_test[p->edge[k].from] |= meets[k];
  atomic_mark_backward(m->arena, p, must_test);
  for (uint32_t k = 0; k < p->n_edges; k++) {
    const struct ir_edge *e = &p->edge[k];
    step[k].is_deterministic = cycle[k] != 0 && (is_in_dstep(p, e->from) ? is_in_dstep(p, e->to)
                                                                         : !must_test[e->from]);
  }
}

/* ---- simple loops ---- */

/* True for what may read a variable other than by name, or the location of the process. */
static bool is_complex(const struct ir_expr *x, const void *) {
  switch (x->kind) {
  case IR_CONST:
  case IR_VARIABLE:
  case IR_ELEMENT:
  case IR_CHECKED:
  case IR_SELF:
  case IR_LIVE:
  case IR_LENGTH:
  case IR_FREE_SPACE:
    return false;
  default:
    return !ir_is_operator(x->kind) || x->kind == IR_SHARED;
  }
}

static bool is_simple(const struct ir_expr *x) {
  return x == NULL || !ir_any_subexpr(x, is_complex, NULL);
}

bool loops_can_test(const struct ir_edge *e) {
  return e->operation == NULL && e->escape == 0 && !(e->flags & IR_ENDS) &&
         ((e->guard != NULL && e->guard->kind == IR_ELSE) || is_simple(e->guard));
}

/* A step that fails is left to the ordinary code, so it must not have written anything by then.
 * A print without a monitor has an effect only on a trace. */
static bool has_simple_effects(const struct ir_model *m, const struct ir_edge *e) {
  for (uint32_t i = 0; i < e->n_effects; i++) {
    const struct ir_effect *effect = &e->effect[i];
    if (effect->kind == IR_PRINT && effect->text != NULL && effect->target == NULL)
      continue;
    if ((effect->kind != IR_ASSIGN && effect->kind != IR_ASSERT) ||
        !is_simple(effect->target) || !is_simple(effect->value))
      return false;
    if (i > 0 && (effect->kind == IR_ASSERT || m->forbids_overflow ||
                  ir_may_fail(effect->target) || ir_may_fail(effect->value)))
      return false;
  }
  return true;
}

/* Outside a d_step, each step of such a process is subject to further conditions or effects. */
static bool has_further_rules(const struct ir_model *m, const struct ir_process *p) {
  return p->provided != NULL || p->is_deterministic || m->uses_priority || m->uses_last;
}

/* By edge: true if the function of a simple loop could select and execute it. */
static bool *find_simple_edges(const struct ir_model *m, const struct ir_process *p) {
  struct arena *arena = m->arena;
  const struct ir_edge **sorted = ir_edges_in_order(arena, p);
  bool *is_simple_edge = ARENA_ARRAY(arena, p->n_edges, bool);
  bool can_select = true; /* the edge and those before it at its location can be tested */
  for (uint32_t i = 0; i < p->n_edges; i++) {
    const struct ir_edge *e = sorted[i];
    const bool is_first = i == 0 || sorted[i - 1]->from != e->from;
    can_select = (is_first || can_select) && loops_can_test(e);
    is_simple_edge[e - p->edge] = can_select && has_simple_effects(m, e);
  }
  return is_simple_edge;
}

static uint32_t depth_of(const struct ts_call *call) {
  uint32_t depth = 0;
  for (; call != NULL; call = call->outer)
    depth++;
  return depth;
}

/* By loop: the outermost call of an inline among its edges. NULL if one has none, or lies
 * outside a d_step. */
static const struct ts_call **find_calls(struct arena *arena, const struct ir_process *p,
                                         const uint32_t *loop) {
  const struct ts_call **call =
      ARENA_ARRAY(arena, p->n_locations + (size_t)1, const struct ts_call *);
  bool *is_known = ARENA_ARRAY(arena, p->n_locations + (size_t)1, bool);
  for (uint32_t k = 0; k < p->n_edges; k++) {
    const struct ts_call *own = is_in_dstep(p, p->edge[k].from) ? p->edge[k].call : NULL;
    if (loop[k] != 0 && (!is_known[loop[k]] || depth_of(own) < depth_of(call[loop[k]])))
      call[loop[k]] = own;
    is_known[loop[k]] = true;
  }
  return call;
}

/* Invariants are usually an inline with several loops, and a few statements around each. In a
 * d_step, all these become one function, which the calls of the inline share. */
static void extend_to_calls(struct arena *arena, const struct ir_process *p,
                            const bool *is_simple_edge, uint32_t *loop) {
  const struct ts_call **call = find_calls(arena, p, loop);
  uint32_t *loop_at = ARENA_ARRAY(arena, p->n_locations, uint32_t);
  struct pair_map loop_of_call = {0};
  for (uint32_t k = 0; k < p->n_edges; k++) {
    const uintptr_t key = (uintptr_t)call[loop[k]];
    if (key != 0 && pair_map_find(&loop_of_call, key, 0) == PAIR_MAP_NONE)
      pair_map_add(arena, &loop_of_call, key, 0, loop[k]);
    if (key != 0)
      loop[k] = pair_map_find(&loop_of_call, key, 0);
    if (loop[k] != 0)
      loop_at[p->edge[k].from] = loop[k];
  }
  for (uint32_t k = 0; k < p->n_edges; k++) {
    const struct ir_edge *e = &p->edge[k];
    const uint32_t found = pair_map_find(&loop_of_call, (uintptr_t)e->call, 0);
    if (found != PAIR_MAP_NONE && loop[k] == 0 && is_simple_edge[k] &&
        is_in_dstep(p, e->from) && is_in_dstep(p, e->to) &&
        (loop_at[e->from] == 0 || loop_at[e->from] == found))
      loop[k] = loop_at[e->from] = found;
  }
}

const uint32_t *loops_find_simple(const struct ir_model *m, const struct ir_process *p,
                                  const struct numbering_step *step) {
  const bool *is_simple_edge = find_simple_edges(m, p);
  bool *is_included = ARENA_ARRAY(m->arena, p->n_edges, bool);
  for (uint32_t k = 0; k < p->n_edges; k++)
    is_included[k] = is_simple_edge[k] && step[k].is_deterministic &&
                     (is_in_dstep(p, p->edge[k].from) || !has_further_rules(m, p));
  uint32_t *loop = find_cycles(m->arena, p, is_included);
  extend_to_calls(m->arena, p, is_simple_edge, loop);
  return loop;
}
