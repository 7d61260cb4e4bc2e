/* cycle.h - what stays the same in the cycle of a lasso: idle processes and propositions. */
#ifndef CAIRN_REPORT_CYCLE_H
#define CAIRN_REPORT_CYCLE_H

#include "report/trail/met_conditions.h"
#include "report/trail/met_premises.h"
#include "report/trail/roster.h"
#include "report/trail/steps.h"
#include "report/trail/untaken.h"

#include "base/arena.h"
#include "search/search.h"

/* A process that exists in the cycle and never moves in it. */
struct cycle_idler {
  const char *name;
  const struct ts_owner *owner; /* may be NULL; known only if it is enabled in some state */
  uint32_t enabled;             /* the number of the cycle's states in which it is enabled */
  bool has_ended;
  bool is_waiter; /* it is among `resting` of struct cycle */
  bool is_exempt; /* fairness ignores it, or all its enabled steps; known like `owner` */
};

struct cycle {
  uint32_t length;  /* 0: there is no cycle */
  bool is_deadlock; /* no process can move, and this is no valid end state */
  bool stops;       /* some process could, but stated fairness does not demand it */
  uint32_t n_idle;
  const struct cycle_idler *idle;
  uint32_t start;            /* the steps before the cycle */
  struct ts_waiters blocked; /* idle processes that are never enabled, at the cycle's start */
  struct ts_waiters resting; /* `blocked`, and the processes that have ended */
  struct roster moving;      /* the processes that move in the cycle */
  enum search_fairness excluded_by; /* the weakest fairness to all processes that excludes it */
  struct propositions values;       /* in the cycle's first state */
  uint64_t constant; /* a bit for each proposition that never changes, and may matter */
  struct met_premises premises;
  struct met_conditions conditions;
  struct untaken untaken; /* cycle_analyse() leaves this and the next member empty */
  const char *advice;     /* unfairness.h */
};

/* Replays a lasso and analyses its cycle. The result lives in the arena, which jumps to its
 * guard if memory runs out. False if the trail has no cycle, cannot be replayed within the
 * budget, or takes long and a stop is requested. */
bool cycle_analyse(const struct ts *, const struct search_trail *, struct budget *,
                   struct arena *, bool may_give_up, struct cycle *);

/* True if it meets this value of --fairness, and the fairness that the model states. */
bool cycle_is_fair(const struct cycle *, enum search_fairness);

/* Prints the analysis, which follows the last step of the counterexample. */
void cycle_print(const struct cycle *, const struct steps *);

/* Writes the object "cycle", or null. The cycle may be NULL. */
void cycle_write_json(const struct cycle *, struct json *);

/* "weak", "strong" or "stated"; NULL for SEARCH_UNFAIR. */
const char *cycle_fairness_name(enum search_fairness);

#endif
