/* stale_loads.h - follows the values of the loads that got an old value under weak memory, to
 * see which of them can have caused an error. Only the latest 64 are followed. */
#ifndef CAIRN_REPORT_TRAIL_STALE_LOADS_H
#define CAIRN_REPORT_TRAIL_STALE_LOADS_H

#include "ts/describe/explain.h"

enum { STALE_LOADS = 64 };

enum stale_use {
  STALE_UNUSED,
  STALE_TESTED, /* it has reached a guard, a message or a new process */
  STALE_FAILED  /* it has reached the condition that fails */
};

/* Load number n has the bit n % STALE_LOADS in each set. */
struct stale_loads {
  uint32_t n, n_slots;
  uint64_t *of;     /* by slot: those from which its value was computed */
  uint64_t waiting; /* those of the current statement that have no flow yet */
  uint64_t latest;  /* those of the latest flow */
  uint64_t tested;
  uint32_t slot[STALE_LOADS]; /* what each has loaded */
};

struct stale_loads stale_loads_open(struct arena *, uint32_t n_slots);

/* Notes a load, whose value the next flow uses. Returns its bit's position. */
uint32_t stale_loads_add(struct stale_loads *, uint32_t slot);
void stale_loads_flow(struct stale_loads *, const struct ts_flow *);
/* The latest flow was a store to this slot, which waits in a buffer. */
void stale_loads_delay(struct stale_loads *, uint32_t slot);

/* At the end of the run. `failing` has what the failed condition reads, or is NULL. */
enum stale_use stale_loads_use(const struct stale_loads *, uint32_t position,
                               const struct ts_reads *failing);

#endif
