/* swarm.h - swarm verification: concurrent searches with different seeds and successor
 * orders. */
#ifndef CAIRN_DRIVER_ATTEMPT_SWARM_H
#define CAIRN_DRIVER_ATTEMPT_SWARM_H

#include "driver/attempt/swarm_wave.h"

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
