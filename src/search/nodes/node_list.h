/* node_list.h - a growing array of tree nodes. */
#ifndef CAIRN_SEARCH_NODES_NODE_LIST_H
#define CAIRN_SEARCH_NODES_NODE_LIST_H

#include "base/array.h"
#include "store/arrays/save.h"

struct node_list {
  uint32_t *at;
  uint64_t n, capacity;
  struct budget *budget;
};

static inline void node_list_free(struct node_list *nodes) {
  array_free(nodes->budget, BUDGET_OPEN, nodes->at, nodes->capacity * sizeof *nodes->at);
  nodes->at = NULL;
}

/* False if the budget is exhausted. */
[[nodiscard]] static inline bool node_list_add(struct node_list *nodes, uint32_t node) {
  if (nodes->n == nodes->capacity) {
    uint32_t *at =
        array_grow(nodes->budget, BUDGET_OPEN, nodes->at, &nodes->capacity, sizeof *at);
    if (at == NULL)
      return false;
    nodes->at = at;
  }
  nodes->at[nodes->n++] = node;
  return true;
}

/* Saves the list, or loads it into an empty one. False if memory ran out or the file was
 * refused. */
[[nodiscard]] static inline bool node_list_serialize(struct node_list *nodes,
                                                     struct sink *sink) {
  void *at = nodes->at;
  sink_pass(sink, &nodes->n, sizeof nodes->n);
  if (!sink_is_reading(sink)) {
    array_save(sink, nodes->at, nodes->capacity, nodes->n, sizeof *nodes->at);
    return true;
  }
  bool fine = array_load(sink, nodes->budget, BUDGET_OPEN, &at, &nodes->capacity, nodes->n,
                         sizeof *nodes->at);
  nodes->at = at;
  return fine;
}

#endif
