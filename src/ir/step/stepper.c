/* stepper.c - builds the interpreter's tables, and offers it as a stepper (ts/stepper.h). */
#include "ir/step/interpreter.h"

#include "ir/model/priorities.h"
#include "ir/model/visit.h"

/* Of operators around enabled(), through all processes. It fits the stack of a main thread. */
enum { MAX_NESTING = 20000 };
/* The nodes up to which a shared condition is divided into leaves, as if it were a tree. */
enum { MAX_UNFOLDED = 1 << 18 };

/* ---- tables ---- */

static const struct step_channel *list_channels(const struct ir_model *m,
                                                const struct ir_process *owner, uint32_t *n) {
  *n = 0;
  for (uint32_t i = 0; i < m->n_channels; i++)
    *n += m->channel[i]->owner == owner ? 1 : 0;
  struct step_channel *list = ARENA_ARRAY(m->arena, *n + (size_t)1, struct step_channel);
  for (uint32_t i = 0, k = 0; i < m->n_channels; i++) {
    const struct ir_channel *c = m->channel[i];
    if (c->owner != owner)
      continue;
    uint32_t *column = ARENA_ARRAY(m->arena, c->n_fields + (size_t)1, uint32_t);
    for (uint32_t f = 0; f < c->n_fields && c->capacity > 0; f++)
      column[f] = ir_channel_cell(c, 0, f).slot;
    list[k++] = (struct step_channel){c, column};
  }
  return list;
}

static struct step_edge describe_edge(const struct step_model *s, const struct ir_edge *edge,
                                      bool has_rendezvous) {
  const struct ir_operation *o = edge->operation;
  struct step_edge e = {.edge = edge};
  if (o == NULL)
    return e;
  const int32_t number = ir_fixed_channel(s->model, o->channel);
  if (number >= 1 && (uint32_t)number <= s->n_channels) {
    e.channel = number;
    has_rendezvous = s->channel[number - 1].channel->capacity == 0;
    e.is_only_passive = has_rendezvous && ir_awaits_offer(s->model, o);
  }
  e.is_passive = has_rendezvous && !o->is_send && !o->keep;
  return e;
}

static void add_edges(const struct step_model *s, const struct ir_process *p,
                      uint32_t statement, struct step_template *t) {
  const struct ir_model *m = s->model;
  const struct ir_edge **sorted = ir_edges_in_order(m->arena, p);
  struct step_edge *edge = ARENA_ARRAY(m->arena, p->n_edges + (size_t)1, struct step_edge);
  uint32_t *passive = ARENA_ARRAY(m->arena, p->n_edges + (size_t)1, uint32_t);
  uint8_t *flags = ARENA_ARRAY(m->arena, p->n_locations, uint8_t);
  bool has_rendezvous = false;
  for (uint32_t i = 0; i < m->n_channels; i++)
    has_rendezvous |= m->channel[i]->capacity == 0;
  t->first = ir_edges_first(m->arena, p);
  for (uint32_t k = 0; k < p->n_edges; k++) {
    const struct ir_edge *e = sorted[k];
    edge[k] = describe_edge(s, e, has_rendezvous);
    edge[k].statement = statement + (uint32_t)(e - p->edge);
    if (edge[k].is_passive && !(p->location[e->from].flags & IR_IN_DSTEP))
      passive[t->n_passive++] = k;
    flags[e->from] |= e->guard != NULL && e->guard->kind == IR_ELSE ? STEP_HAS_ELSE : 0;
    flags[e->from] |= e->escape != 0 ? STEP_HAS_ESCAPES : 0;
    flags[e->from] |= p->is_deterministic && k > t->first[e->from] ? STEP_IS_DETERMINISTIC : 0;
  }
  t->edge = edge;
  t->passive = passive;
  t->flags = flags;
}

/* The actions of a DVE process are sorted by location. */
static void add_actions(const struct step_model *s, const struct ir_process *p,
                        struct step_template *t) {
  uint32_t *first = ARENA_ARRAY(s->model->arena, p->n_locations + (size_t)1, uint32_t);
  uint32_t i = s->actions->first[p->index];
  for (uint32_t at = 0; at <= p->n_locations; at++) {
    while (i < s->actions->first[p->index + 1] && s->actions->at[i].move->edge->from < at)
      i++;
    first[at] = i;
  }
  t->first = first;
}

static void bound_priorities(struct step_model *s, struct step_template *t) {
  const struct priorities bounds = priorities_bound(s->model);
  for (uint32_t i = 0; i < s->model->n_processes; i++)
    t[i].priority = bounds.of[i];
  s->max_priority = bounds.all.high;
}

static struct step_template *make_templates(struct step_model *s) {
  const struct ir_model *m = s->model;
  struct step_template *t = ARENA_ARRAY(m->arena, m->n_processes + 1u, struct step_template);
  for (uint32_t i = 0, statement = 0; i < m->n_processes; i++) {
    const struct ir_process *p = m->process[i];
    if (m->has_instances && p->n_instances > 0) {
      add_edges(s, p, statement, &t[i]);
      t[i].channel = list_channels(m, p, &t[i].n_channels);
    } else if (!m->has_instances && !p->is_property) {
      add_actions(s, p, &t[i]);
    }
    statement += p->n_edges;
  }
  if (m->uses_priority)
    bound_priorities(s, t);
  return t;
}

struct process_list {
  struct step_process *process;
  struct ts_range *own;
  uint32_t n;
};

/* The frames of a process slot follow each other among the cells. */
static void list_instances(const struct step_model *s, const struct step_template *t,
                           uint32_t number, struct process_list *list) {
  const struct ir_slot *slot = &s->model->slot[number];
  const struct ts_component *c = &s->stepper.shape->component[slot->component];
  for (uint32_t k = 0; k < slot->n_instances; k++) {
    const struct ir_instance *instance = &slot->instance[k];
    const struct ir_process *p = instance->process;
    const uint32_t shift = instance->first_slot - p->frame_slot;
    const uint32_t end =
        k + 1 < slot->n_instances ? instance[1].first_slot : c->first_slot + c->n_slots;
    list->own[list->n] = (struct ts_range){instance->first_slot, end - instance->first_slot};
    list->process[list->n++] = (struct step_process){
        p, &t[p->index], number, shift, p->location_slot + shift, instance->first_action};
  }
}

static void add_processes(struct step_model *s) {
  const struct ir_model *m = s->model;
  const struct step_template *t = make_templates(s);
  size_t n = m->n_processes + (size_t)1;
  for (uint32_t i = 0; m->has_instances && i < m->n_slots; i++)
    n += m->slot[i].n_instances;
  struct process_list list = {ARENA_ARRAY(m->arena, n, struct step_process),
                              ARENA_ARRAY(m->arena, n, struct ts_range), 0};
  uint32_t *in_slot = ARENA_ARRAY(m->arena, m->n_slots + (size_t)1, uint32_t);
  for (uint32_t i = 0; m->has_instances && i < m->n_slots; i++) {
    list_instances(s, t, i, &list);
    in_slot[i + 1] = list.n;
  }
  for (uint32_t i = 0; !m->has_instances && i < m->n_processes; i++) {
    const struct ir_process *p = m->process[i];
    if (p->is_property)
      continue;
    const struct ts_component *c = &s->stepper.shape->component[p->component];
    list.own[list.n] = (struct ts_range){c->first_slot, c->n_slots};
    list.process[list.n++] = (struct step_process){p, &t[i], i, 0, p->location_slot, 0};
  }
  s->process = list.process;
  s->in_slot = in_slot;
  s->stepper.own = list.own;
  s->stepper.n_processes = list.n;
}

static void add_hidden(struct step_model *s) {
  const struct ir_model *m = s->model;
  struct ts_range *hidden = ARENA_ARRAY(m->arena, m->n_globals + (size_t)1, struct ts_range);
  for (uint32_t i = 0; i < m->n_globals; i++)
    if (m->global[i]->is_hidden && !m->global[i]->is_const)
      hidden[s->n_hidden++] = (struct ts_range){m->global[i]->first_slot, m->global[i]->length};
  s->hidden = hidden;
}

static bool is_enabled(const struct ir_expr *x, const void *) {
  return x->kind == IR_ENABLED;
}

/* The level of the deepest enabled() in an expression, from 1; or 0. */
static uint32_t level_of_enabled(const struct ir_expr *x) {
  if (x == NULL || ir_is_vast(x))
    return x != NULL && ir_any_subexpr(x, is_enabled, NULL) ? IR_VAST : 0;
  const uint32_t a = level_of_enabled(x->a), b = level_of_enabled(x->b),
                 c = level_of_enabled(ir_third(x));
  const uint32_t deepest = a > b && a > c ? a : MAX_OF(b, c);
  return deepest + (deepest > 0 || x->kind == IR_ENABLED ? 1 : 0);
}

static void note_level(void *context, struct ir_expr *x) {
  uint32_t *deepest = context;
  const uint32_t level = level_of_enabled(x);
  *deepest = MAX_OF(level, *deepest);
}

static bool nests_too_deeply(const struct ir_model *m) {
  uint32_t level = 0;
  for (uint32_t i = 0; m->status_use.source != NULL && i < m->n_processes; i++)
    ir_visit_process(m->process[i], &(struct ir_visitor){note_level, &level});
  return level * m->n_slots > MAX_NESTING;
}

static const char *find_obstacle(const struct ir_model *m) {
  uint32_t values = 0;
  for (uint32_t i = 0; i < m->n_channels; i++)
    values = MAX_OF(m->channel[i]->n_fields, values);
  for (uint32_t i = 0; i < m->n_processes; i++)
    values = MAX_OF(m->process[i]->n_parameters, values);
  return m->embedded != NULL        ? "it has C code"
         : values > STEP_MAX_VALUES ? "a message or a proctype has more than 512 values"
         : nests_too_deeply(m)      ? "its calls of enabled() may nest too deeply"
                                    : NULL;
}

/* ---- the stepper ---- */

static const struct step_model *model_of(const struct ts_stepper *stepper) {
  return (const struct step_model *)stepper;
}

static enum stepper_end end_of(const struct interpreter *in, bool has_passed) {
  return in->has_failed ? TS_FAILED : has_passed ? TS_PASSED : TS_BLOCKED;
}

static enum stepper_end follow(const struct ts_stepper *stepper, uint32_t process, bool timeout,
                               struct stepper_path *path) {
  const struct step_model *m = model_of(stepper);
  struct interpreter in = {
      .m = m, .path = path, .self = &m->process[process], .timeout = timeout};
  return end_of(&in,
                (m->model->has_instances ? step_follow_instance : step_follow_process)(&in));
}

/* A leaf for each process, numbered from 1, since their paths would multiply. */
static struct ts_condition *any_at_label(const struct ts_stepper *stepper,
                                         const struct ir_expr *x, struct arena *arena) {
  struct ts_condition *leaves = NULL;
  for (uint32_t i = stepper->n_processes; i > 0; i--)
    leaves = stepper_leaf(arena, x, i, leaves);
  return stepper_join(arena, TS_OR, leaves);
}

static struct ts_condition *condition_of(const struct ts_stepper *, const struct ir_expr *,
                                         struct arena *);

/* The operand of an IR_OLD never changes, so it is evaluated only in single states. */
static struct ts_condition *translate(const struct ts_stepper *stepper, const struct ir_expr *x,
                                      struct arena *arena) {
  if (x->kind == IR_OLD || x->kind == IR_OVER ||
      (x->kind == IR_SHARED && x->shared->size <= MAX_UNFOLDED))
    return condition_of(stepper, x->a, arena);
  if (x->kind == IR_ACCEPTED)
    return any_at_label(stepper, x, arena);
  if (x->kind == IR_NONPROGRESS)
    return stepper_join(arena, TS_NOT, any_at_label(stepper, x, arena));
  if (x->kind == IR_NOT)
    return stepper_join(arena, TS_NOT, condition_of(stepper, x->a, arena));
  if (!ir_operator_is(x->kind, IR_CONNECTIVE))
    return stepper_leaf(arena, x, 0, NULL);
  struct ts_condition *a = condition_of(stepper, x->a, arena);
  if (x->kind == IR_IMPLY)
    a = stepper_join(arena, TS_NOT, a);
  a->next = condition_of(stepper, x->b, arena);
  return stepper_join(arena, x->kind == IR_AND ? TS_AND : TS_OR, a);
}

static struct ts_condition *condition_of(const struct ts_stepper *stepper,
                                         const struct ir_expr *x, struct arena *arena) {
  struct ts_condition *c = translate(stepper, x, arena);
  c->origin = x;
  return c;
}

/* A valid end has a leaf without a subject for each process, and one for the global channels.
 */
static struct ts_condition *condition(const struct ts_stepper *stepper, enum ts_condition_of of,
                                      uint32_t index, struct arena *arena) {
  const struct ir_model *m = model_of(stepper)->model;
  struct ts_condition *leaves = NULL;
  if (of != TS_OF_VALID_END)
    return condition_of(stepper,
                        (of == TS_OF_ATOM ? m->atoms.at : m->property)[index].condition, arena);
  for (uint32_t i = 0; m->has_instances && i <= stepper->n_processes; i++)
    leaves = stepper_leaf(arena, NULL, i, leaves);
  return stepper_join(arena, m->has_instances ? TS_AND : TS_OR, leaves);
}

static bool are_empty(struct interpreter *in, const struct step_channel *channel, uint32_t n,
                      uint32_t shift) {
  for (uint32_t i = 0; i < n && in->m->model->end_needs_empty; i++)
    if (channel[i].channel->capacity > 0 &&
        step_is_at_least(in, step_count_cell((struct step_queue){&channel[i], shift}), 1))
      return false;
  return true;
}

static bool is_trace_finished(struct interpreter *in) {
  const struct ir_trace *t = in->m->model->trace;
  return t == NULL || t->unfinished == NULL ||
         t->unfinished[step_read(in, t->location->first_slot)].source == NULL;
}

/* Process 0 ends last, so it answers for the trace. */
static bool may_stay(struct interpreter *in, const struct step_process *p) {
  if (!step_is_at_least(in, p->location, 1))
    return true;
  const uint32_t at = step_location(in, p);
  bool is_end = (p->process->location[at].flags & IR_VALID_END) != 0;
  for (uint32_t k = p->tables->first[at]; k < p->tables->first[at + 1]; k++)
    is_end |= (p->tables->edge[k].edge->flags & IR_ENDS) != 0;
  return is_end && are_empty(in, p->tables->channel, p->tables->n_channels, p->shift) &&
         (p->number > 0 || is_trace_finished(in));
}

static enum stepper_end test_step(const struct ts_stepper *stepper,
                                  const struct ts_condition *leaf, struct stepper_path *before,
                                  struct stepper_path *after, const bool *is_written) {
  const struct step_model *m = model_of(stepper);
  struct interpreter in = {.m = m, .path = after, .old = before, .is_written = is_written};
  const struct ir_expr *x = leaf->subject;
  if (x != NULL && leaf->index > 0)
    return end_of(&in, step_is_at_label(&in, &m->process[leaf->index - 1], x->kind));
  return end_of(&in, x != NULL ? step_holds(&in, x)
                     : leaf->index < stepper->n_processes
                         ? may_stay(&in, &m->process[leaf->index])
                         : are_empty(&in, m->channel, m->n_channels, 0));
}

static enum stepper_end test(const struct ts_stepper *stepper, const struct ts_condition *leaf,
                             struct stepper_path *path) {
  return test_step(stepper, leaf, NULL, path, NULL);
}

static bool may_change(const struct ts_stepper *stepper, const struct ts_condition *c,
                       const bool *is_written) {
  return c->origin == NULL || step_may_change(model_of(stepper), c->origin, is_written);
}

static enum stepper_end begin(const struct ts_stepper *stepper, uint32_t action, bool timeout,
                              struct stepper_path *path) {
  const struct step_model *m = model_of(stepper);
  const struct ir_move *move = m->actions->at[action].move;
  struct interpreter in = {.m = m,
                           .path = path,
                           .self = step_instance(m, move->number, move->process),
                           .timeout = timeout};
  return end_of(&in, step_follow_edge(&in, action - in.self->first_action));
}

static int32_t count_committed(const struct ts_stepper *stepper, const int32_t *cells) {
  int32_t n = 0;
  for (uint32_t i = 0; i < stepper->n_processes; i++) {
    const struct step_process *p = &model_of(stepper)->process[i];
    n += (p->process->location[cells[p->location] - 1].flags & IR_COMMITTED) != 0 ? 1 : 0;
  }
  return n;
}

static uint32_t length(const struct ts_stepper *stepper, const int32_t *cells) {
  const struct ir_model *m = model_of(stepper)->model;
  const int32_t live = cells[m->live_slot];
  return live == 0 ? m->slot[0].offset : m->slot[live - 1].offset + m->slot[live - 1].bytes;
}

const struct ts_stepper *ir_stepper(const struct ir_model *m, const struct ir_actions *actions,
                                    const struct ts_shape *shape) {
  struct step_model *s = ARENA_NEW(m->arena, struct step_model);
  *s = (struct step_model){.model = m,
                           .actions = actions,
                           .has_committed = ir_has_committed(m),
                           .obstacle = find_obstacle(m),
                           .value = step_value,
                           .datum = step_datum,
                           .is_enabled = step_is_enabled,
                           .is_stuck = step_is_stuck};
  s->stepper =
      (struct ts_stepper){.shape = shape,
                          .obstacle = m->synchronous ? "it is synchronous" : s->obstacle,
                          .has_inner_states = m->has_instances,
                          .has_timeout = ir_model_uses(m, IR_TIMEOUT),
                          .follow = follow,
                          .condition = condition,
                          .test = test,
                          .begin = m->has_instances ? begin : NULL,
                          .may_change = may_change,
                          .test_step = test_step,
                          .control = s->has_committed ? count_committed : NULL,
                          .length = m->has_instances && m->live_varies ? length : NULL};
  s->channel = list_channels(m, NULL, &s->n_channels);
  add_processes(s);
  add_hidden(s);
  return &s->stepper;
}
