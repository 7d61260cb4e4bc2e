/* relevance.c - finds the data that can affect a verdict. See relevance.h.
 *
 * A value is *relevant* if a guard, an assertion or a property reads it, if it decides whether
 * a model error occurs, or if it flows into a relevant value. The analysis ignores control
 * flow, because all guards are relevant anyway. See src/ir/PROOFS.md.
 *
 * There is a *node* for each variable, for each message field, and for the process number of
 * each template. A variable's node has a bit for each element. Channels that one statement may
 * use form a *group*, and share the nodes of their fields. A *flow* stands for an assignment, a
 * parameter, or one field of a send or receive. It hangs on the node that it writes, and when
 * that becomes relevant, so does all that the flow reads.
 */
#include "ir/opt/relevance.h"

#include "ir/deps/channel_alias.h"
#include "ir/model/variable_uses.h"
#include "ir/model/visit.h"
#include "ts/ts.h"

#include <assert.h>

#define ALL UINT32_MAX

struct flow {
  struct flow *next;
  uint32_t elements;                /* the elements that it may write */
  const struct ir_process *process; /* the process that executes it */
  const struct ir_expr *target;     /* may be NULL */
  const struct ir_expr *value;      /* what it reads, or NULL */
  struct node *source;              /* what it reads if `value` is NULL */
};

struct node {
  uint32_t relevant;  /* elements */
  struct flow *flows; /* the flows whose inputs are not marked yet */
  bool is_queued;
  struct node *next_queued;
};

struct relevance {
  const struct ir_model *model;
  struct instance_constants *constants;
  struct node *variable; /* by variable of the shape */
  struct node *number;   /* by template */
  struct node **field;   /* by channel and field; only those of a group's root are used */
  uint32_t *parent;      /* by channel: the union-find forest of the groups */
  const struct ir_channel ***channel; /* by template and edge: see relevance_channel() */
  struct node *queue;
  const struct ir_process *process; /* evaluates the current expression; or NULL */
  const struct ir_expr *target;     /* is assigned the current expression; or NULL */
};

/* ---- nodes ---- */

static struct node *node_of(const struct relevance *r, const struct ir_variable *v) {
  return uses_in_vector(r->model, v) ? &r->variable[v->variable] : NULL;
}

static uint32_t root_of(const struct relevance *r, const struct ir_channel *c) {
  uint32_t i = c->index;
  while (r->parent[i] != i) {
    r->parent[i] = r->parent[r->parent[i]];
    i = r->parent[i];
  }
  return i;
}

static struct node *field_of(const struct relevance *r, const struct ir_channel *c,
                             uint32_t field) {
  return &r->field[root_of(r, c)][field];
}

static void mark_node(struct relevance *r, struct node *node, uint32_t elements) {
  if (node == NULL || (elements & ~node->relevant) == 0)
    return;
  node->relevant |= elements;
  if (node->is_queued)
    return;
  node->is_queued = true;
  node->next_queued = r->queue;
  r->queue = node;
}

const struct ir_variable *relevance_target(const struct ir_expr *e, uint32_t *elements) {
  e = e->kind == IR_FOREIGN ? e->b : e;
  *elements = ALL;
  if (e->kind == IR_ELEMENT && e->variable->length <= RELEVANCE_MAX_ELEMENTS) {
    const struct ir_range index = ir_range(e->a);
    *elements = 0;
    for (int32_t k = 0; k < (int32_t)e->variable->length; k++)
      *elements |= (uint32_t)(k >= index.low && k <= index.high) << k;
  }
  return e->variable;
}

/* ---- channels ---- */

typedef void channel_fn(struct relevance *, const struct ir_channel *, void *context);

/* Calls f for each channel of an alias. Returns true if it may denote any channel. */
static bool for_alias(struct relevance *r, struct alias alias, channel_fn *f, void *context) {
  int32_t number = 0;
  if (alias.one != NULL)
    f(r, alias.one, context);
  for (uint32_t i = 0; alias.one == NULL && i < r->model->n_channels; i++) {
    const struct ir_channel *c = r->model->channel[i];
    if (c->owner == NULL)
      number++;
    if (alias_includes(&alias, c, number))
      f(r, c, context);
  }
  return !alias_is_known(&alias);
}

/* Calls f for each channel that the expression may denote in r->process, possibly repeatedly.
 */
static void for_channels(struct relevance *r, const struct ir_expr *e, channel_fn *f,
                         void *context) {
  const struct ir_model *m = r->model;
  if (r->process == NULL) {
    for_alias(r, alias_of(m, r->constants, NULL, 0, e), f, context);
    return;
  }
  arena_poll(m->arena);
  for (uint32_t i = 0; i < m->n_slots; i++)
    for (uint32_t k = 0; k < m->slot[i].n_instances; k++)
      if (m->slot[i].instance[k].process == r->process &&
          for_alias(r, alias_of(m, r->constants, &m->slot[i].instance[k], i, e), f, context))
        return;
}

struct group {
  uint32_t n_fields;
  const struct ir_channel *member;
};

/* An operation with the wrong number of fields is a model error, and transfers nothing. */
static void add_to_group(struct relevance *r, const struct ir_channel *c, void *context) {
  struct group *group = context;
  if (c->n_fields != group->n_fields)
    return;
  if (group->member != NULL)
    r->parent[root_of(r, c)] = root_of(r, group->member);
  group->member = c;
}

static void find_groups(struct relevance *r, const struct ir_process *p) {
  for (uint32_t i = 0; i < p->n_edges; i++) {
    const struct ir_edge *e = &p->edge[i];
    struct group group = {.member = e->sync != IR_NO_SYNC ? e->channel : NULL};
    if (e->operation != NULL) {
      group.n_fields = e->operation->n_values;
      for_channels(r, e->operation->channel, add_to_group, &group);
    }
    r->channel[p->index][i] = group.member;
  }
}

/* Marks the fields that decide whether a receive is executable, or where a sorted send inserts
 * its message. */
static void mark_compared(struct relevance *r, const struct ir_channel *c, void *operation) {
  const struct ir_operation *o = *(const struct ir_operation **)operation;
  for (uint32_t i = 0; i < o->n_values && i < c->n_fields; i++)
    if (c->is_unordered ||
        (o->is_send ? o->sorted
                    : o->value[i]->kind == IR_MATCH || o->value[i]->kind == IR_CONST))
      mark_node(r, field_of(r, c, i), ALL);
}

/* The fields of an unordered channel decide the positions of its messages. */
static void mark_field(struct relevance *r, const struct ir_channel *c, void *expr) {
  const uint32_t field = ((const struct ir_expr *)expr)->message->field;
  for (uint32_t i = 0; i < c->n_fields; i++)
    if (c->is_unordered || i == field)
      mark_node(r, field_of(r, c, i), ALL);
}

/* ---- expressions ---- */

/* True if e reads the element to which it is assigned, as in a[i] = a[i] + 1. No other element
 * then flows into that one. */
static bool is_own_element(const struct ir_expr *target, const struct ir_expr *e) {
  return target != NULL && target->kind == IR_ELEMENT && e->kind == IR_ELEMENT &&
         target->variable == e->variable &&
         (ir_same_sum(target->a, e->a) ||
          (target->a->kind == IR_SELF && e->a->kind == IR_SELF));
}

/* Marks what a node reads itself, without its operands. */
static void mark_leaf(void *context, struct ir_expr *e) {
  struct relevance *r = context;
  const struct ir_operation *poll = ir_polled(e);
  uint32_t elements;
  if (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT) {
    struct node *node = node_of(r, relevance_target(e, &elements));
    mark_node(r, node, is_own_element(r->target, e) ? 0 : elements);
  } else if (e->kind == IR_SELF && r->process != NULL) {
    mark_node(r, &r->number[r->process->index], ALL);
  } else if (e->kind == IR_SELF) {
    for (uint32_t i = 0; i < r->model->n_processes; i++)
      mark_node(r, &r->number[i], ALL);
  } else if (poll != NULL) {
    for_channels(r, poll->channel, mark_compared, &poll);
  } else if (e->kind == IR_MESSAGE) {
    for_channels(r, e->a, mark_field, e);
  }
}

static bool is_remote(const struct ir_expr *e, const void *) {
  return e->kind == IR_FOREIGN;
}

/* Marks everything that the value of e depends on. */
static void mark(struct relevance *r, const struct ir_expr *e) {
  ir_visit_expr(e, &(struct ir_visitor){mark_leaf, r});
}

/* Marks what decides whether evaluating e is a model error, and which. */
static void mark_failure(struct relevance *r, const struct ir_expr *e) {
  if (!ir_may_fail(e))
    return;
  if (ir_is_vast(e)) {
    mark(r, e);
    return;
  }
  const enum ir_expr_kind kind = e->kind;
  const bool is_lazy = ir_operator_is(kind, IR_LAZY);
  if (kind == IR_ELEMENT || kind == IR_FOREIGN ||
      (is_lazy && (ir_may_fail(e->b) || ir_may_fail(ir_third(e)))))
    mark(r, e->a);
  else if (ir_operators[kind].failure != NULL)
    mark(r, e->b);
  else if (!ir_is_operator(kind))
    mark(r, e);
  mark_failure(r, e->a);
  mark_failure(r, e->b);
  mark_failure(r, ir_third(e));
}

/* ---- flows ---- */

static void add_flow(struct relevance *r, struct node *node, struct flow flow) {
  mark_failure(r, flow.value);
  if (node == NULL)
    return;
  struct flow *added = ARENA_NEW(r->model->arena, struct flow);
  *added = flow;
  added->process = r->process;
  added->next = node->flows;
  node->flows = added;
}

/* Adds a flow into an assignment target, from an expression or from a node. */
static void add_write(struct relevance *r, const struct ir_expr *target,
                      const struct ir_expr *value, struct node *source) {
  struct flow flow = {.target = target, .value = value, .source = source};
  struct node *node = node_of(r, relevance_target(target, &flow.elements));
  mark_failure(r, target);
  add_flow(r, node, flow);
}

/* Marks the inputs of a flow that may write a relevant element. If it may also write others,
 * slice.c masks the value by the index; where it cannot, they become relevant too. */
static void follow(struct relevance *r, struct node *node, const struct flow *flow) {
  const struct ir_expr *target = flow->target;
  r->process = flow->process;
  r->target = ir_any_subexpr(flow->value, is_remote, NULL) ? NULL : target;
  mark(r, flow->value);
  r->target = NULL;
  mark_node(r, flow->source, ALL);
  if (target == NULL)
    return;
  if (flow->source != NULL || target->kind != IR_ELEMENT || ir_may_fail(target->a))
    mark_node(r, node, flow->elements);
  mark(r, target->a);
  if (target->kind == IR_FOREIGN)
    mark(r, target->b->a);
}

static void propagate(struct relevance *r) {
  while (r->queue != NULL) {
    struct node *node = r->queue;
    r->queue = node->next_queued;
    node->is_queued = false;
    arena_poll(r->model->arena);
    for (struct flow **link = &node->flows; *link != NULL;) {
      struct flow *flow = *link;
      if ((flow->elements & node->relevant) == 0) {
        link = &flow->next;
        continue;
      }
      *link = flow->next;
      follow(r, node, flow);
    }
  }
}

/* ---- statements ---- */

/* A receive stores into a target that may fail, or into any target in DVE, even if that is not
 * relevant. The stored value must then be zero, which it is if the field is not relevant. */
static void add_message(struct relevance *r, const struct ir_channel *c, bool is_send,
                        struct ir_expr *const *value, uint32_t n) {
  for (uint32_t i = 0; i < n; i++) {
    const struct ir_expr *e = value[i];
    const bool is_target =
        e->kind == IR_VARIABLE || e->kind == IR_ELEMENT || e->kind == IR_FOREIGN;
    if (c == NULL || i >= c->n_fields || (!is_send && !is_target)) {
      mark(r, e);
      continue;
    }
    if (!is_send)
      add_write(r, e, NULL, field_of(r, c, i));
    if (is_send || !r->model->has_instances || ir_may_fail(e))
      add_flow(r, field_of(r, c, i), (struct flow){.elements = ALL, .value = e});
  }
}

static void add_run(struct relevance *r, const struct ir_effect *run) {
  const struct ir_process *p = run->process;
  mark(r, run->value);
  for (uint32_t i = 0; i < run->n_arguments && i < p->n_parameters; i++)
    add_flow(r, node_of(r, p->variable[i]),
             (struct flow){.elements = ALL, .value = run->argument[i]});
  if (run->target != NULL)
    add_write(r, run->target, NULL, &r->number[p->index]);
  if (ir_may_fail(run->target)) /* so slice.c cannot omit the assignment */
    mark(r, run->target);
}

static void add_effects(struct relevance *r, const struct ir_effect *effect, uint32_t n) {
  for (uint32_t i = 0; i < n; i++) {
    const struct ir_effect *e = &effect[i];
    if (e->kind == IR_ASSIGN) {
      add_write(r, e->target, e->value, NULL);
    } else if (e->kind == IR_RUN) {
      add_run(r, e);
    } else {
      mark(r, e->value);
      for (uint32_t k = 0; k < e->n_arguments; k++)
        (e->kind == IR_PRINT && e->target == NULL ? mark_failure : mark)(r, e->argument[k]);
    }
  }
}

static void add_process(struct relevance *r, const struct ir_process *p) {
  mark(r, p->provided);
  add_effects(r, p->start, p->n_starts);
  for (uint32_t i = 0; i < p->n_edges; i++) {
    const struct ir_edge *e = &p->edge[i];
    const struct ir_operation *o = e->operation;
    const struct ir_channel *c = r->channel[p->index][i];
    mark(r, e->guard);
    add_message(r, c, e->sync == IR_SEND, e->value, e->n_values);
    if (o != NULL) {
      mark(r, o->channel);
      for_channels(r, o->channel, mark_compared, &o);
      add_message(r, c, o->is_send, o->value, o->n_values);
    }
    add_effects(r, e->effect, e->n_effects);
  }
}

/* Marks what is read or written outside the statements. */
static void add_observers(struct relevance *r) {
  const struct ir_model *m = r->model;
  r->process = NULL;
  ir_visit_observers(m, &(struct ir_visitor){mark_leaf, r});
  if (m->trace != NULL)
    mark_node(r, node_of(r, m->trace->location), ALL);
  for (uint32_t i = 0; i < m->n_channels; i++) {
    const struct ir_channel *c = m->channel[i];
    if (c->handle != NULL)
      mark_node(r, node_of(r, c->handle), ALL);
    for (uint32_t k = 0; m->trace != NULL && k < c->n_fields; k++)
      mark_node(r, field_of(r, c, k), ALL);
  }
}

/* ---- the analysis ---- */

static struct relevance *allocate(const struct ir_model *m, const struct ts_shape *shape) {
  struct relevance *r = ARENA_NEW(m->arena, struct relevance);
  *r = (struct relevance){
      .model = m,
      .constants = m->has_instances ? instance_constants(m) : NULL,
      .variable = ARENA_ARRAY(m->arena, shape->n_variables, struct node),
      .number = ARENA_ARRAY(m->arena, m->n_processes, struct node),
      .field = ARENA_ARRAY(m->arena, m->n_channels, struct node *),
      .parent = ARENA_ARRAY(m->arena, m->n_channels, uint32_t),
      .channel = ARENA_ARRAY(m->arena, m->n_processes, const struct ir_channel **)};
  for (uint32_t i = 0; i < m->n_channels; i++) {
    r->field[i] = ARENA_ARRAY(m->arena, m->channel[i]->n_fields, struct node);
    r->parent[i] = i;
  }
  for (uint32_t i = 0; i < m->n_processes; i++)
    r->channel[i] = ARENA_ARRAY(m->arena, m->process[i]->n_edges, const struct ir_channel *);
  return r;
}

struct relevance *relevance_find(const struct ir_model *m, const struct ts_shape *shape) {
  assert(m->embedded == NULL); /* C may read any variable */
  struct relevance *r = allocate(m, shape);
  for (uint32_t i = 0; i < m->n_processes; i++) {
    r->process = m->process[i];
    find_groups(r, r->process);
  }
  for (uint32_t i = 0; i < m->n_processes; i++) {
    r->process = m->process[i];
    if (!m->has_instances || r->process->n_instances > 0)
      add_process(r, r->process);
  }
  add_observers(r);
  propagate(r);
  return r;
}

uint32_t relevance_of(const struct relevance *r, const struct ir_variable *v) {
  const struct node *node = node_of(r, v);
  return node == NULL ? ALL : node->relevant;
}

bool relevance_of_field(const struct relevance *r, const struct ir_channel *c, uint32_t field) {
  return field >= c->n_fields || field_of(r, c, field)->relevant != 0;
}

const struct ir_channel *relevance_channel(const struct relevance *r,
                                           const struct ir_process *p, uint32_t edge) {
  return r->channel[p->index][edge];
}

bool relevance_of_number(const struct relevance *r, const struct ir_process *p) {
  return r->number[p->index].relevant != 0;
}

void relevance_drop(struct relevance *r, const struct ir_variable *v) {
  node_of(r, v)->relevant = 0;
}
