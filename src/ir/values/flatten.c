/* flatten.c - converts a model with instances to one with fixed processes, the *plain* model.
 * See flatten.h.
 *
 * Each instance becomes a process whose variables and channels have that instance's slots, and
 * its expressions are specialised to refer to them. Its _pid becomes a constant, and _nr_pr a
 * variable. The slot-based analyses for models without instances then apply to it. Index checks
 * are dropped, so a user of the result must confirm its findings by firing the real event.
 */
#include "ir/values/flatten.h"

struct flattener {
  const struct ir_model *original;
  struct arena *arena;
  /* the values that stay constant from an instance's creation on */
  struct instance_constants *constants;
  /* only reachable states matter, so a variable that is never assigned has its initial value */
  bool reachable_only;
  struct ir_variable *live; /* the number of live processes; NULL if constant */
  /* the instance being flattened: */
  const struct ir_instance *instance;
  uint32_t number;
  struct ir_process *process;
  struct ir_channel **channel;
  bool check_dropped; /* a check was dropped from the current edge */
};

/* The distance from the template's slot numbers to this instance's. */
static uint32_t slot_shift(const struct flattener *m) {
  return m->instance->first_slot - m->instance->process->frame_slot;
}

static uint32_t index_of(const struct ir_process *p, const struct ir_variable *v) {
  uint32_t i = 0;
  while (i < p->n_variables && p->variable[i] != v)
    i++;
  return i;
}

/* The current instance's copy of a local variable. Any other variable is returned unchanged. */
static struct ir_variable *own_variable(const struct flattener *m, struct ir_variable *v) {
  const struct ir_process *p = m->instance->process;
  const uint32_t i = v->owner == p ? index_of(p, v) : p->n_variables;
  return i < p->n_variables ? m->process->variable[i] : v;
}

/* ---- expressions ---- */

static struct ir_expr *copy(const struct flattener *m, const struct ir_expr *e) {
  struct ir_expr *own = ARENA_NEW(m->arena, struct ir_expr);
  *own = *e;
  return own;
}

static struct ir_expr *constant(const struct flattener *m, const struct ir_expr *e,
                                int32_t value) {
  struct ir_expr *own = ARENA_NEW(m->arena, struct ir_expr);
  *own = (struct ir_expr){.kind = IR_CONST, .value = value, .span = e->span};
  return own;
}

static struct ir_expr *live_count(const struct flattener *m, const struct ir_expr *e) {
  if (m->live == NULL)
    return constant(m, e, (int32_t)m->original->n_active);
  struct ir_expr *own = ARENA_NEW(m->arena, struct ir_expr);
  *own = (struct ir_expr){.kind = IR_VARIABLE, .span = e->span, .variable = m->live};
  return own;
}

/* The current instance's copy of a channel of its template. A global channel stays as it is. */
static struct ir_channel *own_channel(const struct flattener *m, const struct ir_channel *c) {
  uint32_t k = 0;
  for (uint32_t i = 0; i < c->index; i++)
    k += m->original->channel[i]->owner == c->owner ? 1 : 0;
  return c->owner != NULL ? m->channel[k] : m->original->channel[c->index];
}

/* Rewrites len() or the free capacity of a constant channel in terms of its message count.
 * Returns e if the channel is not constant. */
static struct ir_expr *specialise_length(const struct flattener *m, struct ir_expr *e) {
  const struct alias w = alias_of(m->original, m->constants,
                                  m->reachable_only ? m->instance : NULL, m->number, e->a);
  if (w.one == NULL)
    return e;
  struct ir_expr *count = ARENA_NEW(m->arena, struct ir_expr);
  *count =
      (struct ir_expr){.kind = IR_COUNT, .span = e->span, .channel = own_channel(m, w.one)};
  if (w.one->capacity == 0)
    return constant(m, e, 0);
  if (e->kind == IR_LENGTH)
    return count;
  struct ir_expr *free_capacity = ARENA_NEW(m->arena, struct ir_expr);
  *free_capacity = (struct ir_expr){.kind = IR_SUB,
                                    .span = e->span,
                                    .a = constant(m, e, (int32_t)w.one->capacity),
                                    .b = count};
  return free_capacity;
}

static struct ir_expr *specialise(struct flattener *m, struct ir_expr *e);

static struct ir_expr *specialise_operands(struct flattener *m, struct ir_expr *e) {
  struct ir_expr *a = specialise(m, e->a), *b = specialise(m, e->b);
  struct ir_expr *c = e->kind == IR_COND ? specialise(m, e->c) : NULL;
  if (a == e->a && b == e->b && (e->kind != IR_COND || c == e->c))
    return e;
  struct ir_expr *x = copy(m, e);
  x->a = a;
  x->b = b;
  if (e->kind == IR_COND)
    x->c = c;
  return x;
}

/* Specialises e for the current instance. Unchanged subexpressions are shared. IR_CHECKED and
 * IR_EXCLUSIVE are replaced by their operand. */
/* Shared values are unfolded. One that is too large becomes an opaque leaf. */
static struct ir_expr *unfold(struct flattener *m, struct ir_expr *e) {
  if (!ir_is_vast(e))
    return specialise(m, e->a);
  struct ir_expr *leaf = copy(m, e);
  *leaf = (struct ir_expr){.kind = IR_DROP, .span = e->span};
  m->check_dropped = true;
  return leaf;
}

static struct ir_expr *specialise(struct flattener *m, struct ir_expr *e) {
  if (e == NULL)
    return NULL;
  switch (e->kind) {
  case IR_SELF:
    return constant(m, e, (int32_t)m->number);
  case IR_LIVE:
    return live_count(m, e);
  case IR_CHECKED:
    m->check_dropped |= ir_node_may_fail(e);
    return specialise(m, e->a);
  case IR_EXCLUSIVE:
    m->check_dropped = true;
    return specialise(m, e->a);
  case IR_LENGTH:
  case IR_FREE_SPACE:
    return specialise_length(m, e);
  case IR_SHARED:
    return unfold(m, e);
  case IR_MATCH:
    return specialise_operands(m, e);
  case IR_VARIABLE:
  case IR_ELEMENT: {
    struct ir_variable *v = own_variable(m, e->variable);
    struct ir_expr *a = specialise(m, e->a);
    if (v == e->variable && a == e->a)
      return e;
    struct ir_expr *x = copy(m, e);
    x->variable = v;
    x->a = a;
    return x;
  }
  default:
    return ir_is_operator(e->kind) ? specialise_operands(m, e) : e;
  }
}

/* Anything but constants, variables, channel counts and operators is opaque. The analyses treat
 * its value as unknown. */
bool flatten_is_opaque(const struct ir_expr *e) {
  if (e == NULL)
    return false;
  if (ir_is_special(e->kind) || e->kind == IR_AT)
    return true;
  return flatten_is_opaque(e->a) || flatten_is_opaque(e->b) || flatten_is_opaque(ir_third(e));
}

/* ---- edges ---- */

static struct ir_expr *const *specialise_list(struct flattener *m, struct ir_expr *const *list,
                                              uint32_t n) {
  struct ir_expr **mine = ARENA_ARRAY(m->arena, n + (size_t)1, struct ir_expr *);
  for (uint32_t i = 0; i < n; i++)
    mine[i] = specialise(m, list[i]);
  return mine;
}

static const struct ir_effect *specialise_effects(struct flattener *m,
                                                  const struct ir_effect *effect, uint32_t n) {
  struct ir_effect *mine = ARENA_ARRAY(m->arena, n + (size_t)1, struct ir_effect);
  for (uint32_t i = 0; i < n; i++) {
    mine[i] = effect[i];
    mine[i].target = specialise(m, effect[i].target);
    mine[i].value = specialise(m, effect[i].value);
    mine[i].argument = specialise_list(m, effect[i].argument, effect[i].n_arguments);
  }
  return mine;
}

static const struct ir_operation *specialise_operation(struct flattener *m,
                                                       const struct ir_operation *o) {
  if (o == NULL)
    return NULL;
  struct ir_operation *mine = ARENA_NEW(m->arena, struct ir_operation);
  *mine = *o;
  mine->channel = specialise(m, o->channel);
  mine->value = specialise_list(m, o->value, o->n_values);
  return mine;
}

static const struct ir_edge *specialise_edges(struct flattener *m, bool *check_dropped) {
  const struct ir_process *p = m->instance->process;
  struct ir_edge *edge = ARENA_ARRAY(m->arena, p->n_edges + (size_t)1, struct ir_edge);
  for (uint32_t i = 0; i < p->n_edges; i++) {
    m->check_dropped = false;
    edge[i] = p->edge[i];
    edge[i].guard = specialise(m, p->edge[i].guard);
    edge[i].operation = specialise_operation(m, p->edge[i].operation);
    edge[i].effect = specialise_effects(m, p->edge[i].effect, p->edge[i].n_effects);
    check_dropped[i] = m->check_dropped;
  }
  return edge;
}

/* ---- instances ---- */

static struct ir_variable **own_variables(const struct flattener *m) {
  const struct ir_process *p = m->instance->process;
  struct ir_variable **list =
      ARENA_ARRAY(m->arena, p->n_variables + (size_t)1, struct ir_variable *);
  for (uint32_t i = 0; i < p->n_variables; i++) {
    list[i] = ARENA_NEW(m->arena, struct ir_variable);
    *list[i] = *p->variable[i];
    list[i]->owner = m->process;
    list[i]->first_slot += slot_shift(m);
    list[i]->offset += m->original->slot[m->number].offset;
  }
  return list;
}

static struct ir_channel **own_channels(const struct flattener *m) {
  const struct ir_process *p = m->instance->process;
  struct ir_channel **list =
      ARENA_ARRAY(m->arena, p->n_own_channels + (size_t)1, struct ir_channel *);
  for (uint32_t i = 0, k = 0; i < m->original->n_channels; i++) {
    if (m->original->channel[i]->owner != p)
      continue;
    list[k] = ARENA_NEW(m->arena, struct ir_channel);
    *list[k] = *m->original->channel[i];
    list[k]->owner = m->process;
    list[k]->count_slot += slot_shift(m);
    list[k]->data_slot += slot_shift(m);
    list[k]->count_offset += m->original->slot[m->number].offset;
    list[k]->data_offset += m->original->slot[m->number].offset;
    if (list[k]->handle != NULL)
      list[k]->handle = own_variable(m, list[k]->handle);
    k++;
  }
  return list;
}

/* True if the variable that was initialised with this channel is never assigned. ir_is_read()
 * finds it in the target of an initialiser, and value_own_channel() covers the edges. */
static bool keeps_handle(const struct flattener *m, const struct ir_channel *c) {
  const struct ir_process *p = m->instance->process;
  struct ir_expr index = {.kind = IR_CONST, .value = (int32_t)c->handle_element};
  const struct ir_expr handle = {.kind = IR_ELEMENT, .variable = c->handle, .a = &index};
  if (c->handle == NULL || c->handle->is_const || c->handle->length == 0)
    return false;
  for (uint32_t i = 0; i < p->n_starts; i++)
    if (p->start[i].target != NULL && ir_is_read(p->start[i].target, c->handle))
      return false;
  return value_own_channel(m->constants, m->instance, m->number, &handle) == c;
}

/* Makes `process` the instance's own copy of its template, and describes it in *as. */
static void flatten_instance(struct flattener *m, const struct ir_instance *instance,
                             uint32_t number, struct ir_process *process,
                             struct flat_instance *as) {
  const struct ir_process *p = instance->process;
  const uint32_t index = process->index;
  *process = *p;
  process->index = index;
  m->instance = instance;
  m->number = number;
  m->process = process;
  process->variable = own_variables(m);
  process->location_slot += slot_shift(m);
  process->location_offset += m->original->slot[number].offset;
  process->frame_slot = instance->first_slot;
  m->channel = own_channels(m);
  bool *check_dropped = ARENA_ARRAY(m->arena, p->n_edges + (size_t)1, bool);
  process->edge = specialise_edges(m, check_dropped);
  process->start = specialise_effects(m, p->start, p->n_starts);
  bool *has_fixed_handle = ARENA_ARRAY(m->arena, p->n_own_channels + (size_t)1, bool);
  for (uint32_t i = 0; m->reachable_only && i < p->n_own_channels; i++)
    has_fixed_handle[i] = keeps_handle(m, m->original->channel[m->channel[i]->index]);
  as->has_fixed_handle = has_fixed_handle;
  as->instance = instance;
  as->number = number;
  as->channel = m->channel;
  as->start = process->start;
  as->check_dropped = check_dropped;
}

/* ---- the whole model ---- */

/* _nr_pr as a global variable, or NULL if no process starts or ends. */
static struct ir_variable *live_variable(const struct ir_model *m) {
  static const struct ir_type byte = {.name = "byte", .bits = 8, .is_signed = false};
  if (!m->live_varies)
    return NULL;
  struct ir_variable *v = ARENA_NEW(m->arena, struct ir_variable);
  int32_t *initial = ARENA_NEW(m->arena, int32_t);
  *initial = (int32_t)m->n_active;
  *v = (struct ir_variable){.name = "processes",
                            .type = &byte,
                            .length = 1,
                            .initial = initial,
                            .offset = m->live_offset,
                            .first_slot = m->live_slot};
  return v;
}

/* The initial processes, as processes of the plain model. */
static struct ir_process **own_active(const struct flat_model *a) {
  const struct ir_model *m = a->original;
  struct ir_process **active =
      ARENA_ARRAY(m->arena, m->n_active + (size_t)1, struct ir_process *);
  for (uint32_t i = 0; i < m->n_active; i++)
    for (uint32_t s = a->first[i]; s < a->first[i + 1]; s++)
      if (a->instance[s].instance->process == m->active[i])
        active[i] = a->plain->process[s];
  return active;
}

static const struct ir_channel *instance_channel(const struct flat_model *a, uint32_t instance,
                                                 const struct ir_channel *c) {
  uint32_t k = 0;
  for (uint32_t i = 0; c->owner != NULL && i < c->index; i++)
    k += a->original->channel[i]->owner == c->owner ? 1 : 0;
  return c->owner == NULL ? c : a->instance[instance].channel[k];
}

static void find_channels(struct flat_model *a, const struct flattener *m,
                          const struct ir_actions *actions) {
  struct arena *arena = a->original->arena;
  const struct ir_channel **constant =
      ARENA_ARRAY(arena, actions->n + (size_t)1, const struct ir_channel *);
  struct alias *which = ARENA_ARRAY(arena, actions->n + (size_t)1, struct alias);
  for (uint32_t i = 0; i < actions->n; i++) {
    const struct ir_move *move = actions->at[i].move;
    const struct ir_operation *o = move->edge->operation;
    const uint32_t instance = a->actions->at[i].move->process->index;
    if (o == NULL)
      continue;
    which[i] = alias_of(a->original, m->constants,
                        m->reachable_only ? a->instance[instance].instance : NULL, move->number,
                        o->channel);
    if (which[i].one != NULL)
      constant[i] = instance_channel(a, instance, which[i].one);
  }
  a->constant = constant;
  a->which = which;
}

/* The same actions in the same order, but with the processes and edges of the plain model. */
static const struct ir_actions *own_actions(const struct flat_model *a,
                                            const struct ir_actions *actions) {
  struct arena *arena = a->original->arena;
  struct ir_action *at = ARENA_ARRAY(arena, actions->n + (size_t)1, struct ir_action);
  struct ir_move *move = ARENA_ARRAY(arena, actions->n + (size_t)1, struct ir_move);
  for (uint32_t i = 0; i < actions->n; i++) {
    const struct ir_move *m = actions->at[i].move;
    uint32_t instance = a->first[m->number];
    while (a->instance[instance].instance->process != m->process)
      instance++;
    const struct ir_process *p = a->plain->process[instance];
    move[i] = (struct ir_move){p, &p->edge[m->edge - m->process->edge], m->number};
    at[i] = (struct ir_action){1, &move[i]};
  }
  struct ir_actions *own = ARENA_NEW(arena, struct ir_actions);
  *own = (struct ir_actions){actions->n, at, NULL};
  return own;
}

/* Lists the channels of the plain model: the global ones, then those of each instance. */
static void list_channels(struct flat_model *a, struct ir_model *plain) {
  const struct ir_model *m = a->original;
  struct ir_channel **global =
      ARENA_ARRAY(m->arena, m->n_channels + (size_t)1, struct ir_channel *);
  uint32_t n = 0;
  for (uint32_t i = 0; i < m->n_channels; i++)
    if (m->channel[i]->owner == NULL)
      global[a->n_global_channels++] = m->channel[i];
  n = a->n_global_channels;
  for (uint32_t i = 0; i < plain->n_processes; i++)
    n += plain->process[i]->n_own_channels;
  struct ir_channel **all = ARENA_ARRAY(m->arena, n + (size_t)1, struct ir_channel *);
  n = 0;
  for (uint32_t i = 0; i < a->n_global_channels; i++)
    all[n++] = global[i];
  for (uint32_t i = 0; i < plain->n_processes; i++)
    for (uint32_t k = 0; k < plain->process[i]->n_own_channels; k++)
      all[n++] = a->instance[i].channel[k];
  a->global_channel = global;
  plain->channel = all;
  plain->n_channels = n;
}

const struct flat_model *flatten_model(const struct ir_model *m,
                                       const struct ir_actions *actions, bool reachable_only) {
  struct arena *arena = m->arena;
  struct flat_model *a = ARENA_NEW(arena, struct flat_model);
  struct ir_model *plain = ARENA_NEW(arena, struct ir_model);
  uint32_t *first = ARENA_ARRAY(arena, m->n_slots + (size_t)1, uint32_t), n = 0;
  for (uint32_t i = 0; i < m->n_slots; first[++i] = n)
    n += m->slot[i].n_instances;
  struct flat_instance *instance = ARENA_ARRAY(arena, n + (size_t)1, struct flat_instance);
  struct flattener builder = {.original = m,
                              .arena = arena,
                              .constants = instance_constants(m),
                              .reachable_only = reachable_only,
                              .live = live_variable(m)};
  *plain = *m;
  plain->has_instances = false;
  plain->process = ARENA_ARRAY(arena, n + (size_t)1, struct ir_process *);
  plain->n_processes = n;
  plain->global = ARENA_ARRAY(arena, m->n_globals + (size_t)1, struct ir_variable *);
  for (uint32_t i = 0; i < m->n_globals; i++)
    plain->global[i] = m->global[i];
  if (builder.live != NULL)
    plain->global[plain->n_globals++] = builder.live;
  for (uint32_t i = 0; i < m->n_slots; i++)
    for (uint32_t k = 0; k < m->slot[i].n_instances; k++) {
      struct ir_process *p = ARENA_NEW(arena, struct ir_process);
      p->index = first[i] + k;
      plain->process[p->index] = p;
      flatten_instance(&builder, &m->slot[i].instance[k], i, p, &instance[p->index]);
      instance[p->index].is_sole_template = m->slot[i].n_instances == 1;
    }
  *a = (struct flat_model){.original = m, .plain = plain, .instance = instance, .first = first};
  list_channels(a, plain);
  plain->active = own_active(a);
  a->actions = own_actions(a, actions);
  find_channels(a, &builder, actions);
  return a;
}
