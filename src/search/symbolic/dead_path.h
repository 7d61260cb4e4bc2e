/* dead_path.h - follows paths (ts/stepper.h) from states whose dead cells (dead_rules.h) are 0.
 *
 * It sets the cells that are dead afterwards to 0, and checks that no dead value has mattered.
 * For that it tells apart the cells that a path *tests* from those that it only copies. Each
 * path makes these *demands*, for all states of its cube:
 *
 *  - a cell that it tests is live;
 *  - the source of a copy is live, unless the target is dead afterwards;
 *  - if it changes the key of a cell that it does not write, that rule did not make the cell
 *    dead, unless the cell is dead afterwards.
 *
 * A path whose demands the rules do not meet is *refuted* (view.h).
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_DEAD_PATH_H
#define CAIRN_SEARCH_SYMBOLIC_DEAD_PATH_H

#include "search/symbolic/dead_rules.h"

struct dead_demand {
  uint32_t cell;
  uint32_t first, end; /* those of its rules that must not apply before the path, ... */
  uint32_t target;     /* ... unless this cell is dead after it; or TS_NONE */
};

/* A rule that is wrong for these values of its key. */
struct dead_refutation {
  uint32_t cell, key;
  struct dead_span values;
};

/* Makes the rules a view, and returns that. */
struct state_view *dead_path_view(struct dead_rules *);
/* For a follower of that view: why its latest path is refuted. NULL if it is not. */
const struct dead_refutation *dead_path_refutation(const struct follower *);

/* A follower that changes and checks nothing, but hands the demands of each path over. */
struct follower *dead_path_observe(const struct dead_rules *,
                                   void (*take)(void *context, struct dead_demand),
                                   void *context, struct arena *);

/* The values that the path so far allows a key to have before it, and after it. */
struct dead_span dead_span_before(const struct recorder *, uint32_t key);
struct dead_span dead_span_after(const struct recorder *, uint32_t key);

#endif
