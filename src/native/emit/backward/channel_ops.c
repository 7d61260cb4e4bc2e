/* channel_ops.c - emits C code that undoes a channel operation or the termination of a process.
 *
 * The channel is buffered, FIFO and statically known. A sent message is the last one, and is
 * read in place. A received message is put back only for listing, since nothing else reads it.
 * A known field is checked against the values that the field can ever have; an unknown field
 * multiplies the count by their number.
 */
#include "native/emit/backward/predecessors.h"

#include <stdio.h>

/* ---- termination ---- */

void before_end(struct before *b, const struct small_step *step) {
  const struct ir_process *p = step->process;
  const struct apart_seat *seat = &b->u->seats->apart->seat[p->index];
  const struct ir_model *m = b->u->model;
  const uint32_t tag = m->slot[seat->number].tag_slot;
  before_constant(b, m->live_slot, seat->number + 1);
  if (tag != TS_NONE)
    before_constant(b, tag, seat->seat->process->index + 1);
  before_constant(b, p->location_slot, step->edge->from);
  for (uint32_t i = 0; i < p->n_variables; i++) {
    const struct ir_variable *v = p->variable[i];
    if (v->is_const || v->length == 0)
      continue;
    for (uint32_t k = 0; k < v->length; k++)
      before_change(b, v->first_slot + k);
    before_bring(b, v);
  }
}

/* ---- operations ---- */

/* C code for field f of a message. `base` is "s" or "row", and `message` is C code for its
 * position. */
static struct before_text cell(const struct before *b, const struct ir_channel *c, uint32_t f,
                               const char *base, const char *message) {
  const struct ts_slot *s = &b->e->shape->slot[ir_channel_cell(c, 0, f).slot];
  struct before_text text;
  if (s->bytes == 1 && !s->is_signed)
    snprintf(text.at, sizeof text.at, "%s[%u + %s]", base, s->offset, message);
  else
    snprintf(text.at, sizeof text.at, "%c%u(%s, %u + %u * (%s))",
             s->is_signed || s->bytes == 4 ? 'I' : 'U', s->bytes * 8, base, s->offset, s->bytes,
             message);
  return text;
}

static void see(struct before *b, uint32_t temporary, const char *value,
                const struct ir_type *type) {
  struct before_temporary *t = &b->temporary[temporary];
  t->seen = true;
  t->type = type;
  snprintf(t->text, sizeof t->text, "%.31s", value);
}

static bool is_count(const struct ir_expr *e, const void *unused) {
  (void)unused;
  return e->kind == IR_COUNT;
}

/* Sets the channel's length in the row to q<name> plus or minus one, by the sign of `delta`. */
static void count(struct before *b, const struct ir_channel *c, uint32_t name, int more) {
  for (uint32_t i = 0; i < b->changed.n; i++)
    if (ir_any_part(b->changed.at[i].expr, is_count, NULL))
      b->changed.at[i].expr = NULL;
  struct before_slot *at = before_change(b, c->count_slot);
  at->is_hole = false;
  at->loops = b->loops;
  emit_mark_written(b->e, c->count_slot);
  emit_line(b->e, "%s = q%u %c 1;", before_cell_of(b, c->count_slot).at, name,
            more > 0 ? '+' : '-');
}

static void undo_send(struct before *b, const struct small_step *step, uint32_t name) {
  const struct ir_channel *c = step->channel;
  char last[24];
  snprintf(last, sizeof last, "q%u - 1", name);
  before_reject(b, "q%u == 0", name);
  for (uint32_t f = 0; f < step->n; f++) {
    const uint32_t value = b->names++;
    char text[16];
    emit_line(b->e, "const int32_t v%u = %s;", value, cell(b, c, f, "s", last).at);
    if (b->lists)
      emit_line(b->e, "%s = 0;", cell(b, c, f, "row", last).at);
    snprintf(text, sizeof text, "v%u", value);
    see(b, step->temporary + f, text, c->field[f]);
  }
  count(b, c, name, -1);
}

/* Rejects a value that the field can never have; for listing, writes it to the first
 * message. */
static void need_field(struct before *b, const struct ir_channel *c, uint32_t f,
                       const char *value) {
  before_need(b, bounds_ever(b->u->bounds, ir_channel_cell(c, 0, f).slot), value, "");
  if (b->lists)
    emit_line(b->e, "%s = %s;", cell(b, c, f, "row", "0").at, value);
}

/* The receive matched field f against the expression. */
static void wanted(struct before *b, const struct ir_channel *c, uint32_t f,
                   const struct ir_expr *e) {
  char value[32];
  before_each(b, e);
  if (b->over || b->fails)
    return;
  emit_spill_operand(b->e, &b->in, e, value, sizeof value);
  before_reject(b, "%s != %s", before_as(value, c->field[f]).at, value);
  need_field(b, c, f, value);
}

/* The receive stored field f, and `t` holds the result. */
static void stored(struct before *b, const struct ir_channel *c, uint32_t f,
                   const struct before_temporary *t) {
  const uint32_t name = b->names++;
  char value[16];
  if (ir_type_bits(c->field[f]) > ir_type_bits(t->type)) {
    b->fails = true;
    return;
  }
  emit_line(b->e, "const int32_t w%u = %s;", name, before_as(t->text, c->field[f]).at);
  snprintf(value, sizeof value, "w%u", name);
  before_reject(b, "%s != %s", before_as(value, t->type).at, t->text);
  need_field(b, c, f, value);
}

/* The value of field f left no trace in the state. */
static void lost(struct before *b, const struct ir_channel *c, uint32_t f) {
  const struct values *values = bounds_ever(b->u->bounds, ir_channel_cell(c, 0, f).slot);
  if (values_is_none(values)) {
    before_reject(b, "1");
    b->over = true;
  }
  *ARENA_PUSH(b->e->arena, &b->lost) = ir_channel_cell(c, 0, f).slot;
}

static void undo_receive(struct before *b, const struct small_step *step, uint32_t name) {
  const struct ir_channel *c = step->channel;
  before_reject(b, "q%u == %u", name, c->capacity);
  count(b, c, name, 1);
  for (uint32_t f = 0; f < step->n && !b->over && !b->fails; f++) {
    const struct ir_expr *e = step->kind == SMALL_TAKE ? NULL : step->operation->value[f];
    const struct before_temporary *t = &b->temporary[step->temporary + f];
    const struct ts_slot *s = &b->e->shape->slot[ir_channel_cell(c, 0, f).slot];
    if (b->lists && c->capacity > 1)
      emit_line(b->e, "memcpy(row + %u, s + %u, %u);", s->offset + s->bytes, s->offset,
                (c->capacity - 1) * s->bytes);
    if (e != NULL && (e->kind == IR_MATCH || e->kind == IR_CONST))
      wanted(b, c, f, e->kind == IR_MATCH ? e->a : e);
    else if (!t->seen)
      lost(b, c, f);
    else
      stored(b, c, f, t);
  }
}

void before_operate(struct before *b, const struct small_step *step) {
  const struct ir_channel *c = step->channel;
  /* A second operation on the same channel would have to shift the messages. */
  if (before_find(b, c->count_slot) != NULL || step->n != c->n_fields) {
    b->fails = true;
    return;
  }
  const uint32_t name = b->names++;
  emit_line(b->e, "const uint32_t q%u = %s;", name, before_cell_of(b, c->count_slot).at);
  if (step->kind == SMALL_OPERATE ? step->operation->is_send : step->kind == SMALL_PUT)
    undo_send(b, step, name);
  else
    undo_receive(b, step, name);
}

void before_equal(struct before *b, const struct small_step *step) {
  const struct before_temporary *t = &b->temporary[step->temporary];
  char value[32];
  before_each(b, step->expr);
  if (b->over || b->fails)
    return;
  emit_spill_operand(b->e, &b->in, step->expr, value, sizeof value);
  if (t->seen)
    before_reject(b, "%s != %s", t->text, value);
  else
    see(b, step->temporary, value, NULL);
}
