/* totals.h - learns a path that depends on a sum of many terms, but not on each term.
 *
 * Reading each cell of `(a > 0) + (b > 0) + ...` would take exponentially many cubes (learn.h).
 * So the stepper asks only for the *total*, and the path's cube is restricted to the states
 * with the same total. That is a relation with a node for each term and partial sum. Call these
 * functions under dd_run().
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_TOTALS_H
#define CAIRN_SEARCH_SYMBOLIC_TOTALS_H

#include "search/symbolic/relations.h"

#include "ts/recorder.h"

/* The terms of all totals of a path. It is emptied by setting n and hash to 0. */
struct totals {
  struct total_term *at;
  uint32_t n, capacity;
  uint64_t hash; /* of their values */
};

/* Answers stepper_path.total, and records that. `level` is by cell. */
int32_t totals_add(struct totals *, struct diagrams *, struct recorder *, const uint32_t *level,
                   const struct stepper_term *, uint32_t n);
/* The cube of these literals, where the totals are those of the path. */
dd totals_cube(const struct totals *, struct diagrams *, const struct dd_arc *literal,
               uint32_t n);

#endif
