/* channels.c - Promela channels: lookup by number, cell addresses and executability.
 *
 * A constant channel number, which is the usual case, yields code with constant offsets. Any
 * other number is looked up at run time: in a table, or by a function if processes have local
 * channels. Channels with the same layout form a *kind*. The code is then printed once per
 * kind, with the offset in a variable. Conditions read the state emit_context.now.
 */
#include "native/emit/emit.h"

#include <stdio.h>
#include <string.h>

/* ---- lookup ---- */

/* The component of a global channel; 0 for a rendezvous channel, which has none. */
static uint32_t component_of(const struct emit *e, const struct ir_channel *c) {
  if (!c->capacity)
    return 0;
  return e->shape->variable[e->shape->slot[c->data_slot].variable].component;
}

const struct ir_channel *emit_constant_channel(const struct emit *e, const struct ir_expr *x,
                                               struct emit_chan_ref *ref) {
  const uint32_t number = kinds_constant(e->kinds, x);
  const struct ir_channel *c = e->kinds->global[number];
  if (c) {
    ref->channel = c;
    snprintf(ref->at, sizeof ref->at, "%u", c->data_offset);
    snprintf(ref->component, sizeof ref->component, "%u", component_of(e, c));
    snprintf(ref->number, sizeof ref->number, "%u", number);
    ref->value = number;
  }
  return c;
}

bool emit_search_channel(struct emit *e, const struct emit_context *in, const struct ir_expr *x,
                         struct emit_chan_ref *ref, char kind[24]) {
  size_t from = e->expr.length;
  uint32_t label = e->labels++;
  uint32_t fault = emit_number(e, x, IR_FAULT);
  emit_operand(e, in, x);
  emit_spill(e, from);
  snprintf(ref->number, sizeof ref->number, "%s", e->expr.failed ? "0" : e->expr.at + from);
  emit_drop(e, from);
  snprintf(ref->at, sizeof ref->at, "atL%u", label);
  snprintf(ref->component, sizeof ref->component, "ofL%u", label);
  snprintf(kind, 24, "kindL%u", label);
  ref->value = 0;
  e->helpers |= EMIT_CHANNELS;
  if (e->kinds->has_locals) {
    emit_line(e, "uint32_t atL%u = 0, ofL%u = 0;", label, label);
    emit_line(e, "uint32_t kindL%u = find_channel(%s, %s, &atL%u, &ofL%u);", label, in->now,
              ref->number, label, label);
    emit_check(e, in, fault, "kindL%u == TS_NONE", label);
  } else {
    emit_check(e, in, fault, "(uint32_t)(%s - 1) >= %uu", ref->number, e->kinds->n_globals);
  }
  ref->lookup_end = e->out->length;
  return e->kinds->n > 1;
}

/* The generated tables that are indexed by channel number. */
static const struct {
  const char *type, *name;
  unsigned helper;
} channel_table[] = {{"uint32_t", "channel_at", EMIT_CHANNEL_AT},
                     {"uint32_t", "channel_of", EMIT_CHANNEL_OF},
                     {"uint8_t", "channel_kind", EMIT_CHANNEL_KIND}};

/* Without local channels, the table reads are inserted only now, for the variables that this
 * code mentions. */
void emit_end_search(struct emit *e, const struct emit_chan_ref *ref, const char *kind) {
  const char *const word[] = {ref->at, ref->component, kind};
  char line[120];
  if (e->kinds->has_locals) {
    e->helpers |= EMIT_CHANNEL_AT | EMIT_CHANNEL_OF | EMIT_CHANNEL_KIND;
    return;
  }
  for (int t = 0; t < 3; t++) {
    snprintf(line, sizeof line, "const uint32_t %s = %s[%s];", word[t], channel_table[t].name,
             ref->number);
    if (emit_declare(e, ref->lookup_end, word[t], line))
      e->helpers |= channel_table[t].helper;
  }
}

static void print_tables(struct emit *e) {
  const struct ir_model *m = e->model;
  for (int t = 0; t < 3; t++) {
    if (!(e->helpers & channel_table[t].helper))
      continue;
    text_printf(&e->tables, "static const %s %s[] = {0", channel_table[t].type,
                channel_table[t].name);
    for (uint32_t i = 0; i < m->n_channels; i++) {
      const struct ir_channel *c = m->channel[i];
      if (!c->owner)
        text_printf(&e->tables, ", %u",
                    t == 0   ? c->data_offset
                    : t == 1 ? component_of(e, c)
                             : e->kinds->of[i]);
    }
    text_puts(&e->tables, "};\n");
  }
}

/* Prints the case of find_channel() for a process k of this template: the channel is one of its
 * own, or else `number` skips them. */
static void print_local_channels(struct emit *e, const struct ir_process *p) {
  const struct ir_model *m = e->model;
  emit_line(e, "case %u:", p->index + 1);
  emit_line(e, "  if (number < %u)", p->n_own_channels);
  emit_line(e, "    switch (number) {");
  for (uint32_t i = 0, k = 0; i < m->n_channels; i++) {
    const struct ir_channel *c = m->channel[i];
    if (c->owner != p)
      continue;
    emit_line(e, "    case %u:", k++);
    emit_line(e, "      *at = slot_at[k] + %u;", c->capacity ? c->data_offset : 0);
    emit_line(e, "      return %u;", e->kinds->of[i]);
  }
  emit_line(e, "    }");
  emit_line(e, "  number -= %u;", p->n_own_channels);
  emit_line(e, "  break;");
}

/* find_channel() returns the kind of a channel, or TS_NONE, with its offset in *at and its
 * component in *of. Local channels are numbered after the global ones, in the order of their
 * processes. */
void emit_find_channel(struct emit *e) {
  const struct ir_model *m = e->model;
  print_tables(e);
  if (!e->kinds->has_locals)
    return;
  e->out = &e->tables;
  emit_line(e, "\nstatic uint32_t find_channel(const uint8_t *s, int32_t number, uint32_t *at, "
               "uint32_t *of) {");
  e->depth = 1;
  emit_line(e, "uint32_t k;");
  emit_line(e, "if (number < 1) return TS_NONE;");
  emit_line(e, "if (number <= %u) {", e->kinds->n_globals);
  emit_line(e, "  *at = channel_at[number];");
  emit_line(e, "  *of = channel_of[number];");
  emit_line(e, "  return channel_kind[number];");
  emit_line(e, "}");
  emit_line(e, "number -= %u;", e->kinds->n_globals + 1);
  emit_line(e, "for (k = 0; k < LIVE(s); k++) {");
  emit_line(e, "  *of = FIRST_SLOT + k;");
  emit_line(e, "  switch (template_of(s, (int32_t)k)) {");
  for (uint32_t p = 0; p < m->n_processes; p++)
    if (m->process[p]->n_own_channels && m->process[p]->n_instances)
      print_local_channels(e, m->process[p]);
  emit_line(e, "  default:\n      break;");
  emit_line(e, "  }");
  emit_line(e, "}");
  emit_line(e, "return TS_NONE;");
  e->depth = 0;
  emit_line(e, "}");
  e->out = &e->body;
}

/* ---- cells ---- */

/* A channel stores one array (column) per field. */
uint32_t emit_chan_column(const struct ir_channel *c, uint32_t f) {
  return ir_channel_cell(c, 0, f).offset - c->data_offset;
}

static bool is_signed_field(const struct ir_channel *c, uint32_t f) {
  return !c->field[f] || c->field[f]->is_signed;
}

const char *emit_chan_cell(char *out, size_t size, const struct emit_chan_ref *p,
                           const char *base, uint32_t f, const char *index) {
  const struct ir_channel *c = p->channel;
  uint32_t bytes = ir_type_bytes(c->field[f]);
  bool s = is_signed_field(c, f);
  char offset[80];
  if (strcmp(index, "0") == 0)
    snprintf(offset, sizeof offset, "%s + %u", p->at, emit_chan_column(c, f));
  else if (bytes == 1)
    snprintf(offset, sizeof offset, "%s + %u + (uint32_t)(%s)", p->at, emit_chan_column(c, f),
             index);
  else
    snprintf(offset, sizeof offset, "%s + %u + %u * (uint32_t)(%s)", p->at,
             emit_chan_column(c, f), bytes, index);
  if (bytes == 1 && !s)
    snprintf(out, size, "%s[%s]", base, offset);
  else
    snprintf(out, size, "%c%u(%s, %s)", s || bytes == 4 ? 'I' : 'U', bytes * 8, base, offset);
  return out;
}

const char *emit_chan_count(char *out, size_t size, const struct emit_chan_ref *p,
                            const char *base) {
  const struct ir_channel *c = p->channel;
  uint32_t at = c->count_offset - c->data_offset;
  if (c->count_bytes == 1)
    snprintf(out, size, "%s[%s + %u]", base, p->at, at);
  else
    snprintf(out, size, "%c%u(%s, %s + %u)", c->count_bytes == 4 ? 'I' : 'U',
             c->count_bytes * 8, base, p->at, at);
  return out;
}

uint32_t emit_used_values(const struct ir_operation *o, const struct ir_channel *c) {
  return MIN_OF(o->n_values, c->n_fields);
}

/* ---- conditions ---- */

/* The C text of each value that a receive must match, or NULL where it matches nothing. The
 * texts may be evaluated repeatedly. */
static const char **match_values(struct emit *e, const struct emit_context *in,
                                 const struct ir_operation *o, uint32_t n) {
  const char **value = ARENA_ARRAY(e->arena, n + (size_t)1, const char *);
  for (uint32_t i = 0; i < n; i++) {
    if (!ir_is_match(o->value[i]))
      continue;
    size_t from = e->expr.length;
    emit_operand(e, in, o->value[i]);
    if (ir_range(o->value[i]).low != ir_range(o->value[i]).high)
      emit_spill(e, from);
    value[i] =
        e->expr.failed ? "0" : arena_text(e->arena, e->expr.at + from, e->expr.length - from);
    emit_drop(e, from);
  }
  return value;
}

static void put_matches(const struct emit_context *in, struct text *out,
                        const struct emit_chan_ref *p, const char **value, uint32_t n,
                        const char *index) {
  char text[160];
  for (uint32_t i = 0; i < n; i++)
    if (value[i])
      text_printf(out, " && %s == %s", emit_chan_cell(text, sizeof text, p, in->now, i, index),
                  value[i]);
}

static bool may_match_fail(const struct ir_operation *o) {
  for (uint32_t i = 0; i < o->n_values; i++)
    if (o->value[i]->kind == IR_MATCH && ir_may_fail(o->value[i]))
      return true;
  return false;
}

/* Compares the first message of `p`, or the offered one if that is NULL. As in Spin, an
 * argument is evaluated only if there is a message whose earlier fields match. */
static void match_in_turn(struct emit *e, const struct emit_context *in,
                          const struct ir_operation *o, const struct emit_chan_ref *p) {
  const uint32_t label = e->labels++;
  char text[160], head[24];
  snprintf(head, sizeof head, "mL%u = ", label);
  emit_line(e, "int32_t %s%s > 0;", head,
            p != NULL ? emit_chan_count(text, sizeof text, p, in->now) : "1");
  for (uint32_t i = 0; i < (p != NULL ? emit_used_values(o, p->channel) : o->n_values); i++) {
    const size_t from = e->expr.length;
    if (!ir_is_match(o->value[i]))
      continue;
    emit_line(e, p != NULL ? "if (mL%u) {" : "if (mL%u && %uu < run->fields) {", label, i);
    e->depth++;
    emit_operand(e, in, o->value[i]);
    if (p != NULL)
      text_printf(&e->expr, " == %s", emit_chan_cell(text, sizeof text, p, in->now, i, "0"));
    else if (i < e->kinds->max_fields)
      text_printf(&e->expr, " == run->value[%u]", i);
    emit_statement(e, head, from, ";");
    e->depth--;
    emit_line(e, "}");
  }
  text_printf(&e->expr, "mL%u", label);
}

/* The edge of a receive from an unordered channel, which tests the message at one position. */
static void can_take(struct emit *e, const struct emit_context *in,
                     const struct ir_operation *o, const struct emit_chan_ref *p, char at[24]) {
  const uint32_t n = emit_used_values(o, p->channel), label = e->labels++;
  const size_t from = e->expr.length;
  char text[160], other[160], before[24], head[24];
  snprintf(at, 24, "%u", o->position);
  snprintf(before, sizeof before, "%u", o->position - 1);
  snprintf(head, sizeof head, "mL%u = ", label);
  emit_line(e, "int32_t %s%s > %s;", head, emit_chan_count(text, sizeof text, p, in->now), at);
  emit_line(e, "if (mL%u) {", label);
  e->depth++;
  const char **value = match_values(e, in, o, n);
  text_puts(&e->expr, o->position == 0 ? "(1" : "(0");
  for (uint32_t f = 0; o->position > 0 && f < p->channel->n_fields; f++)
    text_printf(&e->expr, " || %s != %s", emit_chan_cell(text, sizeof text, p, in->now, f, at),
                emit_chan_cell(other, sizeof other, p, in->now, f, before));
  text_puts(&e->expr, ")");
  put_matches(in, &e->expr, p, value, n, at);
  emit_statement(e, head, from, ";");
  e->depth--;
  emit_line(e, "}");
  text_printf(&e->expr, "mL%u", label);
}

/* A random receive (??) searches the queue; any other tests only the first message. As in Spin,
 * the former evaluates all its arguments, unless it is a statement on an empty channel. */
static void can_receive(struct emit *e, const struct emit_context *in,
                        const struct ir_operation *o, const struct emit_chan_ref *p,
                        char at[24]) {
  const uint32_t n = emit_used_values(o, p->channel);
  const bool is_random = ir_acts_anywhere(o, p->channel);
  const bool is_lazy = may_match_fail(o) && !(is_random && at == NULL);
  bool any = false;
  char number[96], own[24];
  at = at != NULL ? at : own;
  if (is_lazy && !is_random) {
    match_in_turn(e, in, o, p);
    return;
  }
  for (uint32_t i = 0; i < n; i++)
    any |= ir_is_match(o->value[i]);
  emit_chan_count(number, sizeof number, p, in->now);
  if (!is_lazy && (!is_random || !any || p->channel->capacity == 1)) {
    const char **value = match_values(e, in, o, n);
    text_printf(&e->expr, "(%s > 0", number);
    put_matches(in, &e->expr, p, value, n, "0");
    text_puts(&e->expr, ")");
    return;
  }
  snprintf(at, 24, "mL%u", e->labels++);
  emit_line(e, "int32_t %s = 0;", at);
  if (is_lazy)
    emit_line(e, "if (%s > 0) {", number);
  if (is_lazy)
    e->depth++;
  const char **value = match_values(e, in, o, n);
  size_t from = e->expr.length;
  text_puts(&e->expr, "1");
  put_matches(in, &e->expr, p, value, n, at);
  char head[160];
  snprintf(head, sizeof head, "while (%s < %s && !(", at, number);
  emit_statement(e, head, from, "))");
  emit_line(e, "  %s++;", at);
  if (is_lazy)
    e->depth--;
  if (is_lazy)
    emit_line(e, "}");
  text_printf(&e->expr, "(%s < %s)", at, number);
}

/* `lossy` is spin -m. */
void emit_executable(struct emit *e, const struct emit_context *in,
                     const struct ir_operation *o, const struct emit_chan_ref *p, char at[24]) {
  char text[96];
  if (at != NULL)
    snprintf(at, 24, "0");
  if (o->position >= (p->channel->is_unordered ? p->channel->capacity : 1))
    text_puts(&e->expr, "0");
  else if (at != NULL && o->is_placed && p->channel->is_unordered)
    can_take(e, in, o, p, at);
  else if (!o->is_send)
    can_receive(e, in, o, p, at);
  else if (e->model->lossy)
    text_puts(&e->expr, "1");
  else
    text_printf(&e->expr, "(%s < %u)", emit_chan_count(text, sizeof text, p, in->now),
                p->channel->capacity);
}

bool emit_matches(struct emit *e, const struct emit_context *in, const struct ir_operation *o) {
  if (o->position > 0) {
    text_puts(&e->expr, "0");
    return true;
  }
  if (!o->random && may_match_fail(o)) {
    match_in_turn(e, in, o, NULL);
    return true;
  }
  const char **value = match_values(e, in, o, o->n_values);
  bool any = false;
  for (uint32_t i = 0; i < o->n_values && i < e->kinds->max_fields; i++)
    if (value[i]) {
      text_printf(&e->expr, "%s(%uu >= run->fields || run->value[%u] == %s)", any ? " && " : "",
                  i, i, value[i]);
      any = true;
    }
  return any;
}
