/* launch.h - runs one child process under limits and measures it. */
#ifndef CAIRN_BENCH_LAUNCH_H
#define CAIRN_BENCH_LAUNCH_H

#include <stdint.h>

struct launch {
  char *const *argv;
  char *const *environment;             /* NULL: the inherited one */
  const char *folder;                   /* its working directory */
  const char *out, *err;                /* files for its standard output and error */
  double seconds;                       /* wall-clock limit; 0: none */
  uint64_t memory;                      /* address space limit in bytes; 0: none */
  void (*tick)(void *, double seconds); /* called several times per second, or NULL */
  void *data;
};

enum launch_end {
  LAUNCH_EXITED,      /* `status` is the exit status */
  LAUNCH_SIGNALLED,   /* `status` is the signal */
  LAUNCH_TIME,        /* stopped at the time limit */
  LAUNCH_INTERRUPTED, /* this process got a stop signal and killed the child */
  LAUNCH_NOT_STARTED  /* `status` is errno */
};

struct launch_result {
  enum launch_end end;
  int status;
  double wall, cpu; /* seconds; cpu is user plus system, including children it waited for */
  uint64_t peak;    /* the largest resident set of any of those processes, in bytes */
};

/* Blocks the stop signals (SIGINT, SIGTERM, SIGHUP) and SIGCHLD for the rest of the process, so
 * that launch_run() can end its child first. Call it once, before launch_run(). */
void launch_block_signals(void);

/* True if a stop signal is pending. */
bool launch_stop_requested(void);

struct launch_result launch_run(const struct launch *);

#endif
