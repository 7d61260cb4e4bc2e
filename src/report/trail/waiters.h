/* waiters.h - blocked processes and what they wait for, as text and as JSON. */
#ifndef CAIRN_REPORT_TRAIL_WAITERS_H
#define CAIRN_REPORT_TRAIL_WAITERS_H

#include "report/trail/steps.h"

#include "ts/describe/explain.h"

/* Prints why each stuck process waits. Instances that wait for the same reason come together,
 * unless the steps are unfolded. */
void waiters_print_stuck(const struct ts_waiters *, const struct steps *, int indent);
/* The processes that a run has removed, in that order. */
struct waiters_removed {
  const char **at;
  uint32_t n, capacity;
};
/* Prints one line about the processes that are at a valid end or have ended, including the
 * removed ones, which may be NULL. If the steps are unfolded, it says why each waiter waits. */
void waiters_print_idle(const struct ts_waiters *, const struct waiters_removed *,
                        const struct steps *, int indent);

/* Waiters by how likely they are the cause of the error, and not its result. */
enum waiters_rank {
  WAITERS_UNEXPECTED_MESSAGE,
  WAITERS_MIDWAY,
  WAITERS_AT_LOOP_HEAD,
  WAITERS_IDLE,
  WAITERS_RANKS
};
enum waiters_rank waiters_rank(const struct ts_waiter *);

static inline bool waiters_is_stuck(const struct ts_waiter *w) {
  return !w->is_at_end && !w->has_ended;
}

void waiters_write_json(const struct ts_waiters *, struct json *, const char *key);

#endif
