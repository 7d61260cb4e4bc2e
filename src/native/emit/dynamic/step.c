/* step.c - prints one edge of a template: a step, a rendezvous offer, or its receive.
 *
 * A rendezvous send *offers* its message, which a receive of another process may then accept.
 *
 * This file prints the guard and the tests on channels. successor.c prints what an executable
 * step does.
 */
#include "native/emit/dynamic/step.h"

#include <stdio.h>

static void close_brace(struct emit *e) {
  e->depth--;
  emit_line(e, "}");
}

/* Prints the label to which failed checks jump, if there were any. */
static void emit_label(struct emit *e, uint32_t label) {
  if (e->escaped)
    emit_line(e, "afterL%u:;", label);
}

/* After a model error in a condition, the step counts as executable. */
static void escape_condition(struct emit_context *in, const struct emit_step *s) {
  char head[96], tail[48];
  snprintf(head, sizeof head, "n = condition_failed(run, n, act + %uu, ", s->number);
  snprintf(tail, sizeof tail, "); goto afterL%u;", s->label);
  emit_escape(in, EMIT_CONDITIONS, head, tail);
}

/* ---- channels ---- */

/* True if the edge may receive from the rendezvous channel with this number. */
static bool listens(const struct emit *e, const struct ir_edge *edge, uint32_t channel) {
  const struct ir_operation *o = edge->operation;
  struct emit_chan_ref ref;
  return o && !o->is_send && !o->keep &&
         (!emit_constant_channel(e, o->channel, &ref) || ref.value == channel);
}

/* Appends to `expr` a term that sets bit i if process i is at a location that may receive. If
 * the test would be costly (several templates, a wide location or many receives), the bit is
 * always set. `where` is a mask of the receiving locations below 64. */
static void find_listener(struct emit *e, uint32_t i, uint32_t channel) {
  const struct ir_slot *slot = &e->model->slot[i];
  const struct ir_process *p = slot->instance[0].process;
  uint32_t n = 0, at = slot->offset + p->location_offset;
  for (uint32_t k = 0; k < slot->n_instances; k++)
    for (uint32_t j = 0; j < slot->instance[k].process->n_edges; j++)
      if (listens(e, &slot->instance[k].process->edge[j], channel))
        n++;
  if (n == 0)
    return;
  if (slot->n_instances > 1 || p->location_bytes > 1 || n > 8) {
    text_printf(&e->expr, " | 1ull << %u", i);
    return;
  }
  uint64_t where = 0;
  text_puts(&e->expr, " | (uint64_t)(0");
  for (uint32_t j = 0; j < p->n_edges; j++) {
    if (!listens(e, &p->edge[j], channel))
      continue;
    if (p->edge[j].from < 64)
      where |= UINT64_C(1) << p->edge[j].from;
    else
      text_printf(&e->expr, " | (s[%u] == %u)", at, p->edge[j].from);
  }
  if (where != 0 && p->n_locations > 64)
    text_printf(&e->expr, " | (s[%u] < 64 && (0x%llxull >> s[%u] & 1))", at,
                (unsigned long long)where, at);
  else if (where != 0)
    text_printf(&e->expr, " | (0x%llxull >> s[%u] & 1)", (unsigned long long)where, at);
  text_printf(&e->expr, ") << %u", i);
}

/* Appends to `expr` the mask of the processes that may receive the offer, which is far cheaper
 * than trying them all. False if the channel is not constant or there are over 64 slots. */
static bool find_listeners(struct emit *e, const struct emit_chan_ref *ref) {
  if (ref->value == 0 || e->model->n_slots > 64)
    return false;
  text_puts(&e->expr, "0ull");
  for (uint32_t i = 0; i < e->model->n_slots; i++)
    find_listener(e, i, ref->value);
  return true;
}

/* Prints a rendezvous send, which offers the message to all other processes. The sender's move
 * and the resets of its dead variables are only noted in `run`, and are applied by each
 * receiver. handshake() sets run->partner if there was one. run->probe is set while the code
 * only tests whether the process can move.
 *
 * A rendezvous is explored like an atomic sequence: begin() is true if it opens one, which
 * end() must then finish. */
static void offer(struct emit *e, const struct emit_context *in, const struct emit_step *s) {
  const struct ir_process *p = s->process;
  emit_line(e, "{");
  e->depth++;
  emit_begin_event(e);
  emit_rv_send(e, in, s->edge->operation, s->ref);
  size_t from = e->expr.length;
  bool has_mask = find_listeners(e, s->ref);
  if (has_mask) {
    emit_statement(e, "const uint64_t who = ", from, ";");
    emit_line(e, "if (who || run->probe) {");
    e->depth++;
  }
  emit_line(e, "const uint32_t before = n;");
  emit_line(e, "const int32_t outer = begin(run, act + %uu);", s->number);
  emit_line(e, "run->sender_at = at + %u;", p->location_offset);
  emit_line(e, "run->sender_bytes = %u;", p->location_bytes);
  emit_line(e, "run->sender_to = %u;", s->edge->to);
  emit_rv_resets(e, s->edge);
  e->helpers |= EMIT_VALUES;
  emit_line(e, "if (run->trace && !run->muted) tell_values(run, TS_TRACE_SEND);");
  emit_line(e, "n = handshake(run, s, n, self, %s, %s);", emit_mask_text(e, s->edge),
            has_mask ? "who" : "~0ull");
  emit_line(e, "if (run->partner) run->reached[%u] = 1;",
            e->numbering.statement[p->index] + (uint32_t)(s->edge - p->edge));
  emit_sole_offer(e, s);
  if (s->has_else)
    emit_line(e, "tried |= run->partner;");
  if (s->has_escapes)
    emit_line(e, "group = run->partner ? %u : 0;", s->edge->escape);
  emit_line(e, "if (outer) n = end(run, n, before);");
  if (has_mask) {
    e->depth--;
    emit_line(e, "} else {");
    emit_line(e, s->has_escapes ? "  run->channel = 0, group = 0;" : "  run->channel = 0;");
    emit_line(e, "}");
  }
  e->depth--;
  emit_line(e, "}");
}

/* Prints a send or receive on the channel step->ref, with its condition. */
static void channel_step(struct emit *e, const struct emit_context *in,
                         const struct emit_step *step) {
  const struct ir_operation *o = step->edge->operation;
  struct emit_step s = *step;
  struct emit_context own = *in;
  char found[24];
  escape_condition(&own, &s);
  if (!s.ref->channel->capacity) {
    if (o->is_send)
      offer(e, &own, &s);
    return;
  }
  emit_line(e, "{");
  e->depth++;
  emit_begin_event(e); /* forget the writes printed for another kind of channel */
  size_t from = e->expr.length;
  emit_executable(e, &own, o, s.ref, found);
  s.found = found;
  emit_statement(e, "if (", from, ") {");
  e->depth++;
  emit_step_body(e, &own, &s);
  close_brace(e);
  close_brace(e);
}

/* Prints the step for one kind of channel. Failed checks of kind 0 jump to the edge's label,
 * and each other kind has its own label. */
static void kind_step(struct emit *e, const struct emit_context *in, struct emit_step *s,
                      uint32_t kind) {
  bool escaped = e->escaped;
  if (kind == 0) {
    channel_step(e, in, s);
    return;
  }
  s->label = e->labels++;
  e->escaped = false;
  channel_step(e, in, s);
  emit_label(e, s->label);
  e->escaped = escaped;
}

/* Prints a send or receive that the process initiates. If the channel is not constant, it is
 * looked up at run time, and the step is printed for each kind. */
static void operation_step(struct emit *e, const struct emit_context *in,
                           const struct emit_step *s) {
  struct emit_chan_ref ref;
  struct emit_step one = *s;
  char kind[24];
  one.ref = &ref;
  emit_exclusive(e, in, s->edge->operation->channel);
  if (emit_constant_channel(e, s->edge->operation->channel, &ref)) {
    channel_step(e, in, &one);
    return;
  }
  bool several = emit_search_channel(e, in, s->edge->operation->channel, &ref, kind);
  for (uint32_t k = 0; k < e->kinds->n; k++) {
    ref.channel = e->kinds->at[k];
    if (!ref.channel->capacity && !s->edge->operation->is_send)
      continue;
    emit_line(e, several ? "if (%s == %u) {" : "{", kind, k);
    e->depth++;
    kind_step(e, in, &one, k);
    close_brace(e);
  }
  emit_end_search(e, &ref, kind);
}

/* Prints the receive of the message that is being offered. */
static void passive_step(struct emit *e, const struct emit_context *in,
                         const struct emit_step *s) {
  const struct ir_operation *o = s->edge->operation;
  struct emit_chan_ref ref;
  size_t from = e->expr.length;
  if (emit_constant_channel(e, o->channel, &ref)) {
    text_printf(&e->expr, "run->channel == %s", ref.number);
  } else {
    text_puts(&e->expr, "run->channel == ");
    emit_operand(e, in, o->channel);
  }
  emit_statement(e, "if (", from, ") {");
  e->depth++;
  if (s->checks_provided)
    emit_line(e, "if (denied != TS_NONE) return receiver_failed(run, n, act + %uu, denied);",
              s->number);
  e->helpers |= s->checks_provided ? EMIT_RECEIVER_FAILED : 0;
  bool matches = emit_matches(e, in, o);
  if (matches) {
    emit_statement(e, "if (", from, ") {");
    e->depth++;
  }
  emit_exclusive(e, in, o->channel);
  emit_step_body(e, in, s);
  if (matches)
    close_brace(e);
  close_brace(e);
}

/* ---- edges ---- */

/* Prints `if (guard) {`. False if the guard always holds, so that nothing was printed. As in
 * Spin, only the youngest process may end. */
static bool open_guard(struct emit *e, const struct emit_context *in,
                       const struct ir_edge *edge, size_t from) {
  bool ends = (edge->flags & IR_ENDS) != 0;
  bool depends = edge->guard != NULL && emit_decide(e, in, edge->guard) != EMIT_ALWAYS;
  if (!ends && !depends)
    return false;
  text_puts(&e->expr, ends ? "self + 1 == LIVE(s)" : "");
  text_puts(&e->expr, ends && depends ? " && " : "");
  if (depends)
    emit_truth(e, in, edge->guard, !ends);
  emit_statement(e, "if (", from, ") {");
  e->depth++;
  return true;
}

void emit_edge_block(struct emit *e, struct emit_step *s) {
  const struct ir_edge *edge = s->edge;
  size_t from = e->expr.length;
  e->temps = 0;
  s->label = e->labels++;
  emit_begin_event(e);
  emit_edge_comment(e, s->mode == EMIT_PASSIVE ? "takes " : "", s->process, edge);
  if (s->has_escapes)
    emit_line(e, "if (group && group != %u) break;", edge->escape);
  emit_line(e, "{");
  e->depth++;
  e->escaped = false;
  struct emit_context in = emit_context("s", "row");
  escape_condition(&in, s);
  bool has_guard = open_guard(e, &in, edge, from);
  if (s->mode == EMIT_PASSIVE)
    passive_step(e, &in, s);
  else if (edge->operation)
    operation_step(e, &in, s);
  else
    emit_step_body(e, &in, s);
  if (has_guard)
    close_brace(e);
  close_brace(e);
  emit_label(e, s->label);
}
