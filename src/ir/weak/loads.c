/* loads.c - finds and replaces the loads of a statement. See loads.h. */
#include "ir/weak/loads.h"

#include "ir/weak/build.h"

/* `context` below is a load that has its condition, effect, edge and `is_inherited`. */
static struct ir_expr *read_expr(struct weak_reader *, struct weak_load context,
                                 struct ir_expr *);

static struct ir_expr *with_operands(struct weak *w, struct ir_expr *x, struct ir_expr *a,
                                     struct ir_expr *b) {
  if (a == x->a && b == x->b)
    return x;
  x = weak_node(w, *x);
  x->a = a;
  x->b = b;
  return x;
}

/* Only the index of a target is read. */
static struct ir_expr *read_target(struct weak_reader *r, struct weak_load context,
                                   struct ir_expr *x) {
  if (x == NULL)
    return NULL;
  struct ir_expr *a = read_expr(r, context, x->a);
  return with_operands(r->weak, x, a, read_target(r, context, x->b));
}

static const struct ir_operation *read_operation(struct weak_reader *r,
                                                 struct weak_load context,
                                                 const struct ir_operation *o) {
  if (o == NULL)
    return NULL;
  struct ir_operation *copy = ARENA_NEW(r->weak->arena, struct ir_operation);
  struct ir_expr **value = ARENA_ARRAY(r->weak->arena, o->n_values + 1, struct ir_expr *);
  *copy = *o;
  copy->channel = read_expr(r, context, o->channel);
  copy->value = value;
  bool has_changed = copy->channel != o->channel;
  for (uint32_t i = 0; i < o->n_values; i++) {
    const bool is_target =
        !o->is_send && (weak_is_reference(o->value[i]) || o->value[i]->kind == IR_FOREIGN);
    if (is_target)
      value[i] = read_target(r, context, o->value[i]);
    else
      value[i] = read_expr(r, context, o->value[i]);
    has_changed |= value[i] != o->value[i];
  }
  return has_changed ? copy : o;
}

/* The context of an operand that is evaluated only if `test` is true, or only if it is false.
 */
static struct weak_load only_if(struct weak *w, struct weak_load context, struct ir_expr *test,
                                bool truth) {
  context.condition =
      weak_and(w, context.condition, weak_with(w, truth ? IR_NE : IR_EQ, test, 0));
  return context;
}

static struct ir_expr *read_operands(struct weak_reader *r, struct weak_load context,
                                     struct ir_expr *x) {
  struct weak *w = r->weak;
  if (x->kind == IR_FOREIGN)
    return read_target(r, context, x);
  if (x->kind == IR_POLL) {
    const struct ir_operation *o = read_operation(r, context, x->operation);
    if (o == x->operation)
      return x;
    x = weak_node(w, *x);
    x->operation = o;
    return x;
  }
  struct ir_expr *a = read_expr(r, context, x->a);
  if (x->kind == IR_AND || x->kind == IR_IMPLY || x->kind == IR_OR)
    context = only_if(w, context, a, x->kind != IR_OR);
  if (x->kind != IR_COND)
    return with_operands(w, x, a, read_expr(r, context, x->b));
  struct ir_expr *b = read_expr(r, only_if(w, context, a, true), x->b);
  struct ir_expr *c = read_expr(r, only_if(w, context, a, false), x->c);
  if (a == x->a && b == x->b && c == x->c)
    return x;
  struct ir_expr *copy = weak_if(w, a, b, c);
  copy->span = x->span;
  return copy;
}

static bool is_load(const struct ir_expr *x) {
  if (weak_is_reference(x))
    return x->variable->owner == NULL && !x->variable->is_const;
  return x->kind == IR_FOREIGN || x->kind == IR_LIVE || x->kind == IR_TIMEOUT ||
         x->kind == IR_LENGTH || x->kind == IR_FREE_SPACE || x->kind == IR_POLL;
}

static struct ir_expr *read_expr(struct weak_reader *r, struct weak_load context,
                                 struct ir_expr *x) {
  if (x == NULL)
    return NULL;
  const struct ir_expr *original = x;
  x = read_operands(r, context, x);
  if (!is_load(x))
    return x;
  context.source = context.value = x;
  context.is_locked = context.edge != NULL && weak_locks(r->weak, context.edge, original);
  if (context.is_locked &&
      (context.edge->exchanged.n == 0 || weak_is_among(context.edge->exchanged, original))) {
    const uint32_t n = r->loads.n; /* looking ahead is no load */
    context.locked_if = read_expr(r, (struct weak_load){0}, context.edge->stores_if);
    r->loads.n = n;
  }
  if (r->replace != NULL && weak_role(r->weak, x) == TS_DELAYED)
    context.value = r->replace(r->context, &context);
  struct weak_load *load = ARENA_PUSH(r->weak->arena, &r->loads);
  *load = context;
  return load->value;
}

/* An `else` is taken after the earlier options have been tested, and so is each option inside
 * a d_step. */
struct ir_edge weak_read_conditions(struct weak_reader *r, const struct weak_process *p,
                                    uint32_t i) {
  const struct weak_edge *all = p->edges.at;
  struct ir_edge edge = all[i].edge;
  const bool inherits = (edge.guard != NULL && edge.guard->kind == IR_ELSE) ||
                        (p->locations.at[edge.from].flags & IR_IN_DSTEP);
  uint32_t first = i;
  while (inherits && first > 0 && all[first - 1].edge.from == edge.from)
    first--;
  r->loads.n = 0;
  for (uint32_t k = first; k < i; k++)
    read_expr(r, (struct weak_load){.edge = &all[k], .is_inherited = true}, all[k].edge.guard);
  const struct weak_load context = {.edge = &all[i]};
  edge.guard = read_expr(r, context, edge.guard);
  edge.operation = read_operation(r, context, edge.operation);
  return edge;
}

static struct ir_effect read_effect(struct weak_reader *r, const struct ir_effect *original,
                                    const struct weak_edge *e) {
  const struct weak_load context = {.effect = original,
                                    .edge = e,
                                    .is_observed = original->kind == IR_PRINT &&
                                                   original->text != NULL &&
                                                   r->weak->options->observes_prints};
  struct ir_effect effect = *original;
  struct ir_expr **argument =
      ARENA_ARRAY(r->weak->arena, effect.n_arguments + 1, struct ir_expr *);
  for (uint32_t i = 0; i < effect.n_arguments; i++)
    argument[i] = read_expr(r, context, effect.argument[i]);
  effect.argument = argument;
  effect.value = read_expr(r, context, effect.value);
  effect.target = read_target(r, context, effect.target);
  return effect;
}

struct ir_effect weak_read_effect(struct weak_reader *r, const struct weak_edge *e,
                                  uint32_t k) {
  r->loads.n = 0;
  return read_effect(r, &e->edge.effect[k], e);
}

struct weak_loads weak_edge_loads(struct weak *w, const struct weak_process *p, uint32_t i) {
  struct weak_reader r = {.weak = w};
  const struct ir_edge edge = weak_read_conditions(&r, p, i);
  for (uint32_t k = 0; k < edge.n_effects; k++)
    read_effect(&r, &edge.effect[k], &p->edges.at[i]);
  return r.loads;
}

struct weak_loads weak_start_loads(struct weak *w, const struct ir_process *p) {
  struct weak_reader r = {.weak = w};
  for (uint32_t k = 0; k < p->n_starts; k++)
    read_effect(&r, &p->start[k], NULL);
  return r.loads;
}

/* ---- questions ---- */

bool weak_is_same(const struct ir_expr *a, const struct ir_expr *b) {
  if (a == NULL || b == NULL || a->kind != b->kind)
    return a == b;
  if (a->kind == IR_VARIABLE || a->kind == IR_ELEMENT)
    return a->variable == b->variable && weak_is_same(a->a, b->a);
  if (a->kind == IR_CONST || a->kind == IR_CHECKED)
    return a->value == b->value && weak_is_same(a->a, b->a);
  return a->kind == IR_SELF ||
         (ir_is_operator(a->kind) && weak_is_same(a->a, b->a) && weak_is_same(a->b, b->b) &&
          weak_is_same(ir_third(a), ir_third(b)));
}

bool weak_negates(const struct ir_expr *x, const struct ir_expr *y) {
  if (x == NULL || y == NULL)
    return false;
  if (x->kind == IR_NOT)
    return weak_is_same(x->a, y);
  const bool is_opposite = (x->kind == IR_EQ && y->kind == IR_NE) ||
                           (x->kind == IR_LT && y->kind == IR_GE) ||
                           (x->kind == IR_LE && y->kind == IR_GT);
  return is_opposite && weak_is_same(x->a, y->a) && weak_is_same(x->b, y->b);
}

bool weak_is_among(struct weak_references all, const struct ir_expr *x) {
  for (uint32_t i = 0; i < all.n; i++)
    if (weak_is_same(all.at[i], x))
      return true;
  return false;
}

bool weak_assigns(const struct ir_edge *e, const struct ir_expr *reference) {
  for (uint32_t k = 0; k < e->n_effects; k++)
    if (weak_is_same(e->effect[k].target, reference))
      return true;
  return false;
}

static bool is_assigned_by(const struct ir_expr *x, const void *edge) {
  const struct ir_edge *e = edge;
  for (uint32_t k = 0; k < e->n_effects && weak_is_reference(x); k++)
    if (weak_is_reference(e->effect[k].target) && e->effect[k].target->variable == x->variable)
      return true;
  return false;
}

bool weak_changes_index(const struct ir_edge *e, const struct ir_expr *reference) {
  return reference->kind == IR_ELEMENT && ir_any_subexpr(reference->a, is_assigned_by, e);
}

bool weak_locks(const struct weak *w, const struct weak_edge *e, const struct ir_expr *x) {
  return weak_role(w, x) == TS_DELAYED && (e->locks_all || weak_is_among(e->exchanged, x));
}

bool weak_is_locked(struct weak *w, const struct weak_process *p, uint32_t i) {
  const struct weak_edge *e = &p->edges.at[i];
  const struct weak_loads loads = weak_edge_loads(w, p, i);
  bool locks = e->locks_all;
  for (const struct weak_load *l = loads.at; l != NULL && l < loads.at + loads.n; l++)
    locks |= l->is_locked && weak_is_program_load(l) && l->edge->exchanged.n > 0 &&
             weak_is_sure_memory(w, l->source);
  for (uint32_t k = 0; k < e->edge.n_effects; k++)
    locks |= weak_locks(w, e, e->edge.effect[k].target) &&
             weak_is_sure_memory(w, e->edge.effect[k].target);
  return locks && !e->continues_exchange;
}

bool weak_delays(const struct weak *w, const struct weak_edge *e, uint32_t k) {
  const struct ir_expr *target = e->edge.effect[k].target;
  return weak_role(w, target) == TS_DELAYED && !e->is_set_up && !weak_locks(w, e, target);
}

bool weak_is_update(const struct weak_load *load) {
  return load->effect != NULL && weak_is_same(load->effect->target, load->source);
}

bool weak_is_own_element(const struct ir_expr *reference) {
  const struct ir_expr *index = reference->kind == IR_ELEMENT ? reference->a : NULL;
  while (index != NULL && index->kind == IR_CHECKED)
    index = index->a;
  return index != NULL && index->kind == IR_SELF;
}

static bool tests_process(const struct ir_expr *x, const void *) {
  return x->kind == IR_AT || x->kind == IR_LOCATED || x->kind == IR_NUMBER ||
         x->kind == IR_ALIVE;
}

bool weak_may_wait(struct weak *w, const struct weak_process *p, uint32_t i) {
  const struct weak_loads loads = weak_edge_loads(w, p, i);
  for (uint32_t k = 0; k < loads.n; k++) {
    const uint32_t v = weak_global_of(loads.at[k].source);
    if (loads.at[k].effect == NULL &&
        (v == TS_NONE || w->global[v].n_writers > (p->writes[v] ? 1u : 0u) ||
         (!p->is_init && w->global[v].is_stored_by_init)))
      return true;
  }
  const struct ir_edge *e = &p->edges.at[i].edge;
  return e->operation != NULL ||
         (e->guard != NULL && ir_any_subexpr(e->guard, tests_process, NULL));
}
