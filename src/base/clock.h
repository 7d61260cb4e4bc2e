/* clock.h - a monotonic clock, and requests to stop.
 *
 * After clock_watch_signals(), SIGINT, SIGTERM, SIGHUP, SIGXCPU or SIGUSR1 makes
 * clock_stop_requested() true. A second one of the first two ends the process at once.
 *
 * With CAIRN_CLOCK=work, which tests set, clock_now() is the work clock. It advances with the
 * work that is reported to it, and a little with each reading, so that any loop that polls it
 * reaches its deadline. A time limit then does not depend on the host or its load.
 */
#ifndef CAIRN_BASE_CLOCK_H
#define CAIRN_BASE_CLOCK_H

#include <stdatomic.h>
#include <stdint.h>

/* Seconds since an arbitrary moment. */
double clock_now(void);
/* The same, but never the work clock: for waiting, and for measuring the host. */
double clock_real(void);
/* The CPU time of the calling thread, in seconds; clock_real() where the system has none. */
double clock_thread_cpu(void);
bool clock_counts_work(void);
/* Reports work that takes about this long. Safe in a signal handler. */
void clock_spend(uint64_t nanoseconds);
/* What to report for the steps between two polls of a long loop, such as an atomic sequence. */
enum { CLOCK_TICK_NANOSECONDS = 1 << 18 };

void clock_watch_signals(void);
/* Has the effect of a first signal, however often it is called. Safe in a signal handler. */
void clock_request_stop(void);
bool clock_stop_requested(void);
/* The latest signal that has requested a stop, or 0. */
int clock_stop_signal(void);

/* Makes clock_stop_requested() also true in this thread while *own is set. NULL removes the
 * flag. Returns the previous one. */
const atomic_bool *clock_stop_by(const atomic_bool *own);

#endif
