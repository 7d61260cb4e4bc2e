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

/* A set that is too large has two different members, so some such edge can be taken. */
void weak_dropped_choose(struct weak_builder *e, const struct weak_dropped *d, uint32_t index,
                         uint32_t k, const struct ir_expr *target, uint32_t most) {
  struct weak *w = e->weak;
  struct ir_expr *count = weak_element(w, d->count, index);
  struct ir_expr *member = weak_element(w, d->value[k], index);
  e->edge.guard = weak_and(w, e->edge.guard,
                           weak_and(w, weak_with(w, IR_GT, count, k),
                                    weak_binary(w, IR_NE, member, weak_node(w, *target))));
  weak_update(e, count, weak_below(w, count, most + 1, e->edge.span));
  weak_update(e, target, member);
}

/* ---- events that load a cell twice ---- */

enum progress { BEGUN, HAS_LOADED, HAS_ACQUIRED, HAS_RELOADED };

/* A locked load of the cell itself acquires only with the newest value, which is never merged.
 */
static enum progress after_load(const struct weak *w, const struct weak_load *load,
                                uint32_t cell, enum progress progress) {
  const enum ts_weak_role role = weak_role(w, load->source);
  bool acquires = role == TS_STRONG || !weak_is_reference(load->source);
  if (role == TS_DELAYED) {
    const struct ts_range cells = weak_cells(w, load->source);
    const bool may_be_cell = cell - cells.first < cells.n;
    if (may_be_cell && progress != HAS_LOADED)
      return progress == BEGUN ? HAS_LOADED : HAS_RELOADED;
    acquires = load->is_locked && (!may_be_cell || cells.n > 1);
  }
  return acquires && progress == HAS_LOADED ? HAS_ACQUIRED : progress;
}

/* `seen` has a bit for each progress, by location. A fence may come between any two loads of
 * its edge. */
static bool may_reload_from(struct weak *w, const struct weak_process *p, uint32_t location,
                            uint32_t cell, enum progress before, unsigned *seen) {
  if (seen[location] >> before & 1)
    return false;
  seen[location] |= 1u << before;
  for (uint32_t i = 0; i < p->edges.n; i++) {
    const struct weak_edge *e = &p->edges.at[i];
    if (e->edge.from != location)
      continue;
    const struct weak_loads loads = weak_edge_loads(w, p, i);
    const bool acquires =
        e->is_fence || e->edge.operation != NULL || weak_has_fencing_effect(w, &e->edge);
    enum progress now = before;
    for (uint32_t k = 0; k <= loads.n; k++) {
      now = acquires && now == HAS_LOADED ? HAS_ACQUIRED : now;
      now = k < loads.n ? after_load(w, &loads.at[k], cell, now) : now;
    }
    if (now == HAS_RELOADED ||
        (weak_is_held(p, &e->edge) && may_reload_from(w, p, e->edge.to, cell, now, seen)))
      return true;
  }
  return false;
}

bool weak_may_reload(struct weak *w, const struct weak_process *p, uint32_t location,
                     uint32_t cell) {
  return may_reload_from(w, p, location, cell, BEGUN,
                         ARENA_ARRAY(w->arena, p->locations.n, unsigned));
}
