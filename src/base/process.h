/* process.h - starts child processes. No other module does (tools/floors.py).
 *
 * On Linux, every child is killed when the thread that started it ends. Elsewhere a forked
 * child ends with its parent, but a program does not.
 */
#ifndef CAIRN_BASE_PROCESS_H
#define CAIRN_BASE_PROCESS_H

#include <stdint.h>
#include <sys/resource.h>
#include <sys/types.h>

struct process_program {
  char *const *argument;    /* NULL-terminated; the first is looked up in our PATH */
  char *const *environment; /* NULL-terminated; NULL: ours */
  const char *folder;       /* its working directory; NULL: ours */
  int stream[3];            /* its standard input, output and error; -1: /dev/null */
  bool has_group;           /* it leads a process group, which the terminal does not signal */
  uint64_t cpu_seconds, memory_bytes, file_bytes; /* limits per process; 0: none */
};

/* Runs a program without a shell, with no signal blocked and no core dump. Returns its pid, or
 * -1 with errno set, also if it cannot be executed. */
pid_t process_start(const struct process_program *);
/* As fork(). */
pid_t process_fork(void);
/* True if process_wait() would not block. The pid stays reserved until that is called, so the
 * child's group can still be killed safely. */
bool process_has_ended(pid_t);
/* Returns the status as waitpid() gives it, or 0 if there is none because SIGCHLD is ignored.
 * `used` may be NULL. */
int process_wait(pid_t, struct rusage *used);

#endif
