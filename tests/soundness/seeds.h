/* seeds.h - one seed after the other, as the command line says.
 *
 *   -n SYSTEMS   that many; without it as many as fit into the time
 *   -s SECONDS   the time, 5 by default
 *   -f FIRST     the first seed, 1 by default
 *   -p MOST      searches are parallel, with 1 to MOST partitions on one thread
 */
#ifndef CAIRN_TESTS_SOUNDNESS_SEEDS_H
#define CAIRN_TESTS_SOUNDNESS_SEEDS_H

#include "base/bits.h"
#include "search/search.h"

struct seeds {
  uint64_t tried;
  uint32_t failed; /* ten end it */
};

struct seeds seeds_try(int argc, char **argv, bool (*try)(void *context, uint64_t seed),
                       void *context);

/* What -p asks for, for this seed. */
struct search_parallel_options seeds_parallel(uint64_t seed);

/* From 1 to `most` partitions, often with boxes for a few rows. `most` 0: sequential. */
static inline struct search_parallel_options seeds_partitions(uint32_t most, uint64_t seed) {
  const uint64_t luck = bits_next_random(&seed);
  const uint32_t box = luck >> 40 & 1 ? 1 + (uint32_t)(luck >> 20) % 600 : 4096;
  return (struct search_parallel_options){
      .partitions = most == 0 ? 0 : 1 + (uint32_t)luck % most, .box_bytes = box};
}

#endif
