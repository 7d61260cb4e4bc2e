/* visit.c - the traversal of a model's expressions. See visit.h. */
#include "ir/model/visit.h"

/* `seen` is NULL outside a scope. */
static void walk(struct ir_expr *, const struct ir_visitor *, struct ir_seen *seen);

static __attribute__((noinline)) void walk_scope(struct ir_expr *e,
                                                 const struct ir_visitor *v) {
  struct ir_seen seen = {0};
  walk(e->a, v, &seen);
}

static void walk_operation(const struct ir_operation *o, const struct ir_visitor *v,
                           struct ir_seen *seen) {
  if (o == NULL)
    return;
  walk(o->channel, v, seen);
  for (uint32_t i = 0; i < o->n_values; i++)
    walk(o->value[i], v, seen);
}

static void walk(struct ir_expr *e, const struct ir_visitor *v, struct ir_seen *seen) {
  if (e == NULL)
    return;
  v->node(v->context, e);
  if (e->kind == IR_SHARED && seen == NULL) {
    walk_scope(e, v);
  } else if (e->kind != IR_SHARED || ir_see(seen, e)) {
    walk_operation(ir_polled(e), v, seen);
    walk(e->a, v, seen);
    walk(e->b, v, seen);
    walk(e->kind == IR_COND ? e->c : NULL, v, seen);
  }
}

static void visit(struct ir_expr *e, const struct ir_visitor *v) {
  walk(e, v, NULL);
}

void ir_visit_expr(const struct ir_expr *e, const struct ir_visitor *v) {
  visit((struct ir_expr *)(uintptr_t)e, v);
}

static void visit_list(struct ir_expr *const *list, uint32_t n, const struct ir_visitor *v) {
  for (uint32_t i = 0; i < n; i++)
    visit(list[i], v);
}

static void visit_effects(const struct ir_effect *effect, uint32_t n,
                          const struct ir_visitor *v) {
  for (uint32_t i = 0; i < n; i++) {
    visit(effect[i].target, v);
    visit(effect[i].value, v);
    visit_list(effect[i].argument, effect[i].n_arguments, v);
  }
}

void ir_visit_process(const struct ir_process *p, const struct ir_visitor *v) {
  visit(p->provided, v);
  visit_effects(p->start, p->n_starts, v);
  for (uint32_t i = 0; i < p->n_edges; i++) {
    const struct ir_edge *e = &p->edge[i];
    visit(e->guard, v);
    visit_list(e->value, e->n_values, v);
    walk_operation(e->operation, v, NULL);
    visit_effects(e->effect, e->n_effects, v);
  }
}

void ir_visit_observers(const struct ir_model *m, const struct ir_visitor *v) {
  for (uint32_t i = 0; i < m->n_properties; i++)
    visit(m->property[i].condition, v);
  for (uint32_t i = 0; i < m->atoms.n; i++)
    visit(m->atoms.at[i].condition, v);
  for (uint32_t i = 0; i < m->n_measures; i++)
    visit(m->measure[i].value, v);
  for (uint32_t i = 0; i < m->changes.n; i++)
    visit_effects(m->changes.at[i].effect, m->changes.at[i].n_effects, v);
  for (uint32_t i = 0; m->trace != NULL && i < m->trace->n_edges; i++)
    visit_list(m->trace->edge[i].value, m->trace->edge[i].n_values, v);
  for (uint32_t i = 0; i < m->exclusives.claim.n; i++)
    ir_visit_expr(m->exclusives.claim.at[i].channel, v);
}

void ir_visit_model(const struct ir_model *m, const struct ir_visitor *v) {
  for (uint32_t i = 0; i < m->n_processes; i++)
    ir_visit_process(m->process[i], v);
  ir_visit_observers(m, v);
}

static void note_kind(void *kinds, struct ir_expr *x) {
  static_assert(IR_EXPR_KINDS <= 64, "a set of kinds is one word");
  *(uint64_t *)kinds |= UINT64_C(1) << x->kind;
}

bool ir_model_uses(const struct ir_model *m, enum ir_expr_kind kind) {
  uint64_t kinds = 0;
  ir_visit_model(m, &(struct ir_visitor){note_kind, &kinds});
  return kinds >> kind & 1;
}
