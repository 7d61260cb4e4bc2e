/* write_backs.c - under release/acquire, splits a locked store that may only write the old
 * value back, such as x = (c -> new : x), into an edge that stores and one that does not. That
 * is a compare-and-swap, which must neither release nor read the newest value when it fails. */
#include "ir/weak/build.h"
#include "ir/weak/graph.h"
#include "ir/weak/loads.h"

#include "base/pair_map.h"

/* A walk from a store back through its event. */
struct origin {
  struct weak *weak;
  const struct weak_process *process;
  const struct ir_expr *target;
  struct pair_map seen; /* (location, value) */
};

/* True if, at the location, the value may be the target or a copy of that. */
static bool may_be_old(struct origin *, uint32_t location, const struct ir_expr *value);

/* The same after an edge. Two indices that are written differently may be equal. */
static bool may_be_old_after(struct origin *o, const struct ir_edge *e,
                             const struct ir_expr *reference) {
  for (const struct ir_effect *f = e->effect; f != NULL && f < e->effect + e->n_effects; f++)
    if (f->kind == IR_ASSIGN && weak_is_reference(f->target) &&
        f->target->variable == reference->variable && may_be_old(o, e->from, f->value))
      return true;
  return !weak_assigns(e, reference) && may_be_old(o, e->from, reference);
}

static bool may_be_old(struct origin *o, uint32_t location, const struct ir_expr *value) {
  if (value->kind == IR_COND)
    return may_be_old(o, location, value->b) || may_be_old(o, location, value->c);
  if (weak_is_same(value, o->target))
    return true;
  if (!weak_is_reference(value) ||
      pair_map_find(&o->seen, location, (uintptr_t)value) != PAIR_MAP_NONE)
    return false;
  pair_map_add(o->weak->arena, &o->seen, location, (uintptr_t)value, 0);
  for (uint32_t i = 0; i < o->process->edges.n; i++) {
    const struct ir_edge *e = &o->process->edges.at[i].edge;
    if (e->to == location && weak_is_held(o->process, e) && may_be_old_after(o, e, value))
      return true;
  }
  return false;
}

static bool may_write_back(struct weak *w, const struct weak_process *p,
                           const struct ir_edge *store, const struct ir_expr *value) {
  struct origin o = {.weak = w, .process = p, .target = store->effect->target};
  return may_be_old(&o, store->from, value);
}

/* The condition under which storing the value is no write-back. */
static struct ir_expr *is_new(struct weak *w, const struct weak_process *p,
                              const struct ir_edge *store, struct ir_expr *value) {
  if (!may_write_back(w, p, store, value))
    return weak_number(w, 1);
  if (value->kind == IR_COND)
    return weak_if(w, value->a, is_new(w, p, store, value->b), is_new(w, p, store, value->c));
  return weak_binary(w, IR_NE, value, weak_node(w, *store->effect->target));
}

/* The failing edge comes first, since a d_step takes the first that it can. */
void weak_split_write_backs(struct weak *w, struct weak_process *p) {
  struct weak_edges out = {0};
  for (uint32_t i = 0; i < p->edges.n; i++) {
    struct weak_edge e = p->edges.at[i];
    const struct ir_effect *store = e.edge.effect;
    if (e.edge.guard == NULL && e.edge.operation == NULL && e.edge.n_effects == 1 &&
        store->kind == IR_ASSIGN && weak_locks(w, &e, store->target) &&
        may_write_back(w, p, &e.edge, store->value) && weak_revised(w)) {
      e.stores_if = is_new(w, p, &e.edge, store->value);
      struct weak_edge failing = e;
      failing.edge.guard = weak_with(w, IR_EQ, e.stores_if, 0);
      failing.edge.n_effects = 0;
      *ARENA_PUSH(w->arena, &out) = failing;
      e.edge.guard = weak_with(w, IR_NE, e.stores_if, 0);
    }
    *ARENA_PUSH(w->arena, &out) = e;
  }
  p->edges = out;
}
