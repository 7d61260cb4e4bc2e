/* starts.h - a large set of initial states, as a decision diagram.
 *
 * A *start* gives a value to each of the cells in which the initial states differ. The diagram
 * has a layer of nodes for each cell, and a path from node 0 to the last node for each start.
 *
 * Up to STARTS_MAX_LISTED starts are *listed*: a start's number is its rank in the order of the
 * paths. Otherwise the first STARTS_SAMPLES numbers stand for random ones, and a further start
 * gets a number when it is looked up. An explicit search then proves nothing.
 */
#ifndef CAIRN_TS_STARTS_H
#define CAIRN_TS_STARTS_H

#include "ts/ts.h"

#include <stdatomic.h>

enum { STARTS_MAX_LISTED = 1 << 20, STARTS_SAMPLES = 64, STARTS_MAX_NAMED = 1024 };

struct starts_edge {
  int32_t value;
  uint32_t child;
};

struct ts_starts {
  uint32_t n_cells;
  const uint32_t *first_node;     /* by cell, and one more: the last node, which has no edges */
  const uint32_t *first_edge;     /* by node */
  const struct starts_edge *edge; /* those of a node are sorted by value */
  const uint64_t *count;          /* by node: its paths; it saturates */
  const char *digits;             /* the number of starts, in decimal */
  int32_t *named;                 /* unless they are listed: the values of those looked up */
  atomic_uint n_named;
};

static inline bool starts_are_listed(const struct ts_starts *s) {
  return s == NULL || s->count[0] <= STARTS_MAX_LISTED;
}

/* The number of initial states of a model with this set. */
static inline uint32_t starts_numbered(const struct ts_starts *s) {
  return starts_are_listed(s) ? (uint32_t)s->count[0] : STARTS_SAMPLES;
}

/* True if the number names an initial state. */
bool starts_has_number(const struct ts_shape *, uint32_t which);
/* Calls `take` with the value of each cell of a start, in order. */
void starts_read(const struct ts_starts *, uint32_t which,
                 void (*take)(void *context, uint32_t cell, int32_t value), void *context);
/* The number of a start with these values, or TS_NONE. Unless `slot` is NULL, a cell may have
 * any value if its entry there is TS_NONE; `value` then gets one. It may be called by any
 * thread. `scratch` has a flag for each node, which must be false. */
uint32_t starts_find_number(struct ts_starts *, int32_t *value, const uint32_t *slot,
                            bool *scratch);

#endif
