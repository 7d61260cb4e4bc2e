/* priorities.c - see priorities.h. */
#include "ir/model/priorities.h"

#include "ir/model/atomic.h"

#include "ts/control.h"

static bool assigns(const struct ir_effect *e) {
  return e->kind == IR_RUN || e->kind == IR_SET_PRIORITY;
}

static struct ir_range assigned(const struct ir_effect *e) {
  const struct ir_range r = e->value == NULL ? (struct ir_range){1, 1} : ir_range(e->value);
  return r.low < 1 || r.high > UINT8_MAX ? (struct ir_range){0, UINT8_MAX} : r;
}

/* ---- bounds ---- */

static void widen(struct ir_range *range, struct ir_range r) {
  range->low = MIN_OF(r.low, range->low);
  range->high = MAX_OF(r.high, range->high);
}

/* True if an effect of process p may give a priority to an instance of q. */
static bool may_reach(const struct ir_model *m, const struct ir_process *p,
                      const struct ir_effect *e, const struct ir_process *q) {
  if (e->kind == IR_RUN || e->argument[0]->kind == IR_SELF)
    return q == (e->kind == IR_RUN ? e->process : p);
  const struct ir_expr *number = e->argument[0];
  if (number->kind != IR_CONST || (uint32_t)number->value >= m->n_slots)
    return true;
  for (uint32_t k = 0; k < m->slot[number->value].n_instances; k++)
    if (m->slot[number->value].instance[k].process == q)
      return true;
  return false;
}

static void bound_effect(const struct ir_model *m, struct priorities *b,
                         const struct ir_process *p, const struct ir_effect *e) {
  for (uint32_t i = 0; i < m->n_processes && assigns(e); i++)
    if (may_reach(m, p, e, m->process[i]))
      widen(&b->of[i], assigned(e));
}

struct priorities priorities_bound(const struct ir_model *m) {
  struct priorities b = {{UINT8_MAX, 0},
                         ARENA_ARRAY(m->arena, m->n_processes, struct ir_range)};
  for (uint32_t i = 0; i < m->n_processes; i++)
    b.of[i] = b.all;
  for (uint32_t i = 0; i < m->n_active; i++) {
    const int32_t priority = m->active[i]->priority & UINT8_MAX;
    widen(&b.of[m->active[i]->index], (struct ir_range){priority, priority});
  }
  for (uint32_t i = 0; i < m->n_processes; i++) {
    const struct ir_process *p = m->process[i];
    for (uint32_t k = 0; k < p->n_edges; k++)
      for (uint32_t j = 0; j < p->edge[k].n_effects; j++)
        bound_effect(m, &b, p, &p->edge[k].effect[j]);
  }
  for (uint32_t i = 0; i < m->n_processes; i++)
    widen(&b.all, b.of[i]);
  return b;
}

/* ---- what may still be assigned ---- */

static uint16_t after_edge(uint16_t *const *ahead, const struct ir_process *p,
                           const struct ir_edge *edge) {
  uint16_t all = edge->flags & IR_ENDS ? TS_NO_PRIORITY : ahead[p->index][edge->to];
  for (uint32_t i = 0; i < edge->n_effects; i++) {
    const struct ir_effect *e = &edge->effect[i];
    if (!assigns(e))
      continue;
    const struct ir_range r = assigned(e);
    all = ts_priority_join(all, r.low == r.high ? (uint16_t)r.low : TS_SEVERAL_PRIORITIES);
    if (e->kind == IR_RUN)
      all = ts_priority_join(all, ahead[e->process->index][e->process->initial]);
  }
  return all;
}

const uint16_t **priorities_ahead(const struct ir_model *m) {
  uint16_t **ahead = ARENA_ARRAY(m->arena, m->n_processes, uint16_t *);
  for (uint32_t i = 0; i < m->n_processes; i++)
    ahead[i] = ARENA_ARRAY(m->arena, m->process[i]->n_locations, uint16_t);
  for (bool has_changed = true; has_changed;) {
    has_changed = false;
    arena_poll(m->arena);
    for (uint32_t i = 0; i < m->n_processes; i++)
      for (uint32_t k = m->process[i]->n_edges; k-- > 0;) {
        const struct ir_edge *e = &m->process[i]->edge[k];
        const uint16_t all =
            ts_priority_join(ahead[i][e->from], after_edge(ahead, m->process[i], e));
        has_changed |= all != ahead[i][e->from];
        ahead[i][e->from] = all;
      }
  }
  return (const uint16_t **)(void *)ahead;
}

/* ---- a set-up ---- */

static bool never_waits(const struct ir_model *m, const struct ir_process *p) {
  bool *moves = ARENA_ARRAY(m->arena, p->n_locations, bool);
  for (uint32_t k = 0; k < p->n_edges; k++) {
    const struct ir_edge *e = &p->edge[k];
    if (e->operation != NULL)
      return false;
    moves[e->from] |= atomic_is_unguarded(e);
  }
  for (uint32_t k = 0; k < p->n_edges; k++)
    if (!moves[p->edge[k].from] && !(p->location[p->edge[k].from].flags & IR_IN_DSTEP))
      return false;
  return p->provided == NULL;
}

bool priorities_only_order_setup(const struct ir_model *m) {
  const struct priorities b = priorities_bound(m);
  for (uint32_t i = 0; i < m->n_processes; i++) {
    const struct ir_process *p = m->process[i];
    if (b.of[i].low < b.of[i].high ||
        (b.of[i].high > b.all.low && (b.of[i].high < b.all.high || !never_waits(m, p))))
      return false;
    for (uint32_t k = 0; k < p->n_edges; k++)
      for (uint32_t j = 0; j < p->edge[k].n_effects; j++) {
        const struct ir_effect *e = &p->edge[k].effect[j];
        if (e->kind == IR_SET_PRIORITY || (e->kind == IR_RUN && assigned(e).high > b.all.low))
          return false;
      }
  }
  return !ir_model_uses(m, IR_PRIORITY);
}
