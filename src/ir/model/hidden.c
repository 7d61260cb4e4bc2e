/* hidden.c - decides whether a global carries a value from one stored state to the next.
 *
 * A `hidden` variable may be left out of the state only if no event reads a value that it has
 * not written itself. The analysis starts at every location where an event may begin, and
 * follows edges for as long as the variable is *stale*, that is, holds the value of an earlier
 * event. A read on such a path means that the value is carried. Array elements are analysed
 * separately, but 64 at a time: a set of elements is a word.
 *
 * When in doubt, a value counts as carried. An update such as `v = v + 1` is not a read: it
 * reveals nothing, and leaves the variable stale.
 */
#include "ir/model/visit.h"

#include "base/bits.h"

#define HIDDEN_MAX_ELEMENTS 1024u /* longer arrays count as carried */

/* The elements that are being analysed, from `first` on; a scalar has only element 0. */
struct query {
  const struct ir_variable *variable;
  uint32_t first;
};

static uint64_t all_elements(const struct query *q) {
  return bits_lowest(q->variable->length - q->first);
}

/* The elements that the expression certainly denotes. */
static uint64_t denoted(const struct query *q, const struct ir_expr *e) {
  if (e == NULL || e->variable != q->variable)
    return 0;
  if (e->kind != IR_ELEMENT || e->a->kind != IR_CONST)
    return e->kind == IR_VARIABLE ? all_elements(q) : 0;
  const uint32_t bit = (uint32_t)e->a->value - q->first;
  return bit < 64 ? UINT64_C(1) << bit & all_elements(q) : 0;
}

/* ---- the elements that may be read ---- */

static uint64_t operation_reads(const struct query *q, const struct ir_operation *o);

struct reading {
  const struct query *query;
  uint64_t elements;
};

static void add_read(void *context, struct ir_expr *e) {
  struct reading *r = context;
  const bool is_any =
      e->kind == IR_ELEMENT && e->variable == r->query->variable && e->a->kind != IR_CONST;
  r->elements |= is_any ? all_elements(r->query) : denoted(r->query, e);
}

static uint64_t reads(const struct query *q, const struct ir_expr *e) {
  struct reading r = {q, 0};
  if (ir_is_vast(e))
    ir_visit_expr(e, &(struct ir_visitor){add_read, &r});
  if (e == NULL || ir_is_vast(e))
    return r.elements;
  if (e->kind == IR_ELEMENT && e->variable == q->variable && e->a->kind != IR_CONST)
    return all_elements(q);
  return denoted(q, e) | operation_reads(q, ir_polled(e)) | reads(q, e->a) | reads(q, e->b) |
         reads(q, ir_third(e));
}

/* An assignment target reads only its indices. */
static uint64_t target_reads(const struct query *q, const struct ir_expr *e) {
  return e == NULL ? 0 : reads(q, e->a) | (e->kind == IR_FOREIGN ? reads(q, e->b) : 0);
}

static bool is_target(const struct ir_expr *e) {
  return e->kind == IR_VARIABLE || e->kind == IR_ELEMENT || e->kind == IR_FOREIGN;
}

static uint64_t operation_reads(const struct query *q, const struct ir_operation *o) {
  uint64_t any = o == NULL ? 0 : reads(q, o->channel);
  for (uint32_t i = 0; o != NULL && i < o->n_values; i++)
    any |= !o->is_send && is_target(o->value[i]) ? target_reads(q, o->value[i])
                                                 : reads(q, o->value[i]);
  return any;
}

/* The reads of the effects that initialise a new process of this type. */
static uint64_t start_reads(const struct query *q, const struct ir_process *p) {
  uint64_t any = 0;
  for (uint32_t i = 0; i < p->n_starts; i++)
    any |= reads(q, p->start[i].value) | target_reads(q, p->start[i].target);
  return any;
}

/* Stricter than ir_node_may_fail(). It decides which variables are hidden, and so which states
 * stored files hold. */
static bool node_may_fail(const struct ir_expr *e, const void *) {
  return e->kind != IR_CONST && e->kind != IR_VARIABLE && !ir_is_total(e->kind);
}

/* True if the expression has a value whatever its variables hold. */
static bool never_fails(const struct ir_expr *e) {
  return !ir_any_subexpr(e, node_may_fail, NULL);
}

/* An assignment that cannot fail is an update of its target, not a read. */
static uint64_t effect_reads(const struct query *q, const struct ir_effect *f) {
  uint64_t any = reads(q, f->value) | target_reads(q, f->target);
  if (any != 0 && f->kind == IR_ASSIGN && never_fails(f->value))
    any &= ~denoted(q, f->target);
  for (uint32_t i = 0; i < f->n_arguments; i++)
    any |= reads(q, f->argument[i]);
  return any | (f->kind == IR_RUN ? start_reads(q, f->process) : 0);
}

/* ---- steps ---- */

/* True if the edge reads a stale element. Otherwise removes those that it overwrites. DVE's
 * channel operations (e->sync) are not analysed, and count as reads. */
static bool reads_stale(const struct query *q, const struct ir_edge *e, uint64_t *stale) {
  const struct ir_operation *o = e->operation;
  if (e->sync != IR_NO_SYNC || ((reads(q, e->guard) | operation_reads(q, o)) & *stale))
    return true;
  for (uint32_t i = 0; o != NULL && i < o->n_values && !o->is_send; i++)
    *stale &= ~denoted(q, o->value[i]);
  for (uint32_t i = 0; i < e->n_effects; i++) {
    const struct ir_effect *f = &e->effect[i];
    if (effect_reads(q, f) & *stale)
      return true;
    if (denoted(q, f->target) != 0)
      *stale &= ~denoted(q, f->target) | reads(q, f->value);
  }
  return false;
}

/* True if a process that has control keeps it at the source of this edge. */
static bool prevents_waiting(const struct ir_model *m, const struct ir_process *p,
                             const struct ir_edge *e) {
  return p->provided == NULL && !m->uses_priority && e->operation == NULL &&
         (e->flags & IR_ENDS) == 0 && (e->guard == NULL || e->guard->kind == IR_ELSE);
}

/* True if the process may lose control after the edge. A rendezvous sender always does. A
 * constant channel is an index into m->channel, counted from 1; any other may be a
 * rendezvous. */
static bool releases_control(const struct ir_model *m, const struct ir_edge *e) {
  if ((e->flags & IR_KEEPS_CONTROL) == 0)
    return true;
  if (e->operation == NULL || !e->operation->is_send)
    return false;
  const struct ir_expr *c = e->operation->channel;
  return c->kind != IR_CONST || c->value < 1 || (uint32_t)c->value > m->n_channels ||
         m->channel[c->value - 1]->capacity == 0;
}

/* ---- processes ---- */

/* By location: all elements if an event may begin there, else none. */
static uint64_t *event_starts(struct arena *arena, const struct ir_model *m,
                              const struct ir_process *p) {
  uint64_t *stale = ARENA_ARRAY(arena, p->n_locations + (size_t)1, uint64_t);
  for (uint32_t i = 0; i < p->n_edges; i++)
    if ((p->location[p->edge[i].to].flags & IR_IN_DSTEP) == 0)
      stale[p->edge[i].to] = UINT64_MAX;
  for (uint32_t i = 0; i < p->n_edges; i++)
    if (prevents_waiting(m, p, &p->edge[i]))
      stale[p->edge[i].from] = 0;
  for (uint32_t i = 0; i < p->n_edges; i++)
    if (releases_control(m, &p->edge[i]))
      stale[p->edge[i].to] = UINT64_MAX;
  stale[p->initial] = UINT64_MAX;
  return stale;
}

/* True if the process may read an element while it is stale. */
static bool process_carries(const struct query *q, const struct ir_process *p,
                            uint64_t *stale) {
  if ((reads(q, p->provided) | start_reads(q, p)) != 0)
    return true;
  for (bool changed = true; changed;) {
    changed = false;
    for (uint32_t i = 0; i < p->n_edges; i++) {
      const struct ir_edge *e = &p->edge[i];
      uint64_t after = stale[e->from] & all_elements(q);
      if (after != 0 && reads_stale(q, e, &after))
        return true;
      changed |= (after & ~stale[e->to]) != 0;
      stale[e->to] |= after;
    }
  }
  return false;
}

bool ir_is_read(const struct ir_expr *e, const struct ir_variable *v) {
  bool any = false;
  for (uint32_t k = 0; k < v->length && !any; k += 64)
    any = reads(&(struct query){v, k}, e) != 0;
  return any;
}

/* Invariants and the atomic propositions of claims read stored states, so any use there counts.
 */
bool ir_is_carried(const struct ir_model *m, const struct ir_variable *v) {
  if (v->length > HIDDEN_MAX_ELEMENTS)
    return true;
  for (uint32_t i = 0; i < m->n_properties; i++)
    if (ir_is_read(m->property[i].condition, v))
      return true;
  for (uint32_t i = 0; i < m->atoms.n; i++)
    if (ir_is_read(m->atoms.at[i].condition, v))
      return true;
  struct arena *scratch = arena_open_nested(m->arena);
  bool any = false;
  for (uint32_t k = 0; k < v->length; k += 64)
    for (uint32_t i = 0; i < m->n_processes && !any; i++)
      any = process_carries(&(struct query){v, k}, m->process[i],
                            event_starts(scratch, m, m->process[i]));
  arena_close(scratch);
  return any;
}
