/* spawn_walk.c - the processes that one instance runs, found by abstract interpretation.
 *
 * process_slots.c uses the result to reserve space in the state vector.
 *
 * The walk explores one process alone. It tracks the values of its locals and of some globals
 * (globals.c), as far as they follow from constants. All other values are unknown, and an
 * unknown condition takes both branches. Every real execution is therefore covered, and `do ::
 * i < 7 -> run P(i); i++ …` is found to run seven processes.
 *
 * Only variables that affect guards or arguments on a path to a `run` are tracked, and only
 * locations that can reach a `run` are explored. If the walk gives up, the control graph still
 * bounds the `run`s that are on no cycle (spawn_bounds.c).
 *
 * IR_MAX_LIVE, the limit on live processes, also stands for "unbounded".
 */
#include "ir/layout/spawn_walk.h"

#include "ir/embedded.h"

#include "base/hash_table.h"

#include <string.h>

#define WALK_MAX_NODES  16000u     /* limit on the abstract states of one process */
#define WALK_MAX_VALUES (1u << 18) /* limit on the values in all of them */

struct node { /* an abstract state: location, `run`s so far, tracked values */
  uint32_t location, runs;
  bool interleaved; /* other processes may have moved since the first `run` */
  uint32_t done;    /* 1 + `interleaved` at its last expansion, or 0 */
  uint32_t parent;  /* the root is its own parent */
  struct ir_value *value;
};

struct walk {
  const struct ir_model *model;
  const struct ir_process *process;
  const struct control_graph *control;
  struct spawns *out;
  struct arena *arena;
  struct tracked {
    struct ir_variable *variable;
    const struct spawn_global *global; /* NULL for a local */
  } *tracked;                          /* the variables whose values are followed */
  uint32_t n_tracked, max_nodes;
  const struct spawn_globals *globals;
  struct {
    struct node *at;
    uint32_t n, capacity;
  } nodes;
  struct hash_table table; /* finds nodes by their contents */
};

/* ---- what is tracked ---- */

static uint32_t index_of(const struct walk *w, const struct ir_variable *v) {
  uint32_t i = 0;
  while (i < w->n_tracked && w->tracked[i].variable != v)
    i++;
  return i;
}

static bool may_assign(const struct ir_effect *e, const struct ir_variable *v) {
  for (uint32_t i = 0; e->kind == IR_C_CODE && i < e->fragment->n_views; i++)
    if (e->fragment->view[i]->variable == v)
      return true;
  return e->target != NULL && e->target->variable == v;
}

/* True if another process may write the local, by a remote reference or a C pointer. */
static bool is_foreign(const struct ir_model *m, const struct ir_variable *v) {
  for (uint32_t i = 0; m->embedded != NULL && i < m->embedded->views.n; i++)
    if (m->embedded->views.at[i]->variable == v && m->embedded->views.at[i]->escapes)
      return true;
  for (uint32_t p = 0; p < m->n_processes; p++)
    for (uint32_t i = 0; i < m->process[p]->n_edges; i++)
      for (uint32_t k = 0; k < m->process[p]->edge[i].n_effects; k++) {
        const struct ir_expr *t = m->process[p]->edge[i].effect[k].target;
        if (t != NULL && t->kind == IR_FOREIGN && t->b != NULL && t->b->variable == v)
          return true;
      }
  return false;
}

static void track_variable(struct walk *w, struct ir_variable *v) {
  if (v->is_const || v->is_array || index_of(w, v) < w->n_tracked)
    return;
  if (v->owner == w->process && !is_foreign(w->model, v))
    w->tracked[w->n_tracked++] = (struct tracked){v, NULL};
  for (uint32_t i = 0; i < w->globals->n; i++) {
    const struct spawn_global *g = &w->globals->at[i];
    if (g->variable == v && (g->owner == NULL || g->owner == w->process))
      w->tracked[w->n_tracked++] = (struct tracked){v, g};
  }
}

static void track(struct walk *w, const struct ir_expr *e) {
  if (e == NULL || ir_is_vast(e)) /* whose value would stay unknown */
    return;
  if (e->kind == IR_VARIABLE)
    track_variable(w, e->variable);
  track(w, e->a);
  track(w, e->b);
  track(w, ir_third(e));
}

static bool reaches_run(const struct walk *w, uint32_t location) {
  return w->control->runs[w->control->scc[location]];
}

/* Tracks the variables that guards and `run` arguments read, and those that they depend on. */
static void find_tracked(struct walk *w) {
  const struct control_graph *c = w->control;
  w->tracked = ARENA_ARRAY(w->arena, w->process->n_variables + (size_t)w->model->n_globals,
                           struct tracked);
  for (uint32_t before = UINT32_MAX; before != w->n_tracked;) {
    before = w->n_tracked;
    for (uint32_t i = 0; i < w->process->n_edges; i++) {
      const struct ir_edge *e = &w->process->edge[i];
      if (c->scc[e->from] == UINT32_MAX || !reaches_run(w, e->from))
        continue;
      track(w, e->guard);
      for (uint32_t k = 0; k < e->n_effects; k++) {
        const struct ir_effect *effect = &e->effect[k];
        for (uint32_t j = 0; effect->kind == IR_RUN && j < effect->n_arguments; j++)
          track(w, effect->argument[j]);
        if (effect->kind == IR_ASSIGN && effect->target->kind == IR_VARIABLE &&
            index_of(w, effect->target->variable) < w->n_tracked)
          track(w, effect->value);
      }
    }
  }
}

/* ---- values ---- */

struct scope {
  const struct walk *walk;
  const struct node *node;
};

static struct ir_value tracked_value(const void *context, const struct ir_expr *e) {
  const struct scope *k = context;
  if (e->kind != IR_VARIABLE)
    return ir_unknown;
  uint32_t i = index_of(k->walk, e->variable);
  return i < k->walk->n_tracked ? k->node->value[i] : ir_unknown;
}

static struct ir_value evaluate(const struct walk *w, const struct node *n,
                                const struct ir_expr *e) {
  return value_of(e, tracked_value, &(struct scope){w, n});
}

static void assign(const struct walk *w, struct node *n, const struct ir_expr *target,
                   struct ir_value v) {
  if (target == NULL || target->kind != IR_VARIABLE)
    return;
  uint32_t i = index_of(w, target->variable);
  if (i < w->n_tracked)
    n->value[i] = value_if_fits(v, target->variable->type);
}

/* Other processes may move here: the initial ones, and those that have been run. */
static void forget_shared(const struct walk *w, struct node *n) {
  for (uint32_t i = 0; i < w->n_tracked; i++) {
    const struct spawn_global *g = w->tracked[i].global;
    if (g != NULL && g->is_shared && (g->is_contested || n->runs > 0))
      n->value[i] = ir_unknown;
  }
}

/* Forgets the values that have changed since the path was last here, if it has run no process
 * since. */
static void widen(const struct walk *w, struct node *n) {
  const struct node *old = &w->nodes.at[n->parent];
  while (old->location != n->location && old->runs == n->runs && old != w->nodes.at)
    old = &w->nodes.at[old->parent];
  for (uint32_t i = 0; i < w->n_tracked; i++)
    if (old->location == n->location && old->runs == n->runs &&
        (!old->value[i].known || old->value[i].value != n->value[i].value))
      n->value[i] = ir_unknown;
}

/* ---- nodes ---- */

static uint64_t hash_of(const struct walk *w, const struct node *n) {
  uint64_t h = n->location * UINT64_C(0x9E3779B97F4A7C15) + n->runs;
  for (uint32_t i = 0; i < w->n_tracked; i++)
    h = (h ^ (uint64_t)(uint32_t)n->value[i].value ^ ((uint64_t)n->value[i].known << 32)) *
        UINT64_C(0xBF58476D1CE4E5B9);
  return h ^ h >> 29;
}

static bool same_state(const struct walk *w, const struct node *a, const struct node *b) {
  if (a->location != b->location)
    return false;
  for (uint32_t i = 0; i < w->n_tracked; i++)
    if (a->value[i].known != b->value[i].known || a->value[i].value != b->value[i].value)
      return false;
  return true;
}

/* True if an ancestor is the same state with fewer `run`s. The process can then repeat the
 * cycle any number of times. */
static bool closes_run_cycle(const struct walk *w, const struct node *n) {
  uint32_t i = n->parent;
  while (!(w->nodes.at[i].runs < n->runs && same_state(w, &w->nodes.at[i], n))) {
    if (w->nodes.at[i].parent == i)
      return false;
    i = w->nodes.at[i].parent;
  }
  return true;
}

/* Adds a node unless it is known. Gives up at the limit on nodes, or if `run`s can repeat
 * without bound. */
static void add_node(struct walk *w, const struct node *n) {
  const uint64_t hash = hash_of(w, n);
  for (struct hash_probe p = hash_table_probe(&w->table, hash); hash_table_next(&p);) {
    struct node *old = &w->nodes.at[p.number];
    if (old->runs == n->runs && same_state(w, old, n)) {
      old->interleaved |= n->interleaved;
      return;
    }
  }
  if (w->nodes.n == w->max_nodes ||
      (w->nodes.n > 0 && n->runs > w->nodes.at[n->parent].runs && closes_run_cycle(w, n))) {
    w->out->gave_up = true;
    return;
  }
  struct node *kept = ARENA_PUSH(w->arena, &w->nodes);
  *kept = *n;
  kept->value = ARENA_ARRAY(w->arena, w->n_tracked, struct ir_value);
  if (w->n_tracked > 0)
    memcpy(kept->value, n->value, w->n_tracked * sizeof *n->value);
  hash_table_add(w->arena, &w->table, hash, w->nodes.n - 1);
}

/* ---- runs ---- */

void spawn_join(struct arena *arena, struct ir_value **all, const struct ir_value *one,
                uint32_t n) {
  bool first = *all == NULL;
  if (first)
    *all = ARENA_ARRAY(arena, n + (size_t)1, struct ir_value);
  for (uint32_t i = 0; i < n; i++)
    if (first)
      (*all)[i] = one[i];
    else if (!one[i].known || one[i].value != (*all)[i].value)
      (*all)[i] = ir_unknown;
}

static void note_arguments(struct walk *w, const struct node *n, const struct ir_effect *e) {
  const struct ir_process *child = e->process;
  struct spawn_run *run = &w->out->run[n->runs];
  struct ir_value *arguments = ARENA_ARRAY(w->arena, child->n_parameters, struct ir_value);
  const bool is_first = run->argument[child->index] == NULL;
  if (is_first)
    run->range[child->index] = ARENA_ARRAY(w->arena, child->n_parameters, struct ir_range);
  for (uint32_t i = 0; i < child->n_parameters; i++) {
    if (i < e->n_arguments)
      arguments[i] = value_if_fits(evaluate(w, n, e->argument[i]), child->variable[i]->type);
    const struct ir_range own = arguments[i].known
                                    ? (struct ir_range){arguments[i].value, arguments[i].value}
                                    : (struct ir_range){INT32_MIN, INT32_MAX};
    struct ir_range *all = &run->range[child->index][i];
    all->low = is_first || own.low < all->low ? own.low : all->low;
    all->high = is_first || own.high > all->high ? own.high : all->high;
  }
  spawn_join(w->arena, &run->argument[child->index], arguments, child->n_parameters);
}

/* Records `e` as a possible next `run` of the node, and counts it. Unless the `run`s are
 * interleaved, no child can end between them, so the k-th child gets a known process number. */
static void note_run(struct walk *w, struct node *n, const struct ir_effect *e) {
  if (n->runs >= IR_MAX_LIVE) {
    w->out->gave_up = true;
    return;
  }
  w->out->interleaved |= n->runs > 0 && n->interleaved;
  if (n->runs == 0)
    n->interleaved = false;
  struct spawn_run *run = &w->out->run[n->runs];
  if (run->may_be == NULL) {
    run->may_be = ARENA_ARRAY(w->arena, w->model->n_processes, bool);
    run->argument = ARENA_ARRAY(w->arena, w->model->n_processes, struct ir_value *);
    run->range = ARENA_ARRAY(w->arena, w->model->n_processes, struct ir_range *);
  }
  run->may_be[e->process->index] = true;
  note_arguments(w, n, e);
  n->runs++;
  w->out->max_runs = MAX_OF(w->out->max_runs, n->runs);
}

/* ---- edges ---- */

/* Makes unknown each variable that a fragment of embedded C names. */
static void forget_views(const struct walk *w, struct node *n,
                         const struct ir_fragment *fragment) {
  for (uint32_t i = 0; i < fragment->n_views; i++) {
    const struct ir_expr target = {.kind = IR_VARIABLE,
                                   .variable = fragment->view[i]->variable};
    assign(w, n, &target, ir_unknown);
  }
}

static void follow_effects(struct walk *w, struct node *n, const struct ir_edge *edge) {
  for (uint32_t i = 0; i < edge->n_effects; i++) {
    const struct ir_effect *e = &edge->effect[i];
    if (e->kind == IR_RUN) {
      note_run(w, n, e);
      assign(w, n, e->target, ir_unknown);
    } else if (e->kind == IR_ASSIGN) {
      assign(w, n, e->target, evaluate(w, n, e->value));
    } else if (e->kind == IR_C_CODE) {
      forget_views(w, n, e->fragment);
    }
  }
}

/* True if the process may block here, which lets others move even within an atomic sequence. */
static bool may_block(const struct walk *w, const struct node *n) {
  const struct control_graph *c = w->control;
  if (w->process->provided != NULL || (w->model->uses_priority && !w->model->legacy.is_basic))
    return true;
  for (uint32_t i = c->first[n->location]; i < c->first[n->location + 1]; i++) {
    const struct ir_edge *e = c->edge[i];
    if (e->guard == NULL && e->operation == NULL && !(e->flags & IR_ENDS))
      return false;
    if (e->guard != NULL && e->guard->kind == IR_ELSE)
      return false;
    if (e->guard != NULL && e->operation == NULL) {
      struct ir_value v = evaluate(w, n, e->guard);
      if (v.known && v.value)
        return false;
    }
  }
  return true;
}

/* Adds a node at which the process has arrived, with or without control. */
static void arrive(struct walk *w, struct node *n, bool has_control) {
  if (w->globals->widens && w->nodes.n > 0)
    widen(w, n);
  if (!has_control ||
      (!(w->process->location[n->location].flags & IR_IN_DSTEP) && may_block(w, n)))
    forget_shared(w, n);
  add_node(w, n);
}

/* Adds the successor of node `number` through the edge, unless its guard is false or no `run`
 * can follow. */
static void follow_edge(struct walk *w, uint32_t number, const struct node *from,
                        const struct ir_edge *e, struct ir_value *scratch) {
  if (e->guard != NULL) {
    struct ir_value guard = evaluate(w, from, e->guard);
    if (guard.known && !guard.value)
      return;
  }
  struct node n = *from;
  n.value = scratch;
  if (w->n_tracked > 0)
    memcpy(scratch, from->value, w->n_tracked * sizeof *scratch);
  n.location = e->to;
  n.done = 0;
  n.parent = number;
  if (e->operation != NULL) /* the partner of a rendezvous may take its step first */
    forget_shared(w, &n);
  if (e->operation != NULL && !e->operation->is_send)
    for (uint32_t i = 0; i < e->operation->n_values; i++)
      assign(w, &n, e->operation->value[i], ir_unknown);
  for (uint32_t i = 0; e->sync == IR_RECEIVE && i < e->n_values; i++)
    assign(w, &n, e->value[i], ir_unknown);
  follow_effects(w, &n, e);
  bool keeps =
      (e->flags & IR_KEEPS_CONTROL) || (w->process->location[e->to].flags & IR_IN_DSTEP);
  n.interleaved = !keeps || (from->interleaved && n.runs == from->runs) || e->operation != NULL;
  if (reaches_run(w, e->to))
    arrive(w, &n, keeps && e->operation == NULL);
}

/* ---- the walk ---- */

static struct ir_value initial_value(const struct walk *w, const struct ir_variable *v) {
  struct ir_value initial = value_known(v->initial != NULL ? v->initial[0] : 0);
  if (v->owner == NULL) { /* a private global starts with its declared value */
    for (uint32_t i = 0; i < w->model->n_active; i++)
      if (w->model->active[i] == w->process && !v->is_chosen)
        return initial;
    return ir_unknown;
  }
  for (uint32_t i = 0; i < w->process->n_parameters; i++)
    if (w->process->variable[i] == v)
      return ir_unknown;
  for (uint32_t i = 0; i < w->process->n_starts; i++)
    if (may_assign(&w->process->start[i], v))
      return ir_unknown;
  for (uint32_t i = 0; i < w->model->n_channels; i++)
    if (w->model->channel[i]->owner == w->process && w->model->channel[i]->handle == v)
      return ir_unknown;
  return initial;
}

static void first_node(struct walk *w) {
  struct node n = {.location = w->process->initial, .interleaved = true};
  n.value = ARENA_ARRAY(w->arena, w->n_tracked, struct ir_value);
  for (uint32_t i = 0; i < w->n_tracked; i++) {
    const struct spawn_global *g = w->tracked[i].global;
    const bool is_settled = g != NULL && g->owner == NULL && !g->is_constant;
    n.value[i] = is_settled ? ir_unknown : initial_value(w, w->tracked[i].variable);
  }
  arrive(w, &n, false);
}

/* True if edge k is an `else`, and an earlier edge of the node is certainly executable. */
static bool is_overruled(const struct walk *w, const struct node *n, uint32_t k) {
  const struct ir_edge *const *edge = w->control->edge;
  if (edge[k]->guard == NULL || edge[k]->guard->kind != IR_ELSE)
    return false;
  for (uint32_t i = w->control->first[n->location]; i < k; i++) {
    const struct ir_value guard =
        edge[i]->guard == NULL ? value_known(1) : evaluate(w, n, edge[i]->guard);
    if (guard.known && guard.value && edge[i]->operation == NULL && !(edge[i]->flags & IR_ENDS))
      return true;
  }
  return false;
}

/* Expands each node, and expands it again if it has since become interleaved. */
static void follow_nodes(struct walk *w) {
  struct ir_value *scratch = ARENA_ARRAY(w->arena, w->n_tracked, struct ir_value);
  for (bool again = true; again && !w->out->gave_up;) {
    again = false;
    for (uint32_t i = 0; i < w->nodes.n && !w->out->gave_up; i++) {
      if (may_block(w, &w->nodes.at[i]))
        w->nodes.at[i].interleaved = true;
      struct node n = w->nodes.at[i];
      if (n.done == (n.interleaved ? 1 : 0) + 1u)
        continue;
      w->nodes.at[i].done = (n.interleaved ? 1 : 0) + 1u;
      again = true;
      for (uint32_t k = w->control->first[n.location]; k < w->control->first[n.location + 1];
           k++)
        if (!w->globals->is_precise || !is_overruled(w, &n, k))
          follow_edge(w, i, &n, w->control->edge[k], scratch);
    }
  }
}

/* Takes the smaller of the bounds from the walk and from the control graph. Bounds other than
 * IR_LIVE_TIGHT are looser, to reproduce the layout of old trails. */
static void bound_runs(struct spawns *f, const struct ir_model *m) {
  for (uint32_t q = 0; q < m->n_processes; q++) {
    uint32_t seen = 0;
    for (uint32_t k = 0; k < IR_MAX_LIVE; k++)
      if (f->run[k].may_be != NULL && f->run[k].may_be[q])
        seen++;
    f->max_instances[q] = f->control->max_runs[q];
    if (m->legacy.live_bound != IR_LIVE_TIGHT && f->max_instances[q] > 0)
      f->max_instances[q] = IR_MAX_LIVE;
    if (!f->gave_up && seen < f->max_instances[q])
      f->max_instances[q] = seen;
  }
}

struct spawns *spawn_analyse(const struct ir_model *m, const struct ir_process *p,
                             const struct spawn_globals *globals) {
  struct spawns *f = ARENA_NEW(m->arena, struct spawns);
  f->control = control_graph_of(m, p, globals->goal);
  f->max_instances = ARENA_ARRAY(m->arena, m->n_processes, uint32_t);
  f->any = f->control->runs[f->control->scc[p->initial]];
  if (!f->any)
    return f;
  f->run = ARENA_ARRAY(m->arena, IR_MAX_LIVE, struct spawn_run);
  struct walk w = {.model = m,
                   .process = p,
                   .control = f->control,
                   .out = f,
                   .arena = m->arena,
                   .globals = globals};
  find_tracked(&w);
  w.max_nodes = w.n_tracked * WALK_MAX_NODES > WALK_MAX_VALUES ? WALK_MAX_VALUES / w.n_tracked
                                                               : WALK_MAX_NODES;
  first_node(&w);
  follow_nodes(&w);
  f->gave_up |= m->legacy.live_bound == IR_LIVE_UNBOUNDED;
  bound_runs(f, m);
  return f;
}
