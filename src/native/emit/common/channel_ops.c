/* channel_ops.c - prints the effects of sends and receives on Promela channels.
 *
 * channels.c finds the channel and prints the condition; the code printed here writes `row`.
 * Received values are saved in temporaries before the message is removed, because the row is
 * changed in place.
 */
#include "native/emit/emit.h"

#include <stdio.h>
#include <string.h>

#define FEW_MESSAGES 16u /* in a longer channel, memmove() is faster than a loop */

/* ---- the functions of a kind of channel ---- */

/* Prints tell_K(), which logs a message to run->trace: the kind of record, its length, the
 * channel and the first values; the caller logs the rest. run->muted is set during steps whose
 * events are not reported. */
static void print_tell(struct emit *e, uint32_t kind) {
  const uint32_t n = e->kinds->at[kind]->n_fields;
  text_printf(e->out,
              "\nstatic NOINLINE OPTIONAL void tell_%u(struct run *run, uint32_t kind, "
              "int32_t number",
              kind);
  for (uint32_t i = 0; i < n && i < EMIT_MAX_ARGUMENTS; i++)
    text_printf(e->out, ", int32_t v%u", i);
  emit_line(e, ") {\n  if (run->muted) return;\n  word(run->trace, kind);");
  emit_line(e, "  word(run->trace, %u);\n  word(run->trace, (uint32_t)number);", n + 1);
  for (uint32_t i = 0; i < n && i < EMIT_MAX_ARGUMENTS; i++)
    emit_line(e, "  word(run->trace, (uint32_t)v%u);", i);
  emit_line(e, "}");
}

/* Moves n messages by one position: from index m to m + 1 if `up`, otherwise from m + 1 to
 * m. */
static void shift(struct emit *e, const struct emit_chan_ref *p, const char *m, const char *n,
                  bool up) {
  const struct ir_channel *c = p->channel;
  for (uint32_t f = 0; f < c->n_fields; f++) {
    uint32_t bytes = ir_type_bytes(c->field[f]);
    emit_line(e,
              "memmove(row + %s + %u + %u * (uint32_t)(%s%s), row + %s + %u + %u * "
              "(uint32_t)(%s%s), (uint32_t)(%s) * %u);",
              p->at, emit_chan_column(c, f), bytes, m, up ? " + 1" : "", p->at,
              emit_chan_column(c, f), bytes, m, up ? "" : " + 1", n, bytes);
  }
}

/* Prints remove_K(), which removes message m from the channel at `row`. The freed cells are
 * zeroed, so that equal queues have equal bytes. */
static void print_remove(struct emit *e, uint32_t kind) {
  const struct ir_channel *c = e->kinds->at[kind];
  const struct emit_chan_ref ref = {.channel = c, .at = "0"};
  char to[160], from[160];
  emit_line(e, "\nstatic OPTIONAL void remove_%u(uint8_t *row, int32_t m) {", kind);
  e->depth++;
  emit_line(e, "const int32_t last = --%s;", emit_chan_count(to, sizeof to, &ref, "row"));
  if (c->capacity > FEW_MESSAGES) {
    shift(e, &ref, "m", "last - m", false);
  } else {
    emit_line(e, "for (; m < last; m++) {");
    for (uint32_t f = 0; f < c->n_fields; f++)
      emit_line(e, "  %s = %s;", emit_chan_cell(to, sizeof to, &ref, "row", f, "m"),
                emit_chan_cell(from, sizeof from, &ref, "row", f, "m + 1"));
    emit_line(e, "}");
  }
  for (uint32_t f = 0; f < c->n_fields; f++)
    emit_line(e, "%s = 0;", emit_chan_cell(to, sizeof to, &ref, "row", f, "last"));
  e->depth--;
  emit_line(e, "}");
}

void emit_channel_functions(struct emit *e) {
  for (uint32_t k = 0; k < e->kinds->n; k++)
    if (e->kinds->at[k]->capacity > 0) {
      print_tell(e, k);
      print_remove(e, k);
    }
}

/* ---- operations ---- */

/* Prints the check that a message has as many values as the channel has fields. */
static void check_fields(struct emit *e, const struct emit_context *in,
                         const struct ir_operation *o, const char *condition) {
  emit_check(e, in, emit_number(e, o, IR_FAULT), "%s", condition);
}

static const char *text_since(struct emit *e, size_t from) {
  return e->expr.failed ? "0" : arena_text(e->arena, e->expr.at + from, e->expr.length - from);
}

/* Evaluates the sent values into temporaries, truncated to their fields, and returns the names.
 * Unless `whole` is NULL, it receives the names of the values before truncation. */
static const char **sent_values(struct emit *e, const struct emit_context *in,
                                const struct ir_operation *o, const struct ir_channel *c,
                                const char **whole) {
  const char **value = ARENA_ARRAY(e->arena, c->n_fields + (size_t)1, const char *);
  for (uint32_t i = 0; i < c->n_fields; i++) {
    value[i] = "0";
    if (i >= o->n_values)
      continue;
    size_t from = e->expr.length;
    emit_bare(e, in, o->value[i]);
    if (whole != NULL) {
      emit_spill(e, from);
      whole[i] = text_since(e, from);
    }
    emit_fit(e, in, from, ir_range(o->value[i]), c->field[i], o->value[i]);
    emit_spill(e, from);
    value[i] = text_since(e, from);
    emit_drop(e, from);
  }
  return value;
}

static void trace_message(struct emit *e, bool sent, const struct emit_chan_ref *p,
                          const char **value) {
  const size_t from = e->expr.length;
  text_printf(&e->expr, "tell_%u(run, %s, %s", e->kinds->of[p->channel->index],
              sent ? "TS_TRACE_SEND" : "TS_TRACE_RECEIVE", p->number);
  for (uint32_t i = 0; i < p->channel->n_fields && i < EMIT_MAX_ARGUMENTS; i++)
    text_printf(&e->expr, ", %s", value[i]);
  emit_statement(e, "if (run->trace) ", from, ");");
  if (p->channel->n_fields <= EMIT_MAX_ARGUMENTS)
    return;
  emit_line(e, "if (run->trace && !run->muted) {");
  for (uint32_t i = EMIT_MAX_ARGUMENTS; i < p->channel->n_fields; i++)
    emit_line(e, "  word(run->trace, (uint32_t)%s);", value[i]);
  emit_line(e, "}");
}

/* For a sorted send, sets the variable `m` to the index of the first greater message. As in
 * Spin's verifier, `!!` compares the values before truncation. */
static void sorted_index(struct emit *e, const struct emit_chan_ref *p, const char **value,
                         const char *m, const char *number) {
  const struct ir_channel *c = p->channel;
  char text[160];
  emit_line(e, "int32_t %s = 0;", m);
  emit_line(e, "for (; %s < %s; %s++) {", m, number, m);
  for (uint32_t f = 0; f < c->n_fields; f++) {
    emit_chan_cell(text, sizeof text, p, "row", f, m);
    emit_line(e, "  if (%s > %s) break;", text, value[f]);
    emit_line(e, "  if (%s < %s) continue;", text, value[f]);
  }
  emit_line(e, "}");
}

/* In a `lossy` model, a send to a full channel is executable and loses the message (spin
 * -m). */
static void send(struct emit *e, const struct emit_context *in, const struct ir_operation *o,
                 const struct emit_chan_ref *p) {
  const struct ir_channel *c = p->channel;
  const char **whole = ARENA_ARRAY(e->arena, c->n_fields + (size_t)1, const char *);
  const bool is_sorted = ir_acts_anywhere(o, c);
  const char **value = sent_values(e, in, o, c, is_sorted && !c->is_unordered ? whole : NULL);
  char text[160], number[24], m[24];
  uint32_t label = e->labels++;
  snprintf(number, sizeof number, "cL%u", label);
  snprintf(m, sizeof m, "%sL%u", is_sorted ? "m" : "c", label);
  trace_message(e, true, p, value);
  emit_line(e, "int32_t %s = %s;", number, emit_chan_count(text, sizeof text, p, "row"));
  if (e->model->lossy) {
    emit_line(e, "if (%s < %u) {", number, c->capacity);
    e->depth++;
  }
  if (is_sorted) {
    sorted_index(e, p, c->is_unordered ? value : whole, m, number);
    char n[56];
    snprintf(n, sizeof n, "%s - %s", number, m);
    shift(e, p, m, n, true);
  }
  for (uint32_t f = 0; f < c->n_fields; f++)
    emit_line(e, "%s = %s;",
              emit_chan_cell(text, sizeof text, p, "row", f, c->capacity == 1 ? "0" : m),
              value[f]);
  emit_line(e, "%s = %s + 1;", emit_chan_count(text, sizeof text, p, "row"), number);
  if (emit_is_observed(e, o, p->value, false))
    emit_observe_message(e, in, true, p->number, value, c->n_fields);
  if (e->model->lossy) {
    e->depth--;
    emit_line(e, "}");
  }
}

/* Assigns the received values, which are in temporaries, to the receive's variables. */
static void assign(struct emit *e, const struct emit_context *in, const struct ir_operation *o,
                   const char **value, const struct ir_channel *c, uint32_t n) {
  for (uint32_t i = 0; i < n; i++) {
    const struct ir_expr *x = o->value[i];
    if (ir_is_match(x) || x->kind == IR_DROP)
      continue;
    emit_store(e, in, x, &(struct emit_value){value[i], ir_type_range(c->field[i])});
  }
}

/* `at` is C text for the index of the matching message. With o->keep, it stays in the
 * channel. */
static void receive(struct emit *e, const struct emit_context *in, const struct ir_operation *o,
                    const struct emit_chan_ref *p, const char *at) {
  const struct ir_channel *c = p->channel;
  uint32_t n = emit_used_values(o, c);
  const char **value = ARENA_ARRAY(e->arena, c->n_fields + (size_t)1, const char *);
  for (uint32_t i = 0; i < c->n_fields; i++) {
    char text[160];
    value[i] = arena_printf(e->arena, "t%u", e->temps++);
    emit_line(e, "int32_t %s = %s;", value[i],
              emit_chan_cell(text, sizeof text, p, "row", i, at));
  }
  trace_message(e, false, p, value);
  if (emit_is_observed(e, o, p->value, false))
    emit_observe_message(e, in, false, p->number, value, c->n_fields);
  if (!o->keep)
    emit_line(e, "remove_%u(row + %s, %s);", e->kinds->of[c->index], p->at, at);
  assign(e, in, o, value, c, n);
}

void emit_buffered_op(struct emit *e, const struct emit_context *in,
                      const struct ir_operation *o, const struct emit_chan_ref *p,
                      const char *at) {
  if (o->n_values != p->channel->n_fields) {
    check_fields(e, in, o, "1");
    return;
  }
  if (o->is_send)
    send(e, in, o, p);
  else
    receive(e, in, o, p, at);
}

/* ---- handshakes ---- */

void emit_rv_send(struct emit *e, const struct emit_context *in, const struct ir_operation *o,
                  const struct emit_chan_ref *p) {
  const struct ir_channel *c = p->channel;
  if (o->n_values != c->n_fields)
    check_fields(e, in, o, "1");
  const char **value = sent_values(e, in, o, c, NULL);
  for (uint32_t i = 0; i < c->n_fields; i++)
    emit_line(e, "run->value[%u] = %s;", i, value[i]);
  emit_line(e, "run->fields = %u;", c->n_fields);
  emit_line(e, "run->channel = %s;", p->number);
}

/* The only effects of a rendezvous send are resets of dead variables, where an array is reset
 * as a whole (ir/opt/clear.c). They are applied when another process receives the message.
 * Until then, run->zero lists their byte ranges; `at` is the offset of the sender's data. */
void emit_rv_resets(struct emit *e, const struct ir_edge *edge) {
  uint32_t n = 0;
  for (uint32_t i = 0; i < edge->n_effects; i++) {
    const struct ir_variable *v = edge->effect[i].target->variable;
    if (n > 0 && edge->effect[i - 1].target->variable == v)
      continue;
    struct text *t = &e->scratch;
    if (t->at)
      t->length = 0;
    emit_variable_ref(e, t, v);
    if (!t->failed)
      emit_line(e, "run->zero[%u].at = %s%s, run->zero[%u].bytes = %u;", n,
                v->owner && e->has_frames ? "at + " : "", t->at, n,
                v->length * ir_type_bytes(v->type));
    n++;
  }
  if (n == 0)
    return;
  emit_line(e, "run->n_zeroes = %u;", n);
  e->helpers |= EMIT_ZEROES;
  e->max_zeroes = MAX_OF(n, e->max_zeroes);
}

void emit_rv_receive(struct emit *e, const struct emit_context *in,
                     const struct ir_operation *o) {
  struct emit_chan_ref ref;
  const struct ir_channel *c = emit_constant_channel(e, o->channel, &ref);
  char other[40];
  snprintf(other, sizeof other, "run->fields != %u", o->n_values);
  if (kinds_may_differ(e->kinds, o))
    check_fields(e, in, o, other);
  e->helpers |= EMIT_VALUES;
  emit_line(e, "if (run->trace && !run->muted) tell_values(run, TS_TRACE_RECEIVE);");
  if (emit_is_observed(e, o, c != NULL ? ref.value : 0, true)) {
    emit_observe(e, in, true, "run->channel", "run->value");
    emit_observe(e, in, false, "run->channel", "run->value");
  }
  for (uint32_t i = 0; i < o->n_values && i < e->kinds->max_fields; i++) {
    const struct ir_expr *x = o->value[i];
    bool always;
    char value[32];
    struct ir_range range = kinds_offered(e->kinds, o, i, &always);
    if (ir_is_match(x) || x->kind == IR_DROP)
      continue;
    if (!always) {
      emit_line(e, "if (%u < run->fields) {", i);
      e->depth++;
    }
    snprintf(value, sizeof value, "run->value[%u]", i);
    emit_store(e, in, x, &(struct emit_value){value, range});
    if (!always) {
      e->depth--;
      emit_line(e, "}");
    }
  }
}
