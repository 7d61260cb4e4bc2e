/* steps.c - finds the nodes of a process, and the steps between them. See network.h.
 *
 * An edge gives a step for each channel that it may use, and for each value of a `select` in
 * its atomic sequence.
 */
#include "ir/symmetry/sequence.h"

#include <string.h>

enum {
  MAX_EDGES = 20000, /* executed for one step */
  MAX_FORKS = 128    /* steps that one edge gets from the loops of `select` */
};

/* Lists each executed edge once. */
static void list_executed(struct builder *b, struct step *s) {
  for (uint32_t i = 0; i < b->executed.n; i++) {
    const struct binding one = b->executed.at[i];
    uint32_t k = 0;
    while (k < s->executes.n && s->executes.at[k].key != one.key)
      k++;
    terms_spend(b->t, 1 + k / 8);
    if (k == s->executes.n)
      *ARENA_PUSH(b->t->arena, &s->executes) = one;
    else
      s->executes.at[k].term = term_or(b->t, s->executes.at[k].term, one.term);
  }
}

/* The value to which a condition confines a cell, if it does. */
static struct binding confined(struct builder *b, uint32_t condition) {
  const struct term x = term_at(b->t, condition);
  struct binding found = {TS_NONE, TERM_NONE};
  if (term_is_operator(b->t, condition, IR_EQ))
    for (uint32_t i = 0; i < 2; i++)
      if (term_at(b->t, x.arg[i]).kind == TERM_CELL && term_is_const(b->t, x.arg[1 - i]))
        found = (struct binding){(uint32_t)term_at(b->t, x.arg[i]).value, x.arg[1 - i]};
  for (uint32_t i = 0; x.kind == TERM_TABLE && i < x.n; i++) {
    if (x.arg[i] != 0 && found.key != TS_NONE)
      return (struct binding){TS_NONE, TERM_NONE};
    if (x.arg[i] != 0)
      found = (struct binding){(uint32_t)x.value,
                               term_const(b->t, b->t->cell[x.value].values.at[i])};
  }
  return found;
}

/* The known values of a node, and those that a guard adds. `turn == 2 -> turn++` thus becomes
 * like the `turn == 3 -> turn = 0` that closes the ring. */
static const struct ir_value *known_after(struct builder *b, const struct node *node,
                                          uint32_t guard) {
  const struct term x = term_at(b->t, guard);
  const bool is_conjunction = term_is_operator(b->t, guard, IR_AND);
  const struct ir_value *known = node->known;
  for (uint32_t i = 0; i < (is_conjunction ? x.n : 1); i++) {
    const struct binding one = confined(b, is_conjunction ? x.arg[i] : guard);
    if (one.key == TS_NONE || b->t->cell[one.key].owner == TS_NONE)
      continue;
    if (known == node->known)
      known = memcpy(b->known, known, b->a->tracked.n * sizeof *known);
    b->known[b->t->cell[one.key].tracked] =
        (struct ir_value){term_at(b->t, one.term).value, true};
  }
  return known;
}

static void push_step(struct builder *b, struct step s) {
  s.is_shared = s.waits || b->m->is_shared;
  *ARENA_PUSH(b->t->arena, &b->a->step) = s;
}

static void end_step(struct builder *b, struct step s, struct position at) {
  if (!b->a->node[at.location].is_reached)
    network_refuse(b->m->network, "a sequence cannot be analysed", b->a->edge[s.edge]->span);
  s.to = at.location;
  s.flags |= at.continues ? STEP_CONTINUES : 0u;
  s.faults[PHASE_EFFECT] = b->m->faults;
  machine_collect(b->m, b->a->node[s.to].known, &s);
  list_executed(b, &s);
  push_step(b, s);
}

/* Adds a step for each way to go on. All of them are taken from the same states, so each counts
 * as executing the whole loop of a `select`. */
static void extend_step(struct builder *b, const struct step *s, struct position at) {
  const uint32_t *first = b->a->first_edge;
  sequence_advance(b, &at, TS_NONE);
  for (uint32_t test; (test = sequence_fork(b, at)) != TS_NONE;
       sequence_advance(b, &at, TS_NONE)) {
    b->forks_left--;
    *ARENA_PUSH(b->t->arena, &b->executed) = (struct binding){test, TERM_TRUE};
    *ARENA_PUSH(b->t->arena, &b->executed) =
        (struct binding){first[b->a->edge[test]->to], TERM_TRUE};
    const struct faults faults = b->m->faults;
    const uint32_t log = b->m->log.n, executed = b->executed.n;
    struct position after;
    sequence_take(b, 2 * first[at.location] + 1 - test, NULL, &after);
    extend_step(b, s, after);
    machine_undo(b->m, log);
    b->m->faults = faults;
    b->executed.n = executed;
    sequence_take(b, test, NULL, &at);
  }
  end_step(b, *s, at);
}

/* Completes and adds a step, whose guard has been evaluated. */
static void add_step(struct builder *b, struct step s) {
  struct position at;
  machine_begin(b->m, b->a, known_after(b, &b->a->node[s.from], s.guard));
  b->executed.n = 0;
  b->edges_left = MAX_EDGES;
  b->forks_left = MAX_FORKS;
  b->assumed = s.guard;
  s.to = s.from;
  s.faults[PHASE_MESSAGE] = s.faults[PHASE_EFFECT] = no_faults;
  if (s.guard == TERM_FALSE) {
    push_step(b, s);
    return;
  }
  sequence_take(b, s.edge, &s, &at);
  if (s.flags & (STEP_SENDS | STEP_RECEIVES | STEP_RUNS))
    end_step(b, s, at);
  else
    extend_step(b, &s, at);
}

/* Adds the steps of one edge. One that is never executable is kept only if `is_ordered`, or if
 * its guard may fail. True if it is always executable. */
static bool add_edge(struct builder *b, struct step s, bool is_ordered) {
  struct machine *m = b->m;
  const struct ir_edge *e = b->a->edge[s.edge];
  uint32_t first = 0, end = 0;
  machine_begin(m, b->a, b->a->node[s.from].known);
  const uint32_t guard = e->flags & IR_ENDS ? TERM_FALSE : machine_condition(m, e->guard);
  const struct faults faults = machine_take_faults(m);
  s.selector = guard == TERM_FALSE ? TERM_NONE : machine_channels(m, e, &first, &end);
  const struct faults of_channel = m->faults;
  m->faults = faults;
  machine_add_faults(m, of_channel, guard);
  s.faults[PHASE_GUARD] = m->faults;
  s.waits = m->is_shared;
  for (s.channel = first; s.channel < end; s.channel++) {
    const uint32_t number = term_const(b->t, (int32_t)s.channel + 1);
    s.guard = s.selector == TERM_NONE
                  ? guard
                  : term_and(b->t, guard, term_compare(b->t, IR_EQ, s.selector, number));
    if (s.guard != TERM_FALSE)
      add_step(b, s);
  }
  s.channel = TS_NONE;
  s.guard = first < end ? TERM_FALSE : guard;
  if (s.selector != TERM_NONE)
    s.guard = term_and(b->t, guard,
                       machine_outside(m, s.selector, 1, (int32_t)m->network->n_channels));
  if (s.guard != TERM_FALSE || is_ordered || has_faults(&s.faults[PHASE_GUARD]))
    add_step(b, s);
  return guard == TERM_TRUE && !has_faults(&faults) && e->operation == NULL &&
         e->sync == IR_NO_SYNC;
}

/* The order of a location's edges matters in a d_step or D_proctype, with `unless`, and around
 * `else`. */
static void add_node(struct builder *b, uint32_t location) {
  struct actor *a = b->a;
  struct node *node = &a->node[location];
  const uint32_t first = a->first_edge[location], end = a->first_edge[location + 1];
  const bool in_dstep = is_in_dstep(b, location);
  bool has_escapes = false, is_certain = false;
  uint32_t rank = 0;
  for (uint32_t i = first; i < end && !in_dstep; i++)
    has_escapes |= a->edge[i]->escape != 0;
  machine_begin(b->m, a, node->known);
  node->provided = machine_condition(b->m, in_dstep ? NULL : a->process->provided);
  node->provided_faults = b->m->faults;
  node->first_step = a->step.n;
  for (uint32_t i = first; i < end && !(in_dstep && is_certain); i++) {
    const struct ir_edge *e = a->edge[i];
    const bool is_else = !in_dstep && e->guard != NULL && e->guard->kind == IR_ELSE;
    const uint32_t before = a->step.n;
    struct step s = {.from = location, .edge = i, .rank = rank + is_else, .match = TERM_TRUE};
    s.flags = (is_else ? STEP_ELSE : 0u) | (has_escapes && e->escape != 0 ? STEP_ESCAPE : 0u);
    if (has_escapes && i > first && a->edge[i - 1]->escape == e->escape)
      s.flags |= STEP_SAME_ESCAPE;
    if (is_else && is_certain && !has_escapes)
      continue;
    is_certain |= add_edge(b, s, has_escapes) && !is_else;
    if (a->step.n > before &&
        (in_dstep || has_escapes || is_else || a->process->is_deterministic))
      rank = s.rank + 1;
  }
  node->n_steps = a->step.n - node->first_step;
}

void network_find_steps(struct machine *m, struct actor *a) {
  const size_t n = a->process->n_locations;
  struct arena *arena = m->network->arena;
  struct builder b = {.m = m,
                      .t = m->terms,
                      .a = a,
                      .meeting = ARENA_ARRAY(arena, n, uint32_t),
                      .known = ARENA_ARRAY(arena, a->tracked.n + (size_t)1, struct ir_value),
                      .seen = ARENA_ARRAY(arena, n, uint32_t),
                      .queue = ARENA_ARRAY(arena, n, uint32_t),
                      .order = ARENA_ARRAY(arena, n, uint32_t)};
  for (uint32_t l = 0; l < n; l++) {
    b.meeting[l] = MEETING_UNKNOWN;
    a->node[l].is_node = l == a->process->initial;
    a->node[l].n_steps = 0;
  }
  a->step.n = 0;
  add_node(&b, a->process->initial);
  for (uint32_t i = 0; i < a->step.n; i++) {
    const uint32_t to = a->step.at[i].to;
    if (!a->node[to].is_node) {
      a->node[to].is_node = true;
      add_node(&b, to);
    }
  }
}
