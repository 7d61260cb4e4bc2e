/* run.c - starts and supervises a child process. See run.h.
 *
 * The child is created by vfork(). The search may hold most of the machine's memory by then,
 * and copying its page tables would stall it for long, or fail. Only system calls are made
 * between vfork() and exec. Everything that the program starts is in its process group. The
 * group is killed before its leader is reaped, so its ID cannot have been reused yet.
 */
#include "native/compile/run.h"

#include "base/clock.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#define RUN_SLICE 0.01 /* seconds between two polls of the child */

#ifdef __GLIBC__
#define RUN_RESOURCE __rlimit_resource_t
#else
#define RUN_RESOURCE int
#endif

static void set_limit(RUN_RESOURCE what, uint64_t value) {
  struct rlimit now;
  rlim_t wanted = (rlim_t)value;
  if (getrlimit(what, &now) != 0)
    return;
  if (now.rlim_max == RLIM_INFINITY || now.rlim_max > wanted)
    now.rlim_max = wanted;
  if (now.rlim_cur == RLIM_INFINITY || now.rlim_cur > now.rlim_max)
    now.rlim_cur = now.rlim_max;
  setrlimit(what, &now);
}

/* Runs in the child, which shares the parent's memory. Does not return. */
static void exec_child(const struct run_request *request, int null_fd) {
  setpgid(0, 0);
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  set_limit(RLIMIT_CPU, request->cpu_seconds);
  set_limit(RLIMIT_AS, request->memory_bytes);
  set_limit(RLIMIT_FSIZE, request->file_bytes);
  set_limit(RLIMIT_CORE, 0);
  if (dup2(null_fd, 0) < 0 || dup2(request->output, 1) < 0 || dup2(request->output, 2) < 0)
    _exit(127);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, NULL);
  execve(request->argument[0], request->argument, request->environment);
  _exit(127);
}

/* Signals are blocked meanwhile, so that none of our handlers runs in the child. */
static pid_t start(const struct run_request *request) {
  int null_fd = open("/dev/null", O_RDONLY | O_CLOEXEC);
  if (null_fd < 0)
    return -1;
  sigset_t all, before;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  /* The linter suggests posix_spawn(), but that cannot set limits. The child
   * makes only a bounded number of system calls. */
  pid_t child = vfork(); // NOLINT(clang-analyzer-security.insecureAPI.vfork)
  if (child == 0)
    exec_child(request, null_fd); // NOLINT(clang-analyzer-unix.Vfork)
  pthread_sigmask(SIG_SETMASK, &before, NULL);
  close(null_fd);
  return child;
}

/* Polls until the child ends, its time is up or the caller cancels. Does not reap it. */
static enum run_result wait_for(const struct run_request *request, pid_t child) {
  double end = clock_real() + request->seconds;
  for (;;) {
    siginfo_t info = {0};
    int got = waitid(P_PID, (id_t)child, &info, WEXITED | WNOHANG | WNOWAIT);
    if (got < 0 && errno != EINTR)
      return RUN_DONE; /* SIGCHLD is ignored, so there is no status: the output decides */
    if (got == 0 && info.si_pid == child)
      return info.si_code == CLD_EXITED && info.si_status == 0 ? RUN_DONE : RUN_FAILED;
    if (clock_real() >= end)
      return RUN_TOO_LONG;
    if (request->stop(request->context, RUN_SLICE))
      return RUN_STOPPED;
  }
}

enum run_result run_program(const struct run_request *request) {
  pid_t child = start(request);
  if (child < 0)
    return RUN_NOT_STARTED;
  enum run_result result = wait_for(request, child);
  kill(-child, SIGKILL);
  while (waitpid(child, NULL, 0) < 0 && errno == EINTR)
    ;
  return result;
}
