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

static inline bool waiters_is_stuck(const struct ts_waiter *w) {
  return !w->is_at_end && !w->has_ended;
}

void waiters_write_json(const struct ts_waiters *, struct json *, const char *key);

#endif
