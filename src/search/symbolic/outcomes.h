/* outcomes.h - computes, as a set, the states in which the single process of a model ends.
 *
 * That process is the setup of Promela's `initially`, and the result is the set of initial
 * states (ts/starts.h) of the real model. It runs on the caller's thread.
 */
#ifndef CAIRN_SEARCH_SYMBOLIC_OUTCOMES_H
#define CAIRN_SEARCH_SYMBOLIC_OUTCOMES_H

#include "base/arena.h"
#include "ts/starts.h"

struct outcomes_task {
  const struct ts *ts;
  uint32_t location;   /* the slot of the process's location */
  const bool *is_kept; /* by slot: it is part of an outcome */
  const bool
      *is_stuck; /* by location: blocking there is an error; elsewhere it discards a run */
  bool may_be_endless;
  uint64_t max_work;
};

struct outcomes {
  enum { OUTCOMES_FOUND, OUTCOMES_ERROR, OUTCOMES_UNKNOWN } end;
  /* If they are found: */
  struct ts_starts *set;
  const uint32_t *slot; /* by cell of the set */
  const int32_t *value; /* by slot: one outcome */
  uint32_t filter;      /* a location at which some run is discarded, or TS_NONE */
  /* After an error: a state that has it, or from which no run has an outcome. */
  const uint8_t *row;
  uint32_t length;
};

/* The result is in the arena, whose guard it jumps to if the phase must end. */
struct outcomes outcomes_find(const struct outcomes_task *, struct arena *);

#endif
