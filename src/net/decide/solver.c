/* solver.c - Z3, loaded on demand in a child process. See solver.h.
 *
 * Only SMT-LIB text passes between Cairn and Z3. That takes five functions of its C interface,
 * so Cairn builds without its headers. CAIRN_Z3 names the library if it has another name or
 * place.
 */
#include "net/decide/solver.h"

#include "base/bits.h"
#include "base/process.h"
#include "base/system/object.h"

#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum {
  MISSING = 77, /* the child's exit status if Z3 cannot be loaded */
  FAILURE_BYTES = 512
};

struct solver_session {
  union {
    struct {
      void (*set_parameter)(const char *name, const char *value);
      void *(*make_config)(void);
      void *(*make_context)(void *config);
      void (*set_error_handler)(void *context, void *handler);
      const char *(*evaluate)(void *context, const char *commands);
    };
    void *function[5];
  };
  void *context;
  char *failure;
};

/* Keeps the first line of the first reason. */
static void record(char *failure, const char *why) {
  if (failure[0] == '\0' && why != NULL)
    snprintf(failure, FAILURE_BYTES, "%.*s", (int)strcspn(why, "\n"), why);
}

static bool load(struct solver_session *s) {
  static const char *const name[] = {"Z3_global_param_set", "Z3_mk_config", "Z3_mk_context",
                                     "Z3_set_error_handler", "Z3_eval_smtlib2_string"};
  const char *given = getenv("CAIRN_Z3");
  void *handle = given != NULL ? dlopen(given, RTLD_LAZY | RTLD_LOCAL)
                               : object_open_library("libz3", ".4", RTLD_LAZY | RTLD_LOCAL);
  if (handle == NULL)
    record(s->failure, dlerror());
  if (handle == NULL && given == NULL)
    handle = object_open_library("libz3", "", RTLD_LAZY);
  if (handle == NULL)
    return false;
  s->failure[0] = '\0';
  for (size_t i = 0; i < COUNT_OF(name); i++) {
    s->function[i] = dlsym(handle, name[i]);
    if (s->function[i] == NULL) {
      record(s->failure, dlerror());
      return false;
    }
  }
  return true;
}

/* Z3 may call exit(), which must not run the parent's handlers or flush its streams again. */
static void leave(void) {
  _exit(1);
}

static void detach(void) {
  const int nowhere = open("/dev/null", O_WRONLY | O_CLOEXEC);
  if (nowhere < 0 || atexit(leave) != 0)
    leave();
  dup2(nowhere, STDOUT_FILENO);
  dup2(nowhere, STDERR_FILENO);
  close(nowhere);
  signal(SIGSEGV, SIG_DFL);
  signal(SIGABRT, SIG_DFL);
}

void solver_fail(struct solver_session *s, const char *why) {
  record(s->failure, why);
  _exit(1);
}

const char *solver_run(struct solver_session *s, const char *commands) {
  const char *output = s->evaluate(s->context, commands);
  const char *error = output == NULL ? "it gave no answer" : strstr(output, "(error");
  if (error != NULL)
    solver_fail(s, error);
  return output;
}

bool solver_open(struct solver *s, size_t shared_bytes) {
  s->shared_bytes = shared_bytes + FAILURE_BYTES;
  void *shared =
      mmap(NULL, s->shared_bytes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  s->shared = shared == MAP_FAILED ? NULL : shared;
  s->failure = s->shared == NULL ? NULL : (char *)shared + shared_bytes;
  return s->shared != NULL;
}

void solver_start(struct solver *s, uint64_t memory,
                  void (*work)(struct solver_session *, void *context), void *context) {
  const pid_t child = process_fork();
  s->child = MAX_OF(child, 0);
  if (child < 0)
    snprintf(s->failure, FAILURE_BYTES, "its process did not start: %s", strerror(errno));
  if (child != 0)
    return;
  struct solver_session session = {.failure = s->failure};
  char megabytes[24];
  detach();
  if (!load(&session))
    _exit(MISSING);
  snprintf(megabytes, sizeof megabytes, "%" PRIu64, memory >> 20);
  session.set_parameter("memory_max_size", megabytes);
  session.context = session.make_context(session.make_config());
  if (session.context == NULL)
    solver_fail(&session, "it could not create a context");
  session.set_error_handler(session.context, NULL);
  work(&session, context);
  _exit(0);
}

/* A child that solver_stop() has killed has not failed. */
static bool reap(struct solver *s, bool is_killed) {
  if (!is_killed && !process_has_ended(s->child))
    return false;
  const int status = process_wait(s->child, NULL);
  s->is_missing |= WIFEXITED(status) && WEXITSTATUS(status) == MISSING;
  s->child = 0;
  if (is_killed || s->failure[0] != '\0')
    return true;
  if (WIFSIGNALED(status))
    snprintf(s->failure, FAILURE_BYTES, "it was ended by signal %d (%s)", WTERMSIG(status),
             strsignal(WTERMSIG(status)));
  else if (WEXITSTATUS(status) != 0)
    snprintf(s->failure, FAILURE_BYTES, "it exited with status %d", WEXITSTATUS(status));
  return true;
}

bool solver_is_done(struct solver *s, bool waits) {
  if (s->child == 0 || reap(s, false))
    return true;
  if (waits)
    nanosleep(&(struct timespec){.tv_nsec = 1000000}, NULL);
  return false;
}

void solver_stop(struct solver *s) {
  if (!solver_is_done(s, false))
    kill(s->child, SIGKILL);
  if (s->child != 0)
    reap(s, true);
}

void solver_close(struct solver *s) {
  solver_stop(s);
  if (s->shared != NULL)
    munmap(s->shared, s->shared_bytes);
  s->shared = NULL;
  s->failure = NULL;
}
