/* layers.h - a copy of a set in which neighbouring levels can be swapped.
 *
 * A *layer* has the nodes of one level, including those that a diagram omits. Its edges lead to
 * positions in the next layer, so a swap changes no other. The functions that take diagrams run
 * within a step, and use their budget and their count of work.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_LAYERS_H
#define CAIRN_SEARCH_SYMBOLIC_LAYERS_H

#include "search/symbolic/diagram.h"

struct layer_words {
  uint32_t *at;
  uint64_t capacity;
};

struct layer {
  uint32_t cell, n;
  uint32_t size;            /* the nodes and edges that a diagram would have */
  struct layer_words first; /* by node, and one more: its first edge */
  struct dd_edge *edge;
  uint64_t capacity;
};

/* All zero: empty. */
struct layers {
  struct layer *at; /* by level, followed by spare ones for the user */
  uint32_t n;
  /* Private. */
  uint64_t capacity;
  struct layer upper, lower; /* the result of a swap */
  struct layer_words table, list[2];
};

/* `cell` is by level. False if the work has reached `until` first. */
bool layers_copy(struct layers *, struct diagrams *, dd set, const uint32_t *cell,
                 uint32_t spares, uint64_t until);
/* Makes the set in diagrams that have the order of the layers. */
dd layers_build(struct layers *, struct diagrams *);
void layers_free(struct layers *, struct budget *);
/* A view with its own scratch, from which one thread may build while others do. */
struct layers layers_borrow(const struct layers *);
void layers_give_back(struct layers *view, struct budget *);

void layer_assign(struct diagrams *, struct layer *to, const struct layer *from);
/* Moves `above` under its neighbour `below`. Each keeps its cell. False, with both unchanged,
 * if the work has reached `until` first. */
bool layers_swap(struct layers *, struct diagrams *, struct layer *above, struct layer *below,
                 uint64_t until);

#endif
