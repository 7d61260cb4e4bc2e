/* instances.c - predecessors in models that create processes, where an event may consist of
 * several steps.
 *
 * In the flattened model (flatten.h) each instance is a process with its own slots, and each of
 * its edges is an action. An event is a chain of actions: a process continues while it keeps
 * control, and a rendezvous passes control to the receiver. A chain is undone from its last
 * step. A step may be preceded by any step after which its process keeps control, and a
 * rendezvous receive by any matching send. Wherever a state may be stored, the chain may have
 * begun: the row is fired forward, and each event of the first action that leads to the state
 * is reported. Rows already met are recorded (undo_is_new()), so that no event is found twice.
 */
#include "ir/backward/walk.h"

#include "ir/values/instance_steps.h"

/* ---- chains ---- */

/* Only the youngest process can terminate, so its number then equals the count of live ones. */
uint32_t undo_location(const struct walk *w, uint32_t process) {
  const struct ir_process *p = w->u->model->process[process];
  if (undo_is_live(w, process))
    return (uint32_t)partial_value(&w->row, p->location_slot);
  return w->u->instances->flat->instance[process].number == undo_n_live(w) &&
                 w->u->model->live_varies
             ? p->n_locations
             : TS_NONE;
}

/* Extends the chain backward by one action, and undoes it. */
static void undo_edge(struct walk *w, uint32_t action);

/* Undoes each step that leads to the source of `move` and keeps control. */
static void undo_previous(struct walk *w, const struct ir_move *move) {
  const struct undo *u = w->u;
  const uint32_t *start = &u->start[u->first[move->process->index] + move->edge->from];
  for (uint32_t i = start[0]; i < start[1] && !undo_is_stopped(w); i++)
    if (instance_keeps_control(move->process, u->actions->at[u->order[i]].move->edge))
      undo_edge(w, u->order[i]);
}

/* Undoes each send of another process that leads to that process's current location. */
static void find_sender(struct walk *w) {
  const struct undo *u = w->u;
  for (uint32_t p = 0; p < u->model->n_processes && !undo_is_stopped(w); p++) {
    if (u->instances->flat->instance[p].number == w->offer.receiver || !undo_is_live(w, p))
      continue;
    const uint32_t at = (uint32_t)partial_value(&w->row, u->model->process[p]->location_slot);
    const uint32_t *start = &u->start[u->first[p] + at];
    for (uint32_t i = start[0]; i < start[1] && !undo_is_stopped(w); i++) {
      const struct ir_operation *o = u->actions->at[u->order[i]].move->edge->operation;
      if (o != NULL && o->is_send)
        undo_edge(w, u->order[i]);
    }
  }
}

/* Called when an edge is undone: tries everything that may have preceded it. Rows inside a
 * chain are recorded with a tag above the action numbers, which tag the rows that are fired. */
static void extend_chain(struct walk *w) {
  const uint32_t action = w->path[w->n_path - 1], mark = w->row.n_changes;
  const struct ir_move *move = w->u->actions->at[action].move;
  if (undo_holds(w, move->edge->guard)) {
    if (w->offer.channel != NULL) {
      find_sender(w);
    } else {
      if (w->u->instances->may_start[action]) {
        w->action = action;
        undo_event_start(w);
      }
      if (w->u->instances->may_follow[action] && !undo_is_stopped(w) &&
          undo_is_new(w, w->u->actions->n + move->process->index))
        undo_previous(w, move);
    }
  }
  partial_rollback(&w->row, mark);
}

static void undo_edge(struct walk *w, uint32_t action) {
  const struct small_steps *steps = w->steps;
  if (w->n_path == UNDO_MAX_STEPS || ++w->work > w->u->limit_scale * UNDO_MAX_WORK) {
    w->gave_up = true;
    return;
  }
  w->path[w->n_path++] = action;
  undo_nested(w, &w->u->steps[action]);
  w->steps = steps;
  w->n_path--;
}

void undo_nested(struct walk *w, const struct small_steps *steps) {
  struct temporary *const before = w->temporary;
  if (steps->is_incomplete ||
      w->n_temporaries + steps->n_temporaries > UNDO_EVENT_TEMPORARIES) {
    w->gave_up = true;
    return;
  }
  w->temporary = w->all_temporaries + w->n_temporaries;
  w->n_temporaries += steps->n_temporaries;
  w->steps = steps;
  w->undo_steps(w, steps->n);
  w->n_temporaries -= steps->n_temporaries;
  w->temporary = before;
}

void undo_last(struct walk *w, uint32_t action) {
  w->n_path = 0;
  w->work = 0;
  w->n_temporaries = 0;
  w->then = extend_chain;
  w->offer.channel = NULL;
  if (!w->u->instances->never_last[action])
    undo_edge(w, action);
}

/* ---- preparation ---- */

/* True if the edge is executable whenever its process is at its source. */
static bool is_always_executable(const struct ir_process *p, const struct ir_edge *e) {
  return e->guard == NULL && e->operation == NULL && (e->flags & IR_ENDS) == 0 &&
         p->provided == NULL;
}

/* By location: true if the process always has an executable edge there. */
static const bool *never_blocks(const struct ir_model *m, const struct ir_process *p) {
  bool *never = ARENA_ARRAY(m->arena, p->n_locations + (size_t)1, bool);
  for (uint32_t i = 0; i < p->n_edges; i++)
    never[p->edge[i].from] |= is_always_executable(p, &p->edge[i]);
  return never;
}

/* By location: whether a state may be stored with its process there. `never` is the result of
 * never_blocks(). With `reached`, only reachable states count: the process starts there, may
 * block there, or arrives by an edge that gives up control, as a send may to its receiver. No
 * state is stored inside a d_step. */
static const bool *may_rest(const struct ir_model *m, const struct ir_process *p,
                            const bool *never, bool reached) {
  bool *rests = ARENA_ARRAY(m->arena, p->n_locations + (size_t)1, bool);
  for (uint32_t i = 0; i < p->n_locations; i++)
    rests[i] = !reached || !never[i] || i == p->initial;
  for (uint32_t i = 0; i < p->n_edges; i++) {
    const struct ir_operation *o = p->edge[i].operation;
    rests[p->edge[i].to] |=
        !instance_keeps_control(p, &p->edge[i]) || (o != NULL && o->is_send);
  }
  for (uint32_t i = 0; i < p->n_locations; i++)
    rests[i] &= (p->location[i].flags & IR_IN_DSTEP) == 0;
  return rests;
}

/* By location: true if some edge that leads there keeps control. */
static const bool *is_kept(const struct ir_model *m, const struct ir_process *p) {
  bool *kept = ARENA_ARRAY(m->arena, p->n_locations + (size_t)1, bool);
  for (uint32_t i = 0; i < p->n_edges; i++)
    kept[p->edge[i].to] |= instance_keeps_control(p, &p->edge[i]);
  return kept;
}

static void classify_actions(struct undo_instances *s, const struct ir_model *plain,
                             bool reached) {
  const struct ir_actions *actions = s->flat->actions;
  bool *may_continue = ARENA_ARRAY(plain->arena, actions->n + (size_t)1, bool);
  bool *may_start = ARENA_ARRAY(plain->arena, actions->n + (size_t)1, bool);
  bool *never_last = ARENA_ARRAY(plain->arena, actions->n + (size_t)1, bool);
  bool *may_follow = ARENA_ARRAY(plain->arena, actions->n + (size_t)1, bool);
  const bool *may = NULL, *never = NULL, *kept = NULL;
  for (uint32_t i = 0; i < actions->n; i++) {
    const struct ir_move *move = actions->at[i].move;
    const struct ir_process *p = move->process;
    if (i == 0 || p != actions->at[i - 1].move->process) {
      never = never_blocks(plain, p);
      may = may_rest(plain, p, never, reached);
      kept = is_kept(plain, p);
    }
    may_continue[i] = instance_may_continue(s->flat, i);
    s->any_chains |= may_continue[i];
    may_start[i] = may[move->edge->from];
    may_follow[i] = kept[move->edge->from];
    never_last[i] = instance_keeps_control(p, move->edge) &&
                    (never[move->edge->to] || p->location[move->edge->to].flags & IR_IN_DSTEP);
  }
  s->may_continue = may_continue;
  s->may_start = may_start;
  s->never_last = never_last;
  s->may_follow = may_follow;
}

static void find_hidden(struct undo_instances *s, const struct ir_model *m) {
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } hidden = {NULL, 0, 0};
  for (uint32_t i = 0; i < m->n_globals; i++)
    for (uint32_t k = 0;
         m->global[i]->is_hidden && !m->global[i]->is_const && k < m->global[i]->length; k++)
      *ARENA_PUSH(m->arena, &hidden) = m->global[i]->first_slot + k;
  s->hidden = hidden.at;
  s->n_hidden = hidden.n;
}

void undo_flatten(struct undo *u, const struct ir_model *m, const struct ir_actions *actions,
                  bool reached) {
  struct undo_instances *s = ARENA_NEW(m->arena, struct undo_instances);
  s->flat = flatten_model(m, actions, reached);
  s->start = instance_start_steps(s->flat);
  classify_actions(s, s->flat->plain, reached);
  find_hidden(s, m);
  u->instances = s;
  u->model = s->flat->plain;
  u->actions = s->flat->actions;
  u->steps = instance_edge_steps(s->flat);
}

/* The analyses need an action for each rendezvous pair and each possible channel
 * (instance_actions()). Pairs are tracked only for the instances in `looked`, whose process
 * number no other proctype can have. */
bool undo_open_instances(struct undo *u, const struct ir_model *m,
                         const struct ir_actions *actions, const struct ts_shape *shape) {
  undo_flatten(u, m, actions, true);
  const struct undo_instances *s = u->instances;
  const struct instance_actions *all = instance_actions(s->flat);
  if (all == NULL)
    return false;
  if (m->starts.n_cells > 0) { /* the analyses know only the declared values */
    u->bounds = bounds_of_types(u->model, shape);
    return true;
  }
  bool *looked = ARENA_ARRAY(m->arena, s->flat->plain->n_processes + (size_t)1, bool);
  for (uint32_t i = 0; i < s->flat->plain->n_processes; i++)
    looked[i] = s->flat->instance[i].is_sole_template;
  u->bounds = bounds_find(u->model, all->actions, shape, all->steps);
  u->pairs = pairs_find(u->model, all->actions, shape, all->steps, u->bounds, looked);
  return true;
}
