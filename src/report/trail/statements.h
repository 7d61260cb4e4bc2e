/* statements.h - the statements of a run by name, so that a trail can find them again after an
 * edit has changed the numbers of the actions. */
#ifndef CAIRN_REPORT_TRAIL_STATEMENTS_H
#define CAIRN_REPORT_TRAIL_STATEMENTS_H

#include "search/search.h"

#include "base/arena.h"

struct statement {
  uint32_t action;
  uint32_t rank;    /* its position among the actions of its process */
  const char *name; /* "P[1]: x = 2"; not unique */
};

struct statements {
  struct statement *at; /* the statements that the run executes, by ascending action */
  uint32_t n, capacity;
  /* Event i has the actions step[first[i]] to step[first[i + 1] - 1], of which the first is its
   * own. Of a long event, only the first STEPS_INNER are listed. */
  uint32_t *first, *step;
};

/* The name of an action, in the arena. */
const char *statements_name(struct arena *, const struct ts_shape *, uint32_t action);
/* The rank of each action, in the arena. */
uint32_t *statements_ranks(struct arena *, const struct ts_shape *);

/* The entry of an action, or NULL. */
const struct statement *statements_find(const struct statements *, uint32_t action);

/* Replays a run and lists its statements in the arena, which must have no guard. The result is
 * zero if the run does not replay, if memory is short, or if it is long and a limit has come.
 */
struct statements statements_list(const struct ts *, const struct search_trail *,
                                  struct arena *);

#endif
