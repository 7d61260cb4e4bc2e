/* instances.c - prints the functions of a model with instances, in the required order. */
#include "native/emit/emit.h"

static void number_statements(struct emit *e) {
  const struct ir_model *m = e->model;
  e->statement = ARENA_ARRAY(e->arena, m->n_processes + (size_t)1, uint32_t);
  for (uint32_t p = 0; p < m->n_processes; p++)
    e->statement[p + 1] = e->statement[p] + m->process[p]->n_edges;
  e->numbering.step =
      ARENA_ARRAY(e->arena, e->statement[m->n_processes] + (size_t)1, struct numbering_step);
}

/* is_highest(), the priority test, is only declared here. */
void emit_instances(struct emit *e) {
  const struct ir_model *m = e->model;
  number_statements(e);
  emit_find_kinds(e);
  emit_frames(e);
  if (m->uses_priority) {
    e->helpers |= EMIT_PROBES;
    emit_line(e,
              "\nstatic int32_t is_highest(struct run *run, const uint8_t *s, uint32_t self);");
  }
  e->joins = ((m->applied | m->checked) & REDUCE_JOIN) && m->embedded == NULL;
  e->hands_over = e->joins && emit_may_hand_over(m);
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
    e->helpers |= EMIT_MOVERS | (emit_may_relay(e->model) ? EMIT_RELAYS : 0u);
  e->numbering.held = e->helpers & EMIT_RUNS ? emit_held_rows(e) : 0;
  e->numbering.joined = e->helpers & EMIT_JOINS ? emit_joined_rows(e) : 0;
  e->numbering.may_relay = (e->helpers & EMIT_RELAYS) != 0;
  emit_next_state_helpers(e);
  emit_frame_functions(e);
  if (e->helpers & EMIT_CHANNELS)
    emit_find_channel(e);
}
