/* starts.c - the cells of the table of initial states, and the conditions of a setup. See
 * starts.h. */
#include "ir/ir.h"
#include "ir/model/atomic.h"

#include <string.h>

uint32_t ir_start_slot(const struct ir_start_cell *c) {
  if (c->variable != NULL)
    return c->variable->first_slot + c->index;
  return c->field == TS_NONE ? c->channel->count_slot
                             : ir_channel_cell(c->channel, c->index, c->field).slot;
}

uint32_t ir_start_cell_of(const struct ir_starts *s, const struct ir_variable *v,
                          uint32_t element) {
  for (uint32_t i = 0; i < s->n_cells; i++)
    if (s->cell[i].variable == v && s->cell[i].index == element)
      return i;
  return TS_NONE;
}

static bool may_be_chosen(const struct ir_expr *e, const void *) {
  if (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT)
    return e->variable->is_chosen;
  return ir_is_special(e->kind) && e->kind != IR_SELF && e->kind != IR_CHECKED &&
         e->kind != IR_LIVE;
}

bool ir_starts_reach_locals(const struct ir_model *m) {
  for (uint32_t i = 0; i < m->n_active; i++)
    for (uint32_t k = 0; k < m->active[i]->n_starts; k++)
      if (ir_any_subexpr(m->active[i]->start[k].value, may_be_chosen, NULL))
        return true;
  return false;
}

/* ---- conditions as control flow ---- */

enum { MAX_LOCATIONS = 1 << 14, STRIDE = 128 };

struct splitter {
  struct arena *arena;
  const struct ir_edge *whole;
  struct {
    struct ir_edge *at;
    uint32_t n, capacity;
  } edges;
  struct {
    struct ir_location *at;
    uint32_t n, capacity;
  } locations;
};

static void add_test(struct splitter *s, struct ir_expr *guard, uint32_t from, uint32_t to) {
  if (to == TS_NONE)
    return;
  struct ir_edge *e = ARENA_PUSH(s->arena, &s->edges);
  *e = *s->whole;
  e->guard = guard;
  e->from = from;
  e->to = to;
}

/* Leads from a location to `yes` or `no`, either of which is TS_NONE for blocking. */
static void split(struct splitter *s, struct ir_expr *e, uint32_t from, uint32_t yes,
                  uint32_t no) {
  if (e->kind == IR_NOT) {
    split(s, e->a, from, no, yes);
  } else if (ir_is_identity(e->kind) &&
             !(e->kind == IR_SHARED && e->shared->size > 16 * IR_VAST)) {
    split(s, e->a, from, yes, no);
  } else if ((e->kind == IR_AND || e->kind == IR_OR) && s->locations.n < MAX_LOCATIONS) {
    const uint32_t between = s->locations.n;
    const struct ir_location like = s->locations.at[from];
    *ARENA_PUSH(s->arena, &s->locations) = like;
    split(s, e->a, from, e->kind == IR_AND ? between : yes, e->kind == IR_AND ? no : between);
    split(s, e->b, between, yes, no);
  } else {
    struct ir_expr *negation = ARENA_NEW(s->arena, struct ir_expr);
    *negation = (struct ir_expr){.kind = IR_NOT, .span = e->span, .a = e};
    add_test(s, e, from, yes);
    add_test(s, negation, from, no);
  }
}

static struct ir_expr *with_constant(struct arena *arena, const struct ir_expr *e,
                                     int32_t value) {
  struct ir_expr *copy = ARENA_ARRAY(arena, 2, struct ir_expr);
  copy[0] = *e;
  copy[0].b = &copy[1];
  copy[1] = (struct ir_expr){.kind = IR_CONST, .value = value, .span = e->span};
  return copy;
}

/* True if the edges are `v < C` and `v = v + 1`, for a constant that v can hold. */
static bool counts_up(const struct ir_edge *test, const struct ir_edge *step) {
  const struct ir_expr *v = test->guard->a, *bound = test->guard->b;
  if (v->kind != IR_VARIABLE || bound->kind != IR_CONST || test->n_effects != 0 ||
      step->n_effects != 1 || step->effect->kind != IR_ASSIGN)
    return false;
  const struct ir_expr *target = step->effect->target, *sum = step->effect->value;
  const struct ir_type *type = v->variable->type;
  return target->kind == IR_VARIABLE && target->variable == v->variable &&
         sum->kind == IR_ADD && sum->a->kind == IR_VARIABLE &&
         sum->a->variable == v->variable && sum->b->kind == IR_CONST && sum->b->value == 1 &&
         ir_truncate(bound->value, type->bits, type->is_signed) == bound->value;
}

/* Gives each long loop of a select an edge that does STRIDE rounds at once. */
static void add_strides(struct splitter *s, const struct ir_process *p, const uint32_t *first) {
  const struct ir_edge **edge = ir_edges_in_order(s->arena, p);
  for (uint32_t i = 0; i < p->n_locations; i++) {
    const uint32_t k = atomic_select_test(edge, first, i);
    const struct ir_edge *test = k == TS_NONE ? NULL : edge[k];
    if (test == NULL || (p->location[i].flags & IR_IN_DSTEP) ||
        !counts_up(test, edge[first[test->to]]) || test->guard->b->value < 4 * STRIDE)
      continue;
    struct ir_edge *stride = ARENA_PUSH(s->arena, &s->edges);
    struct ir_effect *effect = ARENA_NEW(s->arena, struct ir_effect);
    *stride = *edge[first[test->to]];
    *effect = *stride->effect;
    effect->value = with_constant(s->arena, effect->value, STRIDE);
    stride->guard = with_constant(s->arena, test->guard, test->guard->b->value - STRIDE + 1);
    stride->effect = effect;
    stride->from = i;
  }
}

void ir_split_filters(struct ir_model *setup) {
  struct ir_process *p = setup->active[0];
  struct splitter s = {.arena = setup->arena};
  const uint32_t *first = ir_edges_first(s.arena, p);
  s.locations.n = s.locations.capacity = p->n_locations;
  s.locations.at = memcpy(ARENA_ARRAY(s.arena, p->n_locations, struct ir_location), p->location,
                          p->n_locations * sizeof *p->location);
  for (s.whole = p->edge; s.whole < p->edge + p->n_edges; s.whole++) {
    const struct ir_edge *e = s.whole;
    if (e->guard != NULL && e->guard->kind != IR_ELSE && e->operation == NULL &&
        e->n_effects == 0 && e->escape == 0 && first[e->from + 1] - first[e->from] == 1 &&
        !((p->location[e->from].flags | p->location[e->to].flags) & IR_IN_DSTEP))
      split(&s, e->guard, e->from, e->to, TS_NONE);
    else
      *ARENA_PUSH(s.arena, &s.edges) = *e;
  }
  add_strides(&s, p, first);
  for (struct ir_edge *e = s.edges.at; e < s.edges.at + s.edges.n; e++)
    if (!(s.locations.at[e->to].flags & IR_IN_DSTEP))
      e->flags &= ~(unsigned)IR_KEEPS_CONTROL;
  p->edge = s.edges.at;
  p->n_edges = s.edges.n;
  p->location = s.locations.at;
  p->n_locations = s.locations.n;
}
