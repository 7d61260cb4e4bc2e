/* run.c - supervises a child process. See run.h. */
#include "native/compile/run.h"

#include "base/clock.h"
#include "base/process.h"

#include <signal.h>
#include <stddef.h>

#define RUN_SLICE 0.01 /* seconds between two polls of the child */

/* Polls until the child ends, its time is up or the caller cancels. */
static enum run_result wait_for(const struct run_request *request, pid_t child) {
  double end = clock_real() + request->seconds;
  while (!process_has_ended(child)) {
    if (clock_real() >= end)
      return RUN_TOO_LONG;
    if (request->stop(request->context, RUN_SLICE))
      return RUN_STOPPED;
  }
  return RUN_DONE;
}

enum run_result run_program(const struct run_request *request) {
  const struct process_program program = {.argument = request->argument,
                                          .environment = request->environment,
                                          .stream = {-1, request->output, request->output},
                                          .has_group = true,
                                          .cpu_seconds = request->cpu_seconds,
                                          .memory_bytes = request->memory_bytes,
                                          .file_bytes = request->file_bytes};
  const pid_t child = process_start(&program);
  if (child < 0)
    return RUN_NOT_STARTED;
  enum run_result result = wait_for(request, child);
  kill(-child, SIGKILL);
  return process_wait(child, NULL) != 0 && result == RUN_DONE ? RUN_FAILED : result;
}
