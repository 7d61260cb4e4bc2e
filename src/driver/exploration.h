/* exploration.h - searches in which a client looks at each new state, for `cairn conform` and
 * `cairn cover`.
 *
 * They are attempts of one job, so they are reduced, audited, repeated and stopped like those
 * of `cairn check`, and gate_verdict() decides whether one was complete. Errors of the model
 * do not end them. The client must replay a path before it relies on it.
 */
#ifndef CAIRN_DRIVER_EXPLORATION_H
#define CAIRN_DRIVER_EXPLORATION_H

#include "driver/checkpoint/checkpoint.h"
#include "driver/job/job.h"

#include "ts/restricted.h"

struct exploration {
  /* Set by the caller; all others begin as zero. */
  struct loaded *original;          /* compiled without reductions and monitor */
  const struct ts_monitor *monitor; /* may be NULL */
  const uint32_t *claim;            /* indices of the claims whose atoms the client reads */
  uint32_t n_claims;
  double deadline;      /* or 0 */
  unsigned reductions;  /* enum ts_reduction; between searches, some may be removed */
  uint32_t layout_size; /* process slots; between searches, it may be raised */
  /* The caller may read these. */
  bool is_auditing;  /* the monitor may be reading what no run prints */
  uint32_t restarts; /* searches that were repeated, with other reductions */
  /* Private. */
  struct job *job; /* NULL before the first search */
  struct loaded loaded;
  struct plan plan;
  struct plan_task task;
  struct checkpoint checkpoint;
};

enum exploration_order {
  EXPLORATION_BFS,
  EXPLORATION_DFS,
  EXPLORATION_FURTHEST, /* best-first, by the monitor's first number */
  EXPLORATION_LATEST,   /* best-first, by its first number and then by its second */
  EXPLORATION_SWEEP     /* with the first as the progress of the sweep-line */
};

struct exploration_query {
  /* NULL: the reduced model with the monitor. Otherwise an unreduced one to search instead. */
  const struct ts *system;
  struct restriction restriction;
  enum exploration_order order;
  uint64_t max_states; /* or 0 */
  bool is_proof;       /* a verdict rests on its being complete, so it is audited */
  /* By statement: those that `wants` has seen executed, for the audit to compare. NULL unless
   * the search keeps all runs up to their first faults. */
  const uint8_t *reached;
  /* Called before each search of the reduced model, since a repetition has other states. */
  void (*begins)(void *context, const struct variant *);
  /* Called with each new state. If it is true, `take` gets the path to that state, and returns
   * whether the search is to go on. Both may jump to the guard of the original's arena. */
  bool (*wants)(void *context, const uint8_t *state, uint32_t length);
  bool (*take)(void *context, const struct search_trail *);
  void *context;
  const char *const *cut; /* if not NULL: where the monitor notes a limit that has cut a run */
};

enum exploration_outcome {
  EXPLORATION_ANSWERED, /* `take` has ended it */
  EXPLORATION_COMPLETE,
  EXPLORATION_TOO_LARGE, /* for max_states, or for the memory */
  EXPLORATION_STOPPED    /* by another limit */
};

struct exploration_result {
  enum exploration_outcome outcome;
  const char *limit; /* why it is too large or has stopped; else NULL */
  bool lacks_slots;  /* the limit is layout_size */
  bool has_failed_event;
  uint64_t visited;
};

struct exploration_result exploration_search(struct exploration *,
                                             const struct exploration_query *);
/* Of all searches so far. */
const struct audit_summary *exploration_audit(const struct exploration *);
/* Call it before the original is closed. */
void exploration_close(struct exploration *);

#endif
