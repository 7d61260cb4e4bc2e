/* follow.h - finds the run of a trail in an edited model, by the names of its statements. */
#ifndef CAIRN_CLI_TRAIL_FOLLOW_H
#define CAIRN_CLI_TRAIL_FOLLOW_H

#include "report/trail/trailfile.h"

struct follow_request {
  const struct ts *ts; /* the model, or its product with the trail's claim */
  const struct trailfile *file;
  uint32_t claim_edges; /* recorded choices are this multiple of those of `ts`; at least 1 */
  /* Judges a run that has all the statements, and whose last event has this edge. NULL accepts
   * any. The run is valid only during the call, unless it is accepted. */
  bool (*accepts)(void *context, const struct search_trail *, const struct ts_edge *last);
  void *context;
};

/* The run that got furthest. Actions and faults are those of the edited model. */
struct follow_result {
  struct search_trail run;
  bool is_accepted;
  bool is_cut;        /* there were too many runs to try them all */
  const char *wanted; /* the name of the statement that could not follow; NULL: none is left */
  uint32_t action;    /* the action named `wanted`, or its replacement; or TS_NONE */
  /* If that statement can be executed, what then goes wrong in its step; or TS_NONE. */
  uint32_t instead, fault;
};

/* The run lives in the arena. */
struct follow_result follow_trail(const struct follow_request *, struct arena *);

#endif
