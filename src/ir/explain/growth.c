/* growth.c - follows growing values through assignments, messages and arguments.
 *
 * A variable *counts* if its value returns to it through arithmetic. The counter of a variable
 * is one that counts, reaches it, and is not fed by an earlier one. This ignores control flow.
 *
 * A second pass leaves out the arithmetic that the model visibly limits: a remainder, a mask,
 * and a step such as x + 1 that cannot be repeated without passing a test or a reset of x, or a
 * limited step of the loop's own counter. A
 * variable is *bounded* if it then has no counter any more. That is no proof, and nothing here
 * affects a verdict.
 */
#include "ir/explain/growth.h"

#include "ir/explain/edge_index.h"
#include "ir/explain/execute.h"
#include "ir/model/channel_family.h"

#include <string.h>

enum { FIELDS = 8 };         /* of a message; later ones share their entries */
enum { MAX_ROUNDS = 32 };    /* over all edges */
enum { MAX_WORK = 1 << 22 }; /* edges that are examined in search of limits */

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
  uint64_t fed; /* growing variables that get a growing value from elsewhere */
  bool has_changed;
  /* In the second pass: */
  struct edge_index *graph; /* the current template's graph; NULL in the first pass */
  uint32_t stamp, work;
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
  if (e == NULL || ir_is_vast(e) || !ir_is_operator(e->kind) ||
      ir_operator_is(e->kind, IR_BOOLEAN))
    return (struct origins){0, 0};
  if (f->graph != NULL && e->kind == IR_MOD)
    return origins_of(f, e->b);
  if (f->graph != NULL && e->kind == IR_BAND &&
      (e->a->kind == IR_CONST || e->b->kind == IR_CONST))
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

/* ---- limits ---- */

/* An operation that moves the value of a variable in one direction. */
struct step {
  const struct ir_expr *variable;
  const struct origins *entry;
  unsigned behind; /* IR_LESS or IR_GREATER: how it compares with a limit that lies ahead */
  bool is_of_for;  /* a `for` loop, which starts afresh however far the last one has gone */
  struct origins limits; /* the limits in the tests that it has met */
};

static void unite(struct origins *to, struct origins from, bool is_computed) {
  to->any |= from.any;
  to->computed |= is_computed ? from.any : from.computed;
}

static bool is_beyond_type(const struct step *s, const struct ir_expr *limit,
                           bool is_inclusive) {
  const struct ir_range range = ir_type_range(s->variable->variable->type);
  const int64_t slack = is_inclusive ? 1 : 0;
  return limit->kind == IR_CONST && (s->behind == IR_LESS ? limit->value + slack > range.high
                                                          : limit->value - slack < range.low);
}

/* False also for another element of the same array, if both indices are constants. */
static bool is_moved(const struct flows *f, const struct step *s, const struct ir_expr *e) {
  const struct ir_expr *own = s->variable;
  return entry_of(f, e) == s->entry &&
         !(e->kind == IR_ELEMENT && own->kind == IR_ELEMENT && e->a->kind == IR_CONST &&
           own->a->kind == IR_CONST && e->a->value != own->a->value);
}

/* True if comparing `side` with `limit`, with these outcomes, holds the step back. `!=` does,
 * so
 * `==` must not: the two together let every value pass. */
static bool compares(const struct flows *f, struct step *s, const struct ir_expr *side,
                     const struct ir_expr *limit, unsigned outcomes) {
  const bool is_sum = side->kind == IR_ADD || side->kind == IR_SUB;
  const bool is_inclusive = (outcomes & IR_EQUAL) != 0;
  const bool is_named =
      is_sum ? is_moved(f, s, side->a) || (side->kind == IR_ADD && is_moved(f, s, side->b))
             : is_moved(f, s, side);
  const bool stops = outcomes == (IR_LESS | IR_GREATER)
                         ? limit->kind == IR_CONST
                         : (outcomes & ~(unsigned)IR_EQUAL) == s->behind;
  if (!is_named || !stops || is_beyond_type(s, limit, is_inclusive))
    return false;
  unite(&s->limits, origins_of(f, limit), is_inclusive && !s->is_of_for);
  if (side->kind == IR_SUB)
    unite(&s->limits, origins_of(f, side->b), true);
  return true;
}

/* True if the step is held back where a condition has this value. */
static bool tests(const struct flows *f, struct step *s, const struct ir_expr *e, bool value) {
  if (e == NULL)
    return false;
  if (e->kind == IR_NOT)
    return tests(f, s, e->a, !value);
  if (e->kind == IR_AND || e->kind == IR_OR)
    return (e->kind == IR_AND) == value ? tests(f, s, e->a, value) || tests(f, s, e->b, value)
                                        : tests(f, s, e->a, value) && tests(f, s, e->b, value);
  if (!ir_is_comparison(e->kind))
    return false;
  const enum ir_expr_kind kind = value ? e->kind : ir_negated(e->kind);
  const struct ir_expr *a = ir_as_written(e->a), *b = ir_as_written(e->b);
  return compares(f, s, a, b, ir_outcomes(kind)) ||
         compares(f, s, b, a, ir_outcomes(ir_mirrored(kind)));
}

/* True if the variable grows only by its own steps, so that it matters how often they repeat.
 */
static bool is_unfed(const struct flows *f, const struct step *s) {
  return (bit_of(f, s->entry) & ~f->fed) != 0;
}

/* True if the edge tests the variable, also as an `else`, or resets it. */
static bool holds_back(struct flows *f, struct step *s, const struct ir_edge *e) {
  const struct edge_index *g = f->graph;
  const bool is_else = e->guard != NULL && e->guard->kind == IR_ELSE;
  f->work++;
  for (uint32_t i = g->first[e->from]; is_else && i < g->first[e->from + 1]; i++, f->work++)
    if (tests(f, s, g->process->edge[g->edge[i]].guard, false))
      return true;
  for (uint32_t i = 0; i < e->n_effects && is_unfed(f, s); i++) {
    const struct ir_effect *x = &e->effect[i];
    if (x->kind == IR_ASSIGN && x->target->kind == IR_VARIABLE &&
        entry_of(f, x->target) == s->entry && origins_of(f, x->value).any == 0)
      return true;
  }
  return tests(f, s, e->guard, true);
}

static void enqueue(struct flows *f, uint32_t location, uint32_t *n) {
  if (f->graph->mark[location] != f->stamp)
    f->graph->queue[(*n)++] = location;
  f->graph->mark[location] = f->stamp;
}

/* True if each path that repeats the edge holds the step back. One may also begin in a new
 * instance, and at the start of the process if the variable `is_fed` from elsewhere. */
static bool is_limited(struct flows *f, struct step *s, const struct ir_edge *edge,
                       bool is_fed) {
  const struct edge_index *g = f->graph;
  const struct ir_process *p = g->process;
  uint32_t n = 0;
  if (holds_back(f, s, edge) || tests(f, s, p->provided, true))
    return true;
  f->stamp++;
  enqueue(f, edge->to, &n);
  if (is_fed || p->max_instances >= IR_MAX_LIVE)
    enqueue(f, p->initial, &n);
  for (uint32_t k = 0; k < n; k++) {
    const uint32_t at = g->queue[k];
    if (at == edge->from || f->work > MAX_WORK)
      return false;
    for (uint32_t i = g->first[at]; i < g->first[at + 1]; i++)
      if (!holds_back(f, s, &p->edge[g->edge[i]]))
        enqueue(f, p->edge[g->edge[i]].to, &n);
  }
  return true;
}

/* True if a path leads from one location to another without the edge `avoided`, which may be
 * NULL; and if the work is used up. */
static bool leads_to(struct flows *f, uint32_t from, uint32_t to,
                     const struct ir_edge *avoided) {
  const struct edge_index *g = f->graph;
  uint32_t n = 0;
  f->stamp++;
  enqueue(f, from, &n);
  for (uint32_t k = 0; k < n; k++) {
    if (g->queue[k] == to || f->work > MAX_WORK)
      return true;
    for (uint32_t i = g->first[g->queue[k]]; i < g->first[g->queue[k] + 1]; i++, f->work++)
      if (&g->process->edge[g->edge[i]] != avoided)
        enqueue(f, g->process->edge[g->edge[i]].to, &n);
  }
  return false;
}

/* True if an edge of the loop around `count`, other than that, assigns the variable. */
static bool is_reset_in_loop(struct flows *f, const struct ir_edge *count,
                             const struct origins *entry) {
  const struct ir_process *p = f->graph->process;
  for (const struct ir_edge *e = p->edge; e < p->edge + p->n_edges; e++, f->work++)
    for (uint32_t i = 0; e != count && i < e->n_effects; i++)
      if (e->effect[i].kind == IR_ASSIGN && entry_of(f, e->effect[i].target) == entry &&
          leads_to(f, count->to, e->from, NULL) && leads_to(f, e->to, count->from, NULL))
        return true;
  return false;
}

/* True if the effect of `count` is a limited step of a counter that each repetition of `edge`
 * takes too. */
static bool paces(struct flows *f, const struct ir_edge *count, const struct ir_effect *x,
                  const struct ir_edge *edge, struct step *s) {
  const struct ir_expr *value = x->value;
  if (x->kind != IR_ASSIGN || x->target->kind != IR_VARIABLE ||
      (value->kind != IR_ADD && value->kind != IR_SUB) || value->b->kind != IR_CONST ||
      value->b->value <= 0)
    return false;
  struct step own = {.variable = x->target,
                     .entry = entry_of(f, x->target),
                     .behind = value->kind == IR_ADD ? IR_LESS : IR_GREATER};
  if (own.entry == NULL || own.entry == s->entry ||
      entry_of(f, ir_as_written(value->a)) != own.entry ||
      (count != edge && leads_to(f, edge->to, edge->from, count)) ||
      is_reset_in_loop(f, count, own.entry) || !is_limited(f, &own, count, false))
    return false;
  unite(&s->limits, own.limits, true);
  return true;
}

/* True if the edge lies in a loop that runs only a limited number of times in all. */
static bool is_in_counted_loop(struct flows *f, struct step *s, const struct ir_edge *edge) {
  const struct ir_process *p = f->graph->process;
  if (!is_unfed(f, s) || p->max_instances >= IR_MAX_LIVE)
    return false;
  for (const struct ir_edge *e = p->edge; e < p->edge + p->n_edges && f->work <= MAX_WORK; e++)
    for (uint32_t i = 0; i < e->n_effects; i++)
      if (paces(f, e, &e->effect[i], edge, s))
        return true;
  return false;
}

/* The origins of a value that the edge assigns. If it is a branch of the conditional expression
 * `choice`, the condition of that may limit it too. */
static struct origins limited_origins(struct flows *f, const struct ir_edge *edge,
                                      const struct ir_expr *e, const struct ir_expr *choice) {
  if (e->kind == IR_COND && !e->is_load) {
    struct origins both = limited_origins(f, edge, e->b, e);
    unite(&both, limited_origins(f, edge, e->c, e), false);
    return both;
  }
  const struct origins plain = origins_of(f, e);
  if (plain.any == 0 || (e->kind != IR_ADD && e->kind != IR_SUB && e->kind != IR_MUL))
    return plain;
  const bool is_left = e->kind == IR_SUB || origins_of(f, e->a).any != 0;
  const struct ir_expr *moved = ir_as_written(is_left ? e->a : e->b),
                       *by = is_left ? e->b : e->a;
  const bool falls = (e->kind == IR_SUB) != (by->kind == IR_CONST && by->value < 0);
  struct step s = {.variable = moved,
                   .entry = entry_of(f, moved),
                   .behind = falls ? IR_GREATER : IR_LESS,
                   .is_of_for = edge->role == TS_BOOKKEEPING};
  if (s.entry == NULL || moved->kind == IR_FOREIGN ||
      !((choice != NULL && tests(f, &s, choice->a, e == choice->b)) ||
        is_limited(f, &s, edge, !is_unfed(f, &s)) || is_in_counted_loop(f, &s, edge)))
    return plain;
  unite(&s.limits, *s.entry, false);
  unite(&s.limits, origins_of(f, by), true);
  return s.limits;
}

/* ---- flows ---- */

/* `edge` is NULL for the effects that start a process. */
static void follow_assignment(struct flows *f, const struct ir_edge *edge,
                              const struct ir_effect *e) {
  struct origins *target = entry_of(f, e->target);
  const struct origins value = f->graph != NULL && edge != NULL
                                   ? limited_origins(f, edge, e->value, NULL)
                                   : origins_of(f, e->value);
  add(f, target, value);
  if (value.any != 0 &&
      (e->target->kind == IR_FOREIGN || !ir_is_read(e->value, e->target->variable)))
    f->fed |= bit_of(f, target);
  if (e->target->kind == IR_FOREIGN || !ir_is_read(e->value, e->target->variable))
    f->overwritten |= bit_of(f, target);
  else if (ir_is_operator(e->value->kind))
    f->incremented |= bit_of(f, target);
}

static void follow_effect(struct flows *f, const struct ir_edge *edge,
                          const struct ir_effect *e) {
  if (e->kind == IR_ASSIGN)
    follow_assignment(f, edge, e);
  if (e->kind != IR_RUN || e->process->n_instances == 0)
    return;
  for (uint32_t i = 0; i < e->n_arguments && i < e->process->n_parameters; i++) {
    const struct ir_expr parameter = {.kind = IR_VARIABLE, .variable = e->process->variable[i]};
    add(f, entry_of(f, &parameter), origins_of(f, e->argument[i]));
    f->fed |= bit_of(f, entry_of(f, &parameter));
  }
}

static void follow_edge(struct flows *f, const struct ir_edge *edge) {
  const struct ir_operation o = ir_edge_operation(edge);
  for (uint32_t i = 0; i < edge->n_effects; i++)
    follow_effect(f, edge, &edge->effect[i]);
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
        f->fed |= bit_of(f, entry_of(f, o.value[i]));
      }
}

/* With a budget, it heeds the limits of the templates whose graphs fit. */
static void follow_all(struct flows *f, struct budget *budget) {
  for (uint32_t i = 0; i < f->model->n_processes; i++) {
    const struct ir_process *p = f->model->process[i];
    if (f->model->has_instances ? p->n_instances == 0 : p->is_property)
      continue;
    struct edge_index graph;
    f->graph = budget != NULL && edge_index_open(&graph, p, budget) ? &graph : NULL;
    for (uint32_t k = 0; k < p->n_starts; k++)
      follow_effect(f, NULL, &p->start[k]);
    for (uint32_t k = 0; k < p->n_edges; k++)
      follow_edge(f, &p->edge[k]);
    if (f->graph != NULL)
      edge_index_close(f->graph);
    f->graph = NULL;
  }
}

/* Starts from the growing variables alone. `budget` is as for follow_all(). */
static void find_origins(struct flows *f, size_t bytes, struct budget *budget) {
  memset(f->variable, 0, bytes);
  for (uint32_t i = 0; i < f->growth->n; i++)
    f->variable[f->growth->variable[i]].any = UINT64_C(1) << i;
  f->has_changed = true;
  for (uint32_t round = 0; round < MAX_ROUNDS && f->has_changed; round++) {
    f->has_changed = false;
    follow_all(f, budget);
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
                    .variable = budget_alloc(budget, BUDGET_OTHER, bytes)};
  if (f.variable == NULL)
    return false;
  f.field = f.variable + x->shape->n_variables;
  find_origins(&f, bytes, NULL);
  for (uint32_t i = 0; i < growth->n; i++)
    growth->counter[i] = counter_of(&f, i);
  find_origins(&f, bytes, budget);
  for (uint32_t i = 0; i < growth->n; i++)
    if (growth->counter[i] != TS_NONE && counter_of(&f, i) == TS_NONE)
      growth->bounded |= UINT64_C(1) << i;
  budget_free(budget, BUDGET_OTHER, f.variable, bytes);
  return true;
}
