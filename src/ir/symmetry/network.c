/* network.c - lists the processes, channels and cells behind the gate. See network.h. */
#include "ir/symmetry/network.h"

#include "ir/layout/spawn_walk.h"
#include "ir/model/variable_uses.h"
#include "ir/model/visit.h"

#include <assert.h>

enum {
  MIN_VALUES = 24,
  MAX_TRACKED = 256, /* cells of one process */
  MAX_TRACKED_LENGTH = 64
};

void network_refuse(struct network *n, const char *cause, struct span span) {
  *n->obstacle = (struct ts_obstacle){cause, ir_position(span)};
  longjmp(*n->terms.exhausted, 1);
}

/* ---- processes ---- */

static const struct ir_effect *first_run(const struct ir_process *p) {
  for (uint32_t i = 0; i < p->n_edges; i++)
    for (uint32_t k = 0; k < p->edge[i].n_effects; k++)
      if (p->edge[i].effect[k].kind == IR_RUN)
        return &p->edge[i].effect[k];
  return NULL;
}

bool network_is_alike(const struct ir_process *p, const struct ir_process *q) {
  return p->n_locations == q->n_locations && p->n_edges == q->n_edges;
}

bool network_may_have_copies(const struct ir_model *m) {
  for (uint32_t i = 0; i < m->n_processes; i++) {
    const struct ir_process *p = m->process[i];
    if (p->is_property || (m->has_instances && p->n_instances == 0))
      continue;
    if (m->has_instances && p->n_instances > 1)
      return true;
    for (uint32_t k = 0; k < i; k++)
      if (network_is_alike(p, m->process[k]))
        return true;
  }
  return false;
}

bool network_are_copies(const struct ir_edge *a, const struct ir_edge *b) {
  return a->from == b->from && a->span.source != NULL && a->span.source == b->span.source &&
         a->span.begin == b->span.begin && a->span.end == b->span.end &&
         !ir_is_later_place(a->operation) && !ir_is_later_place(b->operation) && !a->is_added &&
         !b->is_added;
}

bool network_has_choice(const struct ir_model *m) {
  for (uint32_t i = 0; i < m->n_processes && m->has_instances; i++) {
    const struct ir_process *p = m->process[i];
    const struct ir_edge **edge = ir_edges_in_order(m->arena, p);
    for (uint32_t k = 0; k < p->n_edges && p->n_instances > 0; k++) {
      uint32_t before = k;
      while (before > 0 && edge[before - 1]->from == edge[k]->from &&
             !network_are_copies(edge[before - 1], edge[k]))
        before--;
      if (edge[k]->selected != NULL || (before > 0 && edge[before - 1]->from == edge[k]->from))
        return true;
    }
  }
  return false;
}

static void add_actor(struct network *n, const struct ir_process *p,
                      const struct ir_value *argument) {
  const struct ir_model *m = n->model;
  const uint32_t number = n->n_actors++;
  struct actor *a = &n->actor[number];
  *a = (struct actor){.process = p, .argument = argument};
  for (uint32_t k = 0; m->has_instances && k < m->slot[number].n_instances; k++)
    if (m->slot[number].instance[k].process == p)
      a->instance = &m->slot[number].instance[k];
  if (m->has_instances && a->instance == NULL)
    network_refuse(n, "the order in which processes start is not fixed", p->span);
  a->shift = m->has_instances ? a->instance->first_slot - p->frame_slot : 0;
  a->location = p->location_slot + a->shift;
}

/* Adds the processes that the creator runs. Once all of them are live, none has been removed,
 * so the k-th `run` has filled the k-th free process slot. */
static void add_started(struct network *n) {
  const struct ir_model *m = n->model;
  const struct ir_process *creator = n->actor[n->creator].process;
  const struct span span = first_run(creator)->span;
  struct spawn_globals *globals = spawn_globals_of_creator(m, creator);
  const struct spawns *s = spawn_analyse(m, creator, globals);
  globals->widens = s->gave_up;
  if (globals->widens)
    s = spawn_analyse(m, creator, globals);
  if (!s->any)
    return;
  if (s->gave_up || (uint64_t)m->n_active + s->max_runs >= IR_MAX_LIVE)
    network_refuse(n, "the number of processes that are run is not fixed", span);
  if (m->n_active + s->max_runs > m->n_slots)
    network_refuse(n, "too many processes are run", span);
  for (uint32_t k = 0; k < s->max_runs; k++) {
    uint32_t found = 0, which = 0;
    for (uint32_t q = 0; s->run[k].may_be != NULL && q < m->n_processes; q++)
      if (s->run[k].may_be[q]) {
        found++;
        which = q;
      }
    if (found != 1)
      network_refuse(n, "the order in which processes start is not fixed", span);
    if (first_run(m->process[which]) != NULL)
      network_refuse(n, "more than one process uses run", first_run(m->process[which])->span);
    add_actor(n, m->process[which], s->run[k].argument[which]);
    n->actor[n->n_actors - 1].argument_range = s->run[k].range[which];
  }
}

static void add_instances(struct network *n) {
  const struct ir_model *m = n->model;
  for (uint32_t i = 0; i < m->n_active; i++) {
    const struct ir_process *p = m->active[i];
    struct ir_value *zeros = ARENA_ARRAY(n->arena, p->n_parameters, struct ir_value);
    for (uint32_t k = 0; k < p->n_parameters; k++)
      zeros[k].known = true;
    add_actor(n, p, zeros);
    if (first_run(p) != NULL && n->creator != TS_NONE)
      network_refuse(n, "more than one process uses run", first_run(p)->span);
    n->creator = first_run(p) != NULL ? i : n->creator;
  }
  if (n->creator != TS_NONE)
    add_started(n);
}

bool network_find_actors(struct network *n) {
  const struct ir_model *m = n->model;
  n->creator = TS_NONE;
  n->actor =
      ARENA_ARRAY(n->arena, m->has_instances ? m->n_slots : m->n_processes, struct actor);
  if (m->has_instances)
    add_instances(n);
  for (uint32_t i = 0; i < m->n_processes && !m->has_instances; i++)
    if (!m->process[i]->is_property)
      add_actor(n, m->process[i], NULL);
  if (n->n_actors > TS_MAX_MEMBERS)
    network_refuse(n, "the model has too many processes", (struct span){0});
  for (uint32_t i = 0; i < n->n_actors; i++)
    for (uint32_t k = 0; k < i; k++)
      if (network_is_alike(n->actor[i].process, n->actor[k].process))
        return true;
  return false;
}

/* ---- channels ---- */

static void add_channels(struct network *n, const struct ir_process *owner, uint32_t shift) {
  const struct ir_model *m = n->model;
  for (uint32_t i = 0; i < m->n_channels; i++) {
    const struct ir_channel *c = m->channel[i];
    if (c->owner != owner)
      continue;
    n->channel[n->n_channels++] = (struct channel){
        c, shift, c->capacity > 0 ? c->count_slot + shift : TS_NONE, n->n_cells};
    n->n_cells += c->n_fields;
  }
}

/* Lists the channels in the order of their numbers. */
static void find_channels(struct network *n) {
  size_t all = n->model->n_channels;
  for (uint32_t i = 0; i < n->n_actors; i++)
    all += n->actor[i].process->n_own_channels;
  n->channel = ARENA_ARRAY(n->arena, all, struct channel);
  add_channels(n, NULL, 0);
  for (uint32_t i = 0; i < n->n_actors; i++) {
    n->actor[i].first_channel = n->n_channels;
    add_channels(n, n->actor[i].process, n->actor[i].shift);
  }
  if (n->model->has_instances && n->n_channels > IR_MAX_CHANNELS)
    network_refuse(n, "the model has too many channels", (struct span){0});
}

/* ---- cells ---- */

uint32_t network_cell(const struct network *n, const struct actor *self,
                      const struct ir_variable *v) {
  return v->first_slot + (v->owner != NULL && n->model->has_instances ? self->shift : 0);
}

bool network_add_value(struct network *n, struct value_list *list, int32_t value) {
  if (list->is_any || value_list_find(list, value) != TS_NONE)
    return false;
  if (list->n == n->max_values) {
    list->is_any = true;
    return true;
  }
  if ((list->n & (list->n - 1)) == 0) { /* its capacity is a power of two */
    int32_t *at = ARENA_ARRAY(n->arena, list->n == 0 ? 1 : 2 * list->n, int32_t);
    for (uint32_t i = 0; i < list->n; i++)
      at[i] = list->at[i];
    list->at = at;
  }
  uint32_t i = list->n++;
  for (; i > 0 && list->at[i - 1] > value; i--)
    list->at[i] = list->at[i - 1];
  list->at[i] = value;
  return true;
}

static void note_write(bool *is_written, const struct ir_expr *target) {
  if (target != NULL && target->kind == IR_FOREIGN)
    target = target->b;
  if (target != NULL && (target->kind == IR_VARIABLE || target->kind == IR_ELEMENT) &&
      !target->variable->is_const)
    is_written[target->variable->variable] = true;
}

static void note_effects(bool *is_written, const struct ir_effect *effect, uint32_t count) {
  for (uint32_t i = 0; i < count; i++)
    note_write(is_written, effect[i].target);
}

/* By variable of the shape: a statement, an initialiser or a claim assigns to it. */
static bool *find_written(const struct network *n) {
  const struct ir_model *m = n->model;
  bool *is_written = ARENA_ARRAY(n->arena, n->shape->n_variables + (size_t)1, bool);
  for (uint32_t i = 0; i < m->changes.n; i++)
    note_effects(is_written, m->changes.at[i].effect, m->changes.at[i].n_effects);
  for (uint32_t i = 0; i < n->n_actors; i++) {
    const struct ir_process *p = n->actor[i].process;
    note_effects(is_written, p->start, p->n_starts);
    for (const struct ir_edge *e = p->edge; e != NULL && e < p->edge + p->n_edges; e++) {
      const struct ir_operation *o = e->operation;
      note_effects(is_written, e->effect, e->n_effects);
      for (uint32_t k = 0; e->sync == IR_RECEIVE && k < e->n_values; k++)
        note_write(is_written, e->value[k]);
      for (uint32_t k = 0; o != NULL && !o->is_send && k < o->n_values; k++)
        note_write(is_written, o->value[k]);
    }
  }
  return is_written;
}

/* The value of an element when its process is created, before the initialisers run. */
static struct ir_value first_value(const struct network *n, const struct actor *a,
                                   const struct ir_variable *v, uint32_t element) {
  const uint32_t first = a == NULL ? 0 : a->first_channel;
  for (uint32_t i = first; n->model->has_instances && i < n->n_channels; i++) {
    const struct ir_channel *c = n->channel[i].declared;
    if (c->owner != v->owner)
      break;
    if (c->handle == v && c->handle_element == element)
      return value_known((int32_t)i + 1);
  }
  if (a != NULL && a->instance != NULL && v->position < a->process->n_parameters)
    return a->argument == NULL || v->is_array
               ? ir_unknown
               : value_if_fits(a->argument[v->position], v->type);
  if (v->is_chosen && ir_start_cell_of(&n->model->starts, v, element) != TS_NONE)
    return ir_unknown;
  return value_known(v->initial == NULL || v->is_hidden ? 0 : v->initial[element]);
}

/* Lists the values of a parameter for which the creator chooses one of a few. */
static void add_choices(struct network *n, const struct actor *a, const struct ir_variable *v,
                        struct value_list *list) {
  if (a == NULL || a->argument_range == NULL || v->is_array ||
      v->position >= a->process->n_parameters)
    return;
  const struct ir_range range = a->argument_range[v->position];
  list->is_any = (int64_t)range.high - range.low >= n->max_values;
  for (int64_t value = range.low; value <= range.high && !list->is_any; value++)
    network_add_value(n, list, (int32_t)value);
}

/* The value of a local that partial order reduction takes for constant, or unknown. It must be
 * a constant here too, so that no renaming changes it. */
static struct ir_value constant_value(const struct network *n, const struct actor *a,
                                      struct ir_variable *v) {
  if (a == NULL || a->instance == NULL || v->is_array)
    return ir_unknown;
  return value_for(n->constants, a->instance, (uint32_t)(a - n->actor),
                   &(struct ir_expr){.kind = IR_VARIABLE, .variable = v});
}

/* The process that alone accesses a variable, or NULL. `a` owns it, or is NULL. */
static struct actor *only_user(const struct network *n, const struct variable_uses *uses,
                               struct actor *a, const struct ir_variable *v) {
  struct actor *user = NULL;
  if (v->is_hidden || v->is_chosen || v->length > MAX_TRACKED_LENGTH)
    return NULL;
  if (a != NULL)
    return uses->user[v->variable] == a->process->index + 1 ? a : NULL;
  for (uint32_t i = 0; i < n->n_actors; i++)
    if (uses->user[v->variable] == n->actor[i].process->index + 1) {
      if (user != NULL)
        return NULL;
      user = &n->actor[i];
    }
  return user;
}

/* Sets up the cells of a variable of `a`, or of a global. The first values of a tracked cell
 * become writes of its process's start. */
static void add_variable(struct network *n, const struct variable_uses *uses,
                         const bool *is_written, struct actor *a, struct ir_variable *v) {
  if (!uses_in_vector(n->model, v))
    return;
  struct actor *user = only_user(n, uses, a, v);
  if (user != NULL && user->tracked.n + v->length > MAX_TRACKED)
    user = NULL;
  terms_spend(&n->terms, v->length * (uint64_t)(1 + n->n_channels / 8));
  for (uint32_t i = 0; i < v->length; i++) {
    const uint32_t cell = network_cell(n, a, v) + i;
    const struct ts_slot *slot = &n->shape->slot[cell];
    const bool is_sliced = slot->is_inert && slot->bits == 0 && !v->is_hidden;
    const struct ir_value fixed = is_sliced ? value_known(0) : constant_value(n, a, v);
    const struct ir_value value = fixed.known ? fixed : first_value(n, a, v, i);
    struct cell *c = &n->terms.cell[cell];
    c->range = ir_type_range(v->type);
    c->is_hidden = v->is_hidden;
    c->is_constant = fixed.known || (value.known && !is_written[v->variable]);
    c->values.is_any = !value.known;
    if (!value.known)
      add_choices(n, a, v, &c->values);
    if (user != NULL && !c->is_constant) {
      c->owner = (uint32_t)(user - n->actor);
      c->tracked = user->tracked.n;
      *ARENA_PUSH(n->arena, &user->tracked) = cell;
    }
    if (value.known && c->owner == TS_NONE)
      network_add_value(n, &c->values, value.value);
    if (value.known && !c->is_constant && (a != NULL || c->owner != TS_NONE))
      *ARENA_PUSH(n->arena, &(a != NULL ? a : user)->start.writes) =
          (struct binding){cell, term_const(&n->terms, value.value)};
  }
}

/* The location also has a value for a process that does not exist yet. */
static void add_location(struct network *n, struct actor *a) {
  const struct ir_process *p = a->process;
  struct cell *c = &n->terms.cell[a->location];
  c->locates = (uint32_t)(a - n->actor);
  c->range = (struct ir_range){0, (int32_t)p->n_locations};
  c->values = (struct value_list){ARENA_ARRAY(n->arena, p->n_locations + (size_t)1, int32_t),
                                  p->n_locations + 1, false};
  for (uint32_t i = 0; i < c->values.n; i++)
    c->values.at[i] = (int32_t)i;
  terms_spend(&n->terms, p->n_locations + (uint64_t)p->n_edges);
  a->edge = ir_edges_in_order(n->arena, p);
  a->first_edge = ir_edges_first(n->arena, p);
  a->node = ARENA_ARRAY(n->arena, p->n_locations, struct node);
}

static void add_channel_cells(struct network *n, uint32_t index) {
  const struct channel *c = &n->channel[index];
  for (uint32_t f = 0; f < c->declared->n_fields; f++) {
    n->terms.cell[c->first_field + f].range = ir_type_range(c->declared->field[f]);
    n->terms.cell[c->first_field + f].channel = index;
  }
  if (c->count == TS_NONE)
    return;
  n->terms.cell[c->count].range = (struct ir_range){0, (int32_t)c->declared->capacity};
  n->terms.cell[c->count].values.is_any = true;
  n->terms.cell[c->count].channel = index;
}

static void add_set_values(struct network *n, uint32_t cell, struct cell *own) {
  const struct ts_starts *set = n->model->starts.set;
  for (uint32_t k = 0; k < set->n_cells; k++)
    for (uint32_t i = set->first_edge[set->first_node[k]];
         n->model->starts.cell_of[k] == cell && i < set->first_edge[set->first_node[k + 1]];
         i++)
      network_add_value(n, &own->values, set->edge[i].value);
}

/* Lists the values that the cells have in the starts. A field of a message may also be 0. */
static void add_starts(struct network *n) {
  const struct ir_starts *s = &n->model->starts;
  for (uint32_t k = 0; k < s->n_cells; k++) {
    const struct ir_start_cell *cell = &s->cell[k];
    const struct channel *c = cell->channel == NULL ? NULL : &n->channel[cell->channel->index];
    assert(c == NULL || c->declared == cell->channel);
    if (c != NULL && cell->field == TS_NONE) {
      for (uint32_t f = 0; f < c->declared->n_fields; f++)
        network_add_value(n, &n->terms.cell[c->first_field + f].values, 0);
      continue;
    }
    struct cell *own =
        &n->terms.cell[c != NULL ? c->first_field + cell->field : ir_start_slot(cell)];
    own->values.is_any &= c != NULL;
    for (uint32_t i = 0; i < s->n && !own->is_constant; i++)
      network_add_value(n, &own->values, ir_start_value(s, i, k));
    if (s->set != NULL && !own->is_constant)
      add_set_values(n, k, own);
  }
}

static void pin(struct cell *c) {
  c->is_pinned = true;
  c->values.is_any = true;
}

static void add_monitor(struct network *n, const struct ir_variable *state) {
  for (uint32_t i = 0; i < state->length; i++) {
    n->terms.cell[state->first_slot + i].range = ir_type_range(state->type);
    pin(&n->terms.cell[state->first_slot + i]);
  }
}

/* The variables of claims are pinned, since the product updates them after the renaming. */
void network_find_cells(struct network *n) {
  const struct ir_model *m = n->model;
  struct variable_uses uses;
  n->n_cells = n->shape->n_slots + INPUTS;
  find_channels(n);
  n->max_values = MIN_VALUES + 2 * n->n_actors + (m->has_instances ? n->n_channels : 0);
  n->terms.cell = ARENA_ARRAY(n->arena, n->n_cells, struct cell);
  for (uint32_t i = 0; i < n->n_cells; i++)
    n->terms.cell[i] = (struct cell){
        .owner = TS_NONE, .tracked = TS_NONE, .channel = TS_NONE, .locates = TS_NONE};
  for (uint32_t i = 0; i < INPUTS; i++) {
    n->terms.cell[n->shape->n_slots + i].range.high = i == INPUT_LIVE ? IR_MAX_LIVE : 1;
    pin(&n->terms.cell[n->shape->n_slots + i]);
  }
  uses_find(&uses, m, n->shape);
  n->constants = m->has_instances ? instance_constants(m) : NULL;
  const bool *is_written = find_written(n);
  for (uint32_t i = 0; i < m->n_globals; i++)
    if (m->monitor != NULL && m->global[i] == &m->monitor->state)
      add_monitor(n, m->global[i]);
    else
      add_variable(n, &uses, is_written, NULL, m->global[i]);
  for (struct actor *a = n->actor; a < n->actor + n->n_actors; a++) {
    add_location(n, a);
    for (uint32_t i = 0; i < a->process->n_variables; i++)
      add_variable(n, &uses, is_written, a, a->process->variable[i]);
  }
  for (uint32_t i = 0; i < n->n_channels; i++)
    add_channel_cells(n, i);
  add_starts(n);
  for (uint32_t i = 0; i < m->changes.n; i++)
    for (uint32_t k = n->shape->changes.start[i]; k < n->shape->changes.start[i + 1]; k++)
      pin(&n->terms.cell[n->shape->changes.item[k]]);
}
