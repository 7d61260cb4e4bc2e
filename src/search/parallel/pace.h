/* pace.h - whether a parallel search keeps pace with a sequential one, judged by counts.
 *
 * Every round has a fixed cost, so a search of narrow levels gains nothing from threads. OWCTY
 * expands the states again in each pass, and a chain of cycles needs a pass for each cycle.
 * All amounts are in work: events and expansions.
 */
#ifndef CAIRN_SEARCH_PARALLEL_PACE_H
#define CAIRN_SEARCH_PARALLEL_PACE_H

#include <stdint.h>

/* The usual search_parallel_options.patience, a few hundredths of a second. */
enum { PACE_PATIENCE = 500000 };

struct pace {
  uint32_t lanes;   /* search_lanes() */
  uint64_t latency; /* as in struct search_parallel_options */
  bool finds_cycles;
  uint64_t rounds;
  uint64_t work;     /* the sum over all partitions, with the passes of OWCTY */
  uint64_t explored; /* the part of it that a sequential search would have to repeat */
};

/* True if it is better to start again sequentially. */
bool pace_is_slow(const struct pace *, uint64_t patience);
/* True if the levels of a sequential breadth-first search are so wide that a parallel one would
 * be far from slow. */
bool pace_is_wide(uint32_t lanes, uint64_t latency, uint64_t levels, uint64_t work);

#endif
