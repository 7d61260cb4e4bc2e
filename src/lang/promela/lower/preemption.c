/* preemption.c - remarks on an atomic sequence that a process of higher priority may interrupt.
 *
 * Spin's verifier honours priorities between the statements of such a sequence, as Cairn does,
 * but by default merges those statements first, and so misses the interruption.
 */
#include "lang/promela/lower/lower.h"

#include "ir/model/priorities.h"
#include "lang/promela/parse/remark.h"

/* The first edge after which the process keeps control outside a d_step, or NULL. */
static const struct ir_edge *first_gap(const struct ir_process *p) {
  for (const struct ir_edge *e = p->edge; e != NULL && e < p->edge + p->n_edges; e++)
    if ((e->flags & IR_KEEPS_CONTROL) && !(p->location[e->to].flags & IR_IN_DSTEP))
      return e;
  return NULL;
}

void lower_note_preemption(struct promela_lower *l) {
  if (l->ir.uses_priority && l->has_rendezvous)
    promela_remark(
        l->model, l->diag, l->ir.priority_use,
        "a rendezvous send holds back all processes of lower priority, even without a partner, "
        "and may so block its own receiver; Spin's verifier refuses priorities with rendezvous",
        NULL);
  const struct ir_model *m = &l->ir;
  if (!m->uses_priority || l->model->no_remarks || priorities_only_order_setup(m))
    return;
  const struct priorities b = priorities_bound(m);
  for (uint32_t i = 0; i < m->n_processes; i++) {
    const struct ir_edge *gap = first_gap(m->process[i]);
    if (gap == NULL || b.of[i].low > b.of[i].high || b.of[i].low >= b.all.high)
      continue;
    promela_remark(
        l->model, l->diag, gap->span,
        "a process of higher priority can interrupt this atomic sequence; Spin merges "
        "its statements, and may miss errors unless it is given -o3",
        "no process interrupts a d_step");
    return;
  }
}
