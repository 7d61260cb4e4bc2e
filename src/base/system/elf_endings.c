/* elf_endings.c - substitutes for the C library's functions that end the process or its thread,
 * and for its allocator, and the table of all substitutes. See object.h.
 *
 * Each of the former tells the guard first (base/guard.h), which returns only if the caller may
 * do as it asks, as in a child that user code has forked.
 */
#include "base/system/object.h"

#include "base/bits.h"
#include "base/guard.h"

#include <dlfcn.h>
#include <err.h>
#include <errno.h>
#include <malloc.h>
#include <pthread.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#define SUBSTITUTE(type, name, parameters, ...)                                                \
  static type on_##name parameters {                                                           \
    guard_end_process();                                                                       \
    __VA_ARGS__;                                                                               \
  }
SUBSTITUTE(void, exit_status, (int status), exit(status))
SUBSTITUTE(void, exit_now, (int status), _exit(status))
SUBSTITUTE(int, daemon, (int stays, int keeps), return daemon(stays, keeps))
SUBSTITUTE(int, execv, (const char *path, char **words), return execv(path, words))
SUBSTITUTE(int, execvp, (const char *path, char **words), return execvp(path, words))
SUBSTITUTE(int, execve, (const char *path, char **words, char **variables),
           return execve(path, words, variables))
SUBSTITUTE(int, execvpe, (const char *path, char **words, char **variables),
           return execvpe(path, words, variables))
SUBSTITUTE(int, fexecve, (int fd, char **words, char **variables),
           return fexecve(fd, words, variables))
SUBSTITUTE(int, execveat, (int fd, const char *path, char **words, char **variables, int flags),
           return (int)syscall(SYS_execveat, fd, path, words, variables, flags))

/* execl() and its like. The words end in NULL, and for execle() the environment follows. */
enum { MAX_WORDS = 1024 };
#define WITH_WORDS(name, ...)                                                                  \
  static int on_##name(const char *path, ...) {                                                \
    char *word[MAX_WORDS + 1] = {0};                                                           \
    va_list rest;                                                                              \
    guard_end_process();                                                                       \
    va_start(rest, path);                                                                      \
    for (int n = 0; n < MAX_WORDS && (n == 0 || word[n - 1] != NULL); n++)                     \
      word[n] = va_arg(rest, char *);                                                          \
    const int result = __VA_ARGS__;                                                            \
    va_end(rest);                                                                              \
    return result;                                                                             \
  }
WITH_WORDS(execl, execv(path, word))
WITH_WORDS(execlp, execvp(path, word))
WITH_WORDS(execle, execve(path, word, va_arg(rest, char **)))

/* These call exit() inside the C library, where it cannot be replaced. */
#define WITH_MESSAGE(name, print)                                                              \
  static __attribute__((format(printf, 2, 0))) void on_v##name(int status, const char *format, \
                                                               va_list values) {               \
    print(format, values);                                                                     \
    on_exit_status(status);                                                                    \
  }                                                                                            \
  static __attribute__((format(printf, 2, 3))) void on_##name(int status, const char *format,  \
                                                              ...) {                           \
    va_list values;                                                                            \
    va_start(values, format);                                                                  \
    on_v##name(status, format, values);                                                        \
    va_end(values);                                                                            \
  }
WITH_MESSAGE(err, vwarn)
WITH_MESSAGE(errx, vwarnx)

static __attribute__((format(printf, 3, 4))) void on_error(int status, int number,
                                                           const char *format, ...) {
  va_list values;
  va_start(values, format);
  errno = number;
  (number != 0 ? vwarn : vwarnx)(format, values);
  va_end(values);
  if (status != 0)
    on_exit_status(status);
}

/* A thread that user code has started may end. */
static void on_pthread_exit(void *result) {
  if (guard_is_inside())
    guard_end_process();
  pthread_exit(result);
}

/* As the C library does, this takes six arguments, whatever the caller has passed. */
static long on_syscall(long number, ...) {
  long a[6];
  va_list rest;
  va_start(rest, number);
  for (size_t i = 0; i < COUNT_OF(a); i++)
    a[i] = va_arg(rest, long);
  va_end(rest);
  if (number == SYS_exit_group || number == SYS_execve || number == SYS_execveat ||
      (number == SYS_exit && guard_is_inside()))
    guard_end_process();
  return syscall(number, a[0], a[1], a[2], a[3], a[4], a[5]);
}

static bool is_in_cairn(const void *function) {
  Dl_info its, own;
  return dladdr(function, &its) != 0 && dladdr((const void *)is_in_cairn, &own) != 0 &&
         its.dli_fbase == own.dli_fbase;
}

/* Cairn catches or ignores some signals that would end another program. The guard's own
 * handlers, which have SA_SIGINFO, need no help. A blocked signal counts too, since Cairn's
 * threads block them. */
static void note_signal(pid_t to, int number) {
  struct sigaction now;
  if ((to != 0 && to != getpid()) || sigaction(number, NULL, &now) != 0 ||
      (now.sa_flags & SA_SIGINFO))
    return;
  if (now.sa_handler == SIG_IGN ? number == SIGPIPE || number == SIGXFSZ
                                : is_in_cairn((const void *)now.sa_handler))
    guard_end_process();
}

static int on_raise(int number) {
  note_signal(0, number);
  return raise(number);
}

static int on_kill(pid_t to, int number) {
  note_signal(to, number);
  return kill(to, number);
}

static int on_sigqueue(pid_t to, int number, union sigval value) {
  note_signal(to, number);
  return sigqueue(to, number, value);
}

static int on_pthread_kill(pthread_t thread, int number) {
  note_signal(0, number);
  return pthread_kill(thread, number);
}

static thread_local int64_t n_blocks;

int64_t object_heap_blocks(void) {
  return n_blocks;
}

#define ALLOCATOR(name, parameters, arguments)                                                 \
  static void *on_##name parameters {                                                          \
    void *block = name arguments;                                                              \
    n_blocks += block != NULL;                                                                 \
    return block;                                                                              \
  }
ALLOCATOR(malloc, (size_t bytes), (bytes))
ALLOCATOR(calloc, (size_t n, size_t bytes), (n, bytes))
ALLOCATOR(aligned_alloc, (size_t alignment, size_t bytes), (alignment, bytes))
ALLOCATOR(memalign, (size_t alignment, size_t bytes), (alignment, bytes))
ALLOCATOR(strdup, (const char *text), (text))
ALLOCATOR(strndup, (const char *text, size_t n), (text, n))

static int on_posix_memalign(void **block, size_t alignment, size_t bytes) {
  const int error = posix_memalign(block, alignment, bytes);
  n_blocks += error == 0;
  return error;
}

static void *on_realloc(void *block, size_t bytes) {
  return block == NULL ? on_malloc(bytes) : realloc(block, bytes);
}

static void on_free(void *block) {
  n_blocks -= block != NULL;
  free(block);
}

/* The guard does not notice the child of vfork(), so that becomes fork(). */
static const struct {
  const char *name;
  const void *by;
} substitutes[] = {
#define BY(name, function) {name, (const void *)(function)}
    BY("exit", on_exit_status),
    BY("_exit", on_exit_now),
    BY("_Exit", on_exit_now),
    BY("quick_exit", on_exit_now),
    BY("daemon", on_daemon),
    BY("execv", on_execv),
    BY("execvp", on_execvp),
    BY("execve", on_execve),
    BY("execvpe", on_execvpe),
    BY("fexecve", on_fexecve),
    BY("execveat", on_execveat),
    BY("execl", on_execl),
    BY("execlp", on_execlp),
    BY("execle", on_execle),
    BY("err", on_err),
    BY("verr", on_verr),
    BY("errx", on_errx),
    BY("verrx", on_verrx),
    BY("error", on_error),
    BY("pthread_exit", on_pthread_exit),
    BY("thrd_exit", on_pthread_exit),
    BY("syscall", on_syscall),
    BY("raise", on_raise),
    BY("kill", on_kill),
    BY("sigqueue", on_sigqueue),
    BY("pthread_kill", on_pthread_kill),
    BY("vfork", fork),
    BY("malloc", on_malloc),
    BY("calloc", on_calloc),
    BY("aligned_alloc", on_aligned_alloc),
    BY("memalign", on_memalign),
    BY("strdup", on_strdup),
    BY("strndup", on_strndup),
    BY("posix_memalign", on_posix_memalign),
    BY("realloc", on_realloc),
    BY("free", on_free)};
enum { SUBSTITUTES = COUNT_OF(substitutes) };

const void *object_substitute(const char *name) {
  for (size_t i = 0; i < SUBSTITUTES; i++)
    if (strcmp(name, substitutes[i].name) == 0)
      return substitutes[i].by;
  return NULL;
}

void object_substitute_in(void *memory, size_t bytes) {
  const void *original[SUBSTITUTES], **word = memory;
  for (size_t i = 0; i < SUBSTITUTES; i++)
    original[i] = dlsym(RTLD_DEFAULT, substitutes[i].name);
  for (size_t k = 0; k < bytes / sizeof *word; k++)
    for (size_t i = 0; word[k] != NULL && i < SUBSTITUTES; i++)
      if (word[k] == original[i])
        word[k] = substitutes[i].by;
}
