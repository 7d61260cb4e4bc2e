/* control_graph.h - the edges of a template by location, for analyses during a search.
 *
 * The model's arena cannot be used then, so the memory comes from a budget. Private to this
 * folder.
 */
#ifndef CAIRN_IR_EXPLAIN_CONTROL_GRAPH_H
#define CAIRN_IR_EXPLAIN_CONTROL_GRAPH_H

#include "ir/ir.h"

#include "base/budget.h"

struct control_graph {
  const struct ir_process *process;
  struct budget *budget;
  uint32_t *first, *edge; /* edge[first[l]] to edge[first[l + 1] - 1] leave location l */
  uint32_t *mark, *queue; /* by location, zero at first; for the caller */
};

/* False if the budget is exhausted; control_graph_close() works even then. */
bool control_graph_open(struct control_graph *, const struct ir_process *, struct budget *);
void control_graph_close(struct control_graph *);

#endif
