/* sequence.c - extends a step through its atomic sequence. See sequence.h.
 *
 * A step goes on through an atomic sequence as long as exactly one edge is executable, so that
 * no state in between is stored. Loops with known bounds are thereby unrolled. Where the choice
 * of the edge depends on the state, both branches are executed up to the location where they
 * meet, and their writes are merged. Wherever that fails, the step simply ends, and the rest of
 * the sequence becomes steps of its own.
 */
#include "ir/symmetry/sequence.h"

#include "ir/model/atomic.h"

enum { MIN_DEPTH = 12 /* of nested branches; two more are allowed for each process */ };

/* A long step also makes each state of the search costly, so its later edges earn work. */
enum { SHORT_STEP = 64 /* edges */, EDGE_WORK = 250 };

/* ---- the control graph ---- */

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
      if (!leaves)
        return b->meeting[location] = a->edge[i]->to;
    }
  return b->meeting[location] = TS_NONE;
}

/* ---- passing through a sequence ---- */

void sequence_take(struct builder *b, uint32_t index, struct step *s, struct position *at) {
  const struct ir_edge *e = b->a->edge[index];
  machine_edge(b->m, e, s);
  *ARENA_PUSH(b->t->arena, &b->executed) = (struct binding){index, TERM_TRUE};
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
    if (own != TERM_FALSE && n++ < 2)
      guard[n - 1] = own;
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
  while (index < end &&
         (condition = machine_ready(b->m, b->a->edge[index], b->assumed)) == TERM_FALSE)
    index++;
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

bool sequence_advance(struct builder *b, struct position *at, uint32_t stop) {
  while (at->location != stop)
    if (!pass(b, at))
      return false;
  return true;
}

uint32_t sequence_fork(struct builder *b, struct position at) {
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
