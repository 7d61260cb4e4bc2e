/* c_calls.c - prints calls of embedded C (ir/embedded.h), which is compiled separately.
 *
 * A call can fail by one of the crashes of base/guard.h, by a false precondition, or by being
 * interrupted. Each fragment has consecutive faults for these, indexed by the error code.
 */
#include "native/emit/emit.h"

#include "ir/embedded.h"

#include <stdio.h>

void emit_init_fragments(struct emit *e, const char *run) {
  if (e->model->embedded == NULL)
    return;
  e->helpers |= EMIT_PIECES;
  emit_line(e, "%spieces = PIECES(ts);", run);
}

/* The generated piece() calls a fragment, and returns 0 or an error code, which counts from
 * 1. */
void emit_fragment_call(struct emit *e, const struct emit_context *in,
                        const struct ir_fragment *fragment, const char *row,
                        const char *value) {
  const uint32_t how = e->temps++;
  const bool own = fragment->process != NULL;
  emit_line(e, "const uint32_t h%u = piece(run, %u, %s, %s, %s, &%s);", how, fragment->number,
            row, own ? EMIT_OWN_FRAME : "0", own ? "self" : "0", value);
  e->escaped = true;
  e->helpers |= in->escape.needs | EMIT_PIECES;
  emit_line(e, "if (h%u) {", how);
  emit_line(e, "  %s%s%uu + h%u%s", in->escape.head, e->fault_base,
            emit_number(e, ir_fragment_error(fragment, 1), IR_FAULT) - 1, how, in->escape.tail);
  emit_line(e, "}");
}

void emit_c_code(struct emit *e, const struct emit_context *in,
                 const struct ir_effect *effect) {
  char value[24];
  snprintf(value, sizeof value, "t%u", e->temps++);
  emit_line(e, "int32_t %s;", value);
  emit_fragment_call(e, in, effect->fragment, in->work, value);
  emit_c_writes(e, in, effect->fragment);
}

/* Variables that the fragment may access count as written, so they are now read from the
 * row. */
void emit_c_writes(struct emit *e, const struct emit_context *in,
                   const struct ir_fragment *fragment) {
  const struct ir_embedded *c = e->model->embedded;
  bool reaches_others = false;
  for (uint32_t i = 0; i < fragment->n_views; i++)
    reaches_others |= fragment->view[i]->escapes && fragment->view[i]->variable->owner != NULL;
  if (reaches_others) /* all live processes */
    emit_line(e, "changed |= (BIT(FIRST_SLOT + LIVE(%s) - 1) << 1) - BIT(FIRST_SLOT);",
              in->work);
  for (uint32_t i = 0; i < fragment->n_views; i++)
    if (fragment->view[i]->variable->length > 0 &&
        (fragment->view[i]->variable->owner == NULL ||
         fragment->view[i]->variable->owner->n_instances > 0))
      emit_mark_written(e, fragment->view[i]->variable->first_slot);
  for (uint32_t i = 0; i < c->c_states.n; i++)
    if (c->c_states.at[i].address != NULL && c->c_states.at[i].variable->length > 0)
      emit_mark_written(e, c->c_states.at[i].variable->first_slot);
}
