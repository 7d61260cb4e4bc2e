/* meeting.c - finds the locations at which two paths through an atomic sequence can meet.
 *
 * An atomic sequence of a Promela model with n choices has up to 2^n paths, but often few
 * distinct states. --reduce join expands each of them once.
 *
 * The comparison of guards also decides which steps may run in place, and must not err there.
 *
 * Only where paths can meet does the generated code look for a state that it has expanded
 * before (join.inc), so sequences without a choice do not pay for it. The result decides speed
 * alone: a missing location means that a state is expanded twice, and a needless one costs a
 * lookup.
 *
 * Each option of a choice gets a label, which spreads along the edges that keep control, up to
 * the next choice. Paths meet where two labels do. The options of a sequence's first statement
 * are different actions, which are explored separately, so they are no choice in this sense.
 */
#include "native/emit/dynamic/step.h"

#include "native/native.h"

#include <string.h>

enum { MAX_COMPARED = 16 }; /* a location with more edges counts as a choice */
enum { MAX_OPERANDS = 256 };

/* ---- choices ---- */

typedef bool same_fn(const struct ir_expr *, const struct ir_expr *);

/* True if both are the same expression of variables, constants and operators. */
static bool is_same_value(const struct ir_expr *a, const struct ir_expr *b) {
  if (a == NULL || b == NULL || a->kind != b->kind)
    return a == b;
  if (a->kind == IR_ELEMENT)
    return a->variable == b->variable && is_same_value(a->a, b->a);
  if (!ir_is_operator(a->kind) || a->kind == IR_COND || ir_is_vast(a))
    return ir_same_sum(a, b);
  return is_same_value(a->a, b->a) && is_same_value(a->b, b->b);
}

/* True if the two guards (NULL: true) never hold together. */
static bool are_exclusive(const struct ir_expr *a, const struct ir_expr *b, same_fn *same) {
  if ((a != NULL && a->kind == IR_ELSE) || (b != NULL && b->kind == IR_ELSE))
    return true;
  if (a == NULL || b == NULL)
    return false;
  if ((a->kind == IR_NOT && same(a->a, b)) || (b->kind == IR_NOT && same(b->a, a)))
    return true;
  if (!ir_is_comparison(a->kind) || !ir_is_comparison(b->kind) || !same(a->a, b->a))
    return false;
  if (same(a->b, b->b))
    return (ir_outcomes(a->kind) & ir_outcomes(b->kind)) == 0;
  return a->kind == IR_EQ && b->kind == IR_EQ && a->b->kind == IR_CONST &&
         b->b->kind == IR_CONST;
}

/* True if two of a location's n edges may be executable in one state. A finer comparison
 * would change where paths are joined, and so the numbers of the events in checkpoints. */
static bool may_branch(const struct ir_edge *const *edge, uint32_t n) {
  for (uint32_t i = 0; i < n; i++)
    for (uint32_t k = 0; k < i; k++)
      if (n > MAX_COMPARED || !are_exclusive(edge[i]->guard, edge[k]->guard, ir_same_sum))
        return true;
  return false;
}

/* Like are_exclusive(), but also looks into conjunctions and disjunctions, for at most *work
 * pairs of operands. An `else` speaks only of the edges before it. */
static bool contradict(const struct ir_expr *a, const struct ir_expr *b, uint32_t *work) {
  if (a == NULL || b == NULL || a->kind == IR_ELSE || b->kind == IR_ELSE || *work == 0)
    return false;
  --*work;
  if (a->kind == IR_OR)
    return contradict(a->a, b, work) && contradict(a->b, b, work);
  if (a->kind == IR_AND && b->kind != IR_OR)
    return contradict(a->a, b, work) || contradict(a->b, b, work);
  if (b->kind == IR_OR || b->kind == IR_AND)
    return contradict(b, a, work);
  return are_exclusive(a, b, is_same_value);
}

bool emit_excludes_rest(const struct ir_edge *const *edge, uint32_t n) {
  for (uint32_t i = 1; i < n; i++) {
    const struct ir_expr *guard = edge[i]->guard;
    uint32_t work = MAX_OPERANDS;
    if (guard == NULL || n > MAX_COMPARED ||
        (guard->kind != IR_ELSE &&
         (!contradict(edge[0]->guard, guard, &work) || ir_may_fail(guard))))
      return false;
  }
  return true;
}

bool emit_may_overlap(const struct ir_edge *const *edge, uint32_t n) {
  enum { MAX_OPTIONS = 256 };
  for (uint32_t i = 0; i < n; i++)
    for (uint32_t k = 0; k < i && !edge[i]->is_else; k++) {
      uint32_t work = MAX_OPERANDS;
      if (n > MAX_OPTIONS ||
          (!edge[k]->is_else && !contradict(edge[k]->guard, edge[i]->guard, &work)))
        return true;
    }
  return false;
}

static bool has_rendezvous(const struct ir_model *m) {
  for (uint32_t i = 0; i < m->n_channels; i++)
    if (m->channel[i]->capacity == 0)
      return true;
  return false;
}

/* By location: true if an edge leads there without giving up control. */
static bool *find_held(const struct ir_model *m, const struct ir_process *p) {
  bool *held = ARENA_ARRAY(m->arena, p->n_locations, bool);
  for (uint32_t k = 0; k < p->n_edges; k++)
    held[p->edge[k].to] |= atomic_is_held(p, &p->edge[k]);
  return held;
}

/* By location: true if a sequence may branch there. A d_step never does. */
static bool *find_choices(const struct ir_model *m, const struct ir_process *p) {
  const struct ir_edge **edge = ir_edges_in_order(m->arena, p);
  const uint32_t *first = ir_edges_first(m->arena, p);
  bool *is_choice = find_held(m, p);
  for (uint32_t at = 0; at < p->n_locations; at++)
    is_choice[at] = is_choice[at] && !(p->location[at].flags & IR_IN_DSTEP) &&
                    may_branch(edge + first[at], first[at + 1] - first[at]);
  return is_choice;
}

static bool sends_in_sequence(const struct ir_model *m, const struct ir_process *p) {
  const bool *held = find_held(m, p);
  for (uint32_t k = 0; k < p->n_edges; k++)
    if (held[p->edge[k].from] && p->edge[k].operation != NULL && p->edge[k].operation->is_send)
      return true;
  return false;
}

static bool is_receive(const struct ir_edge *edge) {
  return edge->operation != NULL && !edge->operation->is_send;
}

bool emit_may_relay(const struct ir_model *m) {
  for (uint32_t i = 0; i < m->n_processes; i++) {
    const struct ir_process *p = m->process[i];
    bool keeps = false;
    for (uint32_t k = 0; k < p->n_edges; k++)
      keeps |= is_receive(&p->edge[k]) && atomic_is_held(p, &p->edge[k]);
    if (keeps && sends_in_sequence(m, p))
      return has_rendezvous(m);
  }
  return false;
}

bool emit_may_hand_over(const struct ir_model *m) {
  for (uint32_t i = 0; has_rendezvous(m) && i < m->n_processes; i++) {
    const struct ir_process *p = m->process[i];
    if (sends_in_sequence(m, p) && memchr(find_choices(m, p), 1, p->n_locations) != NULL)
      return true;
  }
  return emit_may_relay(m);
}

/* ---- labels ---- */

struct labels {
  const struct ir_process *p;
  const struct ir_edge **edge; /* sorted by location */
  const uint32_t *first;       /* by location: its first edge */
  bool *is_choice, *meets;     /* by location */
  uint32_t *label;             /* by location: the first that reached it, or 0 */
  uint32_t *open, n_open;      /* labelled locations whose edges are still to be followed */
  bool any;                    /* some location meets */
};

/* Carries a label along an edge. No state inside a d_step is held, so paths that enter one are
 * joined when they leave it. */
static void carry(struct labels *l, const struct ir_edge *edge, uint32_t label) {
  const uint32_t to = edge->to;
  if (!atomic_is_held(l->p, edge))
    return;
  if (l->label[to] == 0) {
    l->label[to] = label;
    l->open[l->n_open++] = to;
  }
  l->meets[to] |= l->label[to] != label || (l->p->location[to].flags & IR_IN_DSTEP);
  l->any |= l->meets[to];
}

/* Labels the options at a location. A rendezvous continues the sequence of its sender, so the
 * receives at any location are a choice. If a sender's paths may have branched (`hands_over`),
 * they may also meet after a single receive, which therefore gets TS_NONE as a second label. */
static void label_options(struct labels *l, uint32_t at, bool rendezvous, bool hands_over) {
  const uint32_t first = l->first[at], end = l->first[at + 1];
  uint32_t receives = 0;
  for (uint32_t k = first; k < end; k++)
    if (is_receive(l->edge[k]))
      receives++;
  for (uint32_t k = first; k < end; k++) {
    const bool meets = rendezvous && is_receive(l->edge[k]);
    if (l->is_choice[at] || (meets && (receives > 1 || hands_over)))
      carry(l, l->edge[k], k + 1);
    if (meets && hands_over)
      carry(l, l->edge[k], TS_NONE);
  }
}

const bool *emit_meetings(const struct ir_model *m, const struct ir_process *p,
                          bool hands_over) {
  struct labels l = {.p = p,
                     .edge = ir_edges_in_order(m->arena, p),
                     .first = ir_edges_first(m->arena, p),
                     .is_choice = find_choices(m, p),
                     .meets = ARENA_ARRAY(m->arena, p->n_locations, bool),
                     .label = ARENA_ARRAY(m->arena, p->n_locations, uint32_t),
                     .open = ARENA_ARRAY(m->arena, p->n_locations, uint32_t)};
  const bool rendezvous = has_rendezvous(m);
  for (uint32_t at = 0; at < p->n_locations; at++)
    if (!(p->location[at].flags & IR_IN_DSTEP))
      label_options(&l, at, rendezvous, hands_over);
  while (l.n_open > 0) {
    const uint32_t at = l.open[--l.n_open];
    for (uint32_t k = l.first[at]; !l.is_choice[at] && k < l.first[at + 1]; k++)
      carry(&l, l.edge[k], l.label[at]);
  }
  return l.any ? l.meets : NULL;
}

/* Embedded C may have state outside the vector, so equal vectors need not be equal states. */
bool native_may_join(const struct ir_model *m) {
  if (!m->has_instances || m->embedded != NULL)
    return false;
  const bool hands_over = emit_may_hand_over(m);
  if (hands_over && m->assumes_fairness) /* receives that lead to one state may differ in it */
    return false;
  for (uint32_t i = 0; i < m->n_processes; i++)
    if (m->process[i]->n_instances > 0 && emit_meetings(m, m->process[i], hands_over) != NULL)
      return true;
  return false;
}
