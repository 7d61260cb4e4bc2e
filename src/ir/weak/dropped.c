/* dropped.c - see dropped.h. */
#include "ir/weak/dropped.h"

#include "ir/weak/graph.h"
#include "ir/weak/loads.h"

/* Enough for the flags, process ids and small counters of locks. */
enum { CAPACITY = 6 };

struct weak_dropped weak_dropped_open(struct weak *w, const struct ir_variable *of) {
  struct weak_dropped d = {.capacity = of->type->bits <= 2 ? 1u << of->type->bits : CAPACITY};
  d.count = weak_new_copy(w, NULL, of, "dropped", weak_counter_type(w, d.capacity + 1));
  d.value = ARENA_ARRAY(w->arena, d.capacity, struct ir_variable *);
  for (uint32_t k = 0; k < d.capacity; k++)
    d.value[k] = weak_new_copy(w, NULL, of, arena_printf(w->arena, "dropped%u", k), NULL);
  return d;
}

/* Larger members move up by one, the last first. */
void weak_dropped_add(struct weak_builder *e, const struct weak_dropped *d,
                      struct ir_expr *index, struct ir_expr *value, struct ir_expr *is_new) {
  struct weak *w = e->weak;
  struct ir_expr *count = weak_at(w, d->count, index);
  struct ir_expr *is_absent = weak_with(w, IR_LE, count, d->capacity);
  for (uint32_t k = 0; k < d->capacity; k++)
    is_absent =
        weak_and(w, is_absent,
                 weak_binary(w, IR_OR, weak_with(w, IR_LE, count, k),
                             weak_binary(w, IR_NE, weak_at(w, d->value[k], index), value)));
  weak_update(e, is_new, is_absent);
  for (uint32_t k = d->capacity; k-- > 0;) {
    struct ir_expr *own = weak_at(w, d->value[k], index), *taken = value;
    struct ir_expr *is_larger =
        weak_and(w, weak_with(w, IR_GT, count, k), weak_binary(w, IR_GT, own, value));
    if (k > 0) {
      struct ir_expr *below = weak_at(w, d->value[k - 1], index);
      taken = weak_if(w, weak_binary(w, IR_GT, below, value), below, value);
    }
    struct ir_expr *changes = weak_binary(w, IR_OR, weak_with(w, IR_EQ, count, k), is_larger);
    weak_update(e, own, weak_if(w, weak_and(w, is_new, changes), taken, own));
  }
  weak_update(e, count, weak_binary(w, IR_ADD, count, is_new));
  weak_update(e, is_new, weak_number(w, 0));
}

void weak_dropped_keep_if(struct weak_builder *e, const struct weak_dropped *d, uint32_t index,
                          struct ir_expr *condition) {
  struct weak *w = e->weak;
  for (uint32_t k = 0; k <= d->capacity; k++) {
    struct ir_expr *own = weak_element(w, k < d->capacity ? d->value[k] : d->count, index);
    weak_update(e, own, weak_if(w, condition, own, weak_number(w, 0)));
  }
}

/* A set that has overflowed has two different members, so some such edge can be taken. */
void weak_dropped_choose(struct weak_builder *e, const struct weak_dropped *d, uint32_t index,
                         uint32_t k, const struct ir_expr *target) {
  struct weak *w = e->weak;
  struct ir_expr *count = weak_element(w, d->count, index);
  struct ir_expr *member = weak_element(w, d->value[k], index);
  e->edge.guard = weak_and(w, e->edge.guard,
                           weak_and(w, weak_with(w, IR_GT, count, k),
                                    weak_binary(w, IR_NE, member, weak_node(w, *target))));
  weak_update(e, count, weak_below(w, count, d->capacity + 1, e->edge.span));
  weak_update(e, target, member);
}

/* ---- events that acquire and then load ---- */

/* True if a load may depend on the view. After an exchange of a reference,
 * either nothing was acquired or that has its newest value. */
static bool reads_view(const struct weak *w, struct weak_loads loads,
                       const struct ir_expr *exchanged) {
  for (uint32_t k = 0; k < loads.n; k++) {
    const struct weak_load *l = &loads.at[k];
    if (weak_role(w, l->source) == TS_DELAYED && (!l->is_locked || l->locked_if != NULL) &&
        !weak_is_same(l->source, exchanged))
      return true;
  }
  return false;
}

/* Likewise for the rest of an event, from edge i on. `is_seen` is by location. */
static bool goes_on_to_read(struct weak *w, const struct weak_process *p, uint32_t i,
                            const struct ir_expr *exchanged, bool *is_seen) {
  const struct ir_edge *e = &p->edges.at[i].edge;
  if (reads_view(w, weak_edge_loads(w, p, i), exchanged))
    return true;
  if (!weak_is_held(p, e) || is_seen[e->to])
    return false;
  is_seen[e->to] = true;
  for (uint32_t k = 0; k < p->edges.n; k++)
    if (p->edges.at[k].edge.from == e->to && goes_on_to_read(w, p, k, exchanged, is_seen))
      return true;
  return false;
}

/* The reference, unless the sequence of the edge may change its index; or NULL. */
static const struct ir_expr *if_fixed(const struct weak_process *p, const struct ir_edge *e,
                                      const struct ir_expr *reference) {
  for (const struct weak_edge *o = p->edges.at;
       o < p->edges.at + p->edges.n && e->sequence != 0; o++)
    if (o->edge.sequence == e->sequence && weak_changes_index(&o->edge, reference))
      return NULL;
  return reference;
}

/* All loads of the edge itself count as later ones. */
static bool reads_after_acquiring(struct weak *w, const struct weak_process *p, uint32_t i) {
  const struct weak_edge *e = &p->edges.at[i];
  const struct weak_loads loads = weak_edge_loads(w, p, i);
  const struct ir_expr *exchanged = NULL;
  bool acquires_more =
      e->is_fence || e->edge.operation != NULL || weak_has_fencing_effect(w, &e->edge);
  for (const struct weak_load *l = loads.at; l != NULL && l < loads.at + loads.n; l++) {
    acquires_more |= weak_role(w, l->source) == TS_STRONG || !weak_is_reference(l->source) ||
                     (l->is_locked && exchanged != NULL && !weak_is_same(l->source, exchanged));
    exchanged = l->is_locked ? l->source : exchanged;
  }
  return (acquires_more || exchanged != NULL) &&
         goes_on_to_read(w, p, i, acquires_more ? NULL : if_fixed(p, &e->edge, exchanged),
                         ARENA_ARRAY(w->arena, p->locations.n, bool));
}

bool weak_may_merge(struct weak *w) {
  for (const struct weak_process *p = w->process; p < w->process + w->model->n_processes; p++)
    for (uint32_t i = 0; i < p->edges.n && !p->is_direct; i++)
      if (reads_after_acquiring(w, p, i))
        return false;
  return true;
}
