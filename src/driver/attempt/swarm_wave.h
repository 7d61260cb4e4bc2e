/* swarm_wave.h - a part of a swarm's runs (swarm.h). */
#ifndef CAIRN_DRIVER_ATTEMPT_SWARM_WAVE_H
#define CAIRN_DRIVER_ATTEMPT_SWARM_WAVE_H

#include "search/search.h"

/* The runs that execute at the same time, each with a thread and an equal share of the
 * budget, or each in a rank. */
struct swarm_wave {
  const struct ts *ts;
  const struct search_options *options; /* as for run 0; any visitor is a struct visitor */
  struct budget *budget;
  uint32_t first, n;   /* index of the first run; number of runs */
  struct ranks *ranks; /* or NULL */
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

#endif
