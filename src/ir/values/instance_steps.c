/* instance_steps.c - splits the edges of a flattened model into small steps. See
 * instance_steps.h.
 *
 * There are two splittings. For predecessors, each edge has its own steps, regardless of what
 * precedes or follows it in an event, and a channel operation is one step whose channel is
 * looked up in the state. For the value analyses, the actions resemble those of a model without
 * instances: one for each channel that an operation may use, and one for each rendezvous. Each
 * edge of an atomic sequence is a separate action there, so the analyses count intermediate
 * states as reachable.
 */
#include "ir/values/instance_steps.h"

enum { MAX_ACTIONS = 1 << 16 };

bool instance_keeps_control(const struct ir_process *p, const struct ir_edge *e) {
  return !(e->flags & IR_ENDS) &&
         ((e->flags & IR_KEEPS_CONTROL) || (p->location[e->to].flags & IR_IN_DSTEP));
}

/* True if the operation may use a buffered channel or, without `buffered`, a rendezvous
 * channel. */
static bool may_use(const struct flat_model *a, uint32_t action, bool buffered) {
  const struct ir_model *m = a->original;
  if (a->constant[action] != NULL)
    return (a->constant[action]->capacity > 0) == buffered;
  int32_t number = 0;
  for (uint32_t i = 0; i < m->n_channels; i++) {
    number += m->channel[i]->owner == NULL ? 1 : 0;
    if ((m->channel[i]->capacity > 0) == buffered &&
        alias_includes(&a->which[action], m->channel[i], number))
      return true;
  }
  return false;
}

bool instance_may_continue(const struct flat_model *a, uint32_t action) {
  const struct ir_move *move = a->actions->at[action].move;
  return instance_keeps_control(move->process, move->edge) ||
         (move->edge->operation != NULL && may_use(a, action, false));
}

/* ---- steps common to both splittings ---- */

static bool is_stored(const struct ir_expr *target) {
  return target->kind == IR_VARIABLE || target->kind == IR_ELEMENT;
}

static void store(struct step_builder *m, const struct ir_expr *target, uint32_t temporary) {
  m->steps.is_incomplete |= !is_stored(target) || target->variable->is_const ||
                            (target->kind == IR_ELEMENT && flatten_is_opaque(target->a));
  if (is_stored(target) && !target->variable->is_const)
    step_builder_store(m, target, temporary);
}

static void evaluate(struct step_builder *m, const struct ir_expr *value,
                     const struct ir_type *type, uint32_t temporary) {
  step_builder_evaluate(m, value, type, temporary)->is_opaque = flatten_is_opaque(value);
}

static void move_to(struct step_builder *m, const struct ir_move *move) {
  const bool ends = (move->edge->flags & IR_ENDS) != 0;
  struct small_step *step = step_builder_add(m, ends ? SMALL_END : SMALL_MOVE);
  step->process = move->process;
  step->edge = move->edge;
  step->number = move->number;
}

/* Stores the received fields, which are in the temporaries from `first` on. */
static void store_received(struct step_builder *m, const struct ir_operation *o,
                           uint32_t first) {
  for (uint32_t i = 0; i < o->n_values; i++)
    if (o->value[i]->kind != IR_MATCH && o->value[i]->kind != IR_DROP &&
        o->value[i]->kind != IR_CONST)
      store(m, o->value[i], first + i);
}

static void evaluate_sent(struct step_builder *m, const struct ir_operation *o,
                          const struct ir_channel *c, uint32_t first) {
  for (uint32_t i = 0; i < o->n_values; i++)
    evaluate(m, o->value[i], c == NULL ? NULL : c->field[i], first + i);
}

/* How a run statement is modelled. For the analyses it creates the given instance or, with
 * TS_NONE, any instance of its template, whose values are then unknown. For predecessors it is
 * one SMALL_RUN, and the state shows which instance was created. */
struct creation {
  bool is_analysis;
  uint32_t instance;
};

static void add_creations(struct step_builder *m, const struct flat_model *a,
                          const struct ir_effect *run, const struct creation *creation,
                          uint32_t first) {
  for (uint32_t i = 0; i < a->plain->n_processes; i++) {
    if (a->instance[i].instance->process != run->process ||
        (creation->instance != TS_NONE && creation->instance != i))
      continue;
    struct small_step *step = step_builder_add(m, SMALL_CREATE);
    step->run = run;
    step->temporary = first;
    step->n = run->n_arguments;
    step->process = a->plain->process[i];
    step->number = a->instance[i].number;
    step->is_opaque = creation->instance == TS_NONE;
  }
}

/* The steps of a `run`. Its temporaries hold the arguments, and then the new process's number.
 * If the instance is not known, that number is IR_LIVE, the count of live processes. */
static void begin_process(struct step_builder *m, const struct flat_model *a,
                          const struct ir_effect *run, const struct creation *creation) {
  const uint32_t first = step_builder_temporaries(m, run->n_arguments + 1);
  for (uint32_t i = 0; i < run->n_arguments; i++)
    evaluate(m, run->argument[i],
             i < run->process->n_parameters ? run->process->variable[i]->type : NULL,
             first + i);
  if (creation->is_analysis) {
    struct ir_expr *number = ARENA_NEW(m->arena, struct ir_expr);
    *number = (struct ir_expr){.kind = IR_LIVE, .span = run->span};
    if (creation->instance != TS_NONE)
      *number = (struct ir_expr){.kind = IR_CONST,
                                 .value = (int32_t)a->instance[creation->instance].number};
    add_creations(m, a, run, creation, first);
    evaluate(m, number, NULL, first + run->n_arguments);
  } else {
    struct small_step *step = step_builder_add(m, SMALL_RUN);
    step->run = run;
    step->temporary = first;
    step->n = run->n_arguments;
  }
  if (run->target != NULL)
    store(m, run->target, first + run->n_arguments);
}

static void effects(struct step_builder *m, const struct flat_model *a,
                    const struct ir_effect *effect, uint32_t n,
                    const struct creation *creation) {
  for (uint32_t i = 0; i < n; i++) {
    const struct ir_effect *e = &effect[i];
    if (e->kind == IR_ASSIGN) {
      const uint32_t temporary = step_builder_temporaries(m, 1);
      evaluate(m, e->value, NULL, temporary);
      store(m, e->target, temporary);
    } else if (e->kind == IR_RUN) {
      begin_process(m, a, e, creation);
    } else {
      m->steps.is_incomplete |= e->kind != IR_ASSERT && e->kind != IR_PRINT;
    }
  }
}

static const struct creation backward = {false, TS_NONE}, any_instance = {true, TS_NONE};

/* ---- steps for predecessors ---- */

static struct small_steps steps_of(const struct flat_model *a, uint32_t action) {
  struct step_builder m = {.arena = a->original->arena};
  const struct ir_move *move = a->actions->at[action].move;
  const struct ir_operation *o = move->edge->operation;
  move_to(&m, move);
  if (move->edge->flags & IR_ENDS)
    return m.steps;
  if (o != NULL) {
    const uint32_t first = step_builder_temporaries(&m, o->n_values);
    m.steps.is_incomplete |= flatten_is_opaque(o->channel) && a->constant[action] == NULL;
    if (o->is_send)
      evaluate_sent(&m, o, a->constant[action], first);
    struct small_step *step = step_builder_add(&m, SMALL_OPERATE);
    step->operation = o;
    step->channel = a->constant[action];
    step->process = move->process;
    step->temporary = first;
    step->n = o->n_values;
    if (!o->is_send)
      store_received(&m, o, first);
  }
  effects(&m, a, move->edge->effect, move->edge->n_effects, &backward);
  return m.steps;
}

const struct small_steps *instance_edge_steps(const struct flat_model *a) {
  struct small_steps *steps =
      ARENA_ARRAY(a->original->arena, a->actions->n + (size_t)1, struct small_steps);
  for (uint32_t i = 0; i < a->actions->n; i++)
    steps[i] = steps_of(a, i);
  return steps;
}

const struct small_steps *instance_start_steps(const struct flat_model *a) {
  struct small_steps *steps =
      ARENA_ARRAY(a->original->arena, a->plain->n_processes + (size_t)1, struct small_steps);
  for (uint32_t i = 0; i < a->plain->n_processes; i++) {
    struct step_builder m = {.arena = a->original->arena};
    effects(&m, a, a->instance[i].start, a->plain->process[i]->n_starts, &backward);
    steps[i] = m.steps;
  }
  return steps;
}

/* ---- actions for the analyses ---- */

struct action_builder {
  const struct flat_model *a;
  struct {
    struct ir_action *at;
    uint32_t n, capacity;
  } action;
  struct {
    struct small_steps *at;
    uint32_t n, capacity;
  } steps;
};

/* Appends an action. The moves are not copied. */
static void add_action(struct action_builder *all, const struct ir_move *move, uint32_t n_moves,
                       const struct small_steps *steps) {
  struct arena *arena = all->a->original->arena;
  *ARENA_PUSH(arena, &all->action) = (struct ir_action){n_moves, move};
  *ARENA_PUSH(arena, &all->steps) = *steps;
}

/* True if the action's operation may use this channel of the plain model. The global channels
 * come first, and are numbered from 1. */
static bool may_be_on(const struct action_builder *all, uint32_t action, uint32_t channel) {
  const struct flat_model *a = all->a;
  const struct ir_channel *c = a->plain->channel[channel];
  if (a->actions->at[action].move->edge->operation->n_values != c->n_fields)
    return false;
  if (a->constant[action] != NULL)
    return a->constant[action] == c;
  return alias_includes(&a->which[action], a->original->channel[c->index],
                        channel < a->n_global_channels ? (int32_t)channel + 1 : 0);
}

/* Moves a message between the channel and the temporaries from `first` on. */
static void transfer(struct step_builder *m, enum small_step_kind kind,
                     const struct ir_operation *o, const struct ir_channel *c, uint32_t first) {
  struct small_step *step = step_builder_add(m, kind);
  step->channel = c;
  step->temporary = first;
  step->n = o->n_values;
}

/* The action for an operation on buffered channel c. A receive that keeps its message puts it
 * back. */
static void add_buffered(struct action_builder *all, uint32_t action,
                         const struct ir_channel *c) {
  const struct ir_move *move = all->a->actions->at[action].move;
  const struct ir_operation *o = move->edge->operation;
  struct step_builder m = {.arena = all->a->original->arena};
  const uint32_t first = step_builder_temporaries(&m, o->n_values);
  move_to(&m, move);
  if (o->is_send)
    evaluate_sent(&m, o, c, first);
  else
    transfer(&m, SMALL_TAKE, o, c, first);
  if (o->is_send || o->keep)
    transfer(&m, SMALL_PUT, o, c, first);
  if (!o->is_send)
    store_received(&m, o, first);
  effects(&m, all->a, move->edge->effect, move->edge->n_effects, &any_instance);
  add_action(all, move, 1, &m.steps);
}

/* Adds the action for a rendezvous of these two edges on channel c. */
static void add_handshake(struct action_builder *all, uint32_t sender, uint32_t receiver,
                          const struct ir_channel *c) {
  struct arena *arena = all->a->original->arena;
  struct step_builder m = {.arena = arena};
  struct ir_move *move = ARENA_ARRAY(arena, 2, struct ir_move);
  move[0] = *all->a->actions->at[sender].move;
  move[1] = *all->a->actions->at[receiver].move;
  const struct ir_operation *o = move[1].edge->operation;
  const uint32_t first = step_builder_temporaries(&m, o->n_values);
  evaluate_sent(&m, move[0].edge->operation, c, first);
  move_to(&m, &move[0]);
  effects(&m, all->a, move[0].edge->effect, move[0].edge->n_effects, &any_instance);
  move_to(&m, &move[1]);
  store_received(&m, o, first);
  effects(&m, all->a, move[1].edge->effect, move[1].edge->n_effects, &any_instance);
  add_action(all, move, 2, &m.steps);
}

static void add_handshakes(struct action_builder *all, uint32_t sender, uint32_t channel) {
  const struct ir_actions *actions = all->a->actions;
  for (uint32_t i = 0; i < actions->n && all->action.n < MAX_ACTIONS; i++) {
    const struct ir_operation *o = actions->at[i].move->edge->operation;
    if (o != NULL && !o->is_send && !o->keep &&
        actions->at[i].move->number != actions->at[sender].move->number &&
        may_be_on(all, i, channel))
      add_handshake(all, sender, i, all->a->plain->channel[channel]);
  }
}

static void add_operation(struct action_builder *all, uint32_t action) {
  const struct ir_model *plain = all->a->plain;
  const bool is_send = all->a->actions->at[action].move->edge->operation->is_send;
  for (uint32_t i = 0; i < plain->n_channels && all->action.n < MAX_ACTIONS; i++) {
    if (!may_be_on(all, action, i))
      continue;
    if (plain->channel[i]->capacity > 0)
      add_buffered(all, action, plain->channel[i]);
    else if (is_send)
      add_handshakes(all, action, i);
  }
}

static void add_plain(struct action_builder *all, const struct ir_move *move,
                      const struct creation *creation) {
  struct step_builder m = {.arena = all->a->original->arena};
  move_to(&m, move);
  effects(&m, all->a, move->edge->effect, move->edge->n_effects, creation);
  add_action(all, move, 1, &m.steps);
}

/* The template that the edge runs, or NULL unless it has exactly one run. */
static const struct ir_process *only_run(const struct ir_edge *e) {
  const struct ir_process *only = NULL;
  for (uint32_t i = 0; i < e->n_effects; i++) {
    if (e->effect[i].kind == IR_RUN && only != NULL)
      return NULL;
    if (e->effect[i].kind == IR_RUN)
      only = e->effect[i].process;
  }
  return only;
}

/* An edge with exactly one `run` and no channel operation becomes one action for each instance
 * that it may create. */
static void add_edge(struct action_builder *all, uint32_t action) {
  const struct ir_move *move = all->a->actions->at[action].move;
  const struct ir_process *run = only_run(move->edge);
  if (move->edge->operation != NULL) {
    add_operation(all, action);
    return;
  }
  if (run == NULL)
    add_plain(all, move, &any_instance);
  for (uint32_t i = 0; run != NULL && i < all->a->plain->n_processes; i++)
    if (all->a->instance[i].instance->process == run)
      add_plain(all, move, &(struct creation){true, i});
}

/* Adds steps that store the number of each of the owner's channels in its handle. The owner is
 * NULL for global channels. The number of a local channel is not known here. */
static void store_handles(struct step_builder *m, const struct flat_model *a,
                          const struct ir_process *owner) {
  for (uint32_t i = 0; i < a->plain->n_channels; i++) {
    const struct ir_channel *c = a->plain->channel[i];
    if (c->owner != owner || c->handle == NULL || c->handle->is_const || c->handle->length == 0)
      continue;
    struct ir_expr *e = ARENA_ARRAY(m->arena, 3, struct ir_expr);
    e[0] = (struct ir_expr){.kind = IR_CONST, .value = (int32_t)c->handle_element};
    e[1] = (struct ir_expr){.kind = IR_ELEMENT, .variable = c->handle, .a = &e[0]};
    e[2] = owner == NULL ? (struct ir_expr){.kind = IR_CONST, .value = (int32_t)i + 1}
                         : (struct ir_expr){.kind = IR_LIVE}; /* stands for any byte */
    const uint32_t temporary = step_builder_temporaries(m, 1);
    evaluate(m, &e[2], NULL, temporary);
    store(m, &e[1], temporary);
  }
}

/* Adds the initialisation of an instance as a self-loop at its initial location. That of
 * instance 0 also initialises the global channel variables. The action is omitted if the move
 * is its only step. */
static void add_start(struct action_builder *all, uint32_t instance) {
  struct arena *arena = all->a->original->arena;
  const struct ir_process *p = all->a->plain->process[instance];
  struct step_builder m = {.arena = arena};
  struct ir_edge *edge = ARENA_NEW(arena, struct ir_edge);
  struct ir_move *move = ARENA_NEW(arena, struct ir_move);
  *edge = (struct ir_edge){.from = p->initial, .to = p->initial};
  *move = (struct ir_move){p, edge, all->a->instance[instance].number};
  move_to(&m, move);
  if (instance == 0)
    store_handles(&m, all->a, NULL);
  store_handles(&m, all->a, p);
  effects(&m, all->a, all->a->instance[instance].start, p->n_starts, &any_instance);
  if (m.steps.n > 1)
    add_action(all, move, 1, &m.steps);
}

/* Marks stores to globals that must not be tracked per location of the writer. A process that
 * is created by run sees what its slot's previous occupant left in the globals, and its
 * location reads as 0 until it exists. So its location says nothing about them, unless it
 * starts at location 0 and never terminates. */
static void share_globals(struct action_builder *all) {
  const struct ir_model *m = all->a->plain;
  bool *shares = ARENA_ARRAY(m->arena, m->n_processes + (size_t)1, bool);
  for (uint32_t i = 0; i < all->steps.n; i++)
    for (uint32_t k = 0; k < all->steps.at[i].n; k++) {
      const struct small_step *s = &all->steps.at[i].at[k];
      if (s->kind == SMALL_CREATE)
        shares[s->process->index] = s->process->can_end || s->process->initial != 0;
    }
  for (uint32_t i = 0; i < all->steps.n; i++)
    for (uint32_t k = 0, mover = 0; k < all->steps.at[i].n; k++) {
      struct small_step *s = &all->steps.at[i].at[k];
      mover = s->kind == SMALL_MOVE ? s->process->index : mover;
      s->is_shared =
          s->kind == SMALL_STORE && s->expr->variable->owner == NULL && shares[mover];
    }
}

const struct instance_actions *instance_actions(const struct flat_model *a) {
  struct arena *arena = a->original->arena;
  struct action_builder all = {.a = a};
  for (uint32_t i = 0; i < a->plain->n_processes; i++)
    add_start(&all, i);
  for (uint32_t i = 0; i < a->actions->n && all.action.n < MAX_ACTIONS; i++)
    add_edge(&all, i);
  if (all.action.n >= MAX_ACTIONS)
    return NULL;
  share_globals(&all);
  struct ir_actions *actions = ARENA_NEW(arena, struct ir_actions);
  struct instance_actions *found = ARENA_NEW(arena, struct instance_actions);
  *actions = (struct ir_actions){all.action.n, all.action.at, NULL};
  *found = (struct instance_actions){actions, all.steps.at};
  return found;
}
