/* merge.c - statement merging: joins a step that no other process can observe to the step
 * before it, so that the state in between is not stored.
 *
 * The method is that of Holzmann, "The engineering of a model checker: the Gnu i-protocol case
 * study revisited" (SPIN 1999), after Schoot and Ural. Here the facts of partial order
 * reduction (ts/control.h) decide what may be merged. A location is *local* if none of its
 * steps conflicts with another process, can be enabled by one, or is visible to a property or
 * claim. Its steps are then a persistent set, and can run at once. So each edge to a local
 * location keeps control, as in an atomic sequence (ir.h), and later passes need no special
 * case. If none of the steps is enabled, the state is stored after all; it may be a deadlock.
 *
 * Other processes must not be postponed forever. So each cycle of control keeps a location that
 * is not local, and a sequence that may loop is never merged. The exception is the loop of
 * a `select`, which ends after a few rounds, and becomes one event that begins at its entry.
 * Under fairness, a merged step must also leave unchanged which other processes are enabled.
 * src/ir/PROOFS.md gives the soundness argument, and says what happens when a
 * merged step fails.
 */
#include "ir/model/atomic.h"
#include "ir/model/priorities.h"
#include "ir/opt/opt.h"

#include "base/cut.h"
#include "ts/control.h"
#include "ts/facts.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* A location is merged only if at most this many paths of merged steps start there. */
#define MERGE_MAX_PATHS  8u
/* The loop of a `select` is merged only if it has at most this many values. */
#define MERGE_MAX_VALUES 33

enum { NO_USER = 0, MANY_USERS = UINT32_MAX };

struct merge {
  const struct ir_model *model;
  struct ts_facts *facts;
  struct arena *scratch; /* holds `control` */
  const struct ts_control *control;
  uint32_t *user;    /* by item: 1 + the only process that accesses it, NO_USER or MANY_USERS */
  uint16_t *kinds;   /* by item: the kinds of access by all processes */
  uint16_t *visible; /* by item: the kinds of access by properties and claims */
  struct priorities priorities; /* if the model uses them */
  bool has_timeout;
};

/* ---- local steps ---- */

/* Computes the facts with the atoms of claims treated as properties, so that they are
 * visible. */
static const struct ts_control *control_with_claims(const struct ir_model *m,
                                                    struct arena *arena,
                                                    const struct ir_actions *actions,
                                                    const struct ts_shape *shape) {
  struct ir_model copy = *m;
  struct ts_shape facts = *shape;
  copy.arena = arena;
  copy.wants_control = false; /* merging must not depend on partial order reduction */
  copy.n_properties = m->n_properties + m->atoms.n;
  copy.property = ARENA_ARRAY(m->arena, copy.n_properties + (size_t)1, struct ir_property);
  for (uint32_t i = 0; i < copy.n_properties; i++)
    copy.property[i] = i < m->n_properties ? m->property[i] : m->atoms.at[i - m->n_properties];
  ir_control(&copy, actions, &facts);
  return facts.control;
}

static void find_users(struct merge *m) {
  const struct ts_control *c = m->control;
  struct arena *arena = m->scratch;
  m->user = ARENA_ARRAY(arena, c->n_items + (size_t)1, uint32_t);
  m->kinds = ARENA_ARRAY(arena, c->n_items + (size_t)1, uint16_t);
  m->visible = ARENA_ARRAY(arena, c->n_items + (size_t)1, uint16_t);
  for (uint32_t s = 0; s < c->n_steps; s++)
    for (uint32_t i = c->first_access[s]; i < c->first_access[s + 1]; i++) {
      uint32_t item = c->access[i].item, process = c->step[s].process + 1;
      m->kinds[item] |= c->access[i].kinds;
      m->user[item] =
          m->user[item] == NO_USER || m->user[item] == process ? process : MANY_USERS;
    }
  for (uint32_t s = 0; s < c->n_steps; s++)
    m->has_timeout |= (c->step[s].flags & TS_STEP_TIMEOUT) != 0;
  for (uint32_t i = 0; i < c->n_visible; i++)
    m->visible[c->visible[i].item] |= c->visible[i].kinds;
}

/* True if the access is visible, conflicts with another process, or may be enabled by one. */
static bool is_observable(const struct merge *m, const struct ts_access *t) {
  static const unsigned conflicts[] = TS_ACCESS_CONFLICTS, enables[] = TS_ACCESS_ENABLES;
  unsigned conflicting = ts_access_lookup(t->kinds, conflicts);
  if (conflicting & m->visible[t->item])
    return true;
  if (m->user[t->item] != MANY_USERS)
    return false;
  return ((conflicting | ts_access_lookup(t->guard, enables)) & m->kinds[t->item]) != 0;
}

/* True if a location, numbered as in ts_control, has steps and all of them are local. A step
 * that may start a process, or has a flag other than TS_STEP_GLOBAL, is not. */
static bool is_local_location(const struct merge *m, uint32_t location) {
  const struct ts_control *c = m->control;
  for (uint32_t s = c->first_step[location]; s < c->first_step[location + 1]; s++) {
    if ((c->step[s].flags & ~(unsigned)TS_STEP_GLOBAL) != 0 ||
        c->starts.start[s] != c->starts.start[s + 1])
      return false;
    for (uint32_t i = c->first_access[s]; i < c->first_access[s + 1]; i++)
      if (is_observable(m, &c->access[i]))
        return false;
  }
  return c->first_step[location] < c->first_step[location + 1];
}

/* ---- the control graph of a template ---- */

struct graph {
  const struct ir_process *process;
  const struct ir_edge **edge; /* sorted by location */
  const uint32_t *first;       /* by location: its first edge */
  bool *local;                 /* by location */
  uint8_t *color;
  uint32_t *stack, *next;
  uint32_t *order, n_order; /* depth-first postorder */
  uint32_t *paths;
  /* Strongly connected components of the edges that keep control. Later cuts may split them. */
  uint32_t *component;
  uint32_t *seen, stamp;
  uint64_t work; /* edges visited since the components were found */
};

enum { NEW, ON_STACK, FINISHED };

static void open_graph(struct graph *g, const struct ir_model *m, const struct ir_process *p) {
  uint32_t n = p->n_locations;
  *g = (struct graph){.process = p,
                      .edge = ir_edges_in_order(m->arena, p),
                      .first = ir_edges_first(m->arena, p),
                      .local = ARENA_ARRAY(m->arena, n, bool),
                      .color = ARENA_ARRAY(m->arena, n, uint8_t),
                      .stack = ARENA_ARRAY(m->arena, n, uint32_t),
                      .next = ARENA_ARRAY(m->arena, n, uint32_t),
                      .order = ARENA_ARRAY(m->arena, n, uint32_t),
                      .paths = ARENA_ARRAY(m->arena, n, uint32_t),
                      .component = ARENA_ARRAY(m->arena, n, uint32_t),
                      .seen = ARENA_ARRAY(m->arena, n, uint32_t)};
}

static void enter(struct graph *g, uint32_t *n, uint32_t location) {
  g->color[location] = ON_STACK;
  g->next[location] = g->first[location];
  g->stack[(*n)++] = location;
}

/* Depth-first search from `root`. With `cuts`, it follows only local locations, and makes the
 * target of each back edge non-local, which cuts a loop at its entry. */
static void visit(struct graph *g, uint32_t root, bool cuts) {
  uint32_t n = 0;
  enter(g, &n, root);
  while (n > 0) {
    uint32_t at = g->stack[n - 1];
    if (g->next[at] == g->first[at + 1]) {
      g->color[at] = FINISHED;
      g->order[g->n_order++] = at;
      n--;
      continue;
    }
    uint32_t to = g->edge[g->next[at]++]->to;
    if (cuts && g->color[to] == ON_STACK)
      g->local[to] = false;
    else if (g->color[to] == NEW && (!cuts || g->local[to]))
      enter(g, &n, to);
  }
}

/* Makes one location on each cycle of control non-local. Roots are tried in reverse
 * postorder. */
static void cut_cycles(struct graph *g, struct arena *arena) {
  uint32_t n = g->process->n_locations;
  uint32_t *reached = ARENA_ARRAY(arena, n, uint32_t);
  visit(g, g->process->initial, false);
  uint32_t n_reached = g->n_order;
  memcpy(reached, g->order, n_reached * sizeof *reached);
  memset(g->color, NEW, n);
  g->n_order = 0;
  for (uint32_t i = n_reached; i-- > 0;)
    if (g->local[reached[i]] && g->color[reached[i]] == NEW)
      visit(g, reached[i], true);
}

static bool keeps_control(const struct graph *g, const struct ir_edge *e) {
  return g->local[e->to] || atomic_continues(g->process, e);
}

static void find_components(struct graph *g, struct arena *outer) {
  struct arena *arena = arena_open_nested(outer);
  uint32_t *to = ARENA_ARRAY(arena, g->process->n_edges, uint32_t);
  for (uint32_t k = 0; k < g->process->n_edges; k++)
    to[k] = keeps_control(g, g->edge[k]) ? g->edge[k]->to : g->edge[k]->from;
  const struct cut_graph graph = {g->process->n_locations, g->first, to};
  cut_graph(arena, &graph, CUT_NONE, g->component);
  arena_close(arena);
  g->work = 0;
}

/* Whether an edge that keeps control is on a cycle of such edges. The search stays within one
 * component. These are recomputed once searching has cost as much as finding them anew. */
static bool is_on_cycle(struct graph *g, const struct ir_edge *e, struct arena *arena) {
  uint32_t n = 0;
  arena_poll(arena);
  if (g->work > g->process->n_edges)
    find_components(g, arena);
  if (g->component[e->from] != g->component[e->to])
    return false;
  g->seen[e->to] = ++g->stamp;
  g->stack[n++] = e->to;
  while (n > 0 && g->seen[e->from] != g->stamp) {
    uint32_t at = g->stack[--n];
    for (uint32_t k = g->first[at]; k < g->first[at + 1]; k++, g->work++) {
      const uint32_t to = g->edge[k]->to;
      if (g->seen[to] == g->stamp || g->component[to] != g->component[at] ||
          !keeps_control(g, g->edge[k]))
        continue;
      g->seen[to] = g->stamp;
      g->stack[n++] = to;
    }
  }
  return g->seen[e->from] == g->stamp;
}

/* Also cuts the cycles that combine merged steps with the model's own atomic sequences. */
static void cut_sequences(struct graph *g, struct arena *arena) {
  const struct ir_process *p = g->process;
  bool any = false, again = true;
  for (uint32_t k = 0; k < p->n_edges; k++)
    any |= atomic_continues(p, &p->edge[k]);
  if (any)
    find_components(g, arena);
  while (any && again) {
    again = false;
    for (uint32_t k = 0; k < p->n_edges; k++) {
      const struct ir_edge *e = &p->edge[k];
      if (g->local[e->to] && !atomic_continues(p, e) && is_on_cycle(g, e, arena)) {
        g->local[e->to] = false;
        again = true;
      }
    }
  }
}

/* Limits the branching within one event. Repeated branching would add more events than merging
 * saves states. */
static void bound_paths(struct graph *g) {
  for (uint32_t i = 0; i < g->n_order; i++) {
    uint32_t at = g->order[i], paths = 0;
    for (uint32_t k = g->first[at]; k < g->first[at + 1] && paths <= MERGE_MAX_PATHS; k++) {
      uint32_t to = g->edge[k]->to;
      paths += g->local[to] ? g->paths[to] : 1;
    }
    g->paths[at] = paths;
    g->local[at] &= paths <= MERGE_MAX_PATHS;
  }
}

/* Finds the locations that are local in every instance of the template. */
static void find_local(const struct merge *m, struct graph *g) {
  const struct ir_model *model = m->model;
  const struct ir_process *p = g->process;
  uint32_t process = 0;
  for (uint32_t l = 0; l < p->n_locations; l++)
    g->local[l] = p->n_instances > 0 && (p->location[l].flags & IR_IN_DSTEP) == 0;
  for (uint32_t k = 0; k < p->n_edges; k++)
    g->local[p->edge[k].from] &= (p->edge[k].flags & IR_ENDS) == 0;
  for (uint32_t i = 0; i < model->n_slots; i++)
    for (uint32_t k = 0; k < model->slot[i].n_instances; k++, process++) {
      uint32_t first = m->control->process[process].first;
      if (model->slot[i].instance[k].process != p)
        continue;
      for (uint32_t l = 0; l < p->n_locations; l++)
        g->local[l] &= is_local_location(m, first + l);
    }
}

/* Under stated fairness, it matters how long a process is at a selection with a marked option.
 * So no step is merged that leaves one, or whose sequence may end at one. */
static void spare_marked(const struct merge *m, struct graph *g) {
  const struct ir_process *p = g->process;
  bool *is_marked = ARENA_ARRAY(m->scratch, p->n_locations, bool);
  bool *approaches = ARENA_ARRAY(m->scratch, p->n_locations, bool);
  for (uint32_t k = 0; k < p->n_edges; k++)
    for (const struct ir_marked *by = p->edge[k].marked; by != NULL; by = by->outer) {
      g->local[p->edge[k].from] = false;
      is_marked[p->edge[k].from] |= by->mark->kind != IR_UNFAIR;
    }
  for (uint32_t k = 0; k < p->n_edges; k++)
    approaches[p->edge[k].from] |= is_marked[p->edge[k].to];
  atomic_mark_backward(m->scratch, p, approaches);
  for (uint32_t l = 0; l < p->n_locations; l++)
    g->local[l] &= !approaches[l];
}

/* Removes from the local locations those that the model's merging rule excludes. Only
 * TS_MERGE_LEGACY, the rule of old trails and checkpoints, merges sequences that may loop.
 * TS_MERGE_FAIR excludes steps that may enable another process: a pending local step holds off
 * every timeout, and every rendezvous with the location that it leads to. Under priorities it
 * holds off lower processes too, and such a rendezvous may enable a higher one. Returns true if
 * a location remains that fairness would exclude. */
static bool apply_rule(const struct merge *m, struct graph *g) {
  const enum ts_merging rule = m->model->merging;
  const bool *loops = atomic_may_loop(m->model, g->process);
  const bool *approaches = atomic_may_end_at_rendezvous(m->model, g->process);
  bool unfair = false;
  if (m->model->assumes_fairness)
    spare_marked(m, g);
  for (uint32_t l = 0; l < g->process->n_locations; l++) {
    const bool enables = m->has_timeout || approaches[l];
    if (m->priorities.of != NULL &&
        (m->model->may_stall || approaches[l] ||
         m->priorities.of[g->process->index].high > m->priorities.all.low))
      g->local[l] = false;
    if (loops[l] && rule != TS_MERGE_LEGACY)
      g->local[l] = false;
    if (enables && rule == TS_MERGE_FAIR)
      g->local[l] = false;
    unfair |= enables && g->local[l];
  }
  return unfair;
}

/* ---- the loops of select ---- */

/* The value that an edge assigns, if that to `v` is its only effect; otherwise NULL. */
static const struct ir_expr *assigned(const struct ir_edge *e, const struct ir_variable *v) {
  const struct ir_effect *f = e->effect;
  return e->n_effects == 1 && f->kind == IR_ASSIGN && f->target->kind == IR_VARIABLE &&
                 f->target->variable == v
             ? f->value
             : NULL;
}

/* True if a loop is `do :: v < c -> v++ :: break od`, and v can reach the constant c. */
static bool counts_up(const struct graph *g, const struct ir_edge *test) {
  const struct ir_expr *v = test->guard->a, *end = test->guard->b;
  const uint32_t first = g->first[test->from];
  if (v->kind != IR_VARIABLE || end->kind != IR_CONST ||
      end->value > ir_type_range(v->variable->type).high ||
      g->edge[first]->n_effects + g->edge[first + 1]->n_effects > 0)
    return false;
  const struct ir_expr *next = assigned(g->edge[g->first[test->to]], v->variable);
  return next != NULL && next->kind == IR_ADD && next->a->kind == IR_VARIABLE &&
         next->a->variable == v->variable && next->b->kind == IR_CONST && next->b->value == 1;
}

/* The only edge into such a loop, if it starts the counter at a constant and is no part of an
 * atomic sequence; otherwise NULL. */
static const struct ir_edge *entry_of(const struct graph *g, const struct ir_edge *test) {
  const struct ir_process *p = g->process;
  const struct ir_edge *entry = NULL;
  uint32_t n = 0;
  for (const struct ir_edge *e = p->edge; e != NULL && e < p->edge + p->n_edges; e++) {
    if (e->to == test->from || e->to == test->to)
      n++;
    entry = e->to == test->from && e->from != test->to ? e : entry;
  }
  if (n != 3 || entry == NULL || entry->operation != NULL || p->initial == test->from ||
      p->initial == test->to)
    return NULL;
  for (const struct ir_edge *e = p->edge; e != NULL && e < p->edge + p->n_edges; e++)
    if (e->to == entry->from && atomic_continues(p, e))
      return NULL;
  const struct ir_variable *v = test->guard->a->variable;
  const struct ir_expr *start = assigned(entry, v);
  const struct ir_range range = ir_type_range(v->type);
  return start != NULL && start->kind == IR_CONST && start->value >= range.low &&
                 start->value <= range.high &&
                 (int64_t)test->guard->b->value - start->value < MERGE_MAX_VALUES
             ? entry
             : NULL;
}

/* Returns by location whether it belongs to a local loop of a `select`. The locations from
 * which these are entered cease to be local, and so cut every other cycle through them. */
static bool *find_selects(const struct merge *m, struct graph *g) {
  bool *is_select = ARENA_ARRAY(m->scratch, g->process->n_locations, bool);
  if (m->model->legacy.keeps_selects || m->model->merging != TS_MERGE_DEFAULT)
    return is_select;
  for (uint32_t l = 0; l < g->process->n_locations; l++) {
    const uint32_t test = g->local[l] ? atomic_select_test(g->edge, g->first, l) : TS_NONE;
    if (test == TS_NONE || !g->local[g->edge[test]->to] || !counts_up(g, g->edge[test]))
      continue;
    arena_poll(m->scratch);
    const struct ir_edge *entry = entry_of(g, g->edge[test]);
    if (entry == NULL)
      continue;
    g->local[entry->from] = false;
    is_select[l] = true;
    is_select[g->edge[test]->to] = true;
  }
  return is_select;
}

/* ---- edges ---- */

/* True for a known rendezvous send, after which the sender loses control whatever its flags. */
static bool releases_control(const struct ir_model *m, const struct ir_edge *e) {
  if (e->operation == NULL || !e->operation->is_send)
    return false;
  const struct ir_expr *c = e->operation->channel;
  return c->kind == IR_CONST && c->value >= 1 && (uint32_t)c->value <= m->n_channels &&
         m->channel[c->value - 1]->capacity == 0;
}

static bool is_merged(const struct ir_model *m, const struct graph *g,
                      const struct ir_edge *e) {
  return g->local[e->to] && (e->flags & (IR_KEEPS_CONTROL | IR_ENDS)) == 0 &&
         !releases_control(m, e);
}

/* Records the local locations of each instance of the template. */
static void add_facts(const struct merge *m, const struct graph *g) {
  const struct ir_model *model = m->model;
  for (uint32_t i = 0; i < model->n_slots; i++)
    for (uint32_t k = 0; k < model->slot[i].n_instances; k++) {
      const struct ir_instance *instance = &model->slot[i].instance[k];
      if (instance->process == g->process)
        *ARENA_PUSH(model->arena, &m->facts->local) =
            (struct ts_local){ir_instance_facts(model, i, instance), instance->first_action,
                              g->process->n_locations, g->first, g->local};
    }
}

#ifndef NDEBUG
/* True if no reachable cycle consists of local locations, which would postpone the other
 * processes forever. The postorder of cut_cycles() is the witness: each edge between two local
 * locations leads to an earlier one. */
static bool are_cycles_cut(const struct graph *g) {
  bool *is_earlier = calloc(g->process->n_locations, sizeof *is_earlier);
  bool holds = true;
  for (uint32_t k = 0; is_earlier != NULL && k < g->n_order; k++) {
    const uint32_t l = g->order[k];
    for (uint32_t i = g->first[l]; g->local[l] && i < g->first[l + 1]; i++) {
      const struct ir_edge *e = g->edge[i];
      if (!(e->flags & IR_ENDS) && g->local[e->to] && !is_earlier[e->to])
        holds = false;
    }
    is_earlier[l] = true;
  }
  free(is_earlier);
  return holds;
}
#endif

/* Sets IR_KEEPS_CONTROL on a template's edges to local locations, and returns their number. The
 * original edges are kept, so that this can be undone. */
static uint32_t merge_process(const struct merge *m, struct ir_process *p,
                              struct ir_model *model) {
  struct graph g;
  uint32_t n = 0;
  open_graph(&g, m->model, p);
  find_local(m, &g);
  model->merges_unfairly |= apply_rule(m, &g);
  const bool *is_select = find_selects(m, &g);
  cut_cycles(&g, m->model->arena);
  assert(are_cycles_cut(&g));
  cut_sequences(&g, m->scratch);
  bound_paths(&g);
  for (uint32_t l = 0; l < p->n_locations; l++) {
    g.local[l] |= is_select[l];
    model->merges_selects |= is_select[l];
  }
  for (uint32_t k = 0; k < p->n_edges; k++)
    if (is_merged(m->model, &g, &p->edge[k]))
      n++;
  if (n == 0)
    return 0;
  add_facts(m, &g);
  struct ir_edge *edge = ARENA_ARRAY(m->model->arena, p->n_edges, struct ir_edge);
  for (uint32_t k = 0; k < p->n_edges; k++) {
    edge[k] = p->edge[k];
    if (is_merged(m->model, &g, &edge[k]))
      edge[k].flags |= IR_KEEPS_CONTROL;
  }
  p->original = p->original == NULL ? p->edge : p->original;
  p->edge = edge;
  return n;
}

/* Computes which processes access each item. False if nothing can be merged: the model has no
 * Promela-style processes, or all its steps depend on each other. */
static bool open_merge(struct merge *m, struct ir_model *model,
                       const struct ir_actions *actions, struct ts_shape *shape) {
  *m = (struct merge){.model = model, .facts = ir_facts(model, shape)};
  m->facts->fair = model->merging == TS_MERGE_FAIR;
  if (!model->has_instances)
    return false;
  m->scratch = arena_open_nested(model->arena);
  m->control = control_with_claims(model, m->scratch, actions, shape);
  if (m->control == NULL) {
    arena_close(m->scratch);
    return false;
  }
  find_users(m);
  m->facts->has_priorities = model->uses_priority;
  if (model->uses_priority) {
    m->priorities = priorities_bound(model);
    model->may_stall =
        !model->legacy.overlooks_stalls && ir_may_stall(&m->priorities, m->control);
  }
  return true;
}

bool ir_merge(struct ir_model *model, const struct ir_actions *actions,
              struct ts_shape *shape) {
  /* Counterexamples are replayed with merging alone, so no other pass may have run. */
  assert(model->n_merged == 0 && model->n_cleared == 0 && model->patches == NULL);
  struct merge m;
  if (!open_merge(&m, model, actions, shape))
    return false;
  for (uint32_t i = 0; i < model->n_processes; i++)
    model->n_merged += merge_process(&m, model->process[i], model);
  arena_close(m.scratch);
  return model->n_merged > 0;
}

void ir_merge_facts(struct ir_model *model, const struct ir_actions *actions,
                    struct ts_shape *shape) {
  struct merge m;
  if (!open_merge(&m, model, actions, shape))
    return;
  for (uint32_t i = 0; i < model->n_processes; i++) {
    struct graph g;
    open_graph(&g, model, model->process[i]);
    find_local(&m, &g);
    apply_rule(&m, &g);
    add_facts(&m, &g);
  }
  arena_close(m.scratch);
}
