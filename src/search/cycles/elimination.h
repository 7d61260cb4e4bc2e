/* elimination.h - finds a fair accepting cycle among the arcs of a log, or shows that there is
 * none, in short steps between which it can be saved. */
#ifndef CAIRN_SEARCH_CYCLES_ELIMINATION_H
#define CAIRN_SEARCH_CYCLES_ELIMINATION_H

#include "search/cycles/arc_log.h"

/* What is under way, or the result. Checkpoints hold these numbers. */
enum elimination_stage {
  ELIMINATION_JOINING,
  ELIMINATION_TRIMMING,
  ELIMINATION_REACHING,
  ELIMINATION_DROPPING,
  ELIMINATION_PIVOTING,
  ELIMINATION_CUTTING,
  ELIMINATION_TOURING,
  ELIMINATION_RETURNING,
  ELIMINATION_DESCENDING,
  ELIMINATION_NO_CYCLE,
  ELIMINATION_CYCLE
};

struct elimination {
  struct blocks blocks; /* for all but the log, and with the cost so far */
  struct arc_join join;
  struct arc_graph graph;
  uint64_t stage;
  uint64_t goal;             /* that of the current sweep */
  uint64_t size;             /* the nodes in the set, when they were last counted */
  uint64_t written;          /* those on the tape */
  uint64_t stable;           /* the goals that have been examined since a node was removed */
  uint64_t removals, pivots; /* small ones so far; the pivots of the next cut */
  uint64_t random;
  uint64_t tours, start, end; /* the tours so far; the first and last node of this one */
  uint64_t met[FAIR_WORDS];   /* by its arcs */
  struct tape tour;           /* these, as struct logged_arc; in the end, the cycle */
};

/* The log must have a node, and stay as it is. NULL if the budget is exhausted. */
struct elimination *elimination_open(struct arc_log *, uint32_t scale);
void elimination_close(struct elimination *);
[[nodiscard]] bool elimination_serialize(struct elimination *, struct sink *);

/* False if memory or the disk has failed, which voids the result. */
static inline bool elimination_is_sound(const struct elimination *e) {
  return !e->blocks.has_failed && !e->join.log->blocks.has_failed;
}

/* False, without a step, if there is a result or a failure. */
[[nodiscard]] bool elimination_step(struct elimination *);

#endif
