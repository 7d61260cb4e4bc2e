/* failing.c - the condition under which an exchange stores, for release/acquire.
 *
 * A compare-and-swap that fails is a load, and may read an old value. Whether it fails shows
 * only later in its event, so each load looks ahead: the condition is the weakest precondition
 * of reaching a locked store, with the values in the view of the process. If it holds, the load
 * acquires the newest value instead. If not, the event stores nothing and the view stays.
 */
#include "ir/weak/build.h"
#include "ir/weak/graph.h"
#include "ir/weak/guesses.h"
#include "ir/weak/loads.h"

enum { MAX_WORK = 1000 }; /* edges and nodes of one condition; a loop exceeds any number */

struct ahead {
  struct weak *weak;
  const struct weak_process *process;
  const struct ir_expr *reference; /* what is exchanged; NULL: all memory of a locked step */
  uint32_t sequence, work;
  bool is_unknown;
};

static bool is_else(const struct ir_edge *e) {
  return e->guard != NULL && e->guard->kind == IR_ELSE;
}

static bool stores_locked(const struct ahead *a, const struct weak_edge *e) {
  return (e->locks_all || weak_is_among(e->exchanged, a->reference)) &&
         weak_stores(a->weak, &e->edge, a->reference);
}

/* True if some path from the location leaves the sequence without a locked store, or takes an
 * `else` beside it. */
static bool may_fail(const struct ahead *a, uint32_t location, bool *is_seen) {
  const struct weak_process *p = a->process;
  if (is_seen[location])
    return false;
  is_seen[location] = true;
  for (const struct weak_edge *e = p->edges.at; e < p->edges.at + p->edges.n; e++) {
    if (e->edge.from != location || stores_locked(a, e))
      continue;
    if (e->edge.sequence != a->sequence
            ? is_else(&e->edge)
            : !weak_is_held(p, &e->edge) || may_fail(a, e->edge.to, is_seen))
      return true;
  }
  return false;
}

/* ---- preconditions ---- */

static bool take_work(struct ahead *a) {
  a->is_unknown |= ++a->work > MAX_WORK;
  return !a->is_unknown;
}

static struct ir_expr *truncated(struct weak *w, struct ir_expr *x,
                                 const struct ir_type *type) {
  if (type->bits >= 32)
    return x;
  const uint32_t sign = 1u << (type->bits - 1);
  x = weak_with(w, IR_BAND, x, 2 * sign - 1);
  return type->is_signed ? weak_with(w, IR_SUB, weak_with(w, IR_BXOR, x, sign), sign) : x;
}

/* What `x` will be after the assignment. */
static struct ir_expr *substitute(struct ahead *a, struct ir_expr *x,
                                  const struct ir_effect *f) {
  struct weak *w = a->weak;
  if (x == NULL || !take_work(a))
    return x;
  a->is_unknown |= x->kind == IR_POLL || x->kind == IR_FOREIGN;
  x = weak_node(w, *x);
  x->a = substitute(a, x->a, f);
  x->b = substitute(a, x->b, f);
  if (x->kind == IR_COND)
    x->c = substitute(a, x->c, f);
  if (!weak_is_reference(x) || x->variable != f->target->variable)
    return x;
  struct ir_expr *value = truncated(w, f->value, x->variable->type);
  return x->kind == IR_VARIABLE
             ? value
             : weak_if(w, weak_binary(w, IR_EQ, x->a, f->target->a), value, x);
}

/* When the edge can be taken; NULL: always. */
static struct ir_expr *enabling(struct ahead *a, const struct weak_edge *e) {
  const struct weak_process *p = a->process;
  const bool comes_last =
      is_else(&e->edge) || (p->locations.at[e->edge.from].flags & IR_IN_DSTEP);
  struct ir_expr *all = NULL;
  for (const struct weak_edge *o = p->edges.at; o < e && comes_last; o++) {
    if (o->edge.from != e->edge.from)
      continue;
    a->is_unknown |= o->edge.operation != NULL;
    if (o->edge.guard == NULL || is_else(&o->edge))
      return weak_number(a->weak, 0);
    all = weak_and(a->weak, all, weak_with(a->weak, IR_EQ, o->edge.guard, 0));
  }
  return weak_and(a->weak, all, is_else(&e->edge) ? NULL : e->edge.guard);
}

static struct ir_expr *stores_from(struct ahead *, uint32_t location);

/* NULL if no path through the edge stores. */
static struct ir_expr *stores_through(struct ahead *a, const struct weak_edge *e) {
  struct weak *w = a->weak;
  if (stores_locked(a, e))
    return weak_and(w, enabling(a, e), weak_number(w, 1));
  if (!weak_is_held(a->process, &e->edge))
    return NULL;
  struct ir_expr *after = stores_from(a, e->edge.to);
  if (after == NULL)
    return NULL;
  a->is_unknown |=
      e->is_fence || e->edge.operation != NULL || weak_has_fencing_effect(w, &e->edge);
  for (uint32_t k = e->edge.n_effects; k-- > 0;)
    if (e->edge.effect[k].kind == IR_ASSIGN)
      after = substitute(a, after, &e->edge.effect[k]);
  return weak_and(w, enabling(a, e), after);
}

static bool excludes(const struct ir_expr *x, const struct ir_expr *y) {
  if (weak_negates(x, y))
    return true;
  return x->kind == IR_EQ && y->kind == IR_EQ && weak_is_same(x->a, y->a) &&
         x->b->kind == IR_CONST && y->b->kind == IR_CONST && x->b->value != y->b->value;
}

/* True unless the edge excludes the other options of its sequence. */
static bool may_overlap(const struct weak_process *p, const struct ir_edge *e) {
  if (is_else(e) || (p->locations.at[e->from].flags & IR_IN_DSTEP))
    return false;
  for (uint32_t i = 0; i < p->edges.n; i++) {
    const struct ir_edge *o = &p->edges.at[i].edge;
    if (o == e || o->from != e->from || o->sequence != e->sequence || is_else(o))
      continue;
    if (e->guard == NULL || o->guard == NULL ||
        !(excludes(e->guard, o->guard) || excludes(o->guard, e->guard)))
      return true;
  }
  return false;
}

/* Like stores_through(), for a location. No condition can foresee a free choice. */
static struct ir_expr *stores_from(struct ahead *a, uint32_t location) {
  const struct weak_process *p = a->process;
  struct ir_expr *any = NULL;
  if (!take_work(a) ||
      !may_fail(a, location, ARENA_ARRAY(a->weak->arena, p->locations.n, bool)))
    return weak_number(a->weak, 1);
  for (const struct weak_edge *e = p->edges.at; e < p->edges.at + p->edges.n; e++) {
    if (e->edge.from != location || e->edge.sequence != a->sequence)
      continue;
    struct ir_expr *own = stores_through(a, e);
    if (own == NULL)
      continue;
    any = any == NULL ? own : weak_binary(a->weak, IR_OR, any, own);
    a->is_unknown |= may_overlap(p, &e->edge);
  }
  return any;
}

/* ---- the edges ---- */

/* Sets `reference`. False if edge i has no locked load that begins an exchange. */
static bool find_exchange(struct ahead *a, uint32_t i) {
  struct weak *w = a->weak;
  const struct weak_edge *e = &a->process->edges.at[i];
  const struct weak_loads loads = weak_edge_loads(w, a->process, i);
  for (const struct weak_load *l = loads.at; l != NULL && l < loads.at + loads.n; l++) {
    if (l->is_inherited || !l->is_locked)
      continue;
    if (e->exchanged.n == 0)
      return !weak_may_have_stored(w, a->process, e->edge.from, NULL);
    if (!weak_is_among(e->exchanged, l->source))
      continue;
    a->is_unknown |= a->reference != NULL && !weak_is_same(a->reference, l->source);
    a->reference = l->source;
  }
  return a->reference != NULL;
}

/* Without a condition, it is a guess that a failing exchange reads the newest value. */
void weak_find_failing(struct weak *w, struct weak_process *p) {
  for (uint32_t i = 0; i < p->edges.n; i++) {
    struct weak_edge *e = &p->edges.at[i];
    struct ahead a = {.weak = w, .process = p, .sequence = e->edge.sequence};
    if (e->stores_if != NULL || !find_exchange(&a, i) || stores_locked(&a, e) ||
        !may_fail(&a, e->edge.from, ARENA_ARRAY(w->arena, p->locations.n, bool)) ||
        !weak_revised(w))
      continue;
    struct ir_expr *condition = stores_from(&a, e->edge.from);
    if (!a.is_unknown)
      e->stores_if = condition != NULL ? condition : weak_number(w, 0);
    else if (!e->locks_all && !weak_follows_guess(w, &e->edge, TS_LOCK_FAILING))
      e->stores_if = weak_number(w, 0);
  }
}
