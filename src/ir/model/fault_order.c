/* fault_order.c - visits the steps and properties of a model in the order that faults.h fixes.
 */
#include "ir/model/faults.h"

#include "ir/model/atomic.h"
#include "ir/model/fault_sites.h"

/* ---- messages ---- */

static void received(struct ir_faults *f, const struct ir_expr *x, struct ir_range value) {
  if (!ir_is_match(x) && x->kind != IR_DROP)
    sites_store(f, x, (struct site_value){x->span, .range = value});
}

/* The values that an edge sends, or receives from a buffer. */
static void message(struct ir_faults *f, const struct ir_edge *e, const struct ir_channel *c) {
  const struct ir_operation o = ir_edge_operation(e);
  for (uint32_t i = 0; i < o.n_values && i < c->n_fields; i++)
    if (o.is_send) {
      const struct ir_expr *x = o.value[i];
      const bool is_offered = f->model->has_instances && c->capacity == 0;
      sites_expr(f, x);
      sites_field(f, (struct site_value){x->span, ir_range(x), x, is_offered}, &o, c, i);
    } else {
      received(f, o.value[i], ir_type_range(c->field[i]));
    }
}

static void wrong_fields(struct ir_faults *f, const struct ir_operation *o) {
  sites_add(f, SITE(o, o->span), "a %s another number of fields than its channel",
            o->is_send ? "message with" : "receive of");
}

/* ---- models with instances ---- */

struct visited_step {
  const struct ir_process *process;
  const struct ir_edge *edge;
  bool is_inner;     /* inside a d_step */
  bool closes_cycle; /* it closes a cycle of unstored states */
  bool has_siblings; /* other edges leave its location */
};

static void determinism(struct ir_faults *f, const struct visited_step *s) {
  if (s->process->is_deterministic && s->has_siblings)
    sites_add(f, SITE(&s->edge->from, s->edge->span),
              "non-determinism in D_proctype %s: this statement and an earlier option are both "
              "executable",
              s->process->name);
}

/* The operation of an edge on the channel c or, if that is NULL, on an offered message. */
static void operation(struct ir_faults *f, const struct ir_edge *e,
                      const struct ir_channel *c) {
  const struct ir_operation *o = e->operation;
  const bool may_differ =
      c != NULL ? o->n_values != c->n_fields : kinds_may_differ(&f->kinds, o);
  bool always;
  if (may_differ)
    wrong_fields(f, o);
  if (c != NULL && (!may_differ || c->capacity == 0))
    message(f, e, c);
  for (uint32_t i = 0; c == NULL && i < o->n_values && i < f->kinds.max_fields; i++)
    received(f, o->value[i], kinds_offered(&f->kinds, o, i, &always));
}

/* A step that is known to be executable. */
static void execution(struct ir_faults *f, const struct visited_step *s,
                      const struct ir_channel *c) {
  const struct ir_edge *e = s->edge;
  if (!s->is_inner)
    determinism(f, s);
  if (!s->is_inner && atomic_is_held(s->process, e)) {
    f->has_sequences = true;
    sites_add(f, SITE(e, e->span, SITE_LIMIT, IR_SECOND_FAULT),
              "the open choices of an atomic sequence exceed the limit of %u states",
              f->max_held);
  }
  if (e->flags & IR_ENDS)
    return;
  if (e->operation != NULL)
    operation(f, e, c);
  sites_effects(f, e->effect, e->n_effects);
  if (s->is_inner && s->closes_cycle) {
    const bool stays = (s->process->location[e->to].flags & IR_IN_DSTEP) != 0;
    f->has_sequences |= stays;
    sites_add(f, SITE(e, e->span, .which = IR_SECOND_FAULT, .is_safe = !stays),
              "this d_step never comes to an end");
  }
}

static void initiated_step(struct ir_faults *f, const struct visited_step *s) {
  const struct ir_operation *o = s->edge->operation;
  sites_expr(f, s->edge->guard);
  if (o == NULL) {
    execution(f, s, NULL);
    return;
  }
  const struct site_channels c = sites_channel(f, o->channel);
  for (uint32_t k = 0; k < c.n; k++)
    if (c.at[k]->capacity > 0) {
      sites_matches(f, o, c.at[k]->n_fields);
      execution(f, s, c.at[k]);
    } else if (o->is_send && s->is_inner) {
      sites_add(f, SITE(s->edge, s->edge->span), "rendezvous inside a d_step");
    } else if (o->is_send) {
      f->has_rendezvous = true;
      operation(f, s->edge, c.at[k]);
      determinism(f, s);
    }
}

static void rendezvous_receive(struct ir_faults *f, const struct visited_step *s) {
  const struct ir_operation *o = s->edge->operation;
  sites_expr(f, s->edge->guard);
  if (kinds_constant(&f->kinds, o->channel) == 0)
    sites_expr(f, o->channel);
  sites_matches(f, o, o->n_values);
  sites_exclusive(f, o->channel);
  execution(f, s, NULL);
}

static bool is_untestable(const struct ir_expr *x, const void *) {
  return x->kind == IR_C_EXPR || x->kind == IR_ENABLED || x->kind == IR_TIMEOUT ||
         x->kind == IR_EXCLUSIVE;
}

bool ir_is_testable(const struct channel_kinds *kinds, const struct ir_edge *e) {
  const struct ir_operation *o = e->operation;
  const struct ir_channel *c =
      o == NULL ? NULL : kinds->global[kinds_constant(kinds, o->channel)];
  if (o != NULL && (c == NULL || c->capacity == 0 || c->is_unordered || o->is_placed))
    return false;
  for (uint32_t i = 0; o != NULL && i < o->n_values; i++)
    if (ir_any_subexpr(o->value[i], is_untestable, NULL))
      return false;
  return !e->is_else && !e->is_added && !ir_any_subexpr(e->guard, is_untestable, NULL);
}

static void template_steps(struct ir_faults *f, const struct ir_process *p) {
  struct arena *scratch = arena_open_nested(f->model->arena);
  const struct ir_edge **edge = ir_edges_in_order(scratch, p);
  const uint32_t *first = ir_edges_first(scratch, p);
  const bool *cycle = atomic_cycles(scratch, p, edge);
  struct visited_step *step = ARENA_ARRAY(scratch, p->n_edges, struct visited_step);
  for (uint32_t l = 0; l < p->n_locations; l++) {
    const struct ir_location *at = &p->location[l];
    const bool is_inner = (at->flags & IR_IN_DSTEP) != 0;
    const uint32_t n = first[l + 1] - first[l];
    if (is_inner)
      sites_add(f,
                SITE(at, at->span.source != NULL || n == 0 ? at->span : edge[first[l]]->span),
                "blocked inside a d_step");
    for (uint32_t k = first[l], options = 0; k < first[l + 1]; k++) {
      if (is_inner && n > 1 && ir_is_testable(&f->kinds, edge[k]) && options++ > 0)
        sites_option(f, edge[k]);
      step[k] = (struct visited_step){p, edge[k], is_inner, cycle[edge[k] - p->edge], n > 1};
      if (is_inner)
        initiated_step(f, &step[k]);
    }
  }
  sites_expr(f, p->provided);
  f->has_rendezvous |= kinds_has_receive(&f->kinds, p);
  for (uint32_t k = 0; k < p->n_edges; k++)
    if (!step[k].is_inner && kinds_may_receive(&f->kinds, edge[k]))
      rendezvous_receive(f, &step[k]);
  for (uint32_t k = 0; k < p->n_edges; k++)
    if (!step[k].is_inner && kinds_may_initiate(&f->kinds, edge[k]))
      initiated_step(f, &step[k]);
  arena_close(scratch);
}

static void template_start(struct ir_faults *f, const struct ir_process *p) {
  for (uint32_t i = 0; i < p->n_parameters; i++) {
    const struct ir_variable *v = p->variable[i];
    if (!v->is_const && v->length > 0)
      sites_fit(f, v, (struct site_value){v->span, .range = ir_type_range(NULL)}, v);
  }
  sites_effects(f, p->start, p->n_starts);
}

static void trace(struct ir_faults *f, const struct ir_trace *t) {
  for (uint32_t k = 0; k < t->n_edges; k++)
    for (uint32_t i = 0; i < t->edge[k].n_values; i++)
      sites_expr(f, t->edge[k].value[i]);
  sites_add(f, SITE(t, t->span, SITE_TRACE), "%s", t->message);
  sites_add(f, SITE(t, t->span, .which = IR_SECOND_FAULT),
            "two events of the trace fit one message");
}

static void instances(struct ir_faults *f, struct ts_shape *shape) {
  const struct ir_model *m = f->model;
  f->kinds = kinds_find(m);
  if (m->n_slots < m->max_slots) {
    sites_add(f, SITE(m), "more processes live than there are places for");
    shape->no_slot_fault = f->list.n;
  }
  for (uint32_t p = 0; p < m->n_processes; p++)
    if (m->process[p]->n_instances > 0)
      template_start(f, m->process[p]);
  if (m->trace != NULL)
    trace(f, m->trace);
  for (uint32_t p = 0; p < m->n_processes; p++)
    if (m->process[p]->n_instances > 0)
      template_steps(f, m->process[p]);
}

/* ---- models with a fixed set of processes ---- */

/* The nesting depth, where constants count 0 and a conversion to a truth value counts 1. Clears
 * *is_simple if a part needs a check or exceeds IR_MAX_HEIGHT. */
static uint32_t height(const struct ir_expr *x, bool as_truth, bool *is_simple) {
  if (x == NULL)
    return 0;
  const struct ir_range r = ir_range(x);
  uint32_t h = 0;
  if (x->kind == IR_VARIABLE) {
    h = x->variable->length > 0 && !x->variable->is_const;
  } else if (x->kind == IR_ELEMENT ? x->variable->length > 0 : x->kind != IR_COUNT) {
    const uint32_t a = height(x->a, ir_operator_is(x->kind, IR_LAZY), is_simple);
    const uint32_t b = height(x->b, ir_operator_is(x->kind, IR_CONNECTIVE), is_simple);
    const uint32_t c = height(ir_third(x), false, is_simple);
    h = MAX_OF(a, b);
    h = 1 + MAX_OF(h, c);
    *is_simple &= !ir_node_may_fail(x);
  }
  if (r.low == r.high)
    return 0;
  *is_simple &= h <= IR_MAX_HEIGHT;
  if (!as_truth || x->kind == IR_AT || ir_operator_is(x->kind, IR_BOOLEAN))
    return h;
  return r.low > 0 || r.high < 0 ? 0 : h + 1;
}

bool ir_is_never(const struct ir_expr *guard) {
  bool is_never = guard != NULL && ir_range(guard).high == 0 && ir_range(guard).low == 0;
  if (is_never)
    height(guard, true, &is_never);
  return is_never;
}

static void single_action(struct ir_faults *f, const struct ir_edge *e) {
  sites_expr(f, e->guard);
  if (e->sync != IR_NO_SYNC && !e->late)
    message(f, e, e->channel);
  sites_effects(f, e->effect, e->n_effects);
  if (e->sync != IR_NO_SYNC && e->late)
    message(f, e, e->channel);
}

static void rendezvous(struct ir_faults *f, const struct ir_edge *send,
                       const struct ir_edge *receive) {
  sites_expr(f, receive->guard);
  message(f, send, send->channel);
  for (uint32_t i = 0; i < send->n_values && i < receive->n_values; i++) {
    const struct ir_type *field = send->channel->field[i];
    const struct ir_range r = ir_range(send->value[i]);
    received(f, receive->value[i], ir_may_truncate(r, field) ? ir_type_range(field) : r);
  }
  sites_effects(f, receive->effect, receive->n_effects);
  sites_effects(f, send->effect, send->n_effects);
}

/* Visits n actions with the same send and receiving process. They are linked into a list for
 * each location of the receiver, by index + 1. `head` is all zero before and after. */
static void receives(struct ir_faults *f, const struct ir_action *at, uint32_t n,
                     uint32_t *head, uint32_t *next) {
  const uint32_t before = f->n_checks;
  sites_expr(f, at->move[0].edge->guard);
  const bool may_fail = f->n_checks != before;
  for (uint32_t k = n; k-- > 0;) {
    next[k] = head[at[k].move[1].edge->from];
    head[at[k].move[1].edge->from] = k + 1;
  }
  for (uint32_t k = 0; k < n; k++)
    for (uint32_t *i = &head[at[k].move[1].edge->from]; *i > 0; *i = next[*i - 1])
      if (may_fail || !ir_is_never(at[*i - 1].move[1].edge->guard))
        rendezvous(f, at->move[0].edge, at[*i - 1].move[1].edge);
}

static void interleaved(struct ir_faults *f, const struct ir_actions *actions) {
  uint32_t most = 0;
  for (uint32_t i = 0; i < f->model->n_processes; i++) {
    const struct ir_process *p = f->model->process[i];
    most = MAX_OF(p->n_locations, most);
    most = MAX_OF(p->n_edges, most);
  }
  uint32_t *lists = ARENA_ARRAY(f->model->arena, 2 * (size_t)most, uint32_t);
  for (uint32_t i = 0, n; i < actions->n; i += n) {
    const struct ir_action *at = &actions->at[i];
    for (n = 1; at->n_moves == 2 && i + n < actions->n && at[n].move->edge == at->move->edge &&
                at[n].move[1].process == at->move[1].process;)
      n++;
    if (ir_is_never(at->move->edge->guard))
      continue;
    if (at->n_moves == 1)
      single_action(f, at->move->edge);
    else
      receives(f, at, n, lists, lists + most);
  }
}

static void synchronous(struct ir_faults *f, const struct ir_actions *actions) {
  const struct ir_action *at = actions->at;
  for (uint32_t p = 0; p < f->model->n_processes; p++) {
    for (uint32_t i = actions->first[p]; i < actions->first[p + 1]; i++)
      sites_expr(f, at[i].move->edge->guard);
    for (uint32_t i = actions->first[p]; i < actions->first[p + 1]; i++)
      sites_effects(f, at[i].move->edge->effect, at[i].move->edge->n_effects);
  }
  sites_add(f, SITE(f->model, .kind = SITE_LIMIT),
            "a common step has more than 2^32 combinations of edges");
}

/* ---- the model ---- */

void ir_number_faults(struct ir_faults *f, const struct ir_actions *actions,
                      struct ts_shape *shape) {
  const struct ir_model *m = f->model;
  if (m->synchronous)
    synchronous(f, actions);
  else if (m->has_instances)
    instances(f, shape);
  else
    interleaved(f, actions);
  for (uint32_t i = 0; i < m->n_properties; i++)
    sites_expr(f, m->property[i].condition);
  for (uint32_t i = 0; i < m->atoms.n; i++)
    sites_expr(f, m->atoms.at[i].condition);
  for (uint32_t i = 0; i < m->changes.n; i++)
    sites_effects(f, m->changes.at[i].effect, m->changes.at[i].n_effects);
  for (uint32_t i = 0; i < m->n_measures; i++)
    sites_expr(f, m->measure[i].value);
}

void ir_publish_faults(struct ir_faults *f, struct ts_shape *shape) {
  f->first_late = f->list.n;
  for (uint32_t i = 0; i < f->late.n; i++) {
    f->late.at[i].is_late = true;
    *ARENA_PUSH(f->model->arena, &f->list) = f->late.at[i];
  }
  shape->fault = f->list.at;
  shape->n_faults = f->list.n;
  shape->truncation = f->truncations.at;
  shape->n_truncations = f->truncations.n;
  if (f->model->forbids_overflow)
    ir_notes(f->model, shape)->forbids_overflow = true;
  if (f->prints.n > 0) {
    struct ts_notes *notes = ir_notes(f->model, shape);
    notes->print = f->prints.at;
    notes->n_prints = f->prints.n;
  }
}
