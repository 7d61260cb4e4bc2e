/* encoding.h - a network as a graph whose automorphisms are renamings that preserve its steps
 * and properties.
 *
 * The *base* vertices are what a renaming permutes: processes, nodes, channels, cells, and the
 * values of the cells that have few; and the goals and states of a claim that has its own
 * group. A value is anonymous unless some step computes with it. All other vertices describe
 * terms, steps and properties, in terms of the base vertices.
 */
#ifndef CAIRN_IR_SYMMETRY_ENCODING_H
#define CAIRN_IR_SYMMETRY_ENCODING_H

#include "ir/symmetry/graph.h"
#include "ir/symmetry/machine.h"

#include "base/pair_map.h"

/* The highest byte of a vertex's label. The comments give its `origin` and `part`. */
enum vertex_kind {
  VERTEX_PROCESS, /* its number, which is also that of the vertex */
  VERTEX_NODE,    /* process, location */
  VERTEX_CHANNEL, /* index */
  VERTEX_CELL,    /* cell; its values are the next vertices */
  VERTEX_VALUE,   /* cell, index in its values */
  VERTEX_STEP,    /* process, index in its steps */
  VERTEX_TERM,
  VERTEX_OTHER,
  VERTEX_GOAL, /* a condition of fairness, or a pair; its number as a part */
  VERTEX_STATE /* of a claim; likewise */
};

struct encoding {
  struct network *network;
  struct machine *machine;
  struct coloured_graph graph;
  /* The vertices that exist so far, or TS_NONE. */
  uint32_t *of_cell, *of_channel, **of_node;
  struct ts_parts parts; /* only the numbering, and respect_fairness */
  struct {
    uint32_t *at;
    uint32_t n, capacity;
  } of_part;
  struct pair_map of_term; /* by term and the cell it is written to; TS_NONE for a number */
  /* Only a part of the network is encoded, to find out which part is not symmetric. Nodes then
   * do not list their cells. */
  bool is_partial;
};

static inline enum vertex_kind encoding_kind(const struct encoding *e, uint32_t vertex) {
  return (enum vertex_kind)(e->graph.vertex.at[vertex].label >> 56);
}

/* True of what a state of the model or of its product can have. */
static inline bool encoding_is_fact(const struct encoding *e, uint32_t vertex) {
  return encoding_kind(e, vertex) <= VERTEX_VALUE || encoding_kind(e, vertex) == VERTEX_STATE;
}

static inline bool encoding_is_base(const struct encoding *e, uint32_t vertex) {
  return encoding_is_fact(e, vertex) || encoding_kind(e, vertex) == VERTEX_GOAL;
}

/* Adds the processes. */
void encoding_open(struct encoding *, struct machine *, bool is_partial);
/* Adds a covered node, with its steps. */
void encoding_add_node(struct encoding *, uint32_t process, uint32_t location);
/* Adds one of those steps. */
void encoding_add_step(struct encoding *, uint32_t process, uint32_t index);
void encoding_add_property(struct encoding *, const struct ir_property *);
/* Demands that each value that a monitor reads is preserved (ir_add_shown()). */
void encoding_add_shown(struct encoding *);
void encoding_add_claim(struct encoding *, uint32_t claim);
/* Adds the fairness under which a claim with a group of its own is checked, if any. Call it
 * after all steps, and before the next function. */
void encoding_add_fairness(struct encoding *, uint32_t claim);
/* Adds such a claim. Unlike in encoding_add_claim(), renamings may permute its pairs and, if it
 * is a formula, its states. */
void encoding_add_own_claim(struct encoding *, uint32_t claim);
/* Likewise for a joint claim, whose first copy has this number. Its copies may be exchanged. */
void encoding_add_joint_claim(struct encoding *, const struct claim *, uint32_t first);
/* Adds only the states in which a claim `[] p` waits, so that it may be mapped to another one.
 * Returns its vertex, or TS_NONE if it had to be added like any claim. */
uint32_t encoding_add_invariant(struct encoding *, uint32_t claim);
/* Adds all covered nodes and all properties, but no claim. */
void encoding_add_model(struct encoding *);
/* The vertex that stands for the number which a term denotes. */
uint32_t encoding_number(struct encoding *, uint32_t term);

/* Private: adds the next part, with the arcs that were pushed since `mark`. */
uint32_t encoding_add_part(struct encoding *, uint64_t label, uint32_t mark);
/* Private: these add arcs to the next vertex. `role` is an enum role (encoding_labels.h). */
void encoding_push(struct encoding *, uint32_t role, uint32_t detail, uint32_t to);
void encoding_push_faults(struct encoding *, const struct faults *, uint32_t phase);
void encoding_push_writes(struct encoding *, const struct bindings *);

#endif
