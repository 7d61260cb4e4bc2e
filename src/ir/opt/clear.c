/* clear.c - adds the effects that set dead variables to zero.
 *
 * An edge clears each variable that is dead after it (dead.c) and *dirty*, that is, possibly
 * nonzero. A forward data flow analysis finds the dirty variables, which avoids useless
 * assignments.
 */
#include "ir/opt/dead.h"
#include "ir/opt/opt.h"

#include "base/bits.h"

#include <assert.h>
#include <string.h>

/* ---- forwards: what is dirty ---- */

static void after_effects(const struct dead *d, uint64_t *set, const struct ir_edge *e) {
  for (uint32_t i = 0; i < e->n_effects; i++)
    dead_mark_dirty(d, set, e->effect[i].target,
                    e->effect[i].kind == IR_ASSIGN ? e->effect[i].value : NULL);
}

/* An ending process has its frame zeroed anyway, and no state inside a d_step is stored. */
static bool clears(const struct dead *d, const struct ir_edge *e) {
  return (e->flags & IR_ENDS) == 0 && (d->process->location[e->to].flags & IR_IN_DSTEP) == 0;
}

/* Computes in d->set what the edge must clear, and in `after` what is dirty afterwards. */
static void clear_at(const struct dead *d, const struct ir_edge *e, uint64_t *after) {
  const bool here = clears(d, e);
  const uint64_t *live = dead_at(d, d->live, e->to);
  memcpy(after, dead_at(d, d->dirty, e->from), d->words * sizeof *after);
  if (!e->late)
    dead_after_operation(d, after, e);
  after_effects(d, after, e);
  memset(d->set, 0, d->words * sizeof *d->set);
  if (e->late) /* keep what the operation reads after the effects */
    dead_before_operation(d, d->set, e);
  for (uint32_t w = 0; w < d->words; w++) {
    d->set[w] = here ? after[w] & ~live[w] & ~d->set[w] : 0;
    after[w] &= ~d->set[w];
  }
  if (e->late)
    dead_after_operation(d, after, e);
}

/* Adds the variables that are dirty when the process starts, before any clearing. */
static void initial_dirty(const struct dead *d, uint64_t *set) {
  const struct ir_process *p = d->process;
  for (uint32_t i = 0; i < d->n; i++) {
    const struct ir_variable *v = d->variable[i];
    for (uint32_t k = 0; v->initial != NULL && k < v->length; k++)
      if (v->initial[k] != 0 || v->is_chosen)
        bits_set(set, i);
    for (uint32_t k = 0; k < p->n_parameters; k++)
      if (p->variable[k] == v)
        bits_set(set, i);
  }
  for (uint32_t i = 0; i < p->n_starts; i++)
    dead_mark_dirty(d, set, p->start[i].target, NULL);
}

/* Computes d->dirty for each location as a fixed point, allowing for what the edges will clear.
 */
static void find_dirty(struct dead *d) {
  const struct ir_process *p = d->process;
  uint64_t *after = ARENA_ARRAY(d->arena, d->words, uint64_t);
  uint64_t *first = dead_at(d, d->dirty, p->initial);
  initial_dirty(d, first);
  for (uint32_t w = 0; w < d->words; w++) /* clear_initial() has zeroed the rest */
    first[w] &= dead_at(d, d->live, p->initial)[w];
  uint32_t *grown = ARENA_ARRAY(d->arena, p->n_locations, uint32_t); /* in which round */
  for (uint32_t round = 1, last = 0; round <= last + 1; round++) {
    arena_poll(d->arena);
    for (const struct ir_edge *e = p->edge; e < p->edge + p->n_edges; e++) {
      if ((e->flags & IR_ENDS) || grown[e->from] + 1 < round) /* its input is as it was */
        continue;
      clear_at(d, e, after);
      if (dead_unite(d, dead_at(d, d->dirty, e->to), after))
        last = grown[e->to] = round;
    }
  }
}

/* ---- edges ---- */

/* The first variable of a set from number `i` on, or d->n. (i | 63) + 1 starts the next
 * word. */
static uint32_t next_variable(const struct dead *d, const uint64_t *set, uint32_t i) {
  for (; i < d->n; i = (i | 63) + 1)
    if (set[i / 64] >> i % 64 != 0)
      return i + (uint32_t)__builtin_ctzll(set[i / 64] >> i % 64);
  return d->n;
}

static uint32_t count_effects(const struct dead *d, const uint64_t *set) {
  uint32_t n = 0;
  for (uint32_t i = next_variable(d, set, 0); i < d->n; i = next_variable(d, set, i + 1))
    n += d->variable[i]->length;
  return n;
}

static struct ir_expr *constant(struct arena *arena, uint32_t value, struct span span) {
  struct ir_expr *e = ARENA_NEW(arena, struct ir_expr);
  *e = (struct ir_expr){.kind = IR_CONST, .value = (int32_t)value, .span = span};
  return e;
}

/* The effect `v = 0`, or `v[element] = 0`. */
static struct ir_effect cleared(struct arena *arena, struct ir_variable *v, uint32_t element,
                                struct span span) {
  assert(!v->is_const && element < v->length);
  struct ir_expr *target = ARENA_NEW(arena, struct ir_expr);
  *target = (struct ir_expr){.kind = IR_VARIABLE, .variable = v, .span = span};
  if (v->is_array) {
    target->kind = IR_ELEMENT;
    target->a = constant(arena, element, span);
  }
  return (struct ir_effect){
      .kind = IR_ASSIGN, .span = span, .target = target, .value = constant(arena, 0, span)};
}

/* Appends effects that clear d->set to a copy of the *n effects. Returns the number added. */
static uint32_t add_effects(const struct dead *d, const struct ir_effect **effects, uint32_t *n,
                            struct span span) {
  uint32_t more = count_effects(d, d->set);
  if (more == 0)
    return 0;
  struct ir_effect *effect = ARENA_ARRAY(d->arena, *n + (size_t)more, struct ir_effect);
  if (*n > 0)
    memcpy(effect, *effects, *n * sizeof *effect);
  for (uint32_t i = next_variable(d, d->set, 0); i < d->n; i = next_variable(d, d->set, i + 1))
    for (uint32_t k = 0; k < d->variable[i]->length; k++)
      effect[(*n)++] = cleared(d->arena, d->variable[i], k, span);
  *effects = effect;
  return more;
}

/* Variables that are dead at the initial location start at zero. Parameters, and those that
 * start effects read or write, are cleared by further start effects, since no edge precedes
 * that location. */
static void clear_initial(const struct dead *d, struct ir_process *p) {
  const uint64_t *live = dead_at(d, d->live, p->initial);
  memcpy(d->set, live, d->words * sizeof *d->set);
  dead_read_starts(d, d->set);
  for (uint32_t i = 0; i < d->n; i++)
    if (!bits_test(d->set, i) && d->variable[i]->initial != NULL) {
      d->variable[i]->original_initial = d->variable[i]->initial;
      d->variable[i]->initial = NULL;
    }
  memset(d->set, 0, d->words * sizeof *d->set);
  initial_dirty(d, d->set);
  for (uint32_t w = 0; w < d->words; w++)
    d->set[w] &= ~live[w];
  p->n_cleared = add_effects(d, &p->start, &p->n_starts, p->span);
}

#ifndef NDEBUG
/* True if d->set has a variable that may still be read after the edge. */
static bool clears_live(const struct dead *d, const struct ir_edge *e) {
  for (uint32_t w = 0; w < d->words; w++)
    if ((d->set[w] & dead_at(d, d->live, e->to)[w]) != 0)
      return true;
  return false;
}
#endif

/* Replaces the edges by copies that clear variables, and keeps the originals so that this can
 * be undone. Returns the number of effects added to edges. */
static uint32_t clear_process(struct dead *d, struct ir_process *p) {
  struct ir_edge *edge = ARENA_ARRAY(d->arena, p->n_edges, struct ir_edge);
  uint64_t *after = ARENA_ARRAY(d->arena, d->words, uint64_t);
  uint32_t n = 0;
  clear_initial(d, p);
  find_dirty(d);
  for (uint32_t k = 0; k < p->n_edges; k++) {
    edge[k] = p->edge[k];
    clear_at(d, &p->edge[k], after);
    assert(!clears_live(d, &p->edge[k]));
    n += add_effects(d, &edge[k].effect, &edge[k].n_effects, edge[k].span);
  }
  if (n > 0) {
    p->original = p->original == NULL ? p->edge : p->original;
    p->edge = edge;
  }
  return n;
}

void ir_clear_dead(struct ir_model *m, struct ts_shape *shape) {
  assert(m->n_cleared == 0); /* ir_unreduce() can undo only one call */
  struct dead d;
  dead_open(&d, m, shape);
  for (uint32_t i = 0; i < m->n_processes; i++) {
    if (dead_begin(&d, m->process[i])) {
      dead_add_facts(&d, ir_facts(m, shape));
      m->n_cleared += clear_process(&d, m->process[i]);
    }
    dead_end(&d);
  }
}
