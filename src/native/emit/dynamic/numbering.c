/* numbering.c - decides the numbers of events and faults, without printing. See numbering.h. */
#include "native/emit/dynamic/loops.h"
#include "native/emit/dynamic/step.h"

enum {
  STACK_BYTES = 1 << 20, /* memory for states that are not stored */
  MIN_HELD = 64,
  MAX_HELD = 4096,
  MIN_JOINED = 16, /* entries in the table of join.inc */
  MAX_JOINED = 16384
};

static uint32_t held_rows(const struct ts_shape *shape) {
  const uint32_t rows = STACK_BYTES / ts_stride(shape);
  return rows < MIN_HELD ? MIN_HELD : MIN_OF(MAX_HELD, rows);
}

/* An entry takes at most 32 bytes besides its row. */
static uint32_t joined_rows(const struct ts_shape *shape) {
  uint32_t n = MAX_JOINED;
  while (n > MIN_JOINED && n * (ts_stride(shape) + UINT64_C(32)) > UINT64_C(2) * STACK_BYTES)
    n /= 2;
  return n;
}

/* True if a step joins paths. Only one that holds a state can, and outside d_steps those are
 * the edges with a second fault: the limit on held states. */
static bool classify_steps(struct numbering *n, const struct ir_process *p, const bool *meets) {
  const struct ir_model *m = n->faults.model;
  const struct ir_edge **sorted = ir_edges_in_order(m->arena, p);
  const uint32_t *first = ir_edges_first(m->arena, p);
  const bool *cycle = atomic_cycles(m->arena, p, sorted);
  bool joins = false;
  for (uint32_t k = 0; k < p->n_edges; k++) {
    const struct ir_edge *edge = sorted[k];
    struct numbering_step *step = n->step + n->statement[p->index] + (edge - p->edge);
    step->cycle = cycle[edge - p->edge];
    step->joins = meets != NULL && meets[edge->to];
    step->is_final =
        m->embedded == NULL && emit_excludes_rest(sorted + k, first[edge->from + 1] - k);
    joins |= step->joins && !(p->location[edge->from].flags & IR_IN_DSTEP) &&
             ir_number_of(&n->faults, edge, IR_SECOND_FAULT) != PAIR_MAP_NONE;
  }
  loops_mark_deterministic(m, p, n->step + n->statement[p->index]);
  return joins;
}

void numbering_decide(struct numbering *n, const struct ir_actions *actions,
                      struct ts_shape *shape) {
  const struct ir_model *m = n->faults.model;
  n->faults.max_held = m->has_instances ? held_rows(shape) : 0;
  ir_number_faults(&n->faults, actions, shape);
  if (!m->has_instances)
    return;
  n->statement = ARENA_ARRAY(m->arena, m->n_processes + (size_t)1, uint32_t);
  for (uint32_t i = 0; i < m->n_processes; i++)
    n->statement[i + 1] = n->statement[i] + m->process[i]->n_edges;
  n->step =
      ARENA_ARRAY(m->arena, n->statement[m->n_processes] + (size_t)1, struct numbering_step);
  const bool joins = ((m->applied | m->checked) & REDUCE_JOIN) && m->embedded == NULL;
  const bool hands_over = joins && emit_may_hand_over(m);
  for (uint32_t i = 0; i < m->n_processes; i++) {
    const struct ir_process *p = m->process[i];
    if (p->n_instances > 0 &&
        classify_steps(n, p, joins ? emit_meetings(m, p, hands_over) : NULL))
      n->joined = joined_rows(shape);
  }
  n->held = n->faults.has_sequences || n->faults.has_rendezvous ? n->faults.max_held : 0;
  n->may_relay = n->faults.has_rendezvous && n->joined > 0 && emit_may_relay(m);
}
