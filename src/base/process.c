/* process.c - starts child processes. See process.h.
 *
 * A program is started by vfork(). A search may hold most of the machine's memory by then, and
 * copying its page tables would stall it for long, or fail. posix_spawn() cannot set limits.
 */
#include "base/process.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

enum { NOT_STARTED = 127 };

static void follow(pid_t parent) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (getppid() != parent)
    _exit(NOT_STARTED);
}

static void lower_limit(unsigned what, uint64_t value) {
  struct rlimit now;
  if (value == 0 || getrlimit(what, &now) != 0)
    return;
  now.rlim_max = now.rlim_max < value ? now.rlim_max : value;
  now.rlim_cur = now.rlim_cur < value ? now.rlim_cur : value;
  setrlimit(what, &now);
}

static bool redirect(int from, int to) {
  from = from >= 0 ? from : open("/dev/null", O_RDWR | O_CLOEXEC);
  return (from == to ? fcntl(to, F_SETFD, 0) : dup2(from, to)) >= 0;
}

/* Runs in the child, which shares the parent's memory, and so makes only system calls. */
static _Noreturn void execute(const struct process_program *p, pid_t parent, int report) {
  sigset_t none;
  follow(parent);
  if (p->has_group)
    setpgid(0, 0);
  lower_limit(RLIMIT_CPU, p->cpu_seconds);
  lower_limit(RLIMIT_AS, p->memory_bytes);
  lower_limit(RLIMIT_FSIZE, p->file_bytes);
  setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
  signal(SIGPIPE, SIG_DFL);
  signal(SIGXFSZ, SIG_DFL);
  sigemptyset(&none);
  if (redirect(p->stream[0], 0) && redirect(p->stream[1], 1) && redirect(p->stream[2], 2) &&
      (p->folder == NULL || chdir(p->folder) == 0) &&
      sigprocmask(SIG_SETMASK, &none, NULL) == 0)
    execvpe(p->argument[0], p->argument, p->environment != NULL ? p->environment : environ);
  (void)!write(report, &errno, sizeof errno);
  _exit(NOT_STARTED);
}

/* Signals are blocked meanwhile, so that none of our handlers runs in the child. The pipe is
 * not waited for, since a child of another thread may hold it open. */
pid_t process_start(const struct process_program *p) {
  const pid_t parent = getpid();
  int report[2];
  sigset_t all, before;
  if (pipe2(report, O_CLOEXEC | O_NONBLOCK) != 0)
    return -1;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  const pid_t child = vfork(); // NOLINT(clang-analyzer-security.insecureAPI.vfork)
  if (child == 0)
    execute(p, parent, report[1]); // NOLINT(clang-analyzer-unix.Vfork)
  int error = child < 0 ? errno : 0;
  if (child > 0 && read(report[0], &error, sizeof error) > 0)
    process_wait(child, NULL);
  pthread_sigmask(SIG_SETMASK, &before, NULL);
  close(report[0]);
  close(report[1]);
  errno = error;
  return error == 0 ? child : -1;
}

pid_t process_fork(void) {
  const pid_t parent = getpid(), child = fork();
  if (child == 0)
    follow(parent);
  return child;
}

bool process_has_ended(pid_t child) {
  siginfo_t info = {0};
  return waitid(P_PID, (id_t)child, &info, WEXITED | WNOHANG | WNOWAIT) != 0 ||
         info.si_pid == child;
}

int process_wait(pid_t child, struct rusage *used) {
  int status = 0;
  while (wait4(child, &status, 0, used) < 0 && errno == EINTR)
    ;
  return status;
}
