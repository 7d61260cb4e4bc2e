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

/* Restores the number of live processes, the tag and the location. The process was the
 * youngest, so its number plus one were alive. */
void pred_terminate(struct pred_gen *b, const struct small_step *step) {
  const struct ir_process *p = step->process;
  const struct flat_instance *instance = &b->u->instances->flat->instance[p->index];
  const struct ir_model *m = b->u->model;
  const uint32_t tag = m->slot[instance->number].tag_slot;
  pred_constant(b, m->live_slot, instance->number + 1);
  if (tag != TS_NONE)
    pred_constant(b, tag, instance->instance->process->index + 1);
  pred_constant(b, p->location_slot, step->edge->from);
  for (uint32_t i = 0; i < p->n_variables; i++) {
    const struct ir_variable *v = p->variable[i];
    if (v->is_const || v->length == 0)
      continue;
    for (uint32_t k = 0; k < v->length; k++)
      pred_change(b, v->first_slot + k);
    pred_copy_to_row(b, v);
  }
}

/* ---- operations ---- */

/* C code for field f of a message. `base` is "s" or "row", and `message` is C code for its
 * position. */
static struct pred_text cell(const struct pred_gen *b, const struct ir_channel *c, uint32_t f,
                             const char *base, const char *message) {
  const struct ts_slot *s = &b->e->shape->slot[ir_channel_cell(c, 0, f).slot];
  struct pred_text text;
  if (s->bytes == 1 && !s->is_signed)
    snprintf(text.at, sizeof text.at, "%s[%u + %s]", base, s->offset, message);
  else
    snprintf(text.at, sizeof text.at, "%c%u(%s, %u + %u * (%s))",
             s->is_signed || s->bytes == 4 ? 'I' : 'U', s->bytes * 8, base, s->offset, s->bytes,
             message);
  return text;
}

/* `type` is the type that the value was truncated to, or NULL. */
static void set_temporary(struct pred_gen *b, uint32_t temporary, const char *value,
                          const struct ir_type *type) {
  struct pred_temporary *t = &b->temporary[temporary];
  t->seen = true;
  t->type = type;
  snprintf(t->text, sizeof t->text, "%.31s", value);
}

static bool is_count(const struct ir_expr *e, const void *) {
  return e->kind == IR_COUNT;
}

/* Sets the channel's length in the row to q<name> plus or minus one, by the sign of `delta`.
 * Index expressions of changed elements are forgotten if they read a length (IR_COUNT), since
 * their value may now differ. */
static void set_length(struct pred_gen *b, const struct ir_channel *c, uint32_t name,
                       int delta) {
  for (uint32_t i = 0; i < b->changed.n; i++)
    if (ir_any_subexpr(b->changed.at[i].expr, is_count, NULL))
      b->changed.at[i].expr = NULL;
  struct pred_slot *at = pred_change(b, c->count_slot);
  at->is_unknown = false;
  at->loops = b->loops;
  emit_mark_written(b->e, c->count_slot);
  emit_line(b->e, "%s = q%u %c 1;", pred_cell_of(b, c->count_slot).at, name,
            delta > 0 ? '+' : '-');
}

/* Removes the last message. Its fields are what the sent expressions must have evaluated to, so
 * they go to the temporaries, for the earlier steps to compare. A listed row gets zeros in the
 * freed place, as states have. */
static void undo_send(struct pred_gen *b, const struct small_step *step, uint32_t name) {
  const struct ir_channel *c = step->channel;
  char last[24];
  snprintf(last, sizeof last, "q%u - 1", name);
  pred_reject(b, "q%u == 0", name);
  for (uint32_t f = 0; f < step->n; f++) {
    const uint32_t value = b->names++;
    char text[16];
    emit_line(b->e, "const int32_t v%u = %s;", value, cell(b, c, f, "s", last).at);
    if (b->lists)
      emit_line(b->e, "%s = 0;", cell(b, c, f, "row", last).at);
    snprintf(text, sizeof text, "v%u", value);
    set_temporary(b, step->temporary + f, text, c->field[f]);
  }
  set_length(b, c, name, -1);
}

/* Rejects a value that the field can never have; for listing, writes it to the first
 * message. */
static void require_field(struct pred_gen *b, const struct ir_channel *c, uint32_t f,
                          const char *value) {
  pred_require(b, bounds_ever(b->u->bounds, ir_channel_cell(c, 0, f).slot), value, "");
  if (b->lists)
    emit_line(b->e, "%s = %s;", cell(b, c, f, "row", "0").at, value);
}

/* The receive matched field f against the expression, so the field had that value, which must
 * fit its type. */
static void field_matched(struct pred_gen *b, const struct ir_channel *c, uint32_t f,
                          const struct ir_expr *e) {
  char value[32];
  pred_enumerate(b, e);
  if (b->unreachable || b->unsupported)
    return;
  emit_spill_operand(b->e, &b->in, e, value, sizeof value);
  pred_reject(b, "%s != %s", pred_cast(value, c->field[f]).at, value);
  require_field(b, c, f, value);
}

/* The receive stored field f, and `t` holds the result. Converting that to the field's type
 * recovers the field, provided that storing it gives `t` again. A variable narrower than the
 * field has lost bits, which is left to the interpreter. */
static void field_stored(struct pred_gen *b, const struct ir_channel *c, uint32_t f,
                         const struct pred_temporary *t) {
  const uint32_t name = b->names++;
  char value[16];
  if (ir_type_bits(c->field[f]) > ir_type_bits(t->type)) {
    b->unsupported = true;
    return;
  }
  emit_line(b->e, "const int32_t w%u = %s;", name, pred_cast(t->text, c->field[f]).at);
  snprintf(value, sizeof value, "w%u", name);
  pred_reject(b, "%s != %s", pred_cast(value, t->type).at, t->text);
  require_field(b, c, f, value);
}

/* The value of field f left no trace in the state. */
static void field_lost(struct pred_gen *b, const struct ir_channel *c, uint32_t f) {
  const struct values *values = bounds_ever(b->u->bounds, ir_channel_cell(c, 0, f).slot);
  if (values_is_empty(values)) {
    pred_reject(b, "1");
    b->unreachable = true;
  }
  *ARENA_PUSH(b->e->arena, &b->lost) = ir_channel_cell(c, 0, f).slot;
}

/* Puts a message back at the head of the queue, which must have room. Each field was matched
 * (against a constant, or the operand of IR_MATCH), stored or lost. Only SMALL_OPERATE has an
 * expression for each field. */
static void undo_receive(struct pred_gen *b, const struct small_step *step, uint32_t name) {
  const struct ir_channel *c = step->channel;
  pred_reject(b, "q%u == %u", name, c->capacity);
  set_length(b, c, name, 1);
  for (uint32_t f = 0; f < step->n && !b->unreachable && !b->unsupported; f++) {
    const struct ir_expr *e = step->kind == SMALL_TAKE ? NULL : step->operation->value[f];
    const struct pred_temporary *t = &b->temporary[step->temporary + f];
    const struct ts_slot *s = &b->e->shape->slot[ir_channel_cell(c, 0, f).slot];
    /* Each field has its own array, which moves up by one message. */
    if (b->lists && c->capacity > 1)
      emit_line(b->e, "memcpy(row + %u, s + %u, %u);", s->offset + s->bytes, s->offset,
                (c->capacity - 1) * s->bytes);
    if (e != NULL && (e->kind == IR_MATCH || e->kind == IR_CONST))
      field_matched(b, c, f, e->kind == IR_MATCH ? e->a : e);
    else if (!t->seen)
      field_lost(b, c, f);
    else
      field_stored(b, c, f, t);
  }
}

/* The generated variable q<name> is the channel's length after the operation. */
void pred_channel_op(struct pred_gen *b, const struct small_step *step) {
  const struct ir_channel *c = step->channel;
  /* A second operation on the same channel would have to shift the messages. */
  if (pred_find(b, c->count_slot) != NULL || step->n != c->n_fields) {
    b->unsupported = true;
    return;
  }
  const uint32_t name = b->names++;
  emit_line(b->e, "const uint32_t q%u = %s;", name, pred_cell_of(b, c->count_slot).at);
  if (step->kind == SMALL_OPERATE ? step->operation->is_send : step->kind == SMALL_PUT)
    undo_send(b, step, name);
  else
    undo_receive(b, step, name);
}

/* If the step's temporary is not known yet, the match reveals it. */
void pred_match(struct pred_gen *b, const struct small_step *step) {
  const struct pred_temporary *t = &b->temporary[step->temporary];
  char value[32];
  pred_enumerate(b, step->expr);
  if (b->unreachable || b->unsupported)
    return;
  emit_spill_operand(b->e, &b->in, step->expr, value, sizeof value);
  if (t->seen)
    pred_reject(b, "%s != %s", t->text, value);
  else
    set_temporary(b, step->temporary, value, NULL);
}
