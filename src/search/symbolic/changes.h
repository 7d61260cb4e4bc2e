/* changes.h - the graph of the values of each cell, with an edge for each *change* that some
 * step within a set of states makes.
 *
 * A change between two strongly connected components is *one-way*. Along a cycle of states each
 * cell returns to its value, so no cycle within the set has such a change. A counter that only
 * rises has a component for each value, and one that wraps has a single one.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_CHANGES_H
#define CAIRN_SEARCH_SYMBOLIC_CHANGES_H

#include "search/symbolic/diagram.h"

#include "base/pair_map.h"

struct change_graph {
  /* Set by the caller. */
  struct diagrams *d;
  struct arena *arena;
  /* Set by changes_find(). */
  bool has_one_way;
  /* Private. */
  struct change *at; /* in the end, sorted by level and then by the old value */
  uint32_t n, capacity;
  struct pair_map vertices; /* by level and value */
  struct pair_map known;    /* has the level and the values of each change */
  uint32_t *component;      /* by vertex; no change leads to a higher one */
  uint32_t stamp;           /* marks its entries in the cache */
};

/* How the components of all cells differ between a state and a later one. */
enum changes_course {
  CHANGES_STAY,
  CHANGES_DESCEND,   /* some cell has had a one-way change */
  CHANGES_IMPOSSIBLE /* no path of the steps that were found has this course */
};

/* Within a step, but it makes no nodes. Neither diagram may be empty. */
void changes_find(struct change_graph *, dd set, dd relation);
/* Within a step: a part of that relation with all steps within the set that have no one-way
 * change, and seldom one that has. */
dd changes_drop_one_way(const struct change_graph *, dd relation);
enum changes_course changes_course(const struct change_graph *, const int32_t *from,
                                   const int32_t *to);

#endif
