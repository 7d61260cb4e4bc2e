/* dropped.c - see dropped.h. */
#include "ir/weak/dropped.h"

#include "ir/weak/graph.h"
#include "ir/weak/loads.h"

#include "base/pair_map.h"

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

/* ---- events that acquire between two loads ---- */

struct progress {
  enum { BEGUN, IN_EXCHANGE, HAS_LOADED, HAS_ACQUIRED, HAS_LOADED_AGAIN } stage;
  const struct ir_expr *exchanged; /* IN_EXCHANGE: all loads so far were locked ones of this */
};

static void note_acquire(struct progress *p) {
  if (p->stage == IN_EXCHANGE || p->stage == HAS_LOADED)
    p->stage = HAS_ACQUIRED;
}

static void note_load(const struct weak *w, struct progress *p, const struct weak_load *load) {
  const enum ts_weak_role role = weak_role(w, load->source);
  if (role == TS_STRONG || !weak_is_reference(load->source))
    note_acquire(p);
  if (role != TS_DELAYED)
    return;
  if (p->stage >= HAS_ACQUIRED)
    p->stage = HAS_LOADED_AGAIN;
  else if (!load->is_locked)
    p->stage = HAS_LOADED;
  else if (p->stage == BEGUN &&
           load->locked_if != NULL) /* otherwise it gets the newest value */
    *p = (struct progress){IN_EXCHANGE, load->source};
  else if (p->stage != IN_EXCHANGE || !weak_is_same(p->exchanged, load->source))
    note_acquire(p);
}

/* `seen` has the pairs of a location and a progress. A fence may come between any two loads of
 * its edge. */
static bool may_load_again(struct weak *w, const struct weak_process *p, uint32_t location,
                           struct progress before, struct pair_map *seen) {
  const uint64_t key = before.stage == IN_EXCHANGE ? (uintptr_t)before.exchanged : before.stage;
  if (pair_map_find(seen, location, key) != PAIR_MAP_NONE)
    return false;
  pair_map_add(w->arena, seen, location, key, 0);
  for (uint32_t i = 0; i < p->edges.n; i++) {
    const struct weak_edge *e = &p->edges.at[i];
    if (e->edge.from != location)
      continue;
    const struct weak_loads loads = weak_edge_loads(w, p, i);
    struct progress now = before;
    for (uint32_t k = 0; k <= loads.n; k++) {
      if (e->is_fence || e->edge.operation != NULL || weak_has_fencing_effect(w, &e->edge))
        note_acquire(&now);
      if (k < loads.n)
        note_load(w, &now, &loads.at[k]);
    }
    if (now.stage == HAS_LOADED_AGAIN ||
        (weak_is_held(p, &e->edge) && may_load_again(w, p, e->edge.to, now, seen)))
      return true;
  }
  return false;
}

bool weak_may_merge(struct weak *w) {
  for (const struct weak_process *p = w->process; p < w->process + w->model->n_processes; p++) {
    struct pair_map seen = {0};
    for (uint32_t i = 0; i < p->locations.n && !p->is_direct; i++)
      if (may_load_again(w, p, i, (struct progress){BEGUN, NULL}, &seen))
        return false;
  }
  return true;
}
