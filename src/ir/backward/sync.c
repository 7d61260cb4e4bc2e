/* sync.c - undoes the joint step of a synchronous system.
 *
 * All edges read the old state, so they cannot be undone in sequence. Instead the row
 * represents the old state throughout. It starts with an unknown for each location, and for
 * each slot that an edge into a current location may write. Each process in turn tries each
 * such edge, which is run forward on the row and rolled back. What it stores must match the
 * state, since two writes to one slot are a model error. If it reads an unknown, that is solved
 * for or enumerated, and the edge is run again. A slot that no remaining edge can write is
 * unchanged.
 *
 * Any two branches differ in an edge or a value, so no event is found twice. Each candidate is
 * confirmed by firing it.
 */
#include "ir/backward/walk.h"

#include <string.h>

struct joint_step {
  struct walk *w;
  uint32_t n_unknowns; /* this many initial changes of the row made variables unknown */
  uint32_t *writers;   /* by slot: the number of stores that write it, or still may */
  uint32_t *stored;    /* slots that the chosen edges have written */
  uint32_t n_stored;
};

/* The edge chosen for a process, linked to the choices for earlier processes. */
struct chosen {
  const struct ir_move *move;
  const struct chosen *before;
};

/* The unknown that kept an edge from being evaluated. */
struct need {
  uint32_t slot; /* TS_NONE if instead the edge does not lead to the state */
  bool is_solved;
  /* if is_solved, the one value that gives the stored result */
  int32_t only;
};

/* ---- possible writers ---- */

static int32_t value_after(const struct walk *w, uint32_t slot) {
  return (int32_t)ts_value(&w->u->shape->slot[slot], w->after);
}

static bool leads_here(const struct walk *w, const struct ir_move *move) {
  return value_after(w, move->process->location_slot) == (int32_t)move->edge->to;
}

/* The range of slots in which an effect writes one. */
static struct ts_range targets(const struct ir_effect *effect) {
  if (effect->kind != IR_ASSIGN)
    return (struct ts_range){0, 0};
  const struct ir_variable *v = effect->target->variable;
  if (effect->target->kind == IR_ELEMENT) {
    const struct ir_range r = ir_range(effect->target->a);
    if (r.low >= 0 && (uint32_t)r.high < v->length)
      return (struct ts_range){v->first_slot + (uint32_t)r.low, (uint32_t)(r.high - r.low) + 1};
  }
  return (struct ts_range){v->first_slot, v->length};
}

/* Adds delta to c->writers for each slot that the edge may write. */
static void count_edge(struct joint_step *c, const struct ir_edge *edge, int32_t delta) {
  for (uint32_t i = 0; i < edge->n_effects; i++) {
    const struct ts_range r = targets(&edge->effect[i]);
    for (uint32_t slot = r.first; slot < r.first + r.n; slot++)
      c->writers[slot] += (uint32_t)delta;
  }
}

/* Applies count_edge() to each edge of process p that leads to its current location. */
static void count_process(struct joint_step *c, uint32_t p, int32_t delta) {
  const struct ir_actions *actions = c->w->u->actions;
  for (uint32_t i = actions->first[p]; i < actions->first[p + 1]; i++)
    if (leads_here(c->w, actions->at[i].move))
      count_edge(c, actions->at[i].move->edge, delta);
}

/* ---- propagation ---- */

/* Sets the slot to `value` if it is unknown. False if it has a different value. */
static bool unify(struct partial_state *row, uint32_t slot, int32_t value) {
  if (partial_is_unknown(row, slot))
    partial_set(row, slot, value);
  return partial_value(row, slot) == value;
}

static bool may_have(const struct walk *w, uint32_t slot) {
  return partial_is_unknown(&w->row, slot) ||
         values_contain(bounds_at(w->u->bounds, slot, w->row.at), partial_value(&w->row, slot));
}

/* Fills the unknowns that are now determined. False on a contradiction. */
static bool propagate(struct joint_step *c, const struct chosen *chosen) {
  struct walk *w = c->w;
  for (uint32_t i = 0; i < c->n_unknowns; i++) {
    const uint32_t slot = w->row.change[i].slot;
    if (c->writers[slot] == 0 && !unify(&w->row, slot, value_after(w, slot)))
      return false;
  }
  for (; chosen != NULL; chosen = chosen->before) {
    uint32_t n;
    const uint32_t *own = bounds_own(w->u->bounds, chosen->move->process, &n);
    if (!undo_holds(w, chosen->move->edge->guard))
      return false;
    for (uint32_t i = 0; i < n; i++)
      if (!may_have(w, own[i]))
        return false;
  }
  return w->u->pairs == NULL || pairs_allow(w->u->pairs, &w->row, w->now);
}

/* Gives the slot each of the values in turn, and calls `resume` unless that is
 * contradictory. */
static void enumerate(struct joint_step *c, const struct chosen *chosen, uint32_t slot,
                      const struct values *values,
                      void (*resume)(struct joint_step *, const struct chosen *)) {
  struct walk *w = c->w;
  const uint32_t mark = w->row.n_changes;
  if (!undo_may_try(w, values))
    return;
  for (int64_t v = INT64_MIN; !undo_is_stopped(w) && values_next(values, &v);) {
    if (unify(&w->row, slot, (int32_t)v) && propagate(c, chosen))
      resume(c, chosen);
    partial_rollback(&w->row, mark);
  }
}

/* ---- complete choices ---- */

/* The choice number that the model's code gives this event: a mixed-radix number with one digit
 * per process, the rank of its edge among the enabled ones. If a guard fails or the number
 * overflows, the step is a model error and the result does not matter. */
static uint32_t choice_of(const struct walk *w, const struct chosen *chosen) {
  const struct ir_actions *actions = w->u->actions;
  uint32_t choice = 0;
  for (uint32_t weight = 1; chosen != NULL; chosen = chosen->before) {
    const uint32_t p = chosen->move->process->index;
    uint32_t enabled = 0;
    for (uint32_t i = actions->first[p]; i < actions->first[p + 1]; i++) {
      const struct ir_edge *e = actions->at[i].move->edge;
      if (e == chosen->move->edge)
        choice += weight * enabled;
      enabled += e->from == chosen->move->edge->from &&
                         (e->guard == NULL || partial_evaluate(&w->row, e->guard).value != 0)
                     ? 1
                     : 0;
    }
    weight *= enabled;
  }
  return choice;
}

/* Enumerates the unknowns that no effect has read, and fires each complete row. */
static void fill(struct joint_step *c, const struct chosen *chosen) {
  struct walk *w = c->w;
  for (uint32_t i = 0; i < c->n_unknowns; i++) {
    const uint32_t slot = w->row.change[i].slot;
    if (!may_have(w, slot))
      return;
    if (partial_is_unknown(&w->row, slot)) {
      enumerate(c, chosen, slot, bounds_at(w->u->bounds, slot, w->row.at), fill);
      return;
    }
  }
  /* A guard may have filled the last unknown of one that was checked earlier. */
  if (!propagate(c, chosen) || !undo_may_fire(w))
    return;
  w->event = (struct ts_event){w->action, choice_of(w, chosen)};
  undo_fire(w);
}

/* ---- one edge ---- */

static bool is_last_store(const struct ir_edge *edge, uint32_t effect, uint32_t slot) {
  for (uint32_t i = effect + 1; i < edge->n_effects; i++) {
    const struct ts_range r = targets(&edge->effect[i]);
    if (slot >= r.first && slot < r.first + r.n)
      return false;
  }
  return true;
}

/* Runs assignment i of the edge on the row. False if it contradicts the state, or needs an
 * unknown, which *need then describes. Only the last store to a slot shows in the state, so
 * only it can be solved for an unknown. */
static bool assign(struct walk *w, const struct ir_edge *edge, uint32_t i, struct need *need) {
  const struct ir_effect *e = &edge->effect[i];
  const struct ir_type *type = e->target->variable->type;
  const uint32_t slot = partial_slot(&w->row, e->target);
  if (slot == TS_NONE) {
    need->slot = partial_find_unknown(&w->row, e->target->a);
    return false;
  }
  const struct ir_value value = partial_evaluate(&w->row, e->value);
  const bool is_last = is_last_store(edge, i, slot);
  if (value.known) {
    partial_set(&w->row, slot, values_truncate_one(value.value, type));
    return !is_last || partial_value(&w->row, slot) == value_after(w, slot);
  }
  need->is_solved = is_last && partial_solve(&w->row, e->value, (uint32_t)value_after(w, slot),
                                             ir_type_bits(type), &need->slot, &need->only);
  if (!need->is_solved)
    need->slot = partial_find_unknown(&w->row, e->value);
  return false;
}

/* True if the edge stores the values that the state has; its slots are then added to c->stored.
 * Leaves the row unchanged. */
static bool fits(struct joint_step *c, const struct ir_move *move, struct need *need) {
  struct partial_state *row = &c->w->row;
  const uint32_t mark = row->n_changes;
  bool fine = true;
  partial_set(row, move->process->location_slot, (int32_t)move->edge->to);
  for (uint32_t i = 0; fine && i < move->edge->n_effects; i++)
    fine = move->edge->effect[i].kind != IR_ASSIGN || assign(c->w, move->edge, i, need);
  for (uint32_t i = mark; fine && i < row->n_changes; i++)
    fine = partial_value(row, row->change[i].slot) == value_after(c->w, row->change[i].slot);
  c->w->gave_up |= c->n_stored + (row->n_changes - mark) > PARTIAL_CHANGES;
  fine = fine && !undo_is_stopped(c->w);
  for (uint32_t i = mark; fine && i < row->n_changes; i++)
    c->stored[c->n_stored++] = row->change[i].slot;
  partial_rollback(row, mark);
  return fine;
}

/* The values to try for the needed unknown. */
static struct values values_needed(const struct walk *w, const struct need *need) {
  const struct ts_shape *shape = w->u->shape;
  const struct ts_variable *v = &shape->variable[shape->slot[need->slot].variable];
  if (v->is_location)
    return values_between(0, (int64_t)v->n_values - 1);
  const struct values *ever = bounds_ever(w->u->bounds, need->slot);
  return need->is_solved ? values_within(ever, need->only, need->only) : *ever;
}

static void choose(struct joint_step *c, const struct chosen *before);

/* Continues with the next process if the chosen edge fits the state. If it needs an unknown,
 * tries it again with each value of that. */
static void take_edge(struct joint_step *c, const struct chosen *chosen) {
  const uint32_t first = c->n_stored;
  struct need need = {.slot = TS_NONE};
  if (fits(c, chosen->move, &need)) {
    count_edge(c, chosen->move->edge, -1); /* the elements that it writes are now known */
    for (uint32_t i = first; i < c->n_stored; i++)
      c->writers[c->stored[i]]++;
    if (propagate(c, chosen))
      choose(c, chosen);
    while (c->n_stored > first)
      c->writers[c->stored[--c->n_stored]]--;
    count_edge(c, chosen->move->edge, 1);
  } else if (need.slot != TS_NONE) {
    const struct values values = values_needed(c->w, &need);
    enumerate(c, chosen, need.slot, &values, take_edge);
  }
}

/* ---- all processes ---- */

/* Tries each edge of the next process. */
static void choose(struct joint_step *c, const struct chosen *before) {
  const struct ir_model *m = c->w->u->model;
  const struct ir_actions *actions = c->w->u->actions;
  uint32_t p = before == NULL ? 0 : before->move->process->index + 1;
  while (p < m->n_processes && m->process[p]->is_property)
    p++;
  if (p == m->n_processes) {
    fill(c, before);
    return;
  }
  count_process(c, p, -1);
  for (uint32_t i = actions->first[p]; i < actions->first[p + 1] && !undo_is_stopped(c->w);
       i++) {
    const struct chosen chosen = {actions->at[i].move, before};
    if (!leads_here(c->w, chosen.move))
      continue;
    const struct values from = values_one((int32_t)chosen.move->edge->from);
    count_edge(c, chosen.move->edge, 1);
    enumerate(c, &chosen, m->process[p]->location_slot, &from, take_edge);
    count_edge(c, chosen.move->edge, -1);
  }
  count_process(c, p, 1);
}

void undo_joint_step(struct walk *w, uint32_t action) {
  const struct ir_model *m = w->u->model;
  uint32_t writers[TS_MAX_BYTES], stored[PARTIAL_CHANGES];
  struct joint_step c = {.w = w, .writers = writers, .stored = stored};
  w->action = action;
  memset(writers, 0, w->u->shape->n_slots * sizeof *writers);
  for (uint32_t p = 0; p < m->n_processes; p++)
    count_process(&c, p, 1);
  for (uint32_t slot = 0; slot < w->u->shape->n_slots; slot++)
    if (writers[slot] > 0)
      partial_set_unknown(&w->row, slot);
  c.n_unknowns = w->row.n_changes;
  for (uint32_t p = 0; p < m->n_processes; p++)
    if (!m->process[p]->is_property)
      partial_set_unknown(&w->row, m->process[p]->location_slot);
  choose(&c, NULL);
  partial_rollback(&w->row, 0);
}

/* ---- static estimate ---- */

/* Bounds the candidates of an edge: each store overwrote some value of one of its target slots.
 * An effect without targets counts as 1. */
static uint64_t edge_candidates(const struct undo *u, const struct ir_edge *edge) {
  uint64_t candidates = 1;
  for (uint32_t i = 0; i < edge->n_effects; i++) {
    const struct ts_range r = targets(&edge->effect[i]);
    uint64_t n = r.n == 0 ? 1 : 0;
    for (uint32_t slot = r.first; slot < r.first + r.n; slot++)
      n += values_count(bounds_ever(u->bounds, slot));
    candidates = undo_times(candidates, n);
  }
  return candidates;
}

uint64_t undo_joint_candidates(const struct undo *u) {
  uint64_t candidates = 1;
  for (uint32_t p = 0; p < u->model->n_processes; p++) {
    uint64_t n = u->model->process[p]->is_property ? 1 : 0;
    for (uint32_t i = u->actions->first[p]; i < u->actions->first[p + 1]; i++)
      n = undo_plus(n, edge_candidates(u, u->actions->at[i].move->edge));
    candidates = undo_times(candidates, n);
  }
  return candidates;
}
