/* arc_graph.h - a graph on a tape, and sweeps over it that change two sets of its nodes.
 *
 * Only the sets are in memory, at one bit per node each. A node has the goals (fairness.h) that
 * are due in it, and an arc those that it meets. A sweep applies one rule to the nodes of `set`
 * until nothing changes. All rules ignore arcs to nodes outside `set`.
 */
#ifndef CAIRN_SEARCH_CYCLES_ARC_GRAPH_H
#define CAIRN_SEARCH_CYCLES_ARC_GRAPH_H

#include "search/cycles/fairness.h"
#include "store/runs/tape.h"

#define ARC_NONE UINT32_MAX /* no node, or no goal */

enum {
  ARC_GRAPH_BLOCK = 2048, /* the most nodes that are read at once */
  ARC_GRAPH_REGIONS = 256 /* changes are tracked for this many ranges of nodes */
};

enum sweep_rule {
  SWEEP_TRIM,   /* removes the nodes without a successor */
  SWEEP_REACH,  /* marks those with an arc that meets `goal`, or ends in `target` or a marked
                   node */
  SWEEP_FOLLOW, /* marks the successors of marked nodes */
  SWEEP_DROP,   /* removes the unmarked nodes in which `goal` is due */
  SWEEP_CUT     /* deletes the arcs from marked nodes to others, and those of removed nodes */
};

/* Checkpoints hold this struct, and the next. */
struct arc_sweep {
  uint64_t rule, goal, target;
  /* With SWEEP_REACH, unless it is ARC_NONE: the sweep ends when it has marked this node, and
   * arc_graph_path() then tells how. */
  uint64_t source;
  uint64_t pass, done;      /* the passes that are over, and the blocks of the current one */
  uint64_t now, pass_began; /* counts the blocks that were read; its value before this pass */
  uint64_t changed_at[ARC_GRAPH_REGIONS]; /* its value when a node of the region last changed */
};

struct arc_graph_block {
  uint64_t at, bytes;                              /* on the tape */
  uint64_t read_at;                                /* as sweep.now */
  uint64_t regions[BITS_WORDS(ARC_GRAPH_REGIONS)]; /* of its nodes and their successors */
};

struct logged_arc { /* on a tape, it has only arc_bytes() */
  uint32_t from, to;
  uint64_t met[FAIR_WORDS];
};

struct arc_graph_buffer {
  uint8_t *at;
  uint64_t n, capacity;
};

struct arc_graph { /* starts with arc_graph_init() */
  struct blocks *blocks;
  uint32_t words;         /* of a set of goals */
  uint64_t n, n_blocks;   /* nodes, and blocks */
  uint64_t block_nodes;   /* a power of two, at least 64 */
  uint32_t region_bits;   /* a region has two to this power nodes, and whole blocks */
  uint64_t *set, *marked; /* the latter is a subset */
  struct arc_graph_block *block;
  struct arc_sweep sweep;
  struct tape tape[2];       /* SWEEP_CUT copies the nodes to the other one */
  uint64_t current;          /* the index of the one that has them */
  uint64_t lost[FAIR_WORDS]; /* SWEEP_CUT adds the goals that the deleted arcs have met */
  struct tape reasons;       /* for arc_graph_path(): the arc by which each node was marked */
  struct tape_reader reader;
  uint64_t writing;                     /* the node that is being written */
  struct arc_graph_buffer arcs, text;   /* its arcs; the block that was read */
  const uint8_t *node[ARC_GRAPH_BLOCK]; /* in `text` */
};

void arc_graph_init(struct arc_graph *, struct blocks *, uint32_t words, uint64_t n,
                    uint32_t scale);
/* Allocates the sets, and puts all nodes into `set`. False if the budget is exhausted. */
[[nodiscard]] bool arc_graph_open(struct arc_graph *);
void arc_graph_close(struct arc_graph *);
[[nodiscard]] bool arc_graph_serialize(struct arc_graph *, struct sink *);

/* Nodes are written in their order, each after its arcs. Those also meet the node's `met`. */
void arc_graph_add_arc(struct arc_graph *, uint32_t to, const uint64_t *met);
void arc_graph_add_node(struct arc_graph *, const uint64_t *due, const uint64_t *met);

static inline size_t arc_graph_set_bytes(const struct arc_graph *g) {
  return g->n_blocks * g->block_nodes / 8;
}

static inline size_t arc_bytes(const struct arc_graph *g) {
  return offsetof(struct logged_arc, met) + g->words * sizeof(uint64_t);
}

/* The marks stay as they are. */
void arc_graph_begin_sweep(struct arc_graph *, enum sweep_rule, uint64_t goal, uint64_t target,
                           uint64_t source);
/* Sweeps one block. False if the sweep is over. Failures are recorded in the blocks. */
bool arc_graph_sweep(struct arc_graph *);
/* After a sweep has marked its source: appends the arcs of a path from there, of which the last
 * meets the goal or ends in the target. Adds their goals to `met`, and returns the last node.
 */
uint32_t arc_graph_path(struct arc_graph *, struct tape *path, uint64_t *met);

#endif
