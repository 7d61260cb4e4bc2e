/* write_backs.c - under release/acquire, splits x = (c -> new : x) within a sequence into an
 * edge that stores and one that does not. It is a compare-and-swap, which must neither release
 * nor read the newest value when it fails. */
#include "ir/weak/build.h"
#include "ir/weak/graph.h"
#include "ir/weak/loads.h"

static bool has_variable(const struct ir_expr *x, const void *variable) {
  return weak_is_reference(x) && x->variable == variable;
}

/* The one edge that leads to this one, within its sequence; or NULL. */
static const struct ir_edge *edge_before(const struct weak_process *p,
                                         const struct ir_edge *e) {
  const struct ir_edge *found = NULL;
  for (uint32_t i = 0; i < p->edges.n; i++) {
    const struct ir_edge *before = &p->edges.at[i].edge;
    if (before->to != e->from)
      continue;
    if (found != NULL || !weak_is_held(p, before))
      return NULL;
    found = before;
  }
  return e->from == p->process->initial ? NULL : found;
}

/* True if the value is the target of the store, or a copy that its event has made of that. */
static bool is_old_value(const struct weak_process *p, const struct ir_edge *store,
                         const struct ir_expr *value) {
  const struct ir_expr *target = store->effect->target;
  const struct ir_edge *e = store;
  if (weak_is_same(value, target))
    return true;
  for (uint32_t n = 0; n < p->edges.n && (e = edge_before(p, e)) != NULL; n++) {
    const struct ir_expr *changed = e->n_effects == 0 ? NULL : e->effect->target;
    if (e->guard != NULL || e->operation != NULL || e->n_effects > 1)
      return false;
    if (!weak_is_reference(changed))
      continue;
    if (ir_any_subexpr(target, has_variable, changed->variable))
      return false;
    if (ir_any_subexpr(value, has_variable, changed->variable))
      return weak_is_same(changed, value) && weak_is_same(e->effect->value, target) &&
             (value->a == NULL || !ir_any_subexpr(value->a, has_variable, changed->variable)) &&
             changed->variable->type->bits >= target->variable->type->bits;
  }
  return false;
}

/* The condition under which the edge stores another value than the old one; or NULL if it is no
 * such statement. */
static struct ir_expr *changes_if(struct weak *w, const struct weak_process *p,
                                  const struct ir_edge *e) {
  if (e->sequence == 0 || e->guard != NULL || e->operation != NULL || e->n_effects != 1 ||
      e->effect->kind != IR_ASSIGN || e->effect->value->kind != IR_COND ||
      !weak_may_be_memory(w, e->effect->target))
    return NULL;
  const struct ir_expr *value = e->effect->value;
  if (is_old_value(p, e, value->c))
    return weak_with(w, IR_NE, value->a, 0);
  return is_old_value(p, e, value->b) ? weak_with(w, IR_EQ, value->a, 0) : NULL;
}

/* An effect that only fails if the index of the store is out of range; NULL for a scalar. */
static struct ir_effect *check_of_index(struct weak *w, const struct weak_process *p,
                                        const struct ir_effect *store) {
  if (store->target->kind != IR_ELEMENT)
    return NULL;
  struct ir_expr *index =
      weak_node(w, (struct ir_expr){.kind = IR_CHECKED,
                                    .value = (int32_t)store->target->variable->length,
                                    .span = store->target->span,
                                    .a = store->target->a});
  struct weak_builder b = {.weak = w};
  weak_assign(&b, weak_element(w, weak_new_counter(w, p->process, "_zero", 1, 0), 0),
              weak_with(w, IR_LT, index, 0));
  return b.effects.at;
}

void weak_split_write_backs(struct weak *w, struct weak_process *p) {
  struct weak_edges out = {0};
  for (uint32_t i = 0; i < p->edges.n; i++) {
    struct weak_edge e = p->edges.at[i];
    struct ir_expr *changes = changes_if(w, p, &e.edge);
    if (changes != NULL && weak_revised(w)) {
      e.edge.guard = changes;
      *ARENA_PUSH(w->arena, &out) = e;
      e.edge.guard =
          weak_binary(w, changes->kind == IR_NE ? IR_EQ : IR_NE, changes->a, changes->b);
      e.edge.effect = check_of_index(w, p, e.edge.effect);
      e.edge.n_effects = e.edge.effect == NULL ? 0 : 1;
    }
    *ARENA_PUSH(w->arena, &out) = e;
  }
  p->edges = out;
}
