/* write_backs.c - under release/acquire, splits a locked store that may only write the old
 * value back, such as x = (c -> new : x), into an edge that stores and one that does not. That
 * is a compare-and-swap, which must neither release nor read the newest value when it fails. */
#include "ir/weak/build.h"
#include "ir/weak/loads.h"

/* True if the value may be the target of the store, or a copy that its sequence has made.
 * `is_seen` is by edge. */
static bool may_be_old(const struct weak_process *p, const struct ir_edge *store,
                       const struct ir_expr *value, bool *is_seen) {
  if (value->kind == IR_COND)
    return may_be_old(p, store, value->b, is_seen) || may_be_old(p, store, value->c, is_seen);
  if (weak_is_same(value, store->effect->target))
    return true;
  for (uint32_t i = 0; i < p->edges.n && store->sequence != 0; i++) {
    const struct ir_edge *e = &p->edges.at[i].edge;
    for (uint32_t k = 0; k < e->n_effects && e->sequence == store->sequence && !is_seen[i];
         k++) {
      is_seen[i] = e->effect[k].kind == IR_ASSIGN && weak_is_same(e->effect[k].target, value);
      if (is_seen[i] && may_be_old(p, store, e->effect[k].value, is_seen))
        return true;
    }
  }
  return false;
}

static bool may_write_back(struct weak *w, const struct weak_process *p,
                           const struct ir_edge *store, const struct ir_expr *value) {
  return may_be_old(p, store, value, ARENA_ARRAY(w->arena, p->edges.n, bool));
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
      struct weak_edge failing = e;
      failing.stores_if = is_new(w, p, &e.edge, store->value);
      failing.edge.guard = weak_with(w, IR_EQ, failing.stores_if, 0);
      failing.edge.n_effects = 0;
      *ARENA_PUSH(w->arena, &out) = failing;
      e.edge.guard = weak_with(w, IR_NE, failing.stores_if, 0);
    }
    *ARENA_PUSH(w->arena, &out) = e;
  }
  p->edges = out;
}
