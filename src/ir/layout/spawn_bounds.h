/* spawn_bounds.h - bounds on the processes that a template runs, from its control graph
 * alone. */
#ifndef CAIRN_IR_LAYOUT_SPAWN_BOUNDS_H
#define CAIRN_IR_LAYOUT_SPAWN_BOUNDS_H

#include "ir/ir.h"

struct control_graph {
  const struct ir_process *process;
  const struct ir_edge **edge; /* sorted by location */
  const uint32_t *first;       /* by location: its first edge; n_locations + 1 */
  /* by location: its strongly connected component. Edges between components lead to smaller
   * numbers */
  uint32_t *scc;
  uint32_t n_sccs;
  bool *runs;   /* by component: a `run` of the goal is reachable from it */
  bool can_end; /* an IR_ENDS edge is reachable */
  /* by template: how many of its instances one process may run; IR_MAX_LIVE if the `run` is on
   * a cycle */
  uint32_t *max_runs;
};

/* The result is in the model's arena. A NULL `goal` stands for any template. */
struct control_graph *control_graph_of(const struct ir_model *, const struct ir_process *,
                                       const struct ir_process *goal);

#endif
