/* prepare.c - analyses a model once and builds the tables (struct undo) that predecessors.c
 * uses.
 *
 * Bounds and pairs filter out unreachable predecessors. The actions are sorted by target
 * location, since only those into a current one are undone.
 */
#include "ir/backward/walk.h"

#include "ir/backward/predecessors.h"

#include "base/adjacency.h"

/* The reason why the model does not support predecessors, or NULL. */
static const char *unsupported_reason(const struct ir_model *m, const struct ts_shape *shape) {
  if (shape->n_slots > TS_MAX_BYTES)
    return "its states are too long";
  if (m->embedded != NULL)
    return "it has text in C";
  if (m->uses_last)
    return "it is asked who moved last";
  if (m->uses_priority)
    return "its processes have priorities";
  if (m->lossy)
    return "its channels may lose messages";
  if (m->trace != NULL)
    return "a trace follows its messages";
  return NULL;
}

static bool any_committed(const struct ir_model *m) {
  for (uint32_t p = 0; p < m->n_processes; p++)
    for (uint32_t i = 0; i < m->process[p]->n_locations; i++)
      if (m->process[p]->location[i].flags & IR_COMMITTED)
        return true;
  return false;
}

/* True if every operation on a buffered channel gives all fields of the message. The guards
 * then decide whether an action fires, so a predecessor need not be confirmed by firing it. */
static bool is_plain(const struct ir_model *m) {
  for (uint32_t p = 0; p < m->n_processes; p++) {
    const struct ir_process *process = m->process[p];
    for (uint32_t i = 0; i < process->n_edges; i++) {
      const struct ir_edge *e = &process->edge[i];
      if (e->sync != IR_NO_SYNC && e->channel->capacity > 0 &&
          e->n_values != e->channel->n_fields)
        return false;
    }
  }
  return true;
}

/* The target location of the action's first process, numbered as in u->first. Termination
 * comes after the process's last location. */
static uint32_t leads_to(const struct undo *u, uint32_t action) {
  const struct ir_move *move = u->actions->at[action].move;
  return u->first[move->process->index] +
         (move->edge->flags & IR_ENDS ? move->process->n_locations : move->edge->to);
}

/* sort_actions() for a synchronous system: only the joint step fires, and it may lead to any
 * location of the first process. */
static const uint32_t *sort_joint(const struct undo *u, uint32_t *start) {
  const struct ir_model *m = u->model;
  const uint32_t n = u->first[m->n_processes];
  uint32_t *order = ARENA_ARRAY(m->arena, n + (size_t)1, uint32_t), p = 0;
  while (p + 1 < m->n_processes && m->process[p]->is_property)
    p++;
  for (uint32_t i = 0; i < n; i++) {
    order[i] = u->actions->n - 1;
    start[i + 1] = start[i] + (i >= u->first[p] && i < u->first[p + 1] ? 1 : 0);
  }
  return order;
}

/* Returns the uncompiled actions, sorted by the target location of their first process. *start
 * receives the index at which each location's actions begin. */
static const uint32_t *sort_actions(const struct undo *u, const uint32_t **start) {
  const struct ir_model *m = u->model;
  const uint32_t n = u->first[m->n_processes];
  uint32_t *at = ARENA_ARRAY(m->arena, n + (size_t)2, uint32_t);
  *start = at;
  if (m->synchronous)
    return sort_joint(u, at);
  uint32_t *order = ARENA_ARRAY(m->arena, u->actions->n + (size_t)1, uint32_t);
  for (uint32_t i = 0; i < u->actions->n; i++)
    if (!u->compiled[i])
      adjacency_count(at, leads_to(u, i));
  adjacency_sum(at, n);
  for (uint32_t i = 0; i < u->actions->n; i++)
    if (!u->compiled[i])
      order[adjacency_place(at, leads_to(u, i))] = i;
  return order;
}

/* Numbers the locations of all processes consecutively, and returns the first of each
 * process. */
static const uint32_t *number_locations(const struct ir_model *m) {
  uint32_t *first = ARENA_ARRAY(m->arena, m->n_processes + (size_t)1, uint32_t);
  for (uint32_t p = 0; p < m->n_processes; p++)
    first[p + 1] = first[p] + m->process[p]->n_locations +
                   1; /* the extra location stands for termination */
  return first;
}

void undo_index_interpreted(struct undo *u) {
  u->rest = sort_actions(u, &u->rest_start);
  u->has_rest = u->rest_start[u->first[u->model->n_processes]] > 0;
}

void undo_interpret_all(struct undo *u) {
  for (uint32_t i = 0; i < u->actions->n; i++)
    u->compiled[i] = false;
  u->rest = u->order;
  u->rest_start = u->start;
  u->has_rest = true;
}

uint32_t undo_n_compiled(const struct undo *u) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < u->actions->n; i++)
    n += u->compiled[i] ? 1 : 0;
  return n;
}

/* A copy of `u` that limits values only by their types, and so keeps unreachable predecessors,
 * for the command `b` of an interactive simulation. There are more of them, so limit_scale
 * raises the limits on enumeration. */
static const struct undo *make_unfiltered(const struct undo *u, const struct ir_model *m,
                                          const struct ir_actions *actions) {
  struct undo *all = ARENA_NEW(u->model->arena, struct undo);
  *all = *u;
  if (m->has_instances)
    undo_flatten(all, m, actions, false);
  all->bounds = bounds_of_types(all->model, u->shape);
  all->pairs = NULL;
  all->limit_scale = UNDO_UNFILTERED_SCALE;
  return all;
}

/* Prepares a model without instances. `moving` is its actions without the joint step. Bounds do
 * not relate two processes, so those computed from single edges also hold in a synchronous
 * system. Pairs do not. */
static void open_plain(struct undo *u, const struct ir_model *m,
                       const struct ir_actions *actions) {
  const struct ts_shape *shape = u->shape;
  const struct ir_actions moving = {actions->n - (m->synchronous ? 1 : 0), actions->at,
                                    actions->first};
  struct small_steps *steps = ARENA_ARRAY(m->arena, actions->n + (size_t)1, struct small_steps);
  for (uint32_t i = 0; i < moving.n; i++)
    steps[i] = small_steps_of(m, &actions->at[i]);
  u->model = m;
  u->actions = actions;
  u->steps = steps;
  u->bounds = bounds_find(m, &moving, shape, steps);
  if (!m->synchronous)
    u->pairs = pairs_find(m, &moving, shape, steps, u->bounds, NULL);
  u->is_plain = is_plain(m);
  u->commits = any_committed(m);
}

struct undo *undo_prepare(const struct ir_model *m, const struct ir_actions *actions,
                          const struct ts_shape *shape, const char **why) {
  *why = unsupported_reason(m, shape);
  if (*why != NULL)
    return NULL;
  struct undo *u = ARENA_NEW(m->arena, struct undo);
  u->shape = shape;
  if (m->has_instances && !undo_open_instances(u, m, actions, shape)) {
    *why = "it has too many actions";
    return NULL;
  }
  if (!m->has_instances)
    open_plain(u, m, actions);
  u->limit_scale = 1;
  u->first = number_locations(u->model);
  u->compiled = ARENA_ARRAY(m->arena, u->actions->n + (size_t)1, bool);
  u->order = sort_actions(u, &u->start);
  undo_index_interpreted(u);
  u->unfiltered = make_unfiltered(u, m, actions);
  return u;
}
