/* write.c - prints what an event writes: control locations, variables and DVE messages.
 *
 * A row begins as a copy of the old state, and only the changes are written over it. Variables
 * that the event has not written yet are read from the old state, so those reads need not wait
 * for the copy. In a synchronous system, an edge must not see the effects of the others, so it
 * works on its own copy and also writes the common row. The generated array `mark` records
 * which process has written which byte of the globals.
 */
#include "native/emit/emit.h"

#include <stdio.h>

struct pending { /* a value about to be stored; its C text is in e->expr, from `from` to the end
                  */
  size_t from;
  struct ir_range range;
};

void emit_begin_event(struct emit *e) {
  e->event++;
}

/* ---- truncation ---- */

/* The function of a loop gets its first number as an argument, so that equal loops share it. */
void emit_cut(struct emit *e, const struct emit_context *in, const void *key,
              const char *value) {
  const uint32_t number = emit_number(e, key, IR_TRUNCATION);
  struct emit_registers *loop = in->registers;
  e->helpers |= EMIT_CUT;
  if (loop == NULL) {
    emit_line(e, "  cut(run, %uu, %s);", number, value);
    return;
  }
  loop->first_cut = loop->has_cut ? loop->first_cut : number;
  loop->has_cut = true;
  emit_line(e, "  cut(run, place[%d] + %uu, %s);", EMIT_PLACE_CUT, number - loop->first_cut,
            value);
}

/* Prints the test of a value that may not fit. `key` identifies the assignment, so that it has
 * one number even if it is printed several times. */
static void test_fit(struct emit *e, const struct emit_context *in, struct pending *value,
                     struct ir_range r, const void *key) {
  char misfit[80];
  emit_spill(e, value->from);
  const char *t = e->expr.failed ? "0" : e->expr.at + value->from;
  if (r.low == 0)
    snprintf(misfit, sizeof misfit, "(uint32_t)%s > %du", t, (int)r.high);
  else
    snprintf(misfit, sizeof misfit, "%s < %d || %s > %d", t, (int)r.low, t, (int)r.high);
  if (e->model->forbids_overflow) {
    emit_check(e, in, emit_number(e, key, IR_MISFIT), "%s", misfit);
  } else {
    emit_line(e, "if (%s)", misfit);
    emit_cut(e, in, key, t);
  }
}

/* Appends the result of an operation on ints, and prints the test whether it has wrapped. */
static void test_result(struct emit *e, const struct emit_context *in,
                        const struct ir_expr *x) {
  const char *sign = ir_operators[x->kind].spelling;
  const size_t from = e->expr.length;
  char a[24], b[24];
  emit_spill_operand(e, in, x->a, a, sizeof a);
  if (x->b->kind == IR_CONST && x->b->value > 0)
    snprintf(b, sizeof b, "%d", (int)x->b->value);
  else
    emit_spill_operand(e, in, x->b, b, sizeof b);
  text_printf(&e->expr, "(int32_t)((uint32_t)%s %s (uint32_t)%s)", a, sign, b);
  emit_spill(e, from);
  const char *t = e->expr.failed ? "0" : e->expr.at + from;
  if (x->b->kind == IR_CONST && x->b->value > 0 && x->kind != IR_MUL)
    emit_line(e, "if (%s %s %s)", t, x->kind == IR_ADD ? "<" : ">", a);
  else
    emit_line(e, "if ((int64_t)%s %s %s != %s)", a, sign, b, t);
  emit_cut(e, in, x, t);
}

static void truncate_value(struct emit *e, struct pending *value, const struct ir_type *type) {
  char head[48], tail[32] = ")";
  uint32_t bits = type->bits;
  if (bits == 8 || bits == 16)
    snprintf(head, sizeof head, "(%sint%u_t)(", type->is_signed ? "" : "u", bits);
  else if (!type->is_signed)
    snprintf(head, sizeof head, "%s", "("),
        snprintf(tail, sizeof tail, ") & %uu", bits < 32 ? (1u << bits) - 1 : UINT32_MAX);
  else
    snprintf(head, sizeof head, "(int32_t)((uint32_t)("),
        snprintf(tail, sizeof tail, ") << %u) >> %u", 32 - bits, 32 - bits);
  const char *text = e->expr.failed ? "0"
                                    : arena_text(e->arena, e->expr.at + value->from,
                                                 e->expr.length - value->from);
  emit_drop(e, value->from);
  text_puts(&e->expr, head);
  text_puts(&e->expr, text);
  text_puts(&e->expr, tail);
}

static void fit(struct emit *e, const struct emit_context *in, struct pending *value,
                const struct ir_type *type, const void *key) {
  struct ir_range r = ir_type_range(type);
  if (!ir_may_truncate(value->range, type))
    return;
  if (e->numbering.faults.lists_truncations || e->model->forbids_overflow)
    test_fit(e, in, value, r, key);
  truncate_value(e, value, type);
  value->range = r;
}

/* ---- storing ---- */

/* Appends the cell of v to `scratch`. Its index, if any, starts at `index` in `expr`. */
static void put_target(struct emit *e, const struct emit_context *in,
                       const struct ir_variable *v, size_t index) {
  const char *frame = in->target_frame;
  uint32_t bytes = ir_type_bytes(v->type);
  struct text *t = &e->scratch;
  emit_cell(t, in->work, bytes, v->type->is_signed);
  if (v->owner && e->has_frames)
    text_printf(t, "%s + ", frame);
  emit_variable_ref(e, t, v);
  if (index < e->expr.length && !e->expr.failed) {
    text_printf(t, bytes > 1 ? " + %u * " : " + ", bytes);
    text_add(t, e->expr.at + index, e->expr.length - index);
  }
  text_puts(t, emit_cell_end(bytes, v->type->is_signed));
}

/* Prints an assignment to v. In `expr`, the value starts at `from` and the index at `index`. */
static void store_cell(struct emit *e, const struct emit_context *in,
                       const struct ir_variable *v, size_t index, size_t from) {
  struct text *t = &e->scratch;
  if (t->at)
    t->length = 0;
  if (!emit_register(e, in, t, v))
    put_target(e, in, v, index);
  if (!t->failed && !e->expr.failed)
    emit_line(e, "%s = %.*s;", t->at, (int)(index - from), e->expr.at + from);
}

/* Prints the check that no two processes of a synchronous step write the same element. */
static void check_conflict(struct emit *e, const struct emit_context *in,
                           const struct ir_expr *target, size_t index) {
  const struct ir_variable *v = target->variable;
  const uint32_t fault = emit_number(e, target, IR_SECOND_FAULT);
  if (fault == IR_NO_CHECK || e->expr.failed)
    return;
  char mark[160];
  snprintf(mark, sizeof mark, "mark[%u + %u * (%s)]", v->offset, ir_type_bytes(v->type),
           index < e->expr.length ? e->expr.at + index : "0");
  emit_check(e, in, fault, "%s != 0 && %s != %u", mark, mark, in->mover);
  emit_line(e, "%s = %u;", mark, in->mover);
}

/* Prints the assignment of the pending value to `target`, and removes it from `expr`. */
static void store(struct emit *e, const struct emit_context *in, const struct ir_expr *target,
                  struct pending value) {
  char frame[24];
  struct emit_context to = *in;
  to.target_frame = EMIT_OWN_FRAME;
  if (target->kind == IR_FOREIGN) {
    emit_foreign_frame(e, in, target, true, frame);
    to.target_frame = frame;
    target = target->b;
  }
  const struct ir_variable *v = target->variable;
  fit(e, in, &value, v->type, target);
  if (in->mover > 0)
    emit_spill(e, value.from);
  size_t index = e->expr.length;
  if (target->kind == IR_ELEMENT) {
    emit_index(e, in, target);
    if (in->mover > 0)
      emit_spill(e, index);
  }
  if (in->mover > 0) {
    check_conflict(e, in, target, index);
    to.work = "row";
    store_cell(e, &to, v, index, value.from);
  }
  to.work = in->work;
  store_cell(e, &to, v, index, value.from);
  emit_drop(e, value.from);
  emit_mark_written(e, v->first_slot);
}

void emit_store(struct emit *e, const struct emit_context *in, const struct ir_expr *target,
                const struct emit_value *value) {
  struct pending pending = {e->expr.length, value->range};
  text_puts(&e->expr, value->text);
  store(e, in, target, pending);
}

void emit_fit(struct emit *e, const struct emit_context *in, size_t from, struct ir_range range,
              const struct ir_type *type, const void *key) {
  struct pending value = {from, range};
  fit(e, in, &value, type, key);
}

void emit_assign(struct emit *e, const struct emit_context *in,
                 const struct ir_effect *effect) {
  struct pending value = {e->expr.length, ir_range(effect->value)};
  if (e->numbering.faults.lists_truncations && ir_may_wrap_int(effect))
    test_result(e, in, effect->value);
  else
    emit_bare(e, in, effect->value);
  store(e, in, effect->target, value);
}

/* ---- control locations ---- */

static void store_location(struct emit *e, const char *base, const struct ir_process *p,
                           uint32_t to) {
  const char *frame = e->has_frames ? EMIT_OWN_FRAME " + " : "";
  if (p->location_bytes == 1)
    emit_line(e, "%s[%sp%u] = %u;", base, frame, p->index, to);
  else
    emit_line(e, "%c%u(%s, %sp%u) = %u;", p->location_bytes == 4 ? 'I' : 'U',
              p->location_bytes * 8, base, frame, p->index, to);
}

void emit_move(struct emit *e, const struct emit_context *in, const struct ir_process *p,
               const struct ir_edge *edge) {
  if (edge->from == edge->to)
    return;
  if (in->mover > 0)
    store_location(e, "row", p, edge->to);
  store_location(e, in->work, p, edge->to);
  emit_mark_written(e, p->location_slot);
}

/* ---- messages ---- */

/* Appends the sent values to `expr`, each truncated to its field's type. If there are several,
 * they go into temporaries, because the assignments that follow could change them. An extra
 * last element marks the end. */
static struct pending *sent_values(struct emit *e, const struct emit_context *in,
                                   const struct ir_edge *sender) {
  const struct ir_channel *c = sender->channel;
  struct pending *value = ARENA_ARRAY(e->arena, sender->n_values + (size_t)1, struct pending);
  for (uint32_t i = 0; i < sender->n_values; i++) {
    const struct ir_expr *x = sender->value[i];
    value[i] = (struct pending){e->expr.length, ir_range(x)};
    emit_bare(e, in, x);
    fit(e, in, &value[i], c->field[i], x);
    if (sender->n_values > 1)
      emit_spill(e, value[i].from);
  }
  value[sender->n_values].from = e->expr.length;
  return value;
}

/* Assigns n pending values to the receiver's targets. store() consumes the value at the end of
 * `expr`, so each one is copied there first. */
static void store_values(struct emit *e, const struct emit_context *in,
                         const struct ir_edge *receiver, const struct pending *value,
                         uint32_t n) {
  for (uint32_t i = 0; i < n; i++) {
    struct pending copy = {e->expr.length, value[i].range};
    if (!e->expr.failed) {
      const char *text =
          arena_text(e->arena, e->expr.at + value[i].from, value[i + 1].from - value[i].from);
      text_puts(&e->expr, text);
    }
    store(e, in, receiver->value[i], copy);
  }
}

void emit_transfer(struct emit *e, const struct emit_context *in, const struct ir_edge *sender,
                   const struct ir_edge *receiver) {
  size_t from = e->expr.length;
  struct pending *value = sent_values(e, in, sender);
  uint32_t n = MIN_OF(sender->n_values, receiver->n_values);
  store_values(e, in, receiver, value, n);
  emit_drop(e, from);
}

static bool is_signed_field(const struct ir_channel *c, uint32_t field) {
  return !c->field[field] || c->field[field]->is_signed;
}

static void put_count(struct emit *e, const struct emit_context *in,
                      const struct ir_channel *c) {
  emit_cell(&e->expr, emit_base(e, in, c->count_slot), c->count_bytes, false);
  emit_count_name(&e->expr, c);
  text_puts(&e->expr, emit_cell_end(c->count_bytes, false));
}

/* Prints the assignment of the expression at `from` to the channel's message count. */
static void store_count(struct emit *e, const struct emit_context *in,
                        const struct ir_channel *c, size_t from) {
  char head[64];
  if (c->count_bytes == 1)
    snprintf(head, sizeof head, "%s[c%u_count] = ", in->work, c->index);
  else
    snprintf(head, sizeof head, "%c%u(%s, c%u_count) = ", c->count_bytes == 4 ? 'I' : 'U',
             c->count_bytes * 8, in->work, c->index);
  emit_statement(e, head, from, ";");
  emit_mark_written(e, c->count_slot);
}

/* Prints the assignment of the expression at `from` to a field of message `index`. */
static void store_field(struct emit *e, const struct emit_context *in,
                        const struct ir_channel *c, uint32_t field, const char *index,
                        size_t from) {
  char head[96];
  uint32_t bytes = ir_type_bytes(c->field[field]);
  bool is_signed = is_signed_field(c, field);
  if (bytes == 1 && !is_signed)
    snprintf(head, sizeof head, "%s[c%u_%u + %s] = ", in->work, c->index, field, index);
  else
    snprintf(head, sizeof head, "%c%u(%s, c%u_%u + %u * %s) = ", is_signed ? 'I' : 'U',
             bytes * 8, in->work, c->index, field, bytes, index);
  emit_statement(e, head, from, ";");
  emit_mark_written(e, ir_channel_cell(c, 0, field).slot);
}

static void send_message(struct emit *e, const struct emit_context *in,
                         const struct ir_edge *edge) {
  const struct ir_channel *c = edge->channel;
  size_t from = e->expr.length;
  struct pending *value = sent_values(e, in, edge);
  size_t count_from = e->expr.length;
  put_count(e, in, c);
  emit_spill(e, count_from);
  const char *at = e->expr.failed ? "0"
                                  : arena_text(e->arena, e->expr.at + count_from,
                                               e->expr.length - count_from);
  for (uint32_t i = 0; i < edge->n_values; i++) {
    size_t copy = e->expr.length;
    if (!e->expr.failed)
      text_puts(&e->expr, arena_text(e->arena, e->expr.at + value[i].from,
                                     value[i + 1].from - value[i].from));
    store_field(e, in, c, i, at, copy);
  }
  size_t more = e->expr.length;
  text_printf(&e->expr, "%s + 1", at);
  store_count(e, in, c, more);
  emit_drop(e, from);
}

/* Shifts one field of all messages towards the head of the queue, and zeroes the last cell. */
static void shift_column(struct emit *e, const struct emit_context *in,
                         const struct ir_channel *c, uint32_t field) {
  uint32_t bytes = ir_type_bytes(c->field[field]);
  char column[32], last[16];
  snprintf(column, sizeof column, "c%u_%u", c->index, field);
  if (c->capacity > 1)
    emit_line(e, "memmove(%s + %s, %s + %s + %u, %u);", in->work, column, in->work, column,
              bytes, bytes * (c->capacity - 1));
  snprintf(last, sizeof last, "%u", c->capacity - 1);
  size_t from = e->expr.length;
  text_puts(&e->expr, "0");
  store_field(e, in, c, field, last, from);
  emit_mark_written(e, ir_channel_cell(c, 0, field).slot);
}

static void receive_message(struct emit *e, const struct emit_context *in,
                            const struct ir_edge *edge) {
  const struct ir_channel *c = edge->channel;
  size_t begin = e->expr.length;
  struct pending *value = ARENA_ARRAY(e->arena, edge->n_values + (size_t)1, struct pending);
  for (uint32_t i = 0; i < edge->n_values; i++) {
    uint32_t slot = ir_channel_cell(c, 0, i).slot, bytes = ir_type_bytes(c->field[i]);
    value[i] = (struct pending){e->expr.length, ir_type_range(c->field[i])};
    emit_cell(&e->expr, emit_base(e, in, slot), bytes, is_signed_field(c, i));
    emit_channel_name(&e->expr, c, i);
    text_puts(&e->expr, emit_cell_end(bytes, is_signed_field(c, i)));
    emit_spill(e, value[i].from);
  }
  value[edge->n_values].from = e->expr.length;
  for (uint32_t f = 0; f < c->n_fields; f++)
    shift_column(e, in, c, f);
  size_t from = e->expr.length;
  put_count(e, in, c);
  text_puts(&e->expr, " - 1");
  store_count(e, in, c, from);
  store_values(e, in, edge, value, edge->n_values);
  emit_drop(e, begin);
}

void emit_channel(struct emit *e, const struct emit_context *in, const struct ir_edge *edge) {
  if (edge->sync == IR_SEND)
    send_message(e, in, edge);
  else
    receive_message(e, in, edge);
}
