/* swarm.h - differently seeded and ordered searches, side by side. */
#ifndef CAIRN_DRIVER_SWARM_H
#define CAIRN_DRIVER_SWARM_H

#include "search/search.h"

/* Some runs of a swarm, each with a thread and an equal share of the budget. */
struct swarm_wave {
  const struct ts *ts;
  const struct search_options *options; /* of run 0; a visitor is that of visitor.h */
  struct budget *budget;
  uint32_t first, n; /* the number of its first run; how many it has */
};

struct swarm_run {
  struct search_result result;
  /* Another run has ended the swarm with less work. There is no result then, only the number of
   * states that this one had at a fixed point before. */
  bool is_overtaken;
  uint64_t stored;
};

/* How many runs fit into the budget at once: from 1 to `threads`. */
uint32_t swarm_width(const struct search_options *, const struct budget *, uint32_t threads);
/* Makes the runs. Without memory for threads, their results say that it ran out. */
void swarm_search(const struct swarm_wave *, struct swarm_run *);
/* True if a run with this result makes further runs needless. */
bool swarm_is_ended_by(const struct search_result *);

#endif
