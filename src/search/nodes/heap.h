/* heap.h - a priority queue of open nodes, lowest key first. */
#ifndef CAIRN_SEARCH_NODES_HEAP_H
#define CAIRN_SEARCH_NODES_HEAP_H

#include "base/budget.h"
#include "base/sink.h"

struct heap_item {
  uint64_t key;
  uint32_t age; /* insertion number; ties go to the older item */
  uint32_t node;
};

struct heap {
  struct heap_item *at;
  uint64_t n, capacity;
  uint32_t age;
  struct budget *budget;
};

void heap_free(struct heap *);

/* False if the budget is exhausted. */
[[nodiscard]] bool heap_add(struct heap *, uint64_t key, uint32_t node);

/* The heap must not be empty. */
static inline struct heap_item heap_first(const struct heap *heap) {
  return heap->at[0];
}

/* Removes the first item. */
void heap_take(struct heap *);

/* Saves the heap, or loads it into an empty one. False if memory ran out or the file was
 * refused. */
[[nodiscard]] bool heap_serialize(struct heap *, struct sink *);

#endif
