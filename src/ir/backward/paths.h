/* paths.h - events of a model with instances, each as one list of small steps.
 * See paths.c.
 */
#ifndef CAIRN_IR_BACKWARD_PATHS_H
#define CAIRN_IR_BACKWARD_PATHS_H

#include "ir/backward/walk.h"

enum { WAYS_STEPS = 48, WAYS_MOST = 64, WAYS_MOVERS = 4 };

/* What one event does, all of it. Each move says where its process was and where it is
 * then, and the first one's guard what has to hold before the first step. */
struct undo_way {
  uint32_t first, last; /* its first and its last action */
  struct ir_action action;
  struct small_steps steps;
};

struct undo_ways {
  struct {
    struct undo_way *at;
    uint32_t n, capacity;
  } way;
  bool are_all; /* no other event has this last action */
};

/* Events whose last step is the action, in the arena of the model. */
struct undo_ways undo_ways(const struct undo *, uint32_t action);

/* By action: a number that those have in common of which one counts what is before all, if it
 * is asked as ir/backward/instances.c does it. Room for u->actions->n. */
void undo_ways_together(const struct undo *, uint32_t *together);

/* ---- conditions.c ---- */

/* One last action, while its events are listed. */
struct ways {
  const struct undo *u;
  struct arena *arena;
  struct undo_ways *found;
  uint32_t path[WAYS_STEPS], n_path; /* actions, the last one first */
};

/* Both hold, of which either may be NULL. */
struct ir_expr *ways_both(const struct ways *, struct ir_expr *, struct ir_expr *);
/* Whether working it out takes more than the row, or may fail; of an edge: whether a check of
 * it was left out. */
bool ways_is_hard(const struct ir_expr *);
bool ways_is_checked(const struct ways *, const struct ir_process *, const struct ir_edge *);
bool ways_has_escapes(const struct ir_process *, uint32_t location);
/* The condition that none of the edges from the location is executable, of those before `end`;
 * NULL: that is not known, or (*always) it always holds. */
struct ir_expr *ways_are_blocked(const struct ways *, const struct ir_process *,
                                 uint32_t location, const struct ir_edge *end, bool *always);
/* What has to hold before an edge is taken. False: that is not known. */
bool ways_condition(const struct ways *, const struct ir_move *, struct ir_expr **asked);

#endif
