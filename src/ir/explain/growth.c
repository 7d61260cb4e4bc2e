/* growth.c - follows growing values through assignments, messages and arguments.
 *
 * A variable *counts* if its value returns to it through arithmetic. The counter of a variable
 * is one that counts, reaches it, and is not fed by an earlier one. The analysis ignores
 * control flow, and nothing here affects a verdict.
 */
#include "ir/explain/growth.h"

#include "ir/explain/execute.h"
#include "ir/model/channel_family.h"

#include <string.h>

enum { FIELDS = 8 };      /* of a message; later ones share their entries */
enum { MAX_ROUNDS = 32 }; /* over all edges */

/* The growing variables from which a value may come, as bits by their index in ts_growth. */
struct origins {
  uint64_t any, computed; /* the latter through arithmetic */
};

struct flows {
  const struct ir_model *model;
  const struct ts_shape *shape;
  const struct ts_growth *growth;
  struct origins *variable, *field; /* by variable of the shape; by family and field */
  /* The growing variables that some statement computes from themselves, and those to which one
   * assigns a constant or a value from elsewhere. */
  uint64_t incremented, overwritten;
  bool has_changed;
};

/* The entry of the variable that an expression names, or NULL. */
static struct origins *entry_of(const struct flows *f, const struct ir_expr *e) {
  e = e->kind == IR_FOREIGN ? e->b : e;
  if ((e->kind != IR_VARIABLE && e->kind != IR_ELEMENT) || e->variable->is_const)
    return NULL;
  const struct ir_variable *v =
      e->variable->copy_of != NULL ? e->variable->copy_of : e->variable;
  return v->variable < f->shape->n_variables ? &f->variable[v->variable] : NULL;
}

/* Conditions and indices pass on no value. */
static struct origins origins_of(const struct flows *f, const struct ir_expr *e) {
  if (e != NULL && entry_of(f, e) != NULL)
    return *entry_of(f, e);
  if (e == NULL || !ir_is_operator(e->kind) || ir_operator_is(e->kind, IR_BOOLEAN))
    return (struct origins){0, 0};
  const bool is_choice = e->kind == IR_COND;
  const struct origins a = origins_of(f, is_choice ? e->c : e->a), b = origins_of(f, e->b);
  return (struct origins){a.any | b.any, is_choice ? a.computed | b.computed : a.any | b.any};
}

static void add(struct flows *f, struct origins *to, struct origins from) {
  if (to == NULL)
    return;
  f->has_changed |= (from.any & ~to->any) != 0 || (from.computed & ~to->computed) != 0;
  to->any |= from.any;
  to->computed |= from.computed;
}

static uint64_t bit_of(const struct flows *f, const struct origins *entry) {
  for (uint32_t i = 0; i < f->growth->n; i++)
    if (entry == &f->variable[f->growth->variable[i]])
      return UINT64_C(1) << i;
  return 0;
}

static void follow_assignment(struct flows *f, const struct ir_effect *e) {
  struct origins *target = entry_of(f, e->target);
  add(f, target, origins_of(f, e->value));
  if (e->target->kind == IR_FOREIGN || !ir_is_read(e->value, e->target->variable))
    f->overwritten |= bit_of(f, target);
  else if (ir_is_operator(e->value->kind))
    f->incremented |= bit_of(f, target);
}

static void follow_effect(struct flows *f, const struct ir_effect *e) {
  if (e->kind == IR_ASSIGN)
    follow_assignment(f, e);
  if (e->kind != IR_RUN || e->process->n_instances == 0)
    return;
  for (uint32_t i = 0; i < e->n_arguments && i < e->process->n_parameters; i++) {
    const struct ir_expr parameter = {.kind = IR_VARIABLE, .variable = e->process->variable[i]};
    add(f, entry_of(f, &parameter), origins_of(f, e->argument[i]));
  }
}

static void follow_edge(struct flows *f, const struct ir_edge *edge) {
  const struct ir_operation o = ir_edge_operation(edge);
  for (uint32_t i = 0; i < edge->n_effects; i++)
    follow_effect(f, &edge->effect[i]);
  if (o.n_values == 0)
    return;
  const struct channel_families families = channel_families_of(f->model, edge);
  for (uint32_t i = 0; i < o.n_values; i++)
    for (uint32_t k = 0; k < 2; k++)
      if (o.is_send) {
        add(f, &f->field[families.sends[k] * FIELDS + i % FIELDS], origins_of(f, o.value[i]));
      } else {
        add(f, entry_of(f, o.value[i]), f->field[families.receives[k] * FIELDS + i % FIELDS]);
        f->overwritten |= bit_of(f, entry_of(f, o.value[i]));
      }
}

static void follow_all(struct flows *f) {
  for (uint32_t i = 0; i < f->model->n_processes; i++) {
    const struct ir_process *p = f->model->process[i];
    if (f->model->has_instances ? p->n_instances == 0 : p->is_property)
      continue;
    for (uint32_t k = 0; k < p->n_starts; k++)
      follow_effect(f, &p->start[k]);
    for (uint32_t k = 0; k < p->n_edges; k++)
      follow_edge(f, &p->edge[k]);
  }
}

/* ---- the choice of a counter ---- */

static bool reaches(const struct flows *f, uint32_t from, uint32_t to) {
  return (f->variable[f->growth->variable[to]].any >> from & 1) != 0;
}

/* Among counters that feed each other, the best is incremented, never overwritten, global and
 * no array. */
static unsigned merit_of(const struct flows *f, uint32_t i) {
  const struct ts_variable *v = &f->shape->variable[f->growth->variable[i]];
  return (f->incremented >> i & 1 ? 8u : 0u) + (f->overwritten >> i & 1 ? 0u : 4u) +
         (v->scope.owner == NULL ? 2u : 0u) + (v->is_array ? 0u : 1u);
}

static uint32_t counter_of(const struct flows *f, uint32_t of) {
  uint32_t best = TS_NONE;
  for (uint32_t i = 0; i < f->growth->n; i++) {
    const bool counts = (f->variable[f->growth->variable[i]].computed >> i & 1) != 0;
    if (counts && reaches(f, i, of) &&
        (best == TS_NONE ||
         (reaches(f, i, best) && (!reaches(f, best, i) || merit_of(f, i) > merit_of(f, best)))))
      best = i;
  }
  return best;
}

bool growth_find_counters(const struct ts_explain *x, struct ts_growth *growth,
                          struct budget *budget) {
  const struct ir_model *m = ((const struct explain_model *)x->model)->model;
  const size_t bytes = (x->shape->n_variables + (size_t)FIELDS * channel_families_count(m)) *
                       sizeof(struct origins);
  struct flows f = {.model = m,
                    .shape = x->shape,
                    .growth = growth,
                    .has_changed = true,
                    .variable = budget_alloc(budget, BUDGET_OTHER, bytes)};
  if (f.variable == NULL)
    return false;
  memset(f.variable, 0, bytes);
  f.field = f.variable + x->shape->n_variables;
  for (uint32_t i = 0; i < growth->n; i++)
    f.variable[growth->variable[i]].any = UINT64_C(1) << i;
  for (uint32_t round = 0; round < MAX_ROUNDS && f.has_changed; round++) {
    f.has_changed = false;
    follow_all(&f);
  }
  for (uint32_t i = 0; i < growth->n; i++)
    growth->counter[i] = counter_of(&f, i);
  budget_free(budget, BUDGET_OTHER, f.variable, bytes);
  return true;
}
