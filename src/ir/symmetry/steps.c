/* steps.c - finds the nodes of a process and the steps between them, and extends each step
 * through its atomic sequence. See network.h.
 *
 * An edge gives a step for each channel that it may use, and for each value of a `select` in
 * its atomic sequence. The first edge of a placed receive stands for all its edges.
 */
#include "ir/model/atomic.h"
#include "ir/symmetry/machine.h"

#include <string.h>

enum {
  MAX_EDGES = 20000, /* executed for one step */
  MAX_FORKS = 128    /* steps that one edge gets from the loops of `select` */
};

/* ---- sequences ---- */

/* Extends a step through its atomic sequence.
 *
 * A step goes on through an atomic sequence as long as exactly one edge is executable, so that
 * no state in between is stored. Loops with known bounds are thereby unrolled. Where the choice
 * of the edge depends on the state, both branches are executed up to the location where they
 * meet, and their writes are merged. Wherever that fails, the step simply ends, and the rest of
 * the sequence becomes steps of its own.
 */

#define MEETING_UNKNOWN (TS_NONE - 1)

struct builder {
  struct machine *m;
  struct terms *t;
  struct actor *a;
  uint32_t *meeting; /* by location: where its branches meet; TS_NONE, or MEETING_UNKNOWN */
  uint32_t *seen, stamp, *queue, *order;
  struct bindings executed; /* edges, with their conditions */
  struct {
    struct message *at;
    uint32_t n, capacity;
  } sent;                 /* by entry of `executed`, without the condition */
  struct ir_value *known; /* scratch space, by tracked cell */
  uint32_t assumed;       /* the guard of the step, and the conditions of the open branches */
  uint32_t edges_left, forks_left, depth;
};

/* Where a step has got to. */
struct position {
  uint32_t location;
  bool continues;
};

static inline bool is_in_dstep(const struct builder *b, uint32_t location) {
  return (b->a->process->location[location].flags & IR_IN_DSTEP) != 0;
}

enum { MIN_DEPTH = 12 /* bounds nested branches; two more are allowed for each process */ };

/* A long step also makes each state of the search costly, so its later edges earn work. */
enum { SHORT_STEP = 64 /* edges */, EDGE_WORK = 250 };

/* ---- sequences: the control graph ---- */

/* True if a step may pass through the location. */
static bool is_passable(const struct builder *b, uint32_t location) {
  const struct actor *a = b->a;
  for (uint32_t i = a->first_edge[location]; i < a->first_edge[location + 1]; i++)
    if (!machine_may_pass(b->m, a->edge[i], is_in_dstep(b, location)))
      return false;
  return a->first_edge[location] < a->first_edge[location + 1] &&
         (a->process->provided == NULL || is_in_dstep(b, location));
}

/* Lists in `queue`, breadth-first, the locations that follow `from` in its sequence, up to
 * `stop`. Returns their number, and sets *leaves if a path gives up control elsewhere. */
static uint32_t explore(struct builder *b, uint32_t from, uint32_t stop, uint32_t *queue,
                        bool *leaves) {
  const struct actor *a = b->a;
  uint32_t n = 1;
  queue[0] = from;
  b->seen[from] = ++b->stamp;
  *leaves = false;
  for (uint32_t k = 0; k < n && !(*leaves && stop != TS_NONE); k++)
    for (uint32_t i = a->first_edge[queue[k]]; i < a->first_edge[queue[k] + 1]; i++) {
      const struct ir_edge *e = a->edge[i];
      terms_spend(b->t, 1);
      if (e->to == stop)
        continue;
      if (!atomic_continues(a->process, e)) {
        *leaves = true;
      } else if (b->seen[e->to] != b->stamp) {
        b->seen[e->to] = b->stamp;
        queue[n++] = e->to;
      }
    }
  return n;
}

/* The nearest location through which all paths from a branch lead while the process has
 * control, or with which they give it up. TS_NONE if there is none. */
static uint32_t meeting_of(struct builder *b, uint32_t location) {
  const struct actor *a = b->a;
  bool leaves;
  if (b->meeting[location] != MEETING_UNKNOWN)
    return b->meeting[location];
  const uint32_t n = explore(b, location, TS_NONE, b->order, &leaves);
  for (uint32_t k = 0; k < n; k++)
    for (uint32_t i = a->first_edge[b->order[k]]; i < a->first_edge[b->order[k] + 1]; i++) {
      explore(b, location, a->edge[i]->to, b->queue, &leaves);
      if (!leaves) {
        b->meeting[location] = a->edge[i]->to;
        return a->edge[i]->to;
      }
    }
  b->meeting[location] = TS_NONE;
  return TS_NONE;
}

/* ---- sequences: passing through a sequence ---- */

static void note_executed(struct builder *b, uint32_t index, struct message sent) {
  b->sent.n = b->executed.n;
  *ARENA_PUSH(b->t->arena, &b->sent) = sent;
  *ARENA_PUSH(b->t->arena, &b->executed) = (struct binding){index, TERM_TRUE};
}

/* Executes an edge. The step is NULL unless the edge is its first. */
static void sequence_take(struct builder *b, uint32_t index, struct step *s,
                          struct position *at) {
  const struct ir_edge *e = b->a->edge[index];
  machine_edge(b->m, e, s);
  note_executed(b, index, b->m->sent);
  *at = (struct position){e->to, atomic_continues(b->a->process, e)};
}

static bool choose(struct builder *, struct position *, uint32_t index, uint32_t stop);

/* True if, outside a d_step, exactly one edge of the location is executable in every state:
 * one is certain, or two have opposite guards. The first executable one is then taken, as
 * inside a d_step. */
static bool is_deterministic(struct builder *b, uint32_t location) {
  const struct actor *a = b->a;
  const struct faults before = machine_take_faults(b->m);
  uint32_t guard[2] = {TERM_FALSE, TERM_FALSE}, n = 0;
  bool may_fail = false;
  for (uint32_t i = a->first_edge[location]; i < a->first_edge[location + 1] && n <= 2; i++) {
    const struct ir_expr *e = a->edge[i]->guard;
    const bool is_else = e != NULL && e->kind == IR_ELSE;
    const uint32_t own = is_else ? term_not(b->t, term_or(b->t, guard[0], guard[1]))
                                 : machine_ready(b->m, a->edge[i], b->assumed);
    const struct faults faults = machine_take_faults(b->m);
    may_fail |= has_faults(&faults); /* an event beside those of the other edges, also `else` */
    if (own == TERM_FALSE)
      continue;
    if (n < 2)
      guard[n] = own;
    n++;
  }
  b->m->faults = before;
  return !may_fail && n <= 2 && guard[1] == term_not(b->t, guard[0]) && n > 0;
}

/* One branch of a choice: its last writes, its faults and where it ends. */
struct branch {
  struct bindings writes;
  struct faults faults;
  struct position end;
};

/* Ends a branch that began with these lengths of the log and of the executed edges. */
static void close_branch(struct builder *b, struct branch *branch, uint32_t log,
                         uint32_t executed, uint32_t condition) {
  struct machine *m = b->m;
  terms_spend(b->t, m->log.n - log);
  for (uint32_t i = log; i < m->log.n; i++) {
    const uint32_t cell = m->log.at[i].key;
    *ARENA_PUSH(b->t->arena, &branch->writes) = (struct binding){cell, m->value[cell]};
  }
  machine_undo(m, log);
  branch->faults = machine_take_faults(m);
  for (uint32_t i = executed; i < b->executed.n; i++)
    b->executed.at[i].term = term_and(b->t, condition, b->executed.at[i].term);
}

static uint32_t value_after(struct builder *b, const struct branch *branch, uint32_t cell) {
  terms_spend(b->t, branch->writes.n / 8);
  for (uint32_t i = 0; i < branch->writes.n; i++)
    if (branch->writes.at[i].key == cell)
      return branch->writes.at[i].term;
  return machine_read(b->m, cell);
}

static void merge(struct builder *b, uint32_t condition, const struct branch branch[2]) {
  struct bindings merged = {0};
  for (uint32_t k = 0; k < 2; k++)
    for (uint32_t i = 0; i < branch[k].writes.n; i++) {
      const uint32_t cell = branch[k].writes.at[i].key;
      uint32_t j = 0;
      while (j < merged.n && merged.at[j].key != cell)
        j++;
      if (j < merged.n)
        continue;
      const uint32_t then = value_after(b, &branch[0], cell);
      const uint32_t value = term_merge(b->t, condition, then, value_after(b, &branch[1], cell),
                                        b->t->cell[cell].range);
      *ARENA_PUSH(b->t->arena, &merged) = (struct binding){cell, value};
    }
  for (uint32_t i = 0; i < merged.n; i++)
    machine_write(b->m, merged.at[i].key, merged.at[i].term);
  machine_add_faults(b->m, branch[0].faults, condition);
  machine_add_faults(b->m, branch[1].faults, term_not(b->t, condition));
}

/* Only sends need assumptions, which cost work. */
static uint32_t assume(struct builder *b, uint32_t assumed, uint32_t condition) {
  return b->m->network->n_channels == 0 ? TERM_TRUE : term_and(b->t, assumed, condition);
}

static bool sequence_advance(struct builder *b, struct position *at, uint32_t stop);

/* Takes edge `index` if the condition holds, and otherwise a later one, up to `stop`. */
static bool branch_at(struct builder *b, struct position *at, uint32_t index,
                      uint32_t condition, uint32_t stop) {
  const struct faults before = machine_take_faults(b->m);
  const uint32_t log = b->m->log.n, assumed = b->assumed;
  struct branch branch[2] = {{.end = *at}, {.end = *at}};
  uint32_t executed = b->executed.n;
  b->assumed = assume(b, assumed, condition);
  sequence_take(b, index, NULL, &branch[0].end);
  if (!sequence_advance(b, &branch[0].end, stop))
    return false;
  close_branch(b, &branch[0], log, executed, condition);
  executed = b->executed.n;
  b->assumed = assume(b, assumed, term_not(b->t, condition));
  if (!choose(b, &branch[1].end, index + 1, stop) ||
      !sequence_advance(b, &branch[1].end, stop) ||
      branch[0].end.continues != branch[1].end.continues)
    return false;
  close_branch(b, &branch[1], log, executed, term_not(b->t, condition));
  b->m->faults = before;
  merge(b, condition, branch);
  *at = branch[0].end;
  return true;
}

/* Takes the first executable edge of the location, from `index` on. In a d_step it is a model
 * error if there is none; elsewhere there is one. False if the step cannot include the edge. */
static bool choose(struct builder *b, struct position *at, uint32_t index, uint32_t stop) {
  const uint32_t end = b->a->first_edge[at->location + 1];
  uint32_t condition = TERM_FALSE;
  for (; index < end; index++) {
    condition = machine_ready(b->m, b->a->edge[index], b->assumed);
    if (condition != TERM_FALSE)
      break;
  }
  if (index == end)
    return false;
  if (condition != TERM_TRUE && index + 1 < end) {
    stop = stop != TS_NONE ? stop : meeting_of(b, at->location);
    if (stop == TS_NONE || b->depth == MIN_DEPTH + 2 * b->m->network->n_actors)
      return false;
    const uint32_t assumed = b->assumed;
    b->depth++;
    const bool meets = branch_at(b, at, index, condition, stop);
    b->assumed = assumed;
    b->depth--;
    return meets;
  }
  struct faults blocked = no_faults;
  blocked.of[FAULT_ERROR] = term_not(b->t, condition);
  if (is_in_dstep(b, at->location))
    machine_add_faults(b->m, blocked, TERM_TRUE);
  sequence_take(b, index, NULL, at);
  return true;
}

/* Passes one location. If that fails, nothing has changed. */
static bool pass(struct builder *b, struct position *at) {
  const struct faults faults = b->m->faults;
  const uint32_t log = b->m->log.n, executed = b->executed.n;
  struct position next = *at;
  if (!at->continues || b->edges_left == 0 || !is_passable(b, at->location) ||
      (!is_in_dstep(b, at->location) && !is_deterministic(b, at->location)))
    return false;
  b->edges_left--;
  if (b->executed.n > SHORT_STEP && b->m->network->loop_work > 0) {
    b->m->network->loop_work -= EDGE_WORK;
    b->t->work += EDGE_WORK;
  }
  if (choose(b, &next, b->a->first_edge[at->location], TS_NONE)) {
    *at = next;
    return true;
  }
  machine_undo(b->m, log);
  b->m->faults = faults;
  b->executed.n = executed;
  return false;
}

/* Goes on until `stop`, or as far as possible. True if it has arrived there. */
static bool sequence_advance(struct builder *b, struct position *at, uint32_t stop) {
  while (at->location != stop)
    if (!pass(b, at))
      return false;
  return true;
}

/* The test of a `select` at which the step may both count on and stop, or TS_NONE. */
static uint32_t sequence_fork(struct builder *b, struct position at) {
  const struct actor *a = b->a;
  const uint32_t test = atomic_select_test(a->edge, a->first_edge, at.location);
  if (test == TS_NONE || !at.continues || b->forks_left == 0 || is_in_dstep(b, at.location) ||
      a->process->is_deterministic || !atomic_continues(a->process, a->edge[test]) ||
      !is_passable(b, at.location))
    return TS_NONE;
  const struct faults before = machine_take_faults(b->m);
  const bool holds =
      machine_condition(b->m, a->edge[test]->guard) == TERM_TRUE && !has_faults(&b->m->faults);
  b->m->faults = before;
  return holds ? test : TS_NONE;
}

/* ---- nodes and steps ---- */

/* Lists each executed edge once, and each message for a bag. */
static void list_executed(struct builder *b, struct step *s) {
  for (uint32_t i = 0; i < b->executed.n; i++) {
    const struct binding one = b->executed.at[i];
    const struct message sent = b->sent.at[i];
    uint32_t k = 0;
    if (sent.field != NULL)
      *ARENA_PUSH(b->t->arena, &s->messages) =
          (struct message){sent.channel, one.term, sent.field};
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
    note_executed(b, test, (struct message){0});
    note_executed(b, first[b->a->edge[test]->to], (struct message){0});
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

/* Completes and adds a step, whose guard has been evaluated. With `appends`, that includes the
 * space for its send, which is then like those of later edges. */
static void add_step(struct builder *b, struct step s, bool appends) {
  struct position at;
  machine_begin(b->m, b->a, known_after(b, &b->a->node[s.from], s.guard));
  b->executed.n = 0;
  b->edges_left = MAX_EDGES;
  b->forks_left = MAX_FORKS;
  b->assumed = s.guard;
  s.to = s.from;
  s.faults[PHASE_MESSAGE] = no_faults;
  s.faults[PHASE_EFFECT] = no_faults;
  if (s.guard == TERM_FALSE) {
    push_step(b, s);
    return;
  }
  b->m->is_shared |= appends;
  sequence_take(b, s.edge, appends ? NULL : &s, &at);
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
  if (guard != TERM_FALSE && atomic_continues(b->a->process, e) && machine_fills_bag(m, e)) {
    s.guard = term_and(b->t, guard, machine_ready(m, e, TERM_TRUE));
    s.selector = TERM_NONE;
    s.channel = TS_NONE;
    add_step(b, s, true);
    return false;
  }
  for (s.channel = first; s.channel < end; s.channel++) {
    const uint32_t number = term_const(b->t, (int32_t)s.channel + 1);
    s.guard = s.selector == TERM_NONE
                  ? guard
                  : term_and(b->t, guard, term_compare(b->t, IR_EQ, s.selector, number));
    if (s.guard != TERM_FALSE)
      add_step(b, s, false);
  }
  s.channel = TS_NONE;
  s.guard = first < end ? TERM_FALSE : guard;
  if (s.selector != TERM_NONE)
    s.guard = term_and(b->t, guard,
                       machine_outside(m, s.selector, 1, (int32_t)m->network->n_channels));
  if (s.guard != TERM_FALSE || is_ordered || has_faults(&s.faults[PHASE_GUARD]))
    add_step(b, s, false);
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
    struct step s = {
        .from = location, .edge = i, .rank = rank + (is_else ? 1 : 0), .match = TERM_TRUE};
    s.flags = (is_else ? STEP_ELSE : 0u) | (has_escapes && e->escape != 0 ? STEP_ESCAPE : 0u);
    if (has_escapes && i > first && a->edge[i - 1]->escape == e->escape)
      s.flags |= STEP_SAME_ESCAPE;
    if ((is_else && is_certain && !has_escapes) || ir_is_later_place(e->operation))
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
