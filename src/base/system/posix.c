/* posix.c - system.h's files, processes and timers in plain POSIX, with macOS's calls for two
 * paths.
 *
 * Threads stand in for Linux's timers and for its signal at a parent's death. If none can be
 * started, everything else still works.
 */
#include "base/system/system.h"

#include "base/thread.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/select.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>
#ifdef __APPLE__
#include <mach-o/dyld.h>
#endif

extern char **environ;

/* ---- files ---- */

const char system_descriptors[] = "/dev/fd";

int system_sync(int file) {
#ifdef F_FULLFSYNC
  if (fcntl(file, F_FULLFSYNC) == 0)
    return 0;
#endif
  return fsync(file);
}

/* On macOS, poll() knows neither devices nor the end of a named pipe. */
bool system_await_input(int file, int ms) {
  fd_set files;
  if (file >= FD_SETSIZE)
    return true;
  FD_ZERO(&files);
  FD_SET(file, &files);
  const int n = select(file + 1, &files, NULL, NULL, &(struct timeval){.tv_usec = ms * 1000});
  return n > 0 || (n < 0 && errno != EINTR);
}

int system_memory_file(void) {
  return -1;
}

bool system_seal(int) {
  return false;
}

bool system_punch_hole(int, uint64_t, uint64_t) {
  return false;
}

bool system_is_in_memory(const char *) {
  return SYSTEM_IS_BROWSER;
}

bool system_path_of(int file, char path[PATH_MAX]) {
#ifdef F_GETPATH
  return fcntl(file, F_GETPATH, path) != -1;
#else
  char name[32];
  snprintf(name, sizeof name, "%s/%d", system_descriptors, file);
  return realpath(name, path) != NULL && strcmp(name, path) != 0;
#endif
}

/* ---- processes ---- */

static const char *own_name = "";

void system_set_name(const char *name) {
  own_name = name;
}

bool system_process_name(pid_t, char name[16]) {
  *name = '\0';
  return false;
}

bool system_own_path(char path[PATH_MAX]) {
  char name[PATH_MAX];
#ifdef __APPLE__
  if (_NSGetExecutablePath(name, &(uint32_t){sizeof name}) == 0)
    return realpath(name, path) != NULL;
#endif
  if (strchr(own_name, '/') != NULL)
    return realpath(own_name, path) != NULL;
  for (const char *at = getenv("PATH"); at != NULL;) {
    const int n = (int)strcspn(at, ":");
    struct stat info;
    snprintf(name, sizeof name, "%.*s%s%s", n, at, n > 0 ? "/" : "", own_name);
    if (stat(name, &info) == 0 && S_ISREG(info.st_mode) && access(name, X_OK) == 0)
      return realpath(name, path) != NULL;
    at = at[n] == ':' ? at + n + 1 : NULL;
  }
  return false;
}

/* Keeps the child of one thread from inheriting a pipe that another is setting up. */
static pthread_mutex_t forking = PTHREAD_MUTEX_INITIALIZER;

static int open_pipe(int ends[2]) {
  const int result = pipe(ends);
  for (int i = 0; i < 2 && result == 0; i++)
    fcntl(ends[i], F_SETFD, FD_CLOEXEC);
  return result;
}

int system_pipe(int ends[2]) {
  pthread_mutex_lock(&forking);
  const int result = open_pipe(ends);
  pthread_mutex_unlock(&forking);
  return result;
}

static void *follow(void *parent) {
  while (getppid() == (pid_t)(intptr_t)parent)
    nanosleep(&(struct timespec){.tv_nsec = 100000000}, NULL);
  _exit(EXIT_FAILURE);
}

pid_t system_fork(void) {
  pthread_t thread;
  pthread_mutex_lock(&forking);
  const pid_t parent = getpid(), child = fork();
  pthread_mutex_unlock(&forking);
  if (child == 0) /* without this thread, the child merely outlives a parent that is killed */
    (void)thread_start(&thread, THREAD_STACK_SMALL, THREAD_NO_SIGNALS, follow,
                       (void *)(intptr_t)parent);
  return child;
}

/* The pipe closes when the child executes a program or ends. */
pid_t system_spawn(void (*start)(void *), void *context) {
  int ends[2];
  pid_t child = -1;
  pthread_mutex_lock(&forking);
  if (open_pipe(ends) == 0) {
    child = fork();
    if (child == 0)
      start(context);
    close(ends[1]);
    while (read(ends[0], &(char){0}, 1) < 0 && errno == EINTR)
      continue;
    close(ends[0]);
  }
  pthread_mutex_unlock(&forking);
  return child;
}

void system_execute(char *const *argument, char *const *environment) {
  if (environment != NULL)
    environ = (char **)environment;
  execvp(argument[0], argument);
}

/* ---- timers ---- */

struct ticker {
  struct system_timer *timer;
  int number;
  double seconds;
  bool counts_cpu; /* it counts the whole process's CPU time */
  pid_t process;
  pthread_t target, thread;
  struct thread_latch ended;
};

static void *tick(void *ticker) {
  struct ticker *t = ticker;
  for (clock_t last = clock(); !thread_latch_wait(&t->ended, t->seconds);)
    if (!t->counts_cpu || (double)(clock() - last) >= t->seconds * CLOCKS_PER_SEC) {
      last = clock();
      atomic_store(&t->timer->has_fired, true);
      pthread_kill(t->target, t->number);
    }
  return NULL;
}

void system_timer_start(struct system_timer *timer, int number, long ms, bool counts_cpu) {
  struct ticker *t = malloc(sizeof *t);
  timer->handle = t;
  if (t == NULL)
    return;
  *t = (struct ticker){.timer = timer,
                       .number = number,
                       .seconds = (double)ms / 1000,
                       .counts_cpu = counts_cpu,
                       .process = getpid(),
                       .target = pthread_self(),
                       .ended = THREAD_LATCH};
  /* The browser has no pthread_kill(), so tick() must not be linked there. */
  timer->is_running = !SYSTEM_IS_BROWSER &&
                      thread_start(&t->thread, THREAD_STACK_SMALL, THREAD_NO_SIGNALS, tick, t);
  if (!timer->is_running)
    free(t);
}

/* A forked child has the timer, but not its thread. */
void system_timer_end(struct system_timer *timer) {
  struct ticker *t = timer->handle;
  if (t->process == getpid()) {
    thread_latch_set(&t->ended);
    pthread_join(t->thread, NULL);
    thread_latch_free(&t->ended);
  }
  free(t);
  timer->is_running = false;
}

bool system_timer_sent(struct system_timer *timer, const siginfo_t *) {
  return timer != NULL && atomic_exchange(&timer->has_fired, false);
}
