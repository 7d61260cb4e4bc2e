/* supervisor.c - see supervisor.h.
 *
 * A signal may reach the parent alone, or both processes, as Ctrl-C does. The child would take
 * a forwarded copy for a second signal, and end at once. So the parent passes each request to
 * stop on as SIGUSR1, which never counts twice. A second signal, or one of another kind, ends
 * the parent, and the child dies with it (base/process.h).
 */
#include "cli/common/supervisor.h"

#include "base/clock.h"
#include "base/exit_status.h"
#include "base/guard.h"
#include "base/process.h"
#include "base/system/system.h"

#include <signal.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

/* Shared by both processes. */
static volatile struct ending {
  pid_t child; /* user code may fork others */
  bool is_announced;
  int status;
} *ending;

static void wake(int) {
}

[[noreturn]] static void die_by(int number) {
  sigset_t none;
  sigemptyset(&none);
  setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0}); /* it would replace the child's dump */
  signal(number, SIG_DFL);
  sigprocmask(SIG_SETMASK, &none, NULL);
  raise(number);
  _exit(128 + number); /* the first process of a container ignores its own signals */
}

/* Signals are blocked, except while it waits with the mask `waiting`. */
[[noreturn]] static void supervise(pid_t child, sigset_t waiting) {
  clock_watch_signals();
  sigdelset(&waiting, SIGCHLD);
  while (!process_has_ended(child)) {
    sigsuspend(&waiting);
    if (clock_stop_requested())
      kill(child, SIGUSR1);
  }
  const int how = process_wait(child, NULL), stop = clock_stop_signal();
  if (WIFSIGNALED(how)) /* some commands do not watch for requests to stop */
    die_by(WTERMSIG(how) == SIGUSR1 && stop != 0 ? stop : WTERMSIG(how));
  /* A lack of memory may end the program anywhere, and the guard has its own message. */
  if (!ending->is_announced && WEXITSTATUS(how) != EXIT_INCONCLUSIVE)
    guard_end_without_verdict();
  _exit(WEXITSTATUS(how) != 0 ? WEXITSTATUS(how) : ending->status);
}

void supervisor_begin(void) {
  sigset_t all, before;
  struct sigaction on_child;
  if (SYSTEM_IS_BROWSER || ending != NULL)
    return;
  void *shared =
      mmap(NULL, sizeof *ending, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (shared == MAP_FAILED)
    return;
  ending = shared;
  fflush(NULL);
  sigfillset(&all);
  sigprocmask(SIG_SETMASK, &all, &before);
  sigaction(SIGCHLD, &(struct sigaction){.sa_handler = wake}, &on_child);
  const pid_t child = process_fork();
  if (child > 0)
    supervise(child, before);
  ending->child = getpid();
  sigaction(SIGCHLD, &on_child, NULL);
  signal(SIGUSR1, SIG_DFL);
  sigdelset(&before, SIGUSR1);
  sigprocmask(SIG_SETMASK, &before, NULL);
}

void supervisor_announce(int status) {
  if (ending == NULL || ending->child != getpid())
    return;
  ending->status = status;
  ending->is_announced = true;
}
