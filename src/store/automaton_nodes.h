/* automaton_nodes.h - the shared, reference-counted nodes of a minimal automaton.
 *
 * A node divides the symbols from 0 to UINT32_MAX into ranges. Edge i covers those from
 * edge[i].low up to the next edge's low (the last edge covers the rest) and leads to a child.
 * Adjacent edges have different children. Symbols before the first edge are rejected, as are
 * those whose child is AUTOMATON_DEAD. No two nodes have the same edges.
 *
 * All nodes are in one array of 8-byte units. A node's id is its index there, so 32 bits
 * address 32 GiB.
 */
#ifndef CAIRN_STORE_AUTOMATON_NODES_H
#define CAIRN_STORE_AUTOMATON_NODES_H

#include "base/budget.h"
#include "base/sink.h"

#include <stdint.h>

#define AUTOMATON_DEAD  0u
#define AUTOMATON_WORD  1u /* the accepting node, where all words end */
#define AUTOMATON_SIZES 160u

struct automaton_edge {
  uint32_t low, child;
};

struct automaton_node {
  uint32_t refs; /* edges that lead here, plus 1 for the root */
  uint32_t hash; /* the sum of the edges' hashes */
  uint32_t n;    /* edges */
  uint32_t next; /* in its hash chain, or in the free list of its size */
  struct automaton_edge edge[];
};

/* A prospective node: the edges of `old`, with the n_removed edges starting at `from` replaced
 * by the first n_added of `edge`. `hash` is that of the result. */
struct automaton_change {
  const struct automaton_node *old; /* NULL: no edges */
  uint32_t from, n_removed, n_added, hash;
  struct automaton_edge edge[5];
};

struct automaton_nodes {
  struct budget *budget;
  uint64_t *unit;
  uint64_t end, capacity; /* units in use and reserved */
  /* The hash table: the first node of each chain, or 0. */
  uint32_t *slot;
  uint64_t slots, nodes, hash_mask;
  uint64_t free_units;
  uint32_t widest; /* the most edges that a node has ever had, for automaton_nodes_fit() */
  /* The free lists, by size class. */
  uint32_t free[AUTOMATON_SIZES];
};

/* Tests shorten `hash_mask` to force collisions. False if memory ran out; there is then nothing
 * to close. */
[[nodiscard]] bool automaton_nodes_open(struct automaton_nodes *, struct budget *,
                                        uint64_t hash_mask);
void automaton_nodes_close(struct automaton_nodes *);

/* Reserves memory so that `nodes` nodes with `edges` edges in total can be created without
 * failure. It may move all nodes. False if memory ran out. */
[[nodiscard]] bool automaton_nodes_reserve(struct automaton_nodes *, uint64_t nodes,
                                           uint64_t edges);

/* A quick, conservative test whether changed copies of any `nodes` nodes fit. */
static inline bool automaton_nodes_fit(const struct automaton_nodes *t, uint64_t nodes) {
  uint64_t edges = t->widest + 2u;
  return t->nodes + nodes <= t->slots &&
         t->end + nodes * (3 + edges + edges / 4) <= t->capacity;
}

static inline struct automaton_node *automaton_node(const struct automaton_nodes *t,
                                                    uint32_t id) {
  return (struct automaton_node *)(void *)(t->unit + id);
}

/* The index of the edge that covers `symbol`, or node->n if it precedes the first edge. Symbols
 * are assigned consecutively, so many nodes have one edge per symbol; that case is tried before
 * the binary search. */
static inline uint32_t automaton_edge_of(const struct automaton_node *node, uint32_t symbol) {
  const struct automaton_edge *edge = node->edge;
  uint32_t n = node->n;
  if (n == 0 || edge->low > symbol)
    return node->n;
  uint32_t most = symbol - edge->low;
  if (most < n) {
    if (edge[most].low == symbol)
      return most;
    n = most;
  }
  while (n > 1) {
    uint32_t half = n / 2;
    edge += edge[half].low <= symbol ? half : 0;
    n -= half;
  }
  return (uint32_t)(edge - node->edge);
}

static inline uint32_t automaton_follow(const struct automaton_node *node, uint32_t symbol) {
  uint32_t at = automaton_edge_of(node, symbol);
  return at < node->n ? node->edge[at].child : AUTOMATON_DEAD;
}

/* Whether the symbol is the only one of its edge. */
static inline bool automaton_is_alone(const struct automaton_node *node, uint32_t symbol) {
  uint32_t at = automaton_edge_of(node, symbol);
  return at + 1 < node->n && node->edge[at].low == symbol &&
         node->edge[at + 1].low == symbol + 1;
}

/* Computes the change that makes `symbol` lead to `child` in this node, or in an empty node if
 * it is NULL. */
void automaton_change(struct automaton_change *, const struct automaton_node *, uint32_t symbol,
                      uint32_t child);

/* Finds or creates the changed node. The caller gains a reference to it and gives up one to
 * `child`. If `unshared`, no other path uses node `id`; it may then be changed in place and
 * returned without a new reference. The memory must have been reserved. */
uint32_t automaton_make(struct automaton_nodes *, uint32_t id, bool unshared,
                        const struct automaton_change *, uint32_t child);

/* Releases a reference. A node without references is freed and releases its children. */
void automaton_drop(struct automaton_nodes *, uint32_t id);

uint64_t automaton_nodes_reserved(const struct automaton_nodes *);
uint64_t automaton_nodes_used(const struct automaton_nodes *);

/* See arrays/save.h. */
void automaton_nodes_save(const struct automaton_nodes *, struct sink *);
[[nodiscard]] bool automaton_nodes_load(struct automaton_nodes *, struct sink *);

/* Checks all nodes and returns a description of the first broken invariant, or NULL. Sets
 * *words to the number of words that `root` accepts. */
const char *automaton_nodes_check(const struct automaton_nodes *, uint32_t root,
                                  uint64_t *words);

#endif
