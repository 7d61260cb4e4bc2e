/* trace.c - lowers trace and notrace assertions.
 *
 * A trace is an automaton over the messages of the channels that it names. Its location is kept
 * in a global, and sends and receives advance it (native/emit/common/trace.c). As in Spin, a
 * receive in it compares only constants and eval(…), and a send only constants. A goto that
 * forms an option by itself, or a label that needs a step, accepts any message. A trace whose
 * channels are not known statically, or that compares with a value which is not defined within
 * a step, is listed as unchecked.
 */
#include "lang/lang.h"
#include "lang/promela/lower/lower.h"
#include "lang/promela/parse/remark.h"

#include "ir/model/visit.h"

#include <string.h>

struct trace_builder {
  struct promela_lower *l;
  struct {
    struct ir_trace_edge *at;
    uint32_t n, capacity;
  } edges;
  uint8_t *watched;
  uint32_t n_channels; /* global channels, plus one since numbers start at 1 */
  const char *why;
};

static bool is_compared(const struct ir_expr *e) {
  return e->kind == IR_CONST || e->kind == IR_MATCH;
}

/* A visitor that rejects what has no value in the middle of a step. */
static void check_compared(void *context, struct ir_expr *e) {
  struct trace_builder *t = context;
  if (e->kind == IR_STUCK || e->kind == IR_ENABLED || e->kind == IR_C_EXPR)
    t->why = "it compares with timeout, enabled() or c_expr";
}

/* Appends the values that a receive compares, and NULL for each other field. */
static void add_received(struct trace_builder *t, const struct promela_stmt *stmt,
                         struct lower_exprs *values) {
  const struct ir_operation *o =
      lower_receive(t->l, stmt->span, stmt->a, &stmt->arguments, false, false);
  for (uint32_t i = 0; i < o->n_values; i++) {
    struct ir_expr *e = o->value[i];
    *ARENA_PUSH(t->l->arena, values) = !is_compared(e) ? NULL : e->kind == IR_MATCH ? e->a : e;
    if (e->kind == IR_MATCH)
      ir_visit_expr(e->a, &(struct ir_visitor){check_compared, t});
  }
}

/* The value of a field of a send if that is compared, or else NULL. Spin compares only a single
 * number or name. */
static struct ir_expr *sent_constant(struct trace_builder *t, const struct promela_expr *e,
                                     struct ir_expr *value) {
  if (e->kind == PROMELA_CONST)
    return value;
  if (!ir_is_operator(promela_operator(e)) || value->kind != IR_CONST)
    return NULL;
  const bool is_compared =
      promela_record_departure(t->l->model, t->l->diag, e->span,
                               "the trace compares this value; in Spin it matches any");
  return is_compared ? value : NULL;
}

/* Appends the constants of a send, and NULL for each other field. */
static void add_sent(struct trace_builder *t, const struct promela_stmt *stmt,
                     struct lower_exprs *values) {
  for (uint32_t i = 0; i < stmt->arguments.n; i++) {
    struct promela_expr *one[1] = {stmt->arguments.at[i]};
    struct lower_exprs scalars = {NULL, 0, 0};
    if (one[0]->kind == PROMELA_SCRATCH)
      scalars.n = 1;
    else
      lower_arguments(t->l, &(struct promela_exprs){one, 1, 1}, &scalars);
    for (uint32_t k = 0; k < scalars.n; k++)
      *ARENA_PUSH(t->l->arena, values) =
          scalars.at == NULL ? NULL : sent_constant(t, one[0], scalars.at[k]);
  }
}

static bool is_message(const struct flow_node *node) {
  return node->kind == FLOW_STEP &&
         (node->stmt->kind == PROMELA_SEND || node->stmt->kind == PROMELA_RECEIVE);
}

static bool is_local_of(const struct promela_expr *e, const void *owner) {
  return e->kind == PROMELA_VARIABLE && e->variable->owner == owner;
}

static bool reads_local(const struct promela_expr *e, const struct promela_proctype *owner) {
  return promela_find(e, is_local_of, owner) != NULL;
}

/* Whether a message of the trace names one of its own variables, which have no storage. */
static bool uses_locals(const struct flow *f) {
  for (uint32_t i = 0; i < f->nodes.n; i++) {
    const struct promela_stmt *stmt = f->nodes.at[i]->stmt;
    const struct promela_expr message = {.a = stmt->a, .arguments = stmt->arguments};
    if (is_message(f->nodes.at[i]) && reads_local(&message, f->proctype))
      return true;
  }
  return false;
}

/* The number of a statement's channel. 0, with `why` set, unless it is a constant global
 * one. */
static uint32_t channel_of(struct trace_builder *t, const struct promela_stmt *stmt) {
  const struct ir_expr *channel = lower_expr(t->l, stmt->a);
  const bool known = channel->kind == IR_CONST && channel->value >= 1 &&
                     (uint32_t)channel->value < t->n_channels;
  if (!known)
    t->why = "a channel in it is not known beforehand";
  return known ? (uint32_t)channel->value : 0;
}

/* Watches every channel operation in the trace, even an unreachable one. watched[channel] is a
 * mask of IR_TRACE_SENDS and IR_TRACE_RECEIVES. */
static void watch(struct trace_builder *t, const struct flow *f) {
  for (uint32_t i = 0; i < f->nodes.n; i++)
    if (is_message(f->nodes.at[i]))
      t->watched[channel_of(t, f->nodes.at[i]->stmt)] |=
          f->nodes.at[i]->stmt->kind == PROMELA_SEND ? IR_TRACE_SENDS : IR_TRACE_RECEIVES;
}

static void add_message(struct trace_builder *t, const struct promela_stmt *stmt,
                        struct ir_trace_edge *edge) {
  struct lower_exprs values = {NULL, 0, 0};
  edge->channel = channel_of(t, stmt);
  edge->is_send = stmt->kind == PROMELA_SEND;
  if (edge->is_send)
    add_sent(t, stmt, &values);
  else
    add_received(t, stmt, &values);
  edge->n_values = values.n;
  edge->value = values.at;
}

/* Adds the edge for a step: one that matches a send or receive, or else `any` message. The
 * parser admits no conditions in a trace, so a PROMELA_EXPR is a skip that was inserted, such
 * as for a label at the end. */
static void add_edge(struct trace_builder *t, const struct flow_node *from,
                     const struct flow_node *origin) {
  if (origin->kind == FLOW_END || origin->to == NULL)
    return;
  struct ir_trace_edge edge = {.from = from->location, .to = origin->to->location};
  const bool is_option = origin->kind == FLOW_GOTO && from->kind == FLOW_CHOICE;
  if (is_message(origin))
    add_message(t, origin->stmt, &edge);
  else if (origin->kind == FLOW_DSTEP ||
           (origin->kind == FLOW_STEP && origin->stmt->kind != PROMELA_EXPR))
    t->why = "it has a step that is no message";
  else if (promela_record_revision(t->l->model, IR_REVISION_3,
                                   origin->kind != FLOW_STEP && !is_option))
    t->why =
        "a jump at the start of a block, or the end of an atomic sequence, is a step in it";
  else if (promela_is_new_remark(t->l->model, origin->stmt->span, "any"))
    diag_warning(t->l->diag, origin->stmt->span, "as in Spin, a trace takes any message here");
  edge.any = !is_message(origin);
  *ARENA_PUSH(t->l->arena, &t->edges) = edge;
}

/* Adds the global that holds the trace's location. Its type also fits `end`, the final
 * location, which is n_locations if the end is unreachable. */
static struct ir_variable *add_location_variable(struct promela_lower *l, const struct flow *f,
                                                 const char *name, uint32_t end) {
  const uint32_t n = (end < f->n_locations ? f->n_locations : end + 1);
  struct ir_type *type = ARENA_NEW(l->arena, struct ir_type);
  struct ir_variable *v = ARENA_NEW(l->arena, struct ir_variable);
  int32_t *initial = ARENA_NEW(l->arena, int32_t);
  *type = (struct ir_type){.name = "place", .bits = n > 256 ? 16 : 8};
  *initial = (int32_t)f->start->location;
  *v = (struct ir_variable){
      .name = name, .span = f->proctype->span, .type = type, .length = 1, .initial = initial};
  struct ir_variable **all =
      ARENA_ARRAY(l->arena, l->ir.n_globals + (size_t)1, struct ir_variable *);
  for (uint32_t i = 0; i < l->ir.n_globals; i++)
    all[i] = l->ir.global[i];
  all[l->ir.n_globals++] = v;
  l->ir.global = all;
  return v;
}

/* See `unfinished` in struct ir_trace. Spin applies this test to a notrace too, and omits it
 * under pan -q. */
static const struct span *find_unfinished(struct promela_lower *l, const struct flow *f) {
  const bool negated = f->proctype->kind == PROMELA_NOTRACE;
  struct span *span = ARENA_ARRAY(l->arena, f->n_locations + (size_t)1, struct span);
  bool any = false;
  for (uint32_t i = 0; i < f->n_locations; i++)
    if (!(f->location[i]->flags & IR_VALID_END)) {
      span[i] = f->location[i]->stmt->span;
      any = true;
    }
  const bool in_spin = !l->ir.end_needs_empty;
  if (any && in_spin == negated)
    promela_remark(l->model, l->diag, f->proctype->span,
                   negated ? "a run may stop in the middle of a notrace; in Spin that is an "
                             "invalid end state"
                           : "a run must not stop in the middle of a trace; pan -q allows that",
                   "--spin does the same as Spin");
  const bool applies = l->model->as_spin ? in_spin : !negated;
  return promela_record_revision(l->model, IR_REVISION_3, any && applies) ? span : NULL;
}

/* Builds the trace automaton. Returns why it cannot be run ("" if an error has been reported),
 * or NULL. */
static const char *make_trace(struct promela_lower *l, struct lower_frame *frame) {
  const bool negated = frame->proctype->kind == PROMELA_NOTRACE;
  const struct flow *f = &frame->flow;
  struct trace_builder t = {.l = l, .n_channels = 1};
  if (!flow_make(&frame->flow))
    return "";
  if (uses_locals(f))
    return "it uses variables of its own";
  for (uint32_t i = 0; i < l->channels.n; i++)
    if (l->channels.at[i]->owner == NULL)
      t.n_channels++;
  t.watched = ARENA_ARRAY(l->arena, t.n_channels, uint8_t);
  watch(&t, f);
  uint32_t end = f->n_locations;
  for (uint32_t i = 0; i < f->n_locations && t.why == NULL; i++) {
    if (f->location[i]->kind == FLOW_END)
      end = i;
    for (uint32_t k = 0; k < f->location[i]->edges.n; k++)
      add_edge(&t, f->location[i], f->location[i]->edges.at[k].origin);
  }
  if (t.why != NULL)
    return t.why;
  struct ir_trace *trace = ARENA_NEW(l->arena, struct ir_trace);
  *trace = (struct ir_trace){
      .span = frame->proctype->span,
      .message = negated ? "the run is one that notrace forbids"
                         : "the trace has no event that fits this message",
      .location = add_location_variable(l, f, negated ? "notrace" : "trace", end),
      .negated = negated,
      .end = end,
      .unfinished = find_unfinished(l, f),
      .n_locations = f->n_locations + 1,
      .n_edges = t.edges.n,
      .edge = t.edges.at,
      .n_channels = t.n_channels,
      .watched = t.watched};
  unsigned labels = 0;
  for (uint32_t i = 0; i < f->n_locations; i++)
    labels |= f->location[i]->flags & (IR_ACCEPTING | IR_PROGRESS);
  if (labels != 0)
    diag_warning(l->diag, trace->span, "accept and progress labels in a trace have no effect");
  trace->has_accept_label = (labels & IR_ACCEPTING) != 0;
  l->ir.trace = trace;
  return NULL;
}

void lower_trace(struct promela_lower *l, const struct language_options *o) {
  for (uint32_t i = 0; i < o->n_claims; i++)
    if (strcmp(o->claim[i], "none") == 0)
      return;
  for (uint32_t i = 0; i < l->model->proctypes.n; i++) {
    const enum promela_process_kind kind = l->model->proctypes.at[i]->kind;
    if (kind != PROMELA_TRACE && kind != PROMELA_NOTRACE)
      continue;
    const char *why = make_trace(l, &l->frame[i]);
    if (why == NULL && o->acceptance && l->ir.trace->has_accept_label)
      l->ir.unchecked[l->ir.n_unchecked++] = (struct ts_unchecked){
          .kind = TS_UNCHECKED_CLAIM, .text = "an accept label in a trace"};
    if (why != NULL)
      l->ir.unchecked[l->ir.n_unchecked++] = (struct ts_unchecked){
          .kind = TS_UNCHECKED_TRACE,
          .text = arena_printf(l->arena, "%s (%s)", kind == PROMELA_TRACE ? "trace" : "notrace",
                               why)};
  }
}
