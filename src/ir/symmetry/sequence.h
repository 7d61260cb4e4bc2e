/* sequence.h - a step under construction, for steps.c. */
#ifndef CAIRN_IR_SYMMETRY_SEQUENCE_H
#define CAIRN_IR_SYMMETRY_SEQUENCE_H

#include "ir/symmetry/machine.h"

#define MEETING_UNKNOWN (TS_NONE - 1)

struct builder {
  struct machine *m;
  struct terms *t;
  struct actor *a;
  uint32_t *meeting; /* by location: where its branches meet; TS_NONE, or MEETING_UNKNOWN */
  uint32_t *seen, stamp, *queue, *order;
  struct bindings executed; /* edges, with their conditions */
  struct ir_value *known;   /* scratch space, by tracked cell */
  uint32_t assumed;         /* the guard of the step, and the conditions of the open branches */
  uint32_t edges_left, forks_left, depth;
};

/* Where a step has got to. */
struct position {
  uint32_t location;
  bool continues;
};

static inline bool is_in_dstep(const struct builder *b, uint32_t location) {
  return (b->a->process->location[location].flags & IR_IN_DSTEP) != 0;
}

/* Executes an edge. The step is NULL unless the edge is its first. */
void sequence_take(struct builder *, uint32_t index, struct step *, struct position *);
/* Goes on until `stop`, or as far as possible. True if it has arrived there. */
bool sequence_advance(struct builder *, struct position *, uint32_t stop);
/* The test of a `select` at which the step may both count on and stop, or TS_NONE. */
uint32_t sequence_fork(struct builder *, struct position);

#endif
