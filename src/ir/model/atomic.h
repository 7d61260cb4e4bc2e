/* atomic.h - what a process may do before it gives up control, judged by its control graph.
 *
 * An atomic sequence that runs forever has no successor state, so reductions must not assume
 * that an executable step leads anywhere. Results are arrays by location, in the model's arena.
 */
#ifndef CAIRN_IR_MODEL_ATOMIC_H
#define CAIRN_IR_MODEL_ATOMIC_H

#include "ir/ir.h"

/* True if the process keeps control after the edge. */
static inline bool atomic_continues(const struct ir_process *p, const struct ir_edge *e) {
  return (e->flags & IR_KEEPS_CONTROL) != 0 || (p->location[e->to].flags & IR_IN_DSTEP) != 0;
}

/* True if the edge leads to an unstored state. */
static inline bool atomic_is_held(const struct ir_process *p, const struct ir_edge *e) {
  return !(e->flags & IR_ENDS) && atomic_continues(p, e);
}

/* By edge: true if it closes a cycle of such edges. Every such cycle has one. `sorted` is the
 * result of ir_edges_in_order(). */
const bool *atomic_cycles(struct arena *, const struct ir_process *,
                          const struct ir_edge **sorted);

/* Marks every location from which a marked one is reached without giving up control. Returns
 * `marked`. */
bool *atomic_mark_backward(struct arena *, const struct ir_process *, bool *marked);

/* If a location has the form `do :: a < b -> step :: break od`, as that of a `select` does,
 * returns the index of the comparison, and otherwise TS_NONE. `edge` and `first` are the
 * results of ir_edges_in_order() and ir_edges_first(). */
uint32_t atomic_select_test(const struct ir_edge *const *edge, const uint32_t *first,
                            uint32_t location);

/* True where a sequence may enter a loop that never gives up control. Loops within one d_step
 * do not count: an endless d_step is a model error. Nor do those that merging makes, which end.
 */
const bool *atomic_may_loop(const struct ir_model *, const struct ir_process *);

/* Like atomic_may_loop(), by template and location. Also true where a sequence may pass control
 * to receivers that keep it forever. */
const bool **atomic_may_never_end(const struct ir_model *);

/* By edge: true if a sequence that begins with it may take part in a rendezvous. */
const bool *atomic_may_meet(const struct ir_model *, const struct ir_process *);

/* True if the process may receive in a rendezvous, and pass control on by another one. */
bool atomic_may_relay(const struct ir_model *, const struct ir_process *);

/* True where a sequence may end at a location from which a rendezvous is possible. */
const bool *atomic_may_end_at_rendezvous(const struct ir_model *, const struct ir_process *);

/* True where the process may be in a stored state: it starts there, gives up control on an edge
 * that leads there, or may block there within a sequence. */
const bool *atomic_may_be_stored(const struct ir_model *, const struct ir_process *);

/* True if no condition or channel can hold up the edge or, for `else`, all of its siblings. */
bool atomic_is_unguarded(const struct ir_edge *);

#endif
