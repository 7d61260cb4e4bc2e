/* run.h - runs another program without a shell, with resource limits and cancellation. */
#ifndef CAIRN_NATIVE_COMPILE_RUN_H
#define CAIRN_NATIVE_COMPILE_RUN_H

#include <stdbool.h>
#include <stdint.h>

struct run_request {
  char *const *argument;    /* NULL-terminated; argument[0] is the program's path */
  char *const *environment; /* NULL-terminated */
  int output;               /* descriptor for its stdout and stderr */
  uint32_t cpu_seconds;     /* per process */
  uint64_t memory_bytes;    /* address space per process */
  uint64_t file_bytes;      /* maximum file size */
  double seconds;           /* wall-clock limit for the whole run */
  bool (*stop)(void *context, double wait); /* waits up to `wait` seconds; true: give up */
  void *context;
};

enum run_result { RUN_DONE, RUN_FAILED, RUN_NOT_STARTED, RUN_TOO_LONG, RUN_STOPPED };

/* Runs the program in its own process group, and waits for it. None of
 * its processes is left when this returns. */
enum run_result run_program(const struct run_request *);

#endif
