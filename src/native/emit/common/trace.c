/* trace.c - prints the automaton of a Promela `trace` or `notrace` declaration.
 *
 * The generated function observe() is called for each message that is sent or received, and
 * takes the one edge that matches it. A trace is violated if no edge matches, and a notrace if
 * it reaches its end. The event then has a fault like a failed assertion. Two matching edges
 * are a model error.
 *
 * The automaton's location is a global variable. As in Spin, _pid is that of the receiver.
 */
#include "native/emit/emit.h"

#include <stdio.h>

bool emit_is_observed(const struct emit *e, const struct ir_operation *o, uint32_t channel,
                      bool handshake) {
  const struct ir_trace *t = e->model->trace;
  if (t == NULL || o->keep)
    return false;
  if (channel == 0)
    return true;
  if (channel >= t->n_channels)
    return false;
  if (handshake)
    return t->watched[channel] != 0;
  return (t->watched[channel] & (o->is_send ? IR_TRACE_SENDS : IR_TRACE_RECEIVES)) != 0;
}

/* Bit 0 of `changed` marks the globals, which include the automaton's location. */
void emit_observe(struct emit *e, const struct emit_context *in, bool sends, const char *number,
                  const char *values) {
  const uint32_t label = e->labels++;
  emit_line(e, "const uint32_t e%u = observe(row, %s, %u, %s, %s, &broken);", label, in->self,
            sends, number, values);
  emit_line(e, "changed |= 1;");
  e->escaped = true;
  e->helpers |= in->escape.needs;
  emit_line(e, "if (e%u != TS_NONE) {", label);
  emit_line(e, "  %se%u%s", in->escape.head, label, in->escape.tail);
  emit_line(e, "}");
}

void emit_observe_message(struct emit *e, const struct emit_context *in, bool sends,
                          const char *number, const char *const *value, uint32_t n) {
  char name[24];
  snprintf(name, sizeof name, "v%u", e->labels++);
  emit_line(e, "const int32_t %s[] = {%s", name, n == 0 ? "0" : value[0]);
  for (uint32_t i = 1; i < n; i++)
    emit_line(e, "  , %s", value[i]);
  emit_line(e, "};");
  emit_observe(e, in, sends, number, name);
}

/* Prints the test of one edge against the message. A NULL value matches anything. */
static void print_edge(struct emit *e, const struct emit_context *in,
                       const struct ir_trace_edge *edge) {
  uint32_t open = 0;
  if (!edge->any) {
    emit_line(e, "if (sends == %u && channel == %u) {", edge->is_send, edge->channel);
    e->depth++;
    open++;
  }
  for (uint32_t i = 0; i < edge->n_values; i++) {
    if (edge->value[i] == NULL)
      continue;
    char head[48];
    snprintf(head, sizeof head, "if (value[%u] == ", i);
    const size_t from = e->expr.length;
    emit_operand(e, in, edge->value[i]);
    emit_statement(e, head, from, ") {");
    e->depth++;
    open++;
  }
  emit_line(e, "if (found++ == 0) to = %u;", edge->to);
  for (; open > 0; open--) {
    e->depth--;
    emit_line(e, "}");
  }
}

/* Prints the early return for channels and operations that the trace does not observe. In
 * watched[], bit 0 stands for receives and bit 1 for sends. */
static void print_scope(struct emit *e) {
  const struct ir_trace *t = e->model->trace;
  emit_line(e, "static const uint8_t watched[] = {0");
  for (uint32_t i = 1; i < t->n_channels; i++)
    emit_line(e, ", %u", t->watched[i]);
  emit_line(e, "};");
  emit_line(
      e,
      "if ((uint32_t)channel >= %u || !(watched[channel] >> sends & 1))\n    return TS_NONE;",
      t->n_channels);
}

/* Prints the move to the matching edge's target, or the fault. `negated` means notrace. `found`
 * counts the matching edges, and *broken receives a violation, while a model error is
 * returned. */
static void print_move(struct emit *e, const struct emit_context *in) {
  const struct ir_trace *t = e->model->trace;
  const uint32_t fault = emit_number(e, t, IR_FAULT);
  const uint32_t several = emit_number(e, t, IR_SECOND_FAULT);
  const struct ir_expr target = {.kind = IR_VARIABLE, .span = t->span, .variable = t->location};
  const struct emit_value value = {"(int32_t)to", ir_type_range(t->location->type)};
  if (t->negated) {
    emit_line(e, "if (found == 0) to = %u;", t->end);
    emit_line(e, "else if (to == %u && *broken == TS_NONE) *broken = %u;", t->end, fault);
    emit_line(e, "if (found > 1 && to != %u) return %u;", t->end, several);
  } else {
    emit_line(e, "if (found == 0 && *broken == TS_NONE) *broken = %u;", fault);
    emit_line(e, "if (found == 0) return TS_NONE;");
    emit_line(e, "if (found > 1) return %u;", several);
  }
  emit_store(e, in, &target, &value);
  emit_line(e, "return TS_NONE;");
}

void emit_trace(struct emit *e) {
  const struct ir_trace *t = e->model->trace;
  if (t == NULL)
    return;
  emit_line(
      e,
      "\nstatic uint32_t observe(uint8_t *row, uint32_t self, uint32_t sends, int32_t channel, "
      "const int32_t *value,\n                        uint32_t *broken) {");
  e->depth = 1;
  emit_line(e, "const uint8_t *const s = row;");
  emit_line(e, "uint32_t found = 0, to = 0;");
  emit_line(e, "struct run nothing, *const run = &nothing;");
  emit_line(e, "memset(run, 0, sizeof *run);");
  struct emit_context in = emit_context("s", "row");
  in.frame = in.own_frame = "slot_at[self]";
  emit_escape(&in, 0, "return ", ";");
  print_scope(e);
  struct ir_expr at = {.kind = IR_VARIABLE, .span = t->span, .variable = t->location};
  e->temps = 0;
  emit_begin_event(e);
  size_t from = e->expr.length;
  emit_operand(e, &in, &at);
  emit_statement(e, "switch (", from, ") {");
  for (uint32_t i = 0, k; i < t->n_edges; i = k) {
    emit_line(e, "case %u: {", t->edge[i].from);
    e->depth++;
    for (k = i; k < t->n_edges && t->edge[k].from == t->edge[i].from; k++)
      print_edge(e, &in, &t->edge[k]);
    emit_line(e, "break;");
    e->depth--;
    emit_line(e, "}");
  }
  emit_line(e, "}");
  print_move(e, &in);
  e->depth = 0;
  emit_line(e, "}");
}
