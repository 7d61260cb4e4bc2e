/* process.c - starts child processes. See process.h. */
#include "base/process.h"

#include "base/bits.h"
#include "base/system/system.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

enum { NOT_STARTED = 127 };

struct start {
  const struct process_program *program;
  int report; /* gets errno if the program cannot be executed */
};

static void lower_limit(uint8_t what, uint64_t value) {
  struct rlimit now;
  if (value == 0 || getrlimit(what, &now) != 0)
    return;
  now.rlim_max = MIN_OF(now.rlim_max, value);
  now.rlim_cur = MIN_OF(now.rlim_cur, value);
  setrlimit(what, &now);
}

static bool redirect(int from, int to) {
  from = from >= 0 ? from : open("/dev/null", O_RDWR | O_CLOEXEC);
  return (from == to ? fcntl(to, F_SETFD, 0) : dup2(from, to)) >= 0;
}

/* Runs in the child, which may share the parent's memory, and so makes only system calls. */
static void execute(void *context) {
  const struct start *start = context;
  const struct process_program *p = start->program;
  sigset_t none;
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
    system_execute(p->argument, p->environment);
  (void)!write(start->report, &errno, sizeof errno);
  _exit(NOT_STARTED);
}

/* Signals are blocked meanwhile, so that none of our handlers runs in the child. The pipe is
 * not waited for, since a child of another thread may hold it open. */
pid_t process_start(const struct process_program *p) {
  int report[2];
  sigset_t all, before;
  if (system_pipe(report) != 0)
    return -1;
  fcntl(report[0], F_SETFL, O_NONBLOCK);
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  const pid_t child = system_spawn(execute, &(struct start){p, report[1]});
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
  return system_fork();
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
