/* cycle.h - what stays the same in the cycle of a lasso: idle processes and propositions. */
#ifndef CAIRN_REPORT_CYCLE_H
#define CAIRN_REPORT_CYCLE_H

#include "report/steps.h"

#include "base/arena.h"
#include "search/search.h"

/* A process that exists in the cycle and never moves in it. */
struct cycle_idler {
  const char *name;
  uint32_t enabled; /* in so many states of the cycle */
};

struct cycle {
  uint32_t length;   /* 0: there is no cycle */
  uint32_t n_moving; /* processes */
  uint32_t n_idle;
  const struct cycle_idler *idle;
  enum search_fairness
      excluded_by;            /* the weakest assumption; SEARCH_UNFAIR: none excludes it */
  struct propositions values; /* where the cycle begins */
  uint64_t constant;          /* the propositions that keep that value */
};

/* Replays a lasso. The result is in the arena, whose guard is jumped to if it is full. False
 * if the trail has no cycle, or the budget is exhausted. */
bool cycle_find(const struct ts *, const struct search_trail *, struct budget *, struct arena *,
                struct cycle *);

/* After the last step. */
void cycle_print(const struct cycle *, const struct steps *);

/* The object "cycle", or null; the struct may be NULL. */
void cycle_write_json(const struct cycle *, struct json *);

/* "weak" or "strong"; NULL for SEARCH_UNFAIR. */
const char *cycle_fairness_name(enum search_fairness);

#endif
