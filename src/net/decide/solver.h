/* solver.h - Z3, loaded on demand in a child process.
 *
 * Z3 checks its limits of time and memory only now and then, and may abort when it exceeds
 * them. A process can be ended at once, gives all its memory back, and takes nothing else with
 * it.
 */
#ifndef CAIRN_NET_DECIDE_SOLVER_H
#define CAIRN_NET_DECIDE_SOLVER_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

struct solver_session; /* exists only in the child */

struct solver {
  pid_t child;  /* 0: there is none */
  void *shared; /* zeroed memory that both processes see */
  size_t shared_bytes;
  bool is_missing; /* the library could not be loaded */
  char *failure;   /* in the shared memory: why the child has failed, or "" */
};

/* Maps the shared memory. False if that fails. */
bool solver_open(struct solver *, size_t shared_bytes);
/* Calls `work` in a child process, in which Z3 may use about `memory` bytes. */
void solver_start(struct solver *, uint64_t memory,
                  void (*work)(struct solver_session *, void *context), void *context);
/* True if the child has ended. Waits for it for at most a millisecond if `waits` is set. */
bool solver_is_done(struct solver *, bool waits);
/* Ends the child, if there is one. */
void solver_stop(struct solver *);
void solver_close(struct solver *);

/* In the child: ends it, for this reason. */
[[noreturn]] void solver_fail(struct solver_session *, const char *why);
/* In the child: executes SMT-LIB commands and returns their output, which is valid until the
 * next call. The child ends if they have an error. */
const char *solver_run(struct solver_session *, const char *commands);

#endif
