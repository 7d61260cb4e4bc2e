/* swarm_ranks.h - the messages of a wave whose run i is made by rank i. For swarm.c. */
#ifndef CAIRN_DRIVER_ATTEMPT_SWARM_RANKS_H
#define CAIRN_DRIVER_ATTEMPT_SWARM_RANKS_H

#include "driver/attempt/swarm_wave.h"

/* What the runs of a wave know of each other. */
struct swarm_news {
  uint64_t min_work; /* of a run that has ended the swarm; UINT64_MAX if none has */
  uint64_t is_interrupted;
};

/* Tells the other runs that this one is over. */
void swarm_announce(const struct swarm_wave *, struct swarm_news);
/* Adds what other runs have announced to the news, and counts them in *n_over. If it `waits`,
 * it returns only when all are over. */
void swarm_listen(const struct swarm_wave *, bool waits, struct swarm_news *, uint32_t *n_over);

struct swarm_extra { /* what a run has besides its result; it holds no pointers */
  void *at;
  size_t bytes;
};

/* Collective: moves a run from its rank to rank 0, which replays its trail. The result there
 * reports the memory limit if that has failed. Other ranks ignore the last arguments. */
void swarm_collect(const struct swarm_wave *, uint32_t run, struct search_result *,
                   struct swarm_extra samples, struct swarm_extra block);

#endif
