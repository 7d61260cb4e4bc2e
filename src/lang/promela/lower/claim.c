/* claim.c - turns Promela's never claims into automata.
 *
 * A never claim already is an automaton: its control locations are the states, and its steps
 * are edges that test the system's state. The semantics are Spin's. The claim moves first, and
 * then before each step of the system. An atomic sequence or d_step in it is a single step,
 * evaluated in one system state. A state accepts if the claim, or any process, is at an accept
 * label. Reaching the claim's end or an end label is an error. So all statements are compiled
 * away, and an edge only tests a cube.
 *
 * A claim's variables are globals that nothing else uses, and its assignments become `changes`.
 * With those, a condition in an atomic sequence depends on the assignments before it. Each edge
 * is then a single statement, and each location yields two states: one in which the claim
 * stops, and a transient one, inside an atomic sequence, that is left at once.
 */
#include "lang/promela/lower/lower.h"

enum { MAX_STEPS = 64, MAX_EDGES = 1000 }; /* per atomic sequence; per state */

struct claim_builder {
  struct promela_lower *l;
  const struct lower_frame *frame;
  uint32_t first;             /* index of the claim's first atom */
  struct claim_cube accepted; /* some process is at an accept label; empty if there are none */
  struct {
    struct claim_edge *at;
    uint32_t n, capacity;
  } edges;
  struct {
    struct ts_fault *at;
    uint32_t n, capacity;
  } faults;
  struct {
    struct claim_reading *at;
    uint32_t n, capacity;
  } readings;
  bool is_stepwise; /* the claim changes variables, so each edge is one statement */
  uint32_t from;    /* the state whose edges are being built */
  const char *why;  /* why the claim cannot be run, or NULL */
};

/* The conditions, fault and change accumulated along a path through an atomic sequence. `fault`
 * and `change` are 1 + an index into c->faults and ir.changes, or 0 for none. */
struct claim_path {
  struct claim_cube cube;
  uint32_t fault, change, steps;
};

static void refuse(struct claim_builder *c, const char *why) {
  if (c->why == NULL)
    c->why = why;
}

/* Conjoins b to *a. Returns false if the result is unsatisfiable. */
static bool conjoin(struct claim_cube *a, struct claim_cube b) {
  a->positive |= b.positive;
  a->negative |= b.negative;
  return (a->positive & a->negative) == 0;
}

static struct claim_cube negated(struct claim_cube cube) {
  return (struct claim_cube){cube.negative, cube.positive};
}

/* ---- edges ---- */

static void push_edge(struct claim_builder *c, const struct claim_path *r, uint32_t to,
                      uint64_t marks) {
  struct claim_cube *cube = ARENA_NEW(c->l->arena, struct claim_cube);
  *cube = r->cube;
  *ARENA_PUSH(c->l->arena, &c->edges) = (struct claim_edge){.from = c->from,
                                                            .to = to,
                                                            .marks = marks,
                                                            .cube = cube,
                                                            .n_cubes = 1,
                                                            .fault = r->fault,
                                                            .change = r->change};
  if (c->edges.n > MAX_EDGES * (c->from + 1))
    refuse(c, "a step of it may go too many ways");
}

/* Adds the edge, marked as accepting if its source accepts. If that depends on a process being
 * at an accept label, adds one edge for each case. A transient source, numbered after the
 * locations, never accepts. */
static void push_edges(struct claim_builder *c, const struct claim_path *r, uint32_t to) {
  const bool stops = c->from < c->frame->flow.n_locations;
  const bool accepts = stops && (c->frame->flow.location[c->from]->flags & IR_ACCEPTING) != 0;
  struct claim_path here = *r;
  if (!stops || accepts || c->accepted.positive == 0) {
    push_edge(c, r, to, accepts);
    return;
  }
  if (conjoin(&here.cube, c->accepted))
    push_edge(c, &here, to, 1);
  here = *r;
  if (conjoin(&here.cube, negated(c->accepted)))
    push_edge(c, &here, to, 0);
}

/* Notes that the atom of `literal` is evaluated if `when` holds. */
static void push_reading(struct claim_builder *c, struct claim_cube when,
                         struct claim_cube literal) {
  *ARENA_PUSH(c->l->arena, &c->readings) =
      (struct claim_reading){c->from, when, literal.positive | literal.negative};
}

static void go_on(struct claim_builder *, const struct flow_node *, const struct claim_path *);

/* Continues after the step of `origin`: ends the edge, or follows the atomic sequence. An error
 * ends it too, since the rest of the sequence may block. */
static void after_step(struct claim_builder *c, const struct flow_node *origin,
                       const struct claim_path *r) {
  const struct flow_node *dstep = origin->dstep, *to = origin->to;
  if (to == NULL)
    return;
  const bool keeps =
      to->dstep != NULL || ((dstep != NULL ? dstep : origin)->status & FLOW_ATOMIC) != 0;
  const bool is_error = r->fault != 0 || (to->dstep == NULL && (to->flags & IR_VALID_END));
  const bool continues = keeps && to->kind != FLOW_END;
  const bool stops_at_error = lower_record_revision(c->l, IR_REVISION_2, continues && is_error);
  if (!continues || stops_at_error) {
    push_edges(c, r, to->location);
  } else if (c->is_stepwise) {
    push_edges(c, r, c->frame->flow.n_locations + to->location);
  } else if (r->steps == MAX_STEPS) {
    refuse(c, "an atomic sequence of it may not end");
  } else {
    struct claim_path next = *r;
    next.steps++;
    go_on(c, to, &next);
  }
}

/* Records the failure of a statement, and returns 1 + its index. */
static uint32_t fault_of(struct claim_builder *c, const struct promela_stmt *stmt) {
  struct ts_fault *fault = ARENA_PUSH(c->l->arena, &c->faults);
  *fault = (struct ts_fault){.message = arena_printf(c->l->arena, "'%s' fails in %s",
                                                     stmt->code != NULL ? stmt->code : "d_step",
                                                     c->frame->proctype->name),
                             .position = ir_position(stmt->span),
                             .spin_text = lower_spin_text(c->l, stmt)};
  return c->faults.n;
}

/* An assertion never blocks: it yields a path on which it holds, and one with a fault. */
static void take_assertion(struct claim_builder *c, const struct flow_node *origin,
                           const struct claim_path *r) {
  struct claim_cube holds;
  bool too_many = false;
  const bool satisfiable = lower_atom(c->l, origin->stmt->a, c->first, &holds, &too_many);
  struct claim_path passes = *r, fails = *r;
  if (too_many)
    refuse(c, "more than 64 different conditions");
  push_reading(c, r->cube, holds);
  if (satisfiable && conjoin(&passes.cube, holds))
    after_step(c, origin, &passes);
  if (satisfiable &&
      ((holds.positive | holds.negative) == 0 || !conjoin(&fails.cube, negated(holds))))
    return;
  if (fails.fault == 0 && !c->l->ignores_assertions)
    fails.fault = fault_of(c, origin->stmt);
  after_step(c, origin, &fails);
}

static bool is_else(const struct flow_node *origin) {
  return origin->kind == FLOW_STEP && origin->stmt->kind == PROMELA_ELSE;
}

/* Sets *cube to the step's guard. Returns false if the step is never executable. */
static bool guard_of(struct claim_builder *c, const struct flow_node *origin,
                     struct claim_cube *cube) {
  bool too_many = false;
  *cube = (struct claim_cube){0, 0};
  if (origin->kind != FLOW_STEP || origin->stmt->kind != PROMELA_EXPR)
    return true;
  const bool satisfiable = lower_atom(c->l, origin->stmt->a, c->first, cube, &too_many);
  if (too_many)
    refuse(c, "more than 64 different conditions");
  return satisfiable;
}

/* Conjoins to *cube the condition that the step or d_step is blocked. Returns false if the
 * result is unsatisfiable. */
static bool conjoin_blocked(struct claim_builder *c, const struct flow_node *origin,
                            struct claim_cube *cube) {
  struct claim_cube one;
  if (origin->kind != FLOW_DSTEP)
    return !guard_of(c, origin, &one) ||
           ((one.positive | one.negative) != 0 && conjoin(cube, negated(one)));
  const struct flow_edges *inside = &flow_start(origin->parts.at[0])->edges;
  for (uint32_t i = 0; i < inside->n; i++)
    if (is_else(inside->at[i].origin) || !conjoin_blocked(c, inside->at[i].origin, cube))
      return false;
  return true;
}

/* Sets *cube to the condition that all edges before index `before` are blocked. With
 * `only_escapes`, only those of other escape sequences count, as they have priority. Returns
 * false if it is unsatisfiable. */
static bool earlier_blocked(struct claim_builder *c, const struct flow_edges *list,
                            uint32_t before, bool only_escapes, struct claim_cube *cube) {
  *cube = (struct claim_cube){0, 0};
  for (uint32_t i = 0; i < list->n && i < before; i++) {
    const uint32_t escape = list->at[i].escape;
    const bool counts = !only_escapes || (escape != 0 && escape != list->at[before].escape);
    if (counts &&
        (!is_else(list->at[i].origin) || !(c->l->ir.legacy.unrevised & IR_REVISION_2)) &&
        !conjoin_blocked(c, list->at[i].origin, cube))
      return false;
  }
  return true;
}

static bool is_assignment(const struct promela_stmt *stmt) {
  return stmt->kind == PROMELA_ASSIGN || stmt->kind == PROMELA_INCREMENT ||
         stmt->kind == PROMELA_DECREMENT || stmt->kind == PROMELA_DECLARE;
}

/* Whether the target is a variable of the claim, or a global that no process uses. */
static bool may_assign(const struct claim_builder *c, const struct promela_stmt *stmt) {
  const struct promela_expr *e = stmt->target;
  while (e != NULL && e->kind == PROMELA_FIELD)
    e = e->b;
  if (stmt->kind == PROMELA_DECLARE)
    return true;
  return e != NULL && e->kind == PROMELA_VARIABLE &&
         (e->variable->owner != NULL || !c->l->used[e->variable->index]);
}

/* Records an assignment as a change, which runs when the edge is taken, and continues after
 * it. */
static void take_assignment(struct claim_builder *c, const struct flow_node *origin,
                            const struct claim_path *r) {
  struct ir_edge edge = {0};
  struct claim_path next = *r;
  if (may_assign(c, origin->stmt))
    lower_step(c->l, origin, &edge);
  else
    refuse(c, "it changes a variable of the system");
  for (uint32_t i = 0; i < edge.n_effects; i++)
    if (edge.effect[i].kind != IR_ASSIGN)
      refuse(c, "it runs a process");
  if (c->why != NULL)
    return;
  *ARENA_PUSH(c->l->arena, &c->l->ir.changes) = (struct ir_change){edge.n_effects, edge.effect};
  next.change = c->l->ir.changes.n;
  after_step(c, origin, &next);
}

/* Extends the path by a step whose guard is already in its cube. */
static void take_step(struct claim_builder *c, const struct flow_node *origin,
                      const struct claim_path *r) {
  if (origin->kind != FLOW_STEP) {
    after_step(c, origin, r);
    return;
  }
  switch (origin->stmt->kind) {
  case PROMELA_ASSERT:
    take_assertion(c, origin, r);
    break;
  case PROMELA_EXPR:
  case PROMELA_ELSE:
  case PROMELA_PRINTF:
  case PROMELA_PRINTM:
    after_step(c, origin, r);
    break;
  default:
    if (is_assignment(origin->stmt))
      take_assignment(c, origin, r);
    else
      refuse(c, "it changes the system");
  }
}

/* An else, also one that begins a d_step, depends on the edges before it, as in a process. */
static bool has_turn(struct claim_builder *c, const struct flow_node *node, uint32_t i,
                     struct claim_cube *cube) {
  const struct flow_edges *list = &node->edges;
  const struct flow_node *origin = list->at[i].origin;
  if (is_else(origin)) {
    const bool is_last = i + 1 == list->n;
    const bool is_revised = lower_record_revision(c->l, IR_REVISION_2, !is_last);
    return earlier_blocked(c, list, is_last || is_revised ? i : list->n, false, cube);
  }
  const bool begins_with_else = lower_record_revision(
      c->l, IR_REVISION_2,
      origin->kind == FLOW_DSTEP && is_else(flow_start(origin->parts.at[0])));
  return earlier_blocked(c, list, i, node->dstep == NULL && !begins_with_else, cube);
}

/* Follows every edge from a location. Inside a d_step, only the first executable one is
 * taken. */
static void expand(struct claim_builder *c, const struct flow_node *node,
                   const struct claim_path *r) {
  const struct flow_edges *list = &node->edges;
  for (uint32_t i = 0; i < list->n && c->why == NULL; i++) {
    const struct flow_node *origin = list->at[i].origin;
    struct claim_path here = *r;
    struct claim_cube guard, others = {0, 0};
    if (origin->kind == FLOW_END || !guard_of(c, origin, &guard))
      continue;
    if (!has_turn(c, node, i, &others) || !conjoin(&here.cube, others))
      continue;
    push_reading(c, here.cube, guard);
    if (!conjoin(&here.cube, guard))
      continue;
    if (origin->kind == FLOW_DSTEP)
      expand(c, flow_start(origin->parts.at[0]), &here);
    else
      take_step(c, origin, &here);
  }
}

/* Likewise within a sequence. A d_step that blocks there is a fault. */
static void go_on(struct claim_builder *c, const struct flow_node *node,
                  const struct claim_path *r) {
  struct claim_path stuck = *r;
  expand(c, node, r);
  for (uint32_t i = 0; node->dstep != NULL && i < node->edges.n; i++)
    if (!conjoin_blocked(c, node->edges.at[i].origin, &stuck.cube))
      return;
  if (!lower_record_revision(c->l, IR_REVISION_2, node->dstep != NULL))
    return;
  stuck.fault = fault_of(c, node->stmt);
  push_edges(c, &stuck, node->location);
}

/* ---- a never claim ---- */

/* State s is location s. In a stepwise claim, state n_locations + s is its transient twin.
 * first[s] is the index of the first edge of state s. */
static void make_edges(struct claim_builder *c, struct claim *claim) {
  const struct flow *f = &c->frame->flow;
  const uint32_t stops = f->n_locations, n = c->is_stepwise ? 2 * stops : stops;
  uint32_t *first = ARENA_ARRAY(c->l->arena, n + (size_t)1, uint32_t);
  uint8_t *is_error = ARENA_ARRAY(c->l->arena, n, uint8_t);
  for (uint32_t s = 0; s < n; s++) {
    struct flow_node *node = f->location[s % stops];
    first[s] = c->edges.n;
    c->from = s;
    is_error[s] = s < stops && (node->kind == FLOW_END || (node->flags & IR_VALID_END) != 0);
    claim->has_cycles |= (node->flags & IR_ACCEPTING) != 0;
    (s < stops ? expand : go_on)(c, node, &(struct claim_path){0});
  }
  first[n] = c->edges.n;
  claim->n_states = n;
  claim->first_transient = c->is_stepwise ? stops : 0;
  claim->initial = f->start->location;
  claim->n_marks = 1;
  claim->edge = c->edges.at;
  claim->first = first;
  claim->is_error = is_error;
}

/* Appends the two limit faults that ts/product/claim_steps.c expects at the end, for a claim
 * with variables. */
static void add_limits(struct claim_builder *c) {
  const struct ts_position position = ir_position(c->frame->proctype->span);
  *ARENA_PUSH(c->l->arena, &c->faults) =
      (struct ts_fault){.message = "a step of the claim may go in more than 128 ways",
                        .position = position,
                        .is_limit = true};
  *ARENA_PUSH(c->l->arena, &c->faults) =
      (struct ts_fault){.message = "a step of the claim does not come to an end within 100000 "
                                   "statements and 1000 choices",
                        .position = position,
                        .is_limit = true};
}

static bool changes_anything(const struct flow *f) {
  for (uint32_t i = 0; i < f->nodes.n; i++)
    if (f->nodes.at[i]->kind == FLOW_STEP && is_assignment(f->nodes.at[i]->stmt))
      return true;
  return false;
}

const char *lower_never(struct promela_lower *l, struct lower_frame *frame,
                        struct claim *claim) {
  struct claim_builder c = {.l = l, .frame = frame, .first = l->ir.atoms.n};
  bool too_many = false;
  *claim = (struct claim){.kind = CLAIM_NEVER,
                          .name = frame->proctype->name,
                          .description =
                              arena_printf(l->arena, "never claim %s", frame->proctype->name),
                          .position = ir_position(frame->proctype->span),
                          .first_atom = c.first};
  if (!flow_make(&frame->flow))
    return "";
  c.is_stepwise = changes_anything(&frame->flow);
  const char *why = lower_claim_variables(l, frame);
  if (why != NULL)
    return why;
  if (lower_has_accept_labels(l)) {
    lower_atom_of(l, "accept", lower_accepted(l), c.first, &c.accepted, &too_many);
    claim->has_cycles = true;
  }
  make_edges(&c, claim);
  claim->n_atoms = l->ir.atoms.n - c.first;
  if (c.is_stepwise)
    add_limits(&c);
  claim->n_faults = c.faults.n;
  claim->fault = c.faults.at;
  claim->reading = c.readings.at;
  claim->n_readings = c.readings.n;
  return c.why;
}
