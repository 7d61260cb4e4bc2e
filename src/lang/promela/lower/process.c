/* process.c - lowers a proctype's control-flow automaton to the locations and edges of an IR
 * process.
 *
 * A d_step is entered by one edge, and states at its inner locations are never stored. If it
 * can begin with several steps, the edge's guard is that one of them is executable, and the
 * first inner location chooses.
 */
#include "lang/promela/lower/lower.h"
#include "lang/promela/parse/remark.h"

#include <assert.h>

struct edges {
  struct ir_edge *at;
  uint32_t n, capacity;
};

struct process_builder {
  struct promela_lower *l;
  const struct lower_frame *frame;
  struct edges edges;
  bool *used; /* by node number: some edge executes its step */
  bool is_too_large;
};

/* ---- locations ---- */

/* How many locations each line of a source has had so far. */
struct lines {
  const struct source *source;
  uint32_t *used;
};

struct line_table {
  struct lines *at;
  uint32_t n, capacity;
};

static uint32_t *used_of_line(struct promela_lower *l, struct line_table *table,
                              const struct source *source, uint32_t line) {
  for (uint32_t i = 0; i < table->n; i++)
    if (table->at[i].source == source)
      return &table->at[i].used[line];
  struct lines *lines = ARENA_PUSH(l->arena, table);
  lines->source = source;
  lines->used = ARENA_ARRAY(l->arena, source->n_lines + 2, uint32_t);
  return &lines->used[line];
}

static enum ts_location_kind location_kind(const struct flow_node *node) {
  if (node->kind == FLOW_END || node->stmt->span.source == NULL)
    return TS_ENDED;
  return node->name != NULL && node->dstep == NULL ? TS_LABELLED : TS_UNLABELLED;
}

/* Names a location by its label, or by its line, with an ordinal if the line has several. */
static const char *location_name(struct promela_lower *l, const struct flow_node *node,
                                 struct line_table *table) {
  const struct span span = node->stmt->span;
  if (location_kind(node) != TS_UNLABELLED)
    return location_kind(node) == TS_ENDED ? "-end-" : node->name;
  uint32_t line = source_line(span.source, span.begin);
  uint32_t same = ++*used_of_line(l, table, span.source, line);
  return same == 1 ? arena_printf(l->arena, "line %u", line)
                   : arena_printf(l->arena, "line %u (%u)", line, same);
}

static void lower_locations(struct promela_lower *l, struct lower_frame *frame) {
  const struct flow *f = &frame->flow;
  struct ir_location *location = ARENA_ARRAY(l->arena, f->n_locations, struct ir_location);
  struct line_table table = {NULL, 0, 0};
  for (uint32_t i = 0; i < f->n_locations; i++) {
    const struct flow_node *node = f->location[i];
    assert(node->location == i);
    location[i].name = location_name(l, node, &table);
    location[i].kind = location_kind(node);
    location[i].span = node->stmt->span;
    location[i].flags = node->flags | (node->dstep != NULL ? IR_IN_DSTEP : 0u);
  }
  frame->process->location = location;
  frame->process->n_locations = f->n_locations;
  frame->process->initial = f->start->location;
}

/* ---- edges ---- */

/* Whether the process keeps control after the step: if its target is inside a d_step, or else
 * if the enclosing atomic sequence continues. */
static bool keeps_control(const struct flow_node *origin) {
  const struct flow_node *dstep = origin->dstep;
  if (origin->to != NULL && origin->to->dstep != NULL)
    return true;
  return ((dstep != NULL ? dstep : origin)->status & FLOW_ATOMIC) != 0;
}

/* Adds an edge from location `from` that executes the step of the node `origin`. */
static struct ir_edge *push_step(struct process_builder *m, uint32_t from,
                                 const struct flow_node *origin) {
  /* Only the end has no target, and no step leads into another d_step. */
  assert(origin->to != NULL ? origin->to->location < m->frame->flow.n_locations
                            : origin->kind == FLOW_END);
  assert(origin->to == NULL || origin->to->dstep == NULL || origin->to->dstep == origin->dstep);
  struct ir_edge edge = {.from = from, .to = from};
  m->used[origin->number] = true;
  lower_step(m->l, origin, &edge);
  if (origin->to != NULL)
    edge.to = origin->to->location;
  if (keeps_control(origin))
    edge.flags |= IR_KEEPS_CONTROL;
  struct ir_edge *pushed = ARENA_PUSH(m->l->arena, &m->edges);
  *pushed = edge;
  return pushed;
}

/* Inside a d_step, options are tried in order, so else needs no guard. */
static void push_inside(struct process_builder *m, uint32_t from,
                        const struct flow_node *origin) {
  struct ir_edge *edge = push_step(m, from, origin);
  edge->is_else = edge->guard != NULL && edge->guard->kind == IR_ELSE;
  if (edge->is_else)
    edge->guard = NULL;
}

/* A guard cannot test whether a rendezvous is possible. Each initial receive of a d_step that
 * may be a rendezvous therefore gets its own edge. `is` tests whether its channel is a
 * rendezvous channel, and is a constant if that is known already. */
static void push_handshakes(struct process_builder *m, uint32_t from,
                            const struct flow_edges *guards, uint32_t escape) {
  for (uint32_t i = 0; i < guards->n; i++) {
    struct ir_edge edge = {.from = from};
    lower_step(m->l, guards->at[i].origin, &edge);
    if (edge.operation == NULL || edge.operation->is_send)
      continue;
    struct ir_expr *is = lower_is_rendezvous(m->l, edge.operation->channel);
    if (is->kind == IR_CONST && is->value == 0)
      continue;
    if (i > 0)
      promela_remark(m->l->model, m->l->diag, edge.span,
                     "a rendezvous may take this option of the d_step though an earlier one is "
                     "executable; Spin takes the first",
                     NULL);
    struct ir_edge *pushed = push_step(m, from, guards->at[i].origin);
    const struct promela_expr *where = guards->at[i].origin->stmt->where;
    pushed->guard = lower_both(m->l, where == NULL ? NULL : lower_expr(m->l, where),
                               is->kind == IR_CONST ? NULL : is);
    pushed->escape = escape;
  }
}

/* Reports a remark if Spin may run the d_step in the middle of a rendezvous of other
 * processes. */
static void note_dstep(struct promela_lower *l, const struct promela_stmt *first) {
  if (l->has_rendezvous && (first->kind == PROMELA_ASSERT || first->kind == PROMELA_PRINTF ||
                            first->kind == PROMELA_PRINTM))
    promela_remark(
        l->model, l->diag, first->span,
        "a d_step that begins with this waits during a rendezvous of other processes; Spin may "
        "run it in the middle of one, and counts further transitions",
        NULL);
}

/* The first step of a d_step begins outside it, where a rendezvous send would be allowed. A
 * poll without values raises its error. */
static void forbid_rendezvous(struct promela_lower *l, struct ir_edge *edge) {
  struct ir_expr *is = lower_sends_rendezvous(l, edge);
  if (is == NULL)
    return;
  struct ir_operation *o = ARENA_NEW(l->arena, struct ir_operation);
  *o = (struct ir_operation){
      .span = edge->span, .channel = edge->operation->channel, .keep = true};
  struct ir_expr *poll = lower_new(l, IR_POLL, edge->span);
  poll->operation = o;
  edge->guard =
      lower_both(l, edge->guard, lower_binary(l, IR_OR, lower_unary(l, IR_NOT, is), poll));
}

/* Adds the edge of a d_step that has a single first step. If that is the else of an inner
 * selection, it is the only option and always executable, whatever the options outside the
 * d_step. */
static struct ir_edge *push_only_guard(struct process_builder *m, uint32_t from,
                                       const struct flow_node *dstep,
                                       const struct flow_node *step) {
  note_dstep(m->l, step->stmt);
  struct ir_edge *edge = push_step(m, from, step);
  if (edge->guard != NULL && edge->guard->kind == IR_ELSE && flow_is_inner_option(dstep, step))
    edge->guard = NULL;
  forbid_rendezvous(m->l, edge);
  return edge;
}

/* The condition that one of a d_step's first steps is executable; NULL if one always is. */
static struct ir_expr *any_executable(struct promela_lower *l, const struct flow_edges *guards,
                                      struct span span) {
  struct lower_exprs any = {NULL, 0, 0};
  for (uint32_t i = 0; i < guards->n; i++) {
    struct ir_edge one = {0};
    lower_step(l, guards->at[i].origin, &one);
    const bool is_else = one.guard != NULL && one.guard->kind == IR_ELSE;
    struct ir_expr *can = is_else ? NULL : lower_executable(l, &one);
    if (can == NULL)
      return NULL;
    if (any.n == 1 && any.at[0]->kind == IR_CONST)
      any.n = 0;
    *ARENA_PUSH(l->model->tree, &any) = can;
  }
  return any.n == 0 ? lower_constant(l, 0, span) : lower_any(l, any.at, any.n);
}

/* Adds the edges that enter a d_step. `escape` is as in struct flow_edge. */
static void push_dstep(struct process_builder *m, uint32_t from, const struct flow_node *origin,
                       uint32_t escape) {
  struct flow_node *inside;
  const struct flow_edges *guards = flow_guards(origin, &inside);
  if (inside == NULL) {
    push_only_guard(m, from, origin, guards->at[0].origin)->escape = escape;
    return;
  }
  struct ir_expr *any = any_executable(m->l, guards, origin->stmt->span);
  struct ir_edge *edge = ARENA_PUSH(m->l->arena, &m->edges);
  lower_step(m->l, origin, edge);
  edge->from = from;
  edge->to = inside->location;
  edge->guard = any;
  edge->flags = IR_KEEPS_CONTROL;
  edge->escape = escape;
  push_handshakes(m, from, guards, escape);
}

static bool is_else(const struct flow_edge *e) {
  return e->origin->kind == FLOW_STEP && e->origin->stmt->kind == PROMELA_ELSE;
}

static void refuse_second_else(struct process_builder *m, const struct flow_node *node) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < node->edges.n; i++) {
    const struct flow_edge *e = &node->edges.at[i];
    if (is_else(e))
      n++;
    if (is_else(e) && n == 2) {
      diag_error(
          m->l->diag, e->origin->stmt->span,
          "two 'else' at one location: the selection is the first statement of an option "
          "of another one with an 'else'");
      diag_hint(m->l->diag, "put a statement in front of the inner selection");
    }
  }
}

/* The number of edges for a step: one for each position from which it may receive a message of
 * an unordered channel. Within a d_step, only the first of them would ever be taken. */
static uint32_t count_positions(struct promela_lower *l, const struct flow_node *origin,
                                bool is_inside) {
  struct flow_node *inside = NULL;
  const struct flow_edges *guards =
      origin->kind == FLOW_DSTEP ? flow_guards(origin, &inside) : NULL;
  const struct flow_node *step =
      guards != NULL && inside == NULL ? guards->at[0].origin : origin;
  if (step->kind != FLOW_STEP || step->stmt->kind != PROMELA_RECEIVE)
    return 1;
  const uint32_t n = lower_unordered_size(l, step->stmt->a);
  const bool is_certain = step->stmt->a->variable->channel != NULL;
  if (n > 0 && step->stmt->loop != NULL) {
    diag_error(l->diag, step->stmt->span, "'for' cannot run over an unordered channel");
    diag_hint(l->diag, "its messages have no order; test for one with a poll, c?[…]");
  } else if (n > 0 && is_inside) {
    diag_error(l->diag, step->stmt->span,
               "a receive from %s can open a d_step, but not stand within one",
               is_certain ? "an unordered channel" : "a channel that may be unordered");
    diag_hint(l->diag, "it chooses among the messages: write atomic instead of d_step");
  }
  return MAX_OF(n, 1);
}

/* False, after a message, if the receives at a location have too many edges. */
static bool check_positions(struct process_builder *m, const struct flow_node *node) {
  uint64_t total = m->edges.n;
  for (uint32_t i = 0; i < node->edges.n; i++) {
    const struct flow_node *origin = node->edges.at[i].origin;
    const uint32_t n = count_positions(m->l, origin, node->dstep != NULL);
    total += n;
    if (n > 1 && total > IR_MAX_ACTIONS) {
      diag_error(m->l->diag, origin->stmt->span,
                 "this receive gives the model more than %u actions", IR_MAX_ACTIONS);
      diag_hint(m->l->diag,
                "each copy of it has one for each of the %u messages that the "
                "unordered channel can hold: make the channel smaller",
                n);
      return false;
    }
  }
  return true;
}

static const struct ts_choice *choice_of_message(struct process_builder *m,
                                                 const struct flow_node *node,
                                                 const struct flow_edge *e) {
  struct ts_choice *choice = ARENA_NEW(m->l->arena, struct ts_choice);
  choice->kind = node->sequence != 0 ? TS_CHOICE_ATOMIC : TS_CHOICE_MESSAGE;
  choice->outer = e->choice;
  return choice;
}

static void push_edges(struct process_builder *m, uint32_t from, const struct flow_node *node) {
  if (node->dstep == NULL)
    refuse_second_else(m, node);
  m->is_too_large = m->is_too_large || !check_positions(m, node);
  for (uint32_t i = 0; i < node->edges.n; i++) {
    const struct flow_edge *e = &node->edges.at[i];
    assert(node->dstep == NULL || (e->origin->dstep == node->dstep && e->escape == 0));
    const uint32_t n =
        m->is_too_large ? 1 : count_positions(m->l, e->origin, node->dstep != NULL);
    const uint32_t first = m->edges.n;
    for (m->l->position = 0; m->l->position < n; m->l->position++)
      if (node->dstep != NULL)
        push_inside(m, from, e->origin);
      else if (e->origin->kind == FLOW_DSTEP)
        push_dstep(m, from, e->origin, e->escape);
      else
        push_step(m, from, e->origin)->escape = e->escape;
    m->l->position = 0;
    const struct ts_choice *choice = n > 1 ? choice_of_message(m, node, e) : e->choice;
    for (uint32_t k = first; k < m->edges.n; k++) {
      m->edges.at[k].marked = e->marked;
      m->edges.at[k].choice = choice;
    }
  }
}

/* ---- unreachable statements ---- */

/* Whether the node is worth reporting if it is unreachable. */
static bool is_reportable(const struct flow_node *node) {
  if (node->kind == FLOW_END)
    return true;
  if (node->kind != FLOW_STEP || node->stmt->span.source == NULL)
    return false;
  switch (node->stmt->kind) {
  case PROMELA_EXPR:
    return node->stmt->a->kind != PROMELA_CONST;
  case PROMELA_ASSIGN:
  case PROMELA_INCREMENT:
  case PROMELA_DECREMENT:
  case PROMELA_SEND:
  case PROMELA_RECEIVE:
  case PROMELA_ASSERT:
  case PROMELA_PRINTF:
  case PROMELA_PRINTM:
  case PROMELA_SET_PRIORITY:
    return true;
  default:
    return false;
  }
}

/* Lists the statements that no edge executes, for the report of unreached code. */
static void lower_unreachable(struct process_builder *m) {
  const struct flow *f = &m->frame->flow;
  struct {
    struct ir_unreachable *at;
    uint32_t n, capacity;
  } list = {NULL, 0, 0};
  for (uint32_t i = 0; i < f->nodes.n; i++) {
    const struct flow_node *node = f->nodes.at[i];
    if (m->used[node->number] || !is_reportable(node))
      continue;
    struct ir_unreachable *dead = ARENA_PUSH(m->l->arena, &list);
    dead->span = node->stmt->span;
    dead->call = lower_shown_call(node->stmt->call);
    dead->is_end = node->kind == FLOW_END;
    dead->is_check = !dead->is_end && node->stmt->kind == PROMELA_ASSERT &&
                     node->stmt->a->kind != PROMELA_CONST;
  }
  m->frame->process->unreachable = list.at;
  m->frame->process->n_unreachable = list.n;
}

void lower_process(struct promela_lower *l, struct lower_frame *frame) {
  assert(l->process == NULL && frame->flow.n_locations > 0); /* flow_make() has succeeded */
  struct process_builder m = {.l = l,
                              .frame = frame,
                              .used =
                                  ARENA_ARRAY(l->arena, frame->flow.nodes.n + (size_t)1, bool)};
  const struct promela_proctype *p = frame->proctype;
  l->process = frame->process;
  lower_locations(l, frame);
  for (uint32_t i = 0; i < frame->flow.n_locations; i++)
    push_edges(&m, i, frame->flow.location[i]);
  lower_mark_checks(l, m.edges.at, m.edges.n);
  frame->process->edge = m.edges.at;
  frame->process->n_edges = m.edges.n;
  lower_unreachable(&m);
  if (p->provided != NULL)
    frame->process->provided = lower_expr(l, p->provided);
  l->process = NULL;
  frame->process->priority = p->priority != NULL ? p->priority->value : 1;
}
