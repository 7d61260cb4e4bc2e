/* stay.c - lets an ended Promela process stay until no other step is executable.
 *
 * If a process may be removed before the next one starts, each template can occupy several
 * process slots, and a decision diagram has levels for all of them. With the latest removals,
 * a sequence of `run`s always fills the same slots.
 *
 * A removal gets the guard `timeout`, and the model's own `timeout` waits for the removals. So
 * the model only loses events, and a counterexample needs no translation. See
 * src/ir/PROOFS.md.
 */
#include "ir/opt/opt.h"

#include "ir/model/visit.h"

#include <assert.h>

struct stay {
  struct ir_model *model;
  struct ir_expr *timeout;
  struct ir_expr *is_pending; /* the youngest process has ended and stays; NULL if none can */
};

static struct ir_expr *make(const struct stay *s, struct ir_expr x) {
  struct ir_expr *copy = ARENA_NEW(s->model->arena, struct ir_expr);
  *copy = x;
  return copy;
}

static void count_timeout(void *count, struct ir_expr *x) {
  *(uint64_t *)count += x->kind == IR_TIMEOUT ? 1 : 0;
}

/* Elsewhere, a step may have changed `is_pending` by the time that it reads `timeout`. */
static bool timeouts_are_guards(const struct ir_model *m) {
  uint64_t all = 0, in_guards = 0;
  ir_visit_model(m, &(struct ir_visitor){count_timeout, &all});
  for (uint32_t i = 0; i < m->n_processes; i++) {
    const struct ir_process *p = m->process[i];
    for (const struct ir_edge *e = p->edge; e < p->edge + p->n_edges; e++)
      if (e->operation == NULL && !(p->location[e->from].flags & IR_IN_DSTEP))
        ir_visit_expr(e->guard, &(struct ir_visitor){count_timeout, &in_guards});
  }
  return all == in_guards;
}

/* False if the removal may be the last step of a longer event. */
static bool is_whole_event(const struct ir_process *p, const struct ir_edge *removal) {
  for (const struct ir_edge *e = p->edge; e < p->edge + p->n_edges; e++)
    if (e != removal && e->to == removal->from && (e->flags & IR_KEEPS_CONTROL))
      return false;
  return true;
}

static void postpone(struct stay *s, struct ir_process *p, const struct ir_edge *removal) {
  const struct ir_expr youngest = {.kind = IR_SUB,
                                   .a = make(s, (struct ir_expr){.kind = IR_LIVE}),
                                   .b =
                                       make(s, (struct ir_expr){.kind = IR_CONST, .value = 1})};
  struct ir_expr *has_ended = make(s, (struct ir_expr){.kind = IR_LOCATED,
                                                       .process = p,
                                                       .location = removal->from,
                                                       .a = make(s, youngest)});
  s->is_pending =
      s->is_pending == NULL
          ? has_ended
          : make(s, (struct ir_expr){.kind = IR_OR, .a = s->is_pending, .b = has_ended});
  assert(removal->guard == NULL); /* see ir_ends_quietly(); it would be lost */
  ((struct ir_edge *)ir_patch(s->model, removal, sizeof *removal))->guard = s->timeout;
}

static void await_removals(void *stay, struct ir_expr *x) {
  const struct stay *s = stay;
  if (x->kind != IR_TIMEOUT || x == s->timeout)
    return;
  ir_patch(s->model, x, sizeof *x);
  x->kind = IR_AND;
  x->a = s->timeout;
  x->b = make(s, (struct ir_expr){.kind = IR_NOT, .a = s->is_pending});
}

/* `is_pending` does not see whether `provided` holds a removal back. So if that is needed, a
 * template with such a clause is removed at any time. */
void ir_let_stay(struct ir_model *m) {
  assert(m->has_instances && !(m->applied & REDUCE_STAY));
  const bool has_timeout = ir_model_uses(m, IR_TIMEOUT);
  struct stay s = {.model = m};
  if (!timeouts_are_guards(m))
    return;
  s.timeout = make(&s, (struct ir_expr){.kind = IR_TIMEOUT});
  for (uint32_t i = 0; i < m->n_processes; i++) {
    struct ir_process *p = m->process[i];
    if (!p->can_end || p->n_instances == 0 || (p->provided != NULL && has_timeout))
      continue;
    for (const struct ir_edge *e = p->edge; e < p->edge + p->n_edges; e++)
      if ((e->flags & IR_ENDS) && is_whole_event(p, e))
        postpone(&s, p, e);
  }
  if (s.is_pending == NULL)
    return;
  ir_visit_model(m, &(struct ir_visitor){await_removals, &s});
  m->applied |= REDUCE_STAY;
}
