/* instances.c - prints the functions of a model with instances, in the required order. */
#include "native/emit/emit.h"

/* is_highest(), the priority test, is only declared here. */
void emit_instances(struct emit *e) {
  const struct ir_model *m = e->model;
  const struct numbering *n = &e->numbering;
  e->helpers |= (n->held > 0 ? EMIT_RUNS : 0u) | (n->joined > 0 ? EMIT_JOINS : 0u) |
                (n->faults.has_rendezvous ? EMIT_HANDSHAKES : 0u) |
                (n->may_relay ? EMIT_RELAYS : 0u);
  emit_frames(e);
  if (m->uses_priority) {
    e->helpers |= EMIT_PROBES;
    emit_line(e,
              "\nstatic int32_t is_highest(struct run *run, const uint8_t *s, uint32_t self);");
  }
  emit_channel_functions(e);
  emit_starts(e);
  emit_trace(e);
  for (uint32_t p = 0; p < m->n_processes; p++)
    if (m->process[p]->n_instances)
      emit_steps(e, m->process[p]);
  emit_next_state(e);
  emit_initial_state(e);
}

/* True if the conditions of a receive may read the sender's location. */
static bool is_watched(const struct ir_model *m) {
  return ir_model_uses(m, IR_LOCATED) || ir_model_uses(m, IR_PC_VALUE) ||
         ir_model_uses(m, IR_ENABLED) || ir_model_uses(m, IR_NONPROGRESS) ||
         ir_model_uses(m, IR_ACCEPTED) || m->uses_priority;
}

void emit_needed(struct emit *e) {
  if ((e->helpers & EMIT_HANDSHAKES) && is_watched(e->model))
    e->helpers |= EMIT_WATCHED;
  if ((e->helpers & EMIT_HANDSHAKES) && (e->helpers & EMIT_JOINS))
    e->helpers |= EMIT_MOVERS;
  emit_next_state_helpers(e);
  emit_frame_functions(e);
  if (e->helpers & EMIT_CHANNELS)
    emit_find_channel(e);
}
