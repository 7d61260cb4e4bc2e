/* swarm.h - swarm verification: concurrent searches with different seeds and successor
 * orders. */
#ifndef CAIRN_DRIVER_ATTEMPT_SWARM_H
#define CAIRN_DRIVER_ATTEMPT_SWARM_H

#include "search/search.h"

/* The runs that execute at the same time, each with a thread and an equal share of the
 * budget, or each in a rank. */
struct swarm_wave {
  const struct ts *ts;
  const struct search_options *options; /* as for run 0; any visitor is a struct visitor */
  struct budget *budget;
  uint32_t first, n;   /* index of the first run; number of runs */
  struct ranks *ranks; /* those that make the runs; NULL: threads do */
};

/* The result of a run that lacked the memory to start, or to be collected. */
static inline struct search_result swarm_without_memory(const struct swarm_wave *wave) {
  return (struct search_result){.verdict = SEARCH_INCONCLUSIVE,
                                .guarantee = SEARCH_PARTIAL,
                                .limit = SEARCH_MEMORY,
                                .ended_by = SEARCH_MEMORY,
                                .error = {.index = TS_NONE, .trail.initial = TS_NONE},
                                .store = wave->options->store.kind,
                                .budget = wave->budget};
}

struct swarm_run {
  struct search_result result;
  /* Another run ended the swarm with less work. There is then no result, only `stored`: this
   * run's state count at a deterministic earlier point. */
  bool is_stopped;
  uint64_t stored;
};

/* How many runs fit into the budget at once: from 1 to `threads`. */
uint32_t swarm_width(const struct search_options *, const struct budget *, uint32_t threads);
/* Executes one group of concurrent runs. If there is no memory to start it, every result
 * reports the memory limit. With ranks it is collective, and only rank 0 gets the runs. */
void swarm_search(const struct swarm_wave *, struct swarm_run *);
/* True if a run with this result makes further runs needless. */
bool swarm_is_ended_by(const struct search_result *);

#endif
