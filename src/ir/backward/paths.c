/* paths.c - expands events into paths of small steps. See paths.h.
 *
 * The steps that can make up an event are known statically: while a process keeps control it
 * takes another edge from its new location, and a rendezvous send is followed by a receive of
 * another process. For each final step this file lists the paths that end with it, working
 * backward as instances.c does for each state. Every condition along a path becomes a step of
 * its own (SMALL_GUARD): guards, that no earlier edge was executable (for `else` and within a
 * d_step), and that a process which would keep control is blocked where the event ends. A path
 * can then be undone like a single action, without firing it forward to confirm it.
 *
 * Process creation, channels not known statically, sorted sends, random receives, expressions
 * that inspect other processes, escapes, and paths that are too long or too many are
 * unsupported. The list is then marked incomplete, and the interpreter handles those events.
 */
#include "ir/backward/paths.h"

#include "ir/values/instance_steps.h"

/* ---- supported actions ---- */

/* A `hidden` variable is zeroed after each event, so the state does not show what was
 * stored. */
static bool is_hidden(const struct small_step *step) {
  return step->kind == SMALL_STORE && step->expr->variable->is_hidden;
}

/* False also if the steps are incomplete, or compute an opaque value. */
static bool steps_supported(const struct small_steps *steps) {
  bool supported = !steps->is_incomplete;
  for (uint32_t i = 0; i < steps->n && supported; i++) {
    const struct small_step *s = &steps->at[i];
    supported = !s->is_opaque && s->kind != SMALL_RUN && !is_hidden(s);
  }
  return supported;
}

/* Only the interpreter can restore the channels of a terminated process. */
static bool end_supported(const struct ir_move *move) {
  return !(move->edge->flags & IR_ENDS) || move->process->n_own_channels == 0;
}

/* Assertions and printed values must neither fail to evaluate nor need more than the row. */
static bool effects_supported(const struct ir_edge *e) {
  for (uint32_t i = 0; i < e->n_effects; i++) {
    const struct ir_effect *effect = &e->effect[i];
    if (effect->kind == IR_ASSERT && paths_is_complex(effect->value))
      return false;
    for (uint32_t k = 0; effect->kind == IR_PRINT && k < effect->n_arguments; k++)
      if (paths_is_complex(effect->argument[k]))
        return false;
  }
  return true;
}

/* `c` is the constant channel, or NULL. */
static bool operation_supported(const struct ir_operation *o, const struct ir_channel *c) {
  if (o == NULL)
    return true;
  if (c == NULL || ir_acts_anywhere(o, c) || o->is_placed || o->keep ||
      o->n_values != c->n_fields)
    return false;
  for (uint32_t i = 0; i < o->n_values && !o->is_send; i++) {
    const struct ir_expr *e = o->value[i];
    if (e->kind == IR_MATCH && flatten_is_opaque(e->a))
      return false;
  }
  return true;
}

/* True if the action can be part of a compiled path. */
static bool is_supported(const struct path_builder *w, uint32_t action) {
  const struct ir_move *move = w->u->actions->at[action].move;
  const struct ir_edge *e = move->edge;
  struct ir_expr *condition;
  return move->process->provided == NULL && !paths_check_dropped(w, move->process, e) &&
         steps_supported(&w->u->steps[action]) && effects_supported(e) &&
         operation_supported(e->operation, w->u->instances->flat->constant[action]) &&
         end_supported(move) && !paths_has_escapes(move->process, e->from) &&
         paths_condition(w, move, &condition);
}

/* ---- one path ---- */

static void add_guard(struct step_builder *m, const struct ir_expr *e) {
  if (e != NULL)
    step_builder_add(m, SMALL_GUARD)->expr = e;
}

/* Appends the steps of an action, with fresh temporaries. A rendezvous operation is left out.
 */
static void add_steps(struct path_builder *w, struct step_builder *m, uint32_t action,
                      bool is_rendezvous_op) {
  const struct small_steps *steps = &w->u->steps[action];
  const uint32_t base = step_builder_temporaries(m, steps->n_temporaries);
  for (uint32_t i = 0; i < steps->n; i++) {
    const struct small_step *from = &steps->at[i];
    if (from->kind == SMALL_OPERATE && is_rendezvous_op)
      continue;
    struct small_step *step = step_builder_add(m, from->kind);
    *step = *from;
    step->temporary += base;
  }
  m->steps.may_fail |= steps->may_fail;
  m->steps.size += steps->size;
}

static const struct small_step *operation_of(const struct small_steps *steps) {
  uint32_t i = 0;
  while (steps->at[i].kind != SMALL_OPERATE)
    i++;
  return &steps->at[i];
}

/* Appends a rendezvous receive, which finds the message in the sender's temporaries, from
 * `sent` on. */
static void add_received(struct path_builder *w, struct step_builder *m, uint32_t action,
                         uint32_t sent) {
  const struct small_steps *steps = &w->u->steps[action];
  const struct small_step *operate = operation_of(steps);
  const uint32_t base = step_builder_temporaries(m, steps->n_temporaries);
  for (uint32_t i = 0; i < steps->n; i++) {
    const struct small_step *from = &steps->at[i];
    for (uint32_t k = 0; from == operate && k < operate->n; k++) {
      const struct ir_expr *value = operate->operation->value[k];
      if (value->kind != IR_MATCH && value->kind != IR_CONST)
        continue;
      struct small_step *same = step_builder_add(m, SMALL_MATCH);
      same->expr = value->kind == IR_MATCH ? value->a : value;
      same->temporary = sent + k;
    }
    if (from == operate)
      continue;
    struct small_step *step = step_builder_add(m, from->kind);
    const uint32_t t = from->temporary;
    *step = *from;
    step->temporary = t >= operate->temporary && t < operate->temporary + operate->n
                          ? sent + (t - operate->temporary)
                          : base + t;
  }
  m->steps.may_fail |= steps->may_fail;
  m->steps.size += steps->size;
}

static bool is_rendezvous(const struct path_builder *w, uint32_t action, bool is_send) {
  const struct ir_operation *o = w->u->actions->at[action].move->edge->operation;
  return o != NULL && o->is_send == is_send &&
         w->u->instances->flat->constant[action]->capacity == 0;
}

/* Appends all steps of the path. *before receives the condition of the first step. */
static void add_all(struct path_builder *w, struct step_builder *m, struct ir_expr **before) {
  for (uint32_t i = w->n_path; i-- > 0;) {
    const uint32_t action = w->path[i];
    const bool is_first = i + 1 == w->n_path;
    struct ir_expr *condition = NULL, *other = NULL;
    paths_condition(w, w->u->actions->at[action].move, &condition);
    if (!is_rendezvous(w, action, true)) {
      *before = is_first ? condition : *before;
      add_guard(m, is_first ? NULL : condition);
      add_steps(w, m, action, false);
      continue;
    }
    const uint32_t receive = w->path[--i];
    paths_condition(w, w->u->actions->at[receive].move, &other);
    *before = is_first ? paths_and(w, condition, other) : *before;
    add_guard(m, is_first ? NULL : paths_and(w, condition, other));
    const uint32_t base = m->steps.n_temporaries;
    add_steps(w, m, action, true);
    add_received(w, m, receive, base + operation_of(&w->u->steps[action])->temporary);
  }
}

/* Finds the source and target of each process that moves, in the order of their first steps.
 * Returns their number, or 0 if there are too many. */
static uint32_t find_moves(const struct path_builder *w, struct ir_move *move,
                           struct ir_edge *edge) {
  uint32_t n = 0;
  for (uint32_t i = w->n_path; i-- > 0;) {
    const struct ir_move *one = w->u->actions->at[w->path[i]].move;
    uint32_t k = 0;
    while (k < n && move[k].process != one->process)
      k++;
    if (k == PATHS_MAX_MOVERS)
      return 0;
    if (k == n) {
      edge[n] = (struct ir_edge){.span = one->edge->span, .from = one->edge->from};
      move[n] = (struct ir_move){one->process, &edge[n], one->number};
      n++;
    }
    /* an empty process slot is zero */
    edge[k].to = one->edge->flags & IR_ENDS ? 0 : one->edge->to;
    edge[k].flags = one->edge->flags & IR_ENDS;
  }
  return n;
}

/* Adds the current path to the list, as one action whose first move carries the initial
 * condition. False if it cannot be expressed or the list is full. */
static bool add_path(struct path_builder *w) {
  const uint32_t last = w->path[0], first = w->path[w->n_path - 1];
  const struct ir_move *end = w->u->actions->at[last].move;
  struct step_builder m = {.arena = w->arena};
  struct ir_move *move = ARENA_ARRAY(w->arena, PATHS_MAX_MOVERS, struct ir_move);
  struct ir_edge *edge = ARENA_ARRAY(w->arena, PATHS_MAX_MOVERS, struct ir_edge);
  const uint32_t n_moves = find_moves(w, move, edge);
  struct ir_expr *before = NULL;
  if (n_moves == 0 || w->found->path.n == PATHS_MAX)
    return false;
  add_all(w, &m, &before);
  edge[0].guard = before;
  if (instance_keeps_control(end->process, end->edge)) {
    bool always;
    struct ir_expr *stuck = paths_all_blocked(
        w, end->process, end->edge->to, end->process->edge + end->process->n_edges, &always);
    if (stuck == NULL && !always)
      return false;
    add_guard(&m, stuck);
  }
  *ARENA_PUSH(w->arena, &w->found->path) =
      (struct undo_path){first, last, {n_moves, move}, m.steps};
  return true;
}

/* ---- all paths ---- */

static bool extend_path(struct path_builder *w, uint32_t action);

/* Extends the path by each send that may match the receive. False if the list is incomplete, as
 * it is if some send's channel is not constant. */
static bool find_senders(struct path_builder *w, uint32_t receive) {
  const struct undo *u = w->u;
  const struct flat_model *a = u->instances->flat;
  for (uint32_t i = 0; i < u->actions->n; i++) {
    const struct ir_move *move = u->actions->at[i].move;
    const struct ir_operation *o = move->edge->operation;
    if (o == NULL || !o->is_send || move->number == u->actions->at[receive].move->number)
      continue;
    if (a->constant[i] == NULL ||
        (a->constant[i] == a->constant[receive] && !extend_path(w, i)))
      return false;
  }
  return true;
}

/* Extends the path by each edge that leads to the source of `move` and keeps control. */
static bool find_previous(struct path_builder *w, const struct ir_move *move) {
  const struct undo *u = w->u;
  const uint32_t *start = &u->start[u->first[move->process->index] + move->edge->from];
  for (uint32_t i = start[0]; i < start[1]; i++) {
    const struct ir_edge *e = u->actions->at[u->order[i]].move->edge;
    if (!instance_keeps_control(move->process, e))
      continue;
    const struct ir_channel *c = u->instances->flat->constant[u->order[i]];
    if (e->operation != NULL && e->operation->is_send && c != NULL && c->capacity == 0)
      continue; /* control passes to the receiver */
    if (!extend_path(w, u->order[i]))
      return false;
  }
  return true;
}

/* Prepends the action and lists all paths that continue backward from it. False if the list is
 * incomplete. */
static bool extend_path(struct path_builder *w, uint32_t action) {
  const struct undo_instances *s = w->u->instances;
  if (w->n_path == PATHS_MAX_STEPS || !is_supported(w, action))
    return false;
  w->path[w->n_path++] = action;
  bool good = true;
  if (is_rendezvous(w, action, false)) {
    good = find_senders(w, action);
  } else {
    if (s->may_start[action])
      good = add_path(w);
    if (good && s->may_follow[action])
      good = find_previous(w, w->u->actions->at[action].move);
  }
  w->n_path--;
  return good;
}

/* No path ends with a rendezvous send. */
struct undo_paths undo_paths(const struct undo *u, uint32_t action) {
  struct undo_paths found = {{NULL, 0, 0}, true};
  struct path_builder w = {.u = u, .arena = u->model->arena, .found = &found};
  const struct ir_channel *c = u->instances->flat->constant[action];
  const struct ir_operation *o = u->actions->at[action].move->edge->operation;
  const bool offers = o != NULL && o->is_send && c != NULL && c->capacity == 0;
  if (!u->instances->never_last[action] && !offers)
    found.is_complete = extend_path(&w, action);
  return found;
}

/* ---- groups of actions (union-find) ---- */

static uint32_t find_root(uint32_t *group, uint32_t action) {
  while (group[action] != action) {
    group[action] = group[group[action]];
    action = group[action];
  }
  return action;
}

static void unite(uint32_t *group, uint32_t a, uint32_t b) {
  group[find_root(group, a)] = find_root(group, b);
}

static bool may_send(const struct undo *u, uint32_t action) {
  const struct ir_operation *o = u->actions->at[action].move->edge->operation;
  return o != NULL && o->is_send && instance_may_continue(u->instances->flat, action);
}

static bool may_receive(const struct undo *u, uint32_t action) {
  const struct ir_operation *o = u->actions->at[action].move->edge->operation;
  return o != NULL && !o->is_send && instance_may_continue(u->instances->flat, action);
}

/* Whether both may be on the same channel. */
static bool may_meet(const struct undo *u, uint32_t send, uint32_t receive) {
  const struct ir_channel *const *constant = u->instances->flat->constant;
  return constant[send] == NULL || constant[receive] == NULL ||
         constant[send] == constant[receive];
}

/* The code generator leaves a whole group to the interpreter if one of its paths is
 * unsupported. */
void undo_group_actions(const struct undo *u, uint32_t *group) {
  for (uint32_t i = 0; i < u->actions->n; i++)
    group[i] = i;
  for (uint32_t i = 0; i < u->actions->n; i++) {
    const struct ir_move *move = u->actions->at[i].move;
    const uint32_t *start = &u->start[u->first[move->process->index] + move->edge->from];
    for (uint32_t k = start[0]; k < start[1] && u->instances->may_follow[i]; k++)
      if (instance_keeps_control(move->process, u->actions->at[u->order[k]].move->edge))
        unite(group, i, u->order[k]);
    for (uint32_t k = 0; k < u->actions->n && may_receive(u, i); k++)
      if (may_send(u, k) && may_meet(u, k, i))
        unite(group, i, k);
  }
  for (uint32_t i = 0; i < u->actions->n; i++)
    group[i] = find_root(group, i);
}
