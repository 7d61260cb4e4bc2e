/* division.h - which ranks take part in a main search.
 *
 * Rank 0 has the scheduler, whose cores are those of its host. A rank there is a *lender* if it
 * takes no part: it sleeps, and racers and slices have its core and its memory meanwhile.
 */
#ifndef CAIRN_DRIVER_CLUSTER_DIVISION_H
#define CAIRN_DRIVER_CLUSTER_DIVISION_H

#include "transport/ranks.h"

struct division {
  uint32_t partitions; /* 0: rank 0 searches alone */
  uint32_t lenders;    /* so many last ranks of rank 0's host stay idle */
};

/* The lenders that it takes to leave this many of the scheduler's cores spare. */
uint32_t division_lenders(const struct ranks *, uint32_t cores, uint32_t spare);
/* The partitions of a new search on this many ranks. */
uint32_t division_partitions(uint32_t members, bool is_saved);

/* Those that do not lend take part, as far as there are partitions for them. */
uint32_t division_members(const struct ranks *, struct division);
bool division_includes(const struct ranks *, struct division, uint32_t rank);
/* The members on the host of rank 0. */
uint32_t division_near_members(const struct ranks *, struct division);

#endif
