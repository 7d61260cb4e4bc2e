/* clock.h - a monotonic clock, and requests to stop.
 *
 * After clock_watch_signals(), SIGINT, SIGTERM or SIGHUP makes clock_stop_requested() true. A
 * second signal ends the process at once.
 */
#ifndef CAIRN_BASE_CLOCK_H
#define CAIRN_BASE_CLOCK_H

#include <stdatomic.h>
#include <stdbool.h>

double clock_now(void); /* seconds since an arbitrary moment */
void clock_watch_signals(void);
/* Has the effect of a first signal, however often it is called. Safe in a signal handler. */
void clock_request_stop(void);
bool clock_stop_requested(void);

/* Makes clock_stop_requested() also true in this thread while *own is set. NULL removes the
 * flag. Returns the previous one. */
const atomic_bool *clock_stop_by(const atomic_bool *own);

#endif
