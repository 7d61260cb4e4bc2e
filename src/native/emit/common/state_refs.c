/* state_refs.c - prints references to the state, by name or by numeric offset. See
 * state_refs.h. */
#include "native/emit/common/state_refs.h"

void emit_variable_offset(struct emit *e, const struct emit_context *in,
                          const struct ir_variable *v) {
  if (e->by_offset) {
    text_printf(&e->expr, "%u", v->offset);
    return;
  }
  if (v->owner && e->has_frames)
    text_printf(&e->expr, "%s + ", in->frame);
  emit_variable_ref(e, &e->expr, v);
}

void emit_location_test(struct emit *e, const struct emit_context *in,
                        const struct ir_expr *x) {
  const struct ir_process *p = x->process;
  text_puts(&e->expr, "(");
  emit_cell(&e->expr, emit_base(e, in, p->location_slot), p->location_bytes, false);
  if (e->by_offset)
    text_printf(&e->expr, "%u", p->location_offset);
  else
    emit_location_name(&e->expr, p);
  text_puts(&e->expr, emit_cell_end(p->location_bytes, false));
  text_printf(&e->expr, " == %u)", x->location);
}

/* A rendezvous channel counts as empty. */
void emit_message_count(struct emit *e, const struct emit_context *in,
                        const struct ir_expr *x) {
  const struct ir_channel *c = x->channel;
  if (!c->capacity) {
    text_puts(&e->expr, "0");
    return;
  }
  emit_cell(&e->expr, emit_base(e, in, c->count_slot), c->count_bytes, false);
  if (e->by_offset)
    text_printf(&e->expr, "%u", c->count_offset);
  else
    emit_count_name(&e->expr, c);
  text_puts(&e->expr, emit_cell_end(c->count_bytes, false));
}
