/* division.c - see division.h. */
#include "driver/cluster/division.h"

#include "base/bits.h"
#include "search/options.h"

/* A resumed search keeps its partitions. So one that is saved has several for each rank, and
 * can later use this many times the ranks, or the minimum if that is more. */
enum { SAVED_PER_RANK = 4, MIN_SAVED = 12 };

uint32_t division_lenders(const struct ranks *ranks, uint32_t cores, uint32_t spare) {
  const uint32_t near = ranks_on_host(ranks, 0);
  const uint32_t without_rank = cores > near ? cores - near : 0;
  return spare > without_rank ? MIN_OF(spare - without_rank, near - 1) : 0;
}

uint32_t division_partitions(uint32_t members, bool is_saved) {
  if (!is_saved)
    return members;
  const uint32_t for_minimum = (MIN_SAVED + members - 1) / members;
  const uint32_t each = MAX_OF(for_minimum, SAVED_PER_RANK);
  return members * MIN_OF(each, SEARCH_MAX_PARTITIONS / members);
}

uint32_t division_members(const struct ranks *ranks, struct division d) {
  return d.partitions == 0 ? 1 : MIN_OF(d.partitions, ranks->n - d.lenders);
}

static bool is_near(const struct ranks *ranks, uint32_t rank) {
  return ranks->member[rank].host == ranks->member[0].host;
}

/* Counts the members before rank `end`: all, or those on the host of rank 0. */
static uint32_t count_members(const struct ranks *ranks, struct division d, uint32_t end,
                              bool only_near) {
  const uint32_t most = division_members(ranks, d);
  const uint32_t most_near = ranks_on_host(ranks, 0) - d.lenders;
  uint32_t all = 0, near = 0;
  for (uint32_t rank = 0; rank < end && all < most; rank++) {
    if (is_near(ranks, rank) && near == most_near)
      continue;
    near += is_near(ranks, rank) ? 1 : 0;
    all++;
  }
  return only_near ? near : all;
}

bool division_includes(const struct ranks *ranks, struct division d, uint32_t rank) {
  return count_members(ranks, d, rank + 1, false) > count_members(ranks, d, rank, false);
}

uint32_t division_near_members(const struct ranks *ranks, struct division d) {
  return count_members(ranks, d, ranks->n, true);
}
