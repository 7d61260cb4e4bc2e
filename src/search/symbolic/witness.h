/* witness.h - answers a question (symbolic.h) with a path of events, if a reached state
 * violates it. */
#ifndef CAIRN_SEARCH_SYMBOLIC_WITNESS_H
#define CAIRN_SEARCH_SYMBOLIC_WITNESS_H

#include "search/symbolic/space.h"

struct witness {
  /* Set by the caller. */
  struct space *space;
  const struct symbolic_question *question; /* a late one is violated by space->failing */
  /* The result. The events are an array of the budget, which the caller frees. */
  bool is_violated, is_shortest;
  bool has_error; /* some reached state has one other than a deadlock */
  bool is_confirmed, needs_layout, meets_limit; /* by the compiled model */
  uint32_t initial;
  struct ts_event *event;
  uint64_t n_events, capacity;
  /* Private. */
  struct {
    int32_t *at;
    uint32_t n, capacity;
  } later;            /* the stored state that was visited last, and the inner ones since */
  int32_t *successor; /* scratch */
  bool has_event;
};

/* A breadth-first race has no reached set: each call then tests one more ring. If the engine
 * must yield, a long path is postponed; the next call has more work for it. */
enum dd_status witness_find(struct witness *);

#endif
