/* dead.c - finds dead variables, which clear.c then sets to zero.
 *
 * A variable is *dead* at a control location if no path from there reads it before writing it.
 * States that differ only in dead variables are bisimilar, and become one state if these are
 * zero (Holzmann, "The Spin Model Checker", 2003, chapter 9; Bozga, Fernandez and Ghirvu,
 * "State space reduction based on live variables analysis", SAS 1999).
 *
 * This is the liveness analysis of compilers (Aho, Sethi and Ullman, "Compilers", section
 * 10.6), with one bit per variable and location of a template. An array counts as a whole, and
 * writing one element does not make it dead. The candidates are variables that no other
 * process, property, claim or measure uses: locals, and the globals of a template with a single
 * instance. Variables that are never read are candidates too. src/ir/PROOFS.md
 * covers each construct.
 */
#include "ir/opt/dead.h"

#include "ir/model/visit.h"
#include "ir/opt/opt.h"

#include "base/bits.h"
#include "ts/facts.h"

#include <assert.h>
#include <string.h>

/* Longer arrays are never cleared, since that would cost more time than it saves. */
#define DEAD_MAX_ELEMENTS  64u
/* The sets of a template take this many bits, or DEAD_MIN_VARIABLES per location if that is
 * more. Variables that do not fit are never cleared. */
#define DEAD_MAX_BITS      (1u << 24)
#define DEAD_MIN_VARIABLES 256u

/* ---- the variables of a template ---- */

static bool is_run(const struct ir_model *m, const struct ir_process *p) {
  for (uint32_t i = 0; i < m->n_processes; i++)
    for (uint32_t k = 0; k < m->process[i]->n_edges; k++)
      for (uint32_t j = 0; j < m->process[i]->edge[k].n_effects; j++)
        if (m->process[i]->edge[k].effect[j].process == p)
          return true;
  return false;
}

/* True if the template only ever has one instance. */
static bool lives_once(const struct ir_model *m, const struct ir_process *p) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < m->n_active; i++)
    if (m->active[i] == p)
      n++;
  return !m->has_instances || (n == 1 && !is_run(m, p));
}

/* Makes v a candidate if only this template uses it or nothing reads it. In a synchronous
 * system, resetting a global could conflict with the write of another process. */
static void add_variable(struct dead *d, struct ir_variable *v) {
  if (!uses_in_vector(d->model, v) || v->is_hidden || v->length > DEAD_MAX_ELEMENTS ||
      (d->model->synchronous && v->owner == NULL) ||
      (d->user[v->variable] != d->process->index + 1 && d->read[v->variable]))
    return;
  d->variable[d->n++] = v;
  d->bit[v->variable] = d->n;
}

/* 1 + the bit of the variable that `e` refers to, or 0 if that is no candidate. */
static uint32_t bit_of(const struct dead *d, const struct ir_expr *e) {
  bool is_one = e != NULL && (e->kind == IR_VARIABLE || e->kind == IR_ELEMENT);
  return is_one && uses_in_vector(d->model, e->variable) ? d->bit[e->variable->variable] : 0;
}

static bool is_target(const struct ir_expr *e) {
  return e->kind == IR_VARIABLE || e->kind == IR_ELEMENT || e->kind == IR_FOREIGN;
}

static bool is_zero(const struct ir_expr *e) {
  return e != NULL && e->kind == IR_CONST && e->value == 0;
}

void dead_mark_dirty(const struct dead *d, uint64_t *set, const struct ir_expr *target,
                     const struct ir_expr *value) {
  if (bit_of(d, target) == 0)
    return;
  if (target->kind == IR_VARIABLE && is_zero(value))
    bits_clear(set, bit_of(d, target) - 1);
  else if (!is_zero(value))
    bits_set(set, bit_of(d, target) - 1);
}

void dead_after_operation(const struct dead *d, uint64_t *set, const struct ir_edge *e) {
  const struct ir_operation *o = e->operation;
  for (uint32_t i = 0; e->sync == IR_RECEIVE && i < e->n_values; i++)
    dead_mark_dirty(d, set, e->value[i], NULL);
  for (uint32_t i = 0; o != NULL && !o->is_send && i < o->n_values; i++)
    if (is_target(o->value[i]))
      dead_mark_dirty(d, set, o->value[i], NULL);
}

/* Drops variables that no edge writes, so that other analyses still find them constant. */
static void drop_unwritten(struct dead *d) {
  const struct ir_process *p = d->process;
  uint64_t *written = ARENA_ARRAY(d->arena, BITS_WORDS(d->n), uint64_t);
  uint32_t n = 0;
  for (uint32_t k = 0; k < p->n_edges; k++) {
    dead_after_operation(d, written, &p->edge[k]);
    for (uint32_t i = 0; i < p->edge[k].n_effects; i++)
      dead_mark_dirty(d, written, p->edge[k].effect[i].target, NULL);
  }
  for (uint32_t i = 0; i < d->n; i++) {
    d->bit[d->variable[i]->variable] = 0;
    if (bits_test(written, i))
      d->variable[n++] = d->variable[i];
  }
  for (d->n = 0; d->n < n; d->n++)
    d->bit[d->variable[d->n]->variable] = d->n + 1;
}

static void drop_excess(struct dead *d) {
  const uint32_t max = DEAD_MAX_BITS / (d->process->n_locations + 1);
  while (d->n > max && d->n > DEAD_MIN_VARIABLES)
    d->bit[d->variable[--d->n]->variable] = 0;
}

static void choose_variables(struct dead *d) {
  const struct ir_model *m = d->model;
  const struct ir_process *p = d->process;
  d->n = 0;
  for (uint32_t i = 0; i < p->n_variables; i++)
    add_variable(d, p->variable[i]);
  bool once = lives_once(m, p);
  for (uint32_t i = 0; i < m->n_globals; i++)
    if (once || !d->read[m->global[i]->variable])
      add_variable(d, m->global[i]);
  drop_unwritten(d);
  if (ir_has_budgets(m))
    drop_excess(d);
  d->words = BITS_WORDS(d->n);
}

void dead_end(struct dead *d) {
  for (uint32_t i = 0; i < d->n; i++)
    d->bit[d->variable[i]->variable] = 0;
}

/* ---- backwards: what is live ---- */

static void read_operation(const struct dead *d, uint64_t *set, const struct ir_operation *o);

struct reading {
  const struct dead *dead;
  uint64_t *set;
};

static void read_node(void *context, struct ir_expr *e) {
  const struct reading *r = context;
  if (bit_of(r->dead, e) > 0 && r->dead->read[e->variable->variable])
    bits_set(r->set, bit_of(r->dead, e) - 1);
}

static void read_all(const struct dead *d, uint64_t *set, const struct ir_expr *e) {
  struct reading r = {d, set};
  if (ir_is_vast(e))
    ir_visit_expr(e, &(struct ir_visitor){read_node, &r});
  if (e == NULL || ir_is_vast(e))
    return;
  read_node(&r, (struct ir_expr *)(uintptr_t)e);
  if (ir_polled(e) != NULL)
    read_operation(d, set, ir_polled(e));
  read_all(d, set, e->a);
  read_all(d, set, e->b);
  read_all(d, set, ir_third(e));
}

/* An assignment target reads only its indices. */
static void read_target(const struct dead *d, uint64_t *set, const struct ir_expr *e) {
  if (e == NULL)
    return;
  read_all(d, set, e->a);
  if (e->kind == IR_FOREIGN)
    read_all(d, set, e->b->a);
}

/* A poll counts as reading even its targets, which is a safe over-approximation. Those that
 * nothing else reads stay dead, as they are for other processes. */
static void read_operation(const struct dead *d, uint64_t *set, const struct ir_operation *o) {
  read_all(d, set, o->channel);
  for (uint32_t i = 0; i < o->n_values; i++)
    read_all(d, set, o->value[i]);
}

/* Only a write to a scalar makes it dead. */
static void write_target(const struct dead *d, uint64_t *set, const struct ir_expr *e) {
  if (e != NULL && e->kind == IR_VARIABLE && bit_of(d, e) > 0)
    bits_clear(set, bit_of(d, e) - 1);
}

/* Updates the live set backwards over the values of a send or receive. */
static void before_values(const struct dead *d, uint64_t *set, bool is_send,
                          struct ir_expr *const *value, uint32_t n) {
  for (uint32_t i = 0; i < n && !is_send; i++)
    write_target(d, set, value[i]);
  for (uint32_t i = 0; i < n; i++)
    if (!is_send && is_target(value[i]))
      read_target(d, set, value[i]);
    else
      read_all(d, set, value[i]);
}

void dead_before_operation(const struct dead *d, uint64_t *set, const struct ir_edge *e) {
  const struct ir_operation *o = e->operation;
  if (e->sync != IR_NO_SYNC)
    before_values(d, set, e->sync == IR_SEND, e->value, e->n_values);
  if (o == NULL)
    return;
  before_values(d, set, o->is_send, o->value, o->n_values);
  read_all(d, set, o->channel);
}

static void before_effects(const struct dead *d, uint64_t *set, const struct ir_edge *e) {
  for (uint32_t i = e->n_effects; i-- > 0;) {
    const struct ir_effect *f = &e->effect[i];
    write_target(d, set, f->target);
    read_target(d, set, f->target);
    read_all(d, set, f->value);
    for (uint32_t k = 0; k < f->n_arguments; k++)
      read_all(d, set, f->argument[k]);
  }
}

void dead_read_starts(const struct dead *d, uint64_t *set) {
  for (uint32_t i = 0; i < d->process->n_starts; i++)
    read_all(d, set, d->process->start[i].value);
}

/* Turns the live set after an edge into the live set before it. Nothing is live after an edge
 * that ends the process. */
static void before_edge(const struct dead *d, uint64_t *set, const struct ir_edge *e) {
  if (e->late)
    dead_before_operation(d, set, e);
  before_effects(d, set, e);
  if (!e->late)
    dead_before_operation(d, set, e);
  read_all(d, set, e->guard);
}

bool dead_unite(const struct dead *d, uint64_t *to, const uint64_t *from) {
  bool more = false;
  for (uint32_t w = 0; w < d->words; w++) {
    more |= (from[w] & ~to[w]) != 0;
    to[w] |= from[w];
  }
  return more;
}

/* A round skips the edges whose input has stayed the same since the previous one began. */
static void find_live(struct dead *d) {
  const struct ir_process *p = d->process;
  uint32_t *grown = ARENA_ARRAY(d->arena, p->n_locations, uint32_t); /* in which round */
  for (uint32_t round = 1, last = 0; round <= last + 1; round++) {
    arena_poll(d->arena);
    for (uint32_t k = p->n_edges; k-- > 0;) {
      const struct ir_edge *e = &p->edge[k];
      if (grown[e->to] + 1 < round)
        continue;
      memset(d->set, 0, d->words * sizeof *d->set);
      if (!(e->flags & IR_ENDS))
        dead_unite(d, d->set, dead_at(d, d->live, e->to));
      before_edge(d, d->set, e);
      if (dead_unite(d, dead_at(d, d->live, e->from), d->set))
        last = grown[e->from] = round;
    }
  }
}

void dead_open(struct dead *d, const struct ir_model *m, const struct ts_shape *shape) {
  struct variable_uses uses;
  uses_find(&uses, m, shape);
  *d = (struct dead){.model = m,
                     .arena = m->arena,
                     .user = uses.user,
                     .read = uses.read,
                     .bit = ARENA_ARRAY(m->arena, shape->n_variables + (size_t)1, uint32_t)};
}

#ifndef NDEBUG
struct guard_reads {
  const struct dead *dead;
  const uint64_t *live;
};

static bool is_dead_read(const struct ir_expr *e, const void *guard_reads) {
  const struct guard_reads *g = guard_reads;
  if ((e->kind != IR_VARIABLE && e->kind != IR_ELEMENT) || e->variable->is_const)
    return false;
  const uint32_t bit = g->dead->bit[e->variable->variable];
  return bit > 0 && g->dead->variable[bit - 1] == e->variable && !bits_test(g->live, bit - 1);
}

/* True if all that a guard reads is live before its edge, so that clearing the other variables
 * changes no guard. */
static bool are_guards_live(const struct dead *d) {
  for (uint32_t k = 0; k < d->process->n_edges; k++) {
    const struct ir_edge *e = &d->process->edge[k];
    const struct guard_reads reads = {d, dead_at(d, d->live, e->from)};
    if (ir_any_subexpr(e->guard, is_dead_read, &reads))
      return false;
  }
  return true;
}
#endif

bool dead_begin(struct dead *d, const struct ir_process *p) {
  const struct ir_model *m = d->model;
  d->process = p;
  d->variable =
      ARENA_ARRAY(d->arena, p->n_variables + (size_t)m->n_globals, struct ir_variable *);
  choose_variables(d);
  if (d->n == 0)
    return false;
  size_t words = (size_t)p->n_locations * d->words;
  d->live = ARENA_ARRAY(d->arena, words, uint64_t);
  d->dirty = ARENA_ARRAY(d->arena, words, uint64_t);
  d->set = ARENA_ARRAY(d->arena, d->words, uint64_t);
  find_live(d);
  assert(are_guards_live(d));
  return true;
}

/* ---- facts ---- */

/* The globals that only this process uses are dead once it has ended, which is location
 * n_locations. No state inside a d_step is stored. */
static bool is_dead_at(const struct dead *d, uint32_t i, uint32_t location) {
  const struct ir_process *p = d->process;
  const struct ir_variable *v = d->variable[i];
  if (location == p->n_locations)
    return v->owner == NULL && (p->n_instances == 1 || !d->read[v->variable]);
  return !(p->location[location].flags & IR_IN_DSTEP) &&
         !bits_test(dead_at(d, d->live, location), i);
}

/* The facts of the template's first instance, without the process. Neighbouring variables share
 * a range. */
static struct ts_dead list_dead(const struct dead *d) {
  const uint32_t n_locations = d->process->n_locations;
  uint32_t *start = ARENA_ARRAY(d->arena, n_locations + (size_t)2, uint32_t);
  struct {
    struct ts_dead_slots *at;
    uint32_t n, capacity;
  } list = {0};
  for (uint32_t l = 0; l <= n_locations; start[++l] = list.n) {
    arena_poll(d->arena);
    for (uint32_t i = 0; i < d->n; i++) {
      const struct ir_variable *v = d->variable[i];
      const struct ts_dead_slots slots = {v->first_slot, v->length, v->owner != NULL};
      struct ts_dead_slots *last = list.n > start[l] ? &list.at[list.n - 1] : NULL;
      if (!is_dead_at(d, i, l))
        continue;
      if (last != NULL && last->first + last->n == slots.first && last->is_own == slots.is_own)
        last->n += slots.n;
      else
        *ARENA_PUSH(d->arena, &list) = slots;
    }
  }
  return (struct ts_dead){.n_locations = n_locations, .start = start, .slots = list.at};
}

void dead_add_facts(const struct dead *d, struct ts_facts *facts) {
  const struct ir_model *m = d->model;
  const struct ir_process *p = d->process;
  struct ts_dead dead = list_dead(d);
  dead.process = (struct ts_instance){p->location_slot, TS_NONE, 0, TS_NONE, 0};
  if (!m->has_instances)
    *ARENA_PUSH(d->arena, &facts->dead) = dead;
  for (uint32_t i = 0; i < m->n_slots; i++)
    for (uint32_t k = 0; k < m->slot[i].n_instances; k++) {
      const struct ir_instance *instance = &m->slot[i].instance[k];
      if (instance->process != p)
        continue;
      dead.process = ir_instance_facts(m, i, instance);
      dead.shift = instance->first_slot - p->frame_slot;
      *ARENA_PUSH(d->arena, &facts->dead) = dead;
    }
}

void ir_dead_facts(struct ir_model *m, struct ts_shape *shape) {
  struct dead d;
  struct ts_facts *facts = ir_facts(m, shape);
  dead_open(&d, m, shape);
  for (uint32_t i = 0; i < m->n_processes; i++) {
    if (dead_begin(&d, m->process[i]))
      dead_add_facts(&d, facts);
    dead_end(&d);
  }
}
