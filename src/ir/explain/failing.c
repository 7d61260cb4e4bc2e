/* failing.c - finds the values with which a statement failed.
 *
 * The compiled code reports only which statement failed, and that may be in the middle of an
 * event. The event is therefore executed again (execute.h), and each statement and effect is
 * examined just before it runs.
 */
#include "ir/explain/failing.h"

#include "ir/explain/execute.h"

struct replay {
  struct arena *arena;
  struct evaluation e;
  struct ts_position fault;
  const char *why;
  struct ts_reads reads;            /* what the latest statement or effect has read */
  const struct ir_process *process; /* the process of the latest statement */
};

/* True if the span begins at the position of the fault, or if that position is unknown. */
static bool is_at_fault(const struct replay *r, struct span span) {
  const struct ts_position position = ir_position(span);
  return r->fault.file == NULL || (position.file != NULL && position.line == r->fault.line &&
                                   position.column == r->fault.column);
}

/* Explains the model error that evaluating `x` causes, or returns NULL. */
static const char *failure(struct replay *r, const struct ir_expr *x) {
  return x == NULL ? NULL : reason_failure(r->arena, &r->e, x);
}

static const char *values_or_null(struct replay *r, const struct ir_expr *x) {
  const char *values = reason_values(r->arena, &r->e, x, "=");
  return *values == '\0' ? NULL : values;
}

/* Explains why an effect fails, or returns NULL if it is not known to. */
static const char *effect_failure(struct replay *r, const struct ir_effect *effect) {
  if (effect->kind == IR_ASSERT && is_at_fault(r, effect->span)) {
    struct evaluation e = r->e;
    e.reads = NULL; /* the list of values notes only those of the parts that decide */
    const struct ir_value value = evaluate(&e, effect->value);
    if (value.known && value.value == 0)
      return values_or_null(r, effect->value);
  }
  const char *why = failure(r, effect->value);
  if (why == NULL)
    why = failure(r, effect->target);
  for (uint32_t i = 0; i < effect->n_arguments && why == NULL; i++)
    why = failure(r, effect->argument[i]);
  if (why == NULL && effect->kind == IR_SET_PRIORITY && is_at_fault(r, effect->span))
    why = reason_number(r->arena, &r->e, effect->value);
  if (why == NULL && effect->kind == IR_RUN && r->fault.file != NULL &&
      is_at_fault(r, effect->span))
    why = arena_printf(r->arena, "there are %u processes", evaluate_live(&r->e));
  return why;
}

/* Explains a channel expression that denotes no channel, or returns NULL. */
static const char *no_channel(struct replay *r, const struct ir_operation *o) {
  if (o->channel == NULL || evaluate_channel(&r->e, o->channel) != TS_NONE)
    return NULL;
  const char *why = failure(r, o->channel);
  return why != NULL ? why : reason_no_channel(r->arena, &r->e, o->channel);
}

static bool blocks_d_step(const struct replay *r, const struct ir_move *move) {
  const struct ir_edge *edge = move->edge;
  struct evaluation e = r->e;
  e.reads = NULL;
  if (edge->guard == NULL || !(move->process->location[edge->from].flags & IR_IN_DSTEP))
    return false;
  const struct ir_value value = evaluate(&e, edge->guard);
  return value.known && value.value == 0;
}

/* Explains why the conditions or the message of a statement fail, or returns NULL. */
static const char *move_failure(struct replay *r, const struct ir_move *move) {
  const struct ir_edge *edge = move->edge;
  const struct ir_operation *o = edge->operation;
  const char *why = failure(r, move->process->provided);
  if (why == NULL)
    why = failure(r, edge->guard);
  if (why == NULL && blocks_d_step(r, move))
    why = values_or_null(r, edge->guard);
  if (why == NULL && o != NULL)
    why = no_channel(r, o);
  for (uint32_t i = 0; o != NULL && i < o->n_values && why == NULL; i++)
    why = failure(r, o->value[i]->kind == IR_MATCH ? o->value[i]->a : o->value[i]);
  for (uint32_t i = 0; i < edge->n_values && why == NULL; i++)
    why = failure(r, edge->value[i]);
  return why;
}

static bool check(void *context, const struct evaluation *e, const struct ir_move *move,
                  const struct ir_effect *effect) {
  struct replay *r = context;
  r->e = *e;
  r->e.reads = &r->reads;
  r->e.lack = &r->reads.lack;
  r->reads.n = 0;
  r->process = move != NULL ? move->process : r->process;
  r->why = effect != NULL ? effect_failure(r, effect) : move_failure(r, move);
  return r->why != NULL;
}

static bool precedes(struct ts_position a, struct ts_position b) {
  return a.line < b.line || (a.line == b.line && a.column < b.column);
}

/* A statement inside a sequence whose condition fails is not among the executed ones. It is the
 * next statement of the process that contains the position of the fault. */
static const char *next_failure(struct replay *r) {
  const struct ir_process *p = r->process;
  if (p == NULL || r->fault.file == NULL || r->e.instance == NULL ||
      r->e.instance->process != p)
    return NULL;
  const uint32_t at = evaluate_location(&r->e, p, r->e.instance);
  for (const struct ir_edge *edge = p->edge; edge < p->edge + p->n_edges; edge++) {
    const struct span end = {edge->span.source, edge->span.end, edge->span.end};
    if (edge->from == at && !precedes(r->fault, ir_position(edge->span)) &&
        precedes(r->fault, ir_position(end)))
      return move_failure(r,
                          &(struct ir_move){.process = r->e.instance->process, .edge = edge});
  }
  return NULL;
}

/* Executes `part`, the actions of the event up to the fault, from the state `before`. Returns
 * the explanation, or NULL if there is none. */
const char *failing_values(const struct ts_explain *explain, const uint8_t *before,
                           const struct ts_event_prefix *part, struct arena *arena) {
  struct replay r = {.arena = arena, .fault = part->position};
  const struct execute_request request = {.explain = explain,
                                          .before = before,
                                          .steps = part,
                                          .observer = part->observer,
                                          .check = check,
                                          .context = &r};
  execute(&request, arena_alloc(arena, execute_bytes(explain->shape)));
  if (r.why == NULL) {
    r.reads.n = 0;
    r.why = next_failure(&r);
  }
  if (r.why != NULL && part->reads != NULL)
    *part->reads = r.reads;
  return r.why;
}
