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

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/resource.h>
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

void launch_block_signals(void) {
  sigset_t set;
  blocked_signals(&set);
  sigprocmask(SIG_BLOCK, &set, NULL);
}

bool launch_stop_requested(void) {
  sigset_t waiting;
  sigpending(&waiting);
  return sigismember(&waiting, SIGINT) || sigismember(&waiting, SIGTERM) ||
         sigismember(&waiting, SIGHUP);
}

static void redirect(int fd, const char *path, int flags) {
  int file = open(path, flags | O_CLOEXEC, 0666);
  if (file < 0 || dup2(file, fd) < 0)
    _exit(127);
}

/* Sets up the child and executes the program. If that fails, writes errno to `report`. */
static void exec_child(const struct launch *l, pid_t parent, int report) {
  sigset_t none;
  setpgid(0, 0);
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (getppid() != parent)
    _exit(127);
  redirect(STDIN_FILENO, "/dev/null", O_RDONLY);
  redirect(STDOUT_FILENO, l->out, O_WRONLY | O_CREAT | O_TRUNC);
  redirect(STDERR_FILENO, l->err, O_WRONLY | O_CREAT | O_TRUNC);
  signal(SIGPIPE, SIG_DFL);
  signal(SIGXFSZ, SIG_DFL);
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, NULL);
  struct rlimit core = {0, 0}, space = {l->memory, l->memory};
  setrlimit(RLIMIT_CORE, &core);
  if (l->memory > 0)
    setrlimit(RLIMIT_AS, &space);
  for (char *const *e = l->environment; e != NULL && *e != NULL; e += 2)
    setenv(e[0], e[1], 1);
  if (chdir(l->folder) == 0)
    execvp(l->argv[0], l->argv);
  int error = errno;
  (void)!write(report, &error, sizeof error);
  _exit(127);
}

/* Starts the child and returns its pid, or -1 with errno set. A failure of exec is detected
 * too, through a close-on-exec pipe. */
static pid_t start(const struct launch *l) {
  int report[2], error = 0;
  if (pipe2(report, O_CLOEXEC) != 0)
    return -1;
  pid_t parent = getpid(), pid = fork();
  if (pid == 0)
    exec_child(l, parent, report[1]);
  error = pid < 0 ? errno : 0;
  close(report[1]);
  if (pid > 0) {
    setpgid(pid, pid);
    while (read(report[0], &error, sizeof error) < 0 && errno == EINTR)
      ;
  }
  close(report[0]);
  if (pid > 0 && error != 0)
    waitpid(pid, NULL, 0);
  errno = error;
  return error == 0 ? pid : -1;
}

static bool has_ended(pid_t pid) {
  siginfo_t info = {0};
  return waitid(P_PID, (id_t)pid, &info, WEXITED | WNOHANG | WNOWAIT) == 0 &&
         info.si_pid == pid;
}

/* Sleeps for 0.1 s or until a child ends. True if a stop signal is pending. */
static bool wait_briefly(void) {
  sigset_t child;
  sigemptyset(&child);
  sigaddset(&child, SIGCHLD);
  struct timespec moment = {0, 100000000};
  sigtimedwait(&child, NULL, &moment);
  return launch_stop_requested();
}

/* Waits until the child ends, enforcing the time limit and stop signals. Does not reap it. */
static enum launch_end watch(const struct launch *l, pid_t pid, double begin) {
  enum launch_end end = LAUNCH_EXITED;
  double terminated_at = 0;
  while (!has_ended(pid)) {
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
  int status = 0;
  double begin = clock_real();
  pid_t pid = start(l);
  if (pid < 0)
    return (struct launch_result){.end = LAUNCH_NOT_STARTED, .status = errno};
  result.end = watch(l, pid, begin);
  result.wall = clock_real() - begin;
  kill(-pid, SIGKILL); /* kills leftovers; safe, since the unreaped pid cannot be reused */
  while (wait4(pid, &status, 0, &used) < 0 && errno == EINTR)
    ;
  result.cpu = seconds_of(used.ru_utime) + seconds_of(used.ru_stime);
  result.peak = (uint64_t)used.ru_maxrss * 1024;
  if (result.end == LAUNCH_EXITED && WIFSIGNALED(status))
    result.end = LAUNCH_SIGNALLED;
  result.status = WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status);
  return result;
}
