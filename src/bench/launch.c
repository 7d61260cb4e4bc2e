/* launch.c - runs one child process of `cairn bench` under limits and measures it.
 *
 * The child leads its own process group, so the compilers and shells that it starts end with
 * it, and Ctrl-C at the terminal reaches only the parent. Signals are blocked and polled rather
 * than handled, so none can end the parent and leave a child running.
 *
 * The measurements come from wait4() and cover the child and the processes it waited for. The
 * peak is never below the parent's own few MiB, which the child inherits.
 */
#include "bench/launch.h"

#include "base/clock.h"
#include "base/process.h"
#include "base/system/system.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/select.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

/* Seconds between SIGTERM and SIGKILL. */
#define LAUNCH_GRACE 2.0

static void blocked_signals(sigset_t *set) {
  sigemptyset(set);
  sigaddset(set, SIGINT);
  sigaddset(set, SIGTERM);
  sigaddset(set, SIGHUP);
  sigaddset(set, SIGCHLD);
}

/* Only a signal with a handler interrupts wait_briefly(). */
static void on_child(int) {
}

void launch_block_signals(void) {
  sigset_t set;
  sigaction(SIGCHLD, &(struct sigaction){.sa_handler = on_child}, NULL);
  blocked_signals(&set);
  sigprocmask(SIG_BLOCK, &set, NULL);
}

bool launch_stop_requested(void) {
  sigset_t waiting;
  sigpending(&waiting);
  return sigismember(&waiting, SIGINT) || sigismember(&waiting, SIGTERM) ||
         sigismember(&waiting, SIGHUP);
}

/* Returns the child's pid, or -1 with errno set. */
static pid_t start(const struct launch *l) {
  const int flags = O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC;
  const int out = open(l->out, flags, 0666), err = out < 0 ? -1 : open(l->err, flags, 0666);
  const struct process_program program = {.argument = l->argv,
                                          .environment = l->environment,
                                          .folder = l->folder,
                                          .stream = {-1, out, err},
                                          .has_group = true,
                                          .memory_bytes = l->memory};
  const pid_t pid = err < 0 ? -1 : process_start(&program);
  if (out >= 0)
    close(out);
  if (err >= 0)
    close(err);
  return pid;
}

/* Sleeps for 0.1 s or until a child ends. True if a stop signal is pending. */
static bool wait_briefly(void) {
  sigset_t others;
  sigprocmask(SIG_BLOCK, NULL, &others);
  sigdelset(&others, SIGCHLD);
  pselect(0, NULL, NULL, NULL, &(struct timespec){0, 100000000}, &others);
  return launch_stop_requested();
}

/* Waits until the child ends, enforcing the time limit and stop signals. Does not reap it. */
static enum launch_end watch(const struct launch *l, pid_t pid, double begin) {
  enum launch_end end = LAUNCH_EXITED;
  double terminated_at = 0;
  while (!process_has_ended(pid)) {
    bool stop = wait_briefly();
    double now = clock_real();
    if (stop) {
      kill(-pid, SIGKILL);
      end = LAUNCH_INTERRUPTED;
    } else if (end == LAUNCH_EXITED && l->seconds > 0 && now - begin > l->seconds) {
      kill(-pid, SIGTERM);
      end = LAUNCH_TIME;
      terminated_at = now;
    } else if (end == LAUNCH_TIME && now - terminated_at > LAUNCH_GRACE) {
      kill(-pid, SIGKILL);
    }
    if (l->tick != NULL)
      l->tick(l->data, now - begin);
  }
  return end;
}

static double seconds_of(struct timeval t) {
  return (double)t.tv_sec + (double)t.tv_usec * 1e-6;
}

struct launch_result launch_run(const struct launch *l) {
  struct launch_result result = {0};
  struct rusage used = {0};
  double begin = clock_real();
  pid_t pid = start(l);
  if (pid < 0)
    return (struct launch_result){.end = LAUNCH_NOT_STARTED, .status = errno};
  result.end = watch(l, pid, begin);
  result.wall = clock_real() - begin;
  kill(-pid, SIGKILL); /* kills leftovers; safe, since the unreaped pid cannot be reused */
  const int status = process_wait(pid, &used);
  result.cpu = seconds_of(used.ru_utime) + seconds_of(used.ru_stime);
  result.peak = (uint64_t)used.ru_maxrss * SYSTEM_MAXRSS_UNIT;
  if (result.end == LAUNCH_EXITED && WIFSIGNALED(status))
    result.end = LAUNCH_SIGNALLED;
  result.status = WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status);
  return result;
}
