/* clock.c - a monotonic clock, and requests to stop. See clock.h.
 *
 * The stop flag is a global variable because a signal handler can reach nothing else. Each
 * search thread may also have a flag of its own. That is thread-local, so that code which waits
 * need not be passed it.
 */
#include "base/clock.h"

#include "base/switches.h"
#include "base/system/system.h"

#include <signal.h>
#include <stdatomic.h>
#include <time.h>

static const double SAME_REQUEST_SECONDS = 0.5;

/* The work clock is that of a host this many times slower than the estimates, which keeps tests
 * of time limits short. */
enum { WORK_SLOWDOWN = 10, READING_NANOSECONDS = 1000 };

static _Atomic uint64_t spent; /* nanoseconds */
static atomic_bool stop_requested;
static atomic_int stop_signal;
static thread_local const atomic_bool *own_stop;

bool clock_counts_work(void) {
  return switches()->has_work_clock;
}

/* Relaxed, so that the clock orders no threads and hides no race from a sanitizer. */
void clock_spend(uint64_t nanoseconds) {
  if (clock_counts_work())
    atomic_fetch_add_explicit(&spent, nanoseconds, memory_order_relaxed);
}

double clock_now(void) {
  if (!clock_counts_work())
    return clock_real();
  clock_spend(READING_NANOSECONDS);
  return WORK_SLOWDOWN * 1e-9 * (double)atomic_load_explicit(&spent, memory_order_relaxed);
}

double clock_real(void) {
  struct timespec now;
  clock_gettime(SYSTEM_CLOCK, &now);
  return (double)now.tv_sec + 1e-9 * (double)now.tv_nsec;
}

double clock_thread_cpu(void) {
  struct timespec used;
  if (clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used) != 0)
    return clock_real();
  return (double)used.tv_sec + 1e-9 * (double)used.tv_nsec;
}

void clock_request_stop(void) {
  atomic_store(&stop_requested, true);
}

/* A user who signals twice does not want to wait for a clean exit. But timeout(1) sends one
 * SIGTERM to the process and another to its group, so a repetition within an instant is the
 * same request. The kernel repeats SIGXCPU every second, both a batch system and a launcher may
 * send SIGUSR1, and both the shell and the kernel send SIGHUP when a terminal closes. So those
 * never count. */
static void on_signal(int number) {
  static _Atomic double first;
  double earlier = 0;
  const double now = clock_real();
  atomic_store(&stop_signal, number);
  clock_request_stop();
  if (number == SIGXCPU || number == SIGUSR1 || number == SIGHUP ||
      atomic_compare_exchange_strong(&first, &earlier, now) ||
      (number == SIGTERM && now - earlier < SAME_REQUEST_SECONDS))
    return;
  signal(number, SIG_DFL);
  raise(number);
}

/* A signal that was ignored at startup stays ignored; nohup and background jobs rely on
 * that. */
static void watch(int number, const struct sigaction *action) {
  struct sigaction before;
  if (sigaction(number, NULL, &before) == 0 && before.sa_handler != SIG_IGN)
    sigaction(number, action, NULL);
}

void clock_watch_signals(void) {
  struct sigaction action = {.sa_handler = on_signal, .sa_flags = SA_RESTART};
  sigemptyset(&action.sa_mask);
  watch(SIGINT, &action);
  watch(SIGTERM, &action);
  watch(SIGHUP, &action);
  watch(SIGXCPU, &action);
  watch(SIGUSR1, &action);
}

bool clock_stop_requested(void) {
  return atomic_load_explicit(&stop_requested, memory_order_relaxed) ||
         (own_stop != NULL && atomic_load_explicit(own_stop, memory_order_relaxed));
}

int clock_stop_signal(void) {
  return atomic_load(&stop_signal);
}

const atomic_bool *clock_stop_by(const atomic_bool *own) {
  const atomic_bool *before = own_stop;
  own_stop = own;
  return before;
}
