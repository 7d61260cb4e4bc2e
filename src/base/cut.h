/* cut.h - cuts an in-memory graph into strongly connected components (Tarjan 1972). */
#ifndef CAIRN_BASE_CUT_H
#define CAIRN_BASE_CUT_H

#include "base/arena.h"

#include <stdint.h>

/* A graph given by callbacks. The arcs of state s are numbered from first(s) up to
 * first(s + 1), and to() is the target of an arc. The states are divided into numbered parts,
 * so that a subgraph can be cut by itself. */
struct scc_cut {
  struct budget *budget;
  uint64_t n;     /* states */
  uint64_t *part; /* by state: the id of its part; 0 excludes it */
  uint64_t parts; /* the highest id in use */
  const void *context;
  /* its first arc; for n, the number of arcs */
  uint64_t (*first)(const void *context, uint64_t state);
  uint64_t (*to)(const void *context, uint64_t arc);
};

/* Splits a part into its components, each of which gets a new, higher id. False if memory ran
 * out; the parts are then invalid. */
[[nodiscard]] bool cut_into_sccs(struct scc_cut *, uint64_t id);

#define CUT_NONE UINT32_MAX

/* A small graph in arrays: the arcs of node i lead to to[first[i]] .. to[first[i + 1] - 1]. */
struct cut_graph {
  uint32_t n;
  const uint32_t *first, *to;
};

/* Fills of[] with each node's component and returns their number. Components count from 0, and
 * no arc leads to a higher one. Unless `root` is CUT_NONE, nodes that it does not reach get
 * CUT_NONE. If memory runs out, it jumps to the arena's guard. */
uint32_t cut_graph(struct arena *, const struct cut_graph *, uint32_t root, uint32_t *of);

#endif
