/* edge_index.h - the edges of a template by location, for analyses during a search.
 *
 * The model's arena cannot be used then, so the memory comes from a budget. Private to this
 * folder.
 */
#ifndef CAIRN_IR_EXPLAIN_EDGE_INDEX_H
#define CAIRN_IR_EXPLAIN_EDGE_INDEX_H

#include "ir/ir.h"

#include "base/budget.h"

struct edge_index {
  const struct ir_process *process;
  struct budget *budget;
  uint32_t *first, *edge; /* edge[first[l]] to edge[first[l + 1] - 1] leave location l */
  uint32_t *mark, *queue; /* by location, zero at first; for the caller */
};

/* False if the budget is exhausted; edge_index_close() works even then. */
bool edge_index_open(struct edge_index *, const struct ir_process *, struct budget *);
void edge_index_close(struct edge_index *);

#endif
