/* guard.h - calls user code that may crash or never return.
 *
 * A signal raised by the code (an invalid access, a division by zero, abort(), a stack
 * overflow) ends the call, not the program. Its changes to memory are not rolled back, so give
 * it only scratch memory. A call that lasts more than a second is ended if a stop is requested.
 * Several threads may make such calls at once. Nor can the code end the process unnoticed:
 * see guard_end_process().
 */
#ifndef CAIRN_BASE_GUARD_H
#define CAIRN_BASE_GUARD_H

#include <stdint.h>

enum guard_crash {
  GUARD_OK,
  GUARD_SEGV,
  GUARD_BUS,
  GUARD_FPE,
  GUARD_ILL,
  GUARD_ABORT,
  GUARD_CRASHES,
  GUARD_STOPPED = GUARD_CRASHES /* ended by a stop request */
};

/* The condition for ending a long call. must_stop(context) is called from a signal handler, at
 * any point in the code. If it is NULL, clock_stop_requested() decides. */
struct guard_stop {
  bool (*must_stop)(void *context);
  void *context;
  bool spares_replays; /* guard_ends_replay() ignores this stop */
};

/* A message for each kind of crash, without a source position. */
extern const char *const guard_message[GUARD_CRASHES];

/* Install and restore the signal handlers of the process. Calls may be nested. */
void guard_open(void);
void guard_close(void);

/* Sets the stop condition of this thread. Returns the previous one. */
struct guard_stop guard_stop_by(struct guard_stop);
/* Evaluates the stop condition of this thread. */
bool guard_must_stop(void);
/* The same as the `tick` of a batch (ts/abi.h). */
int32_t guard_tick(void *unused);
/* For replays, which should get to their end after a limit: a tick that asks to stop only once
 * the condition has held for a second. guard_is_overdue() says whether it has asked. */
int32_t guard_tick_overdue(void *unused);
bool guard_is_overdue(void);
/* Short events have no ticks, so a replay asks this before its event number i. It never ends
 * a replay that is short too. */
bool guard_ends_replay(uint32_t i);

/* Runs call(argument) and returns how it ended. */
enum guard_crash guard_call(void (*call)(void *), void *argument);
/* Ends that call as a division by zero does on x86-64. */
void guard_fail_division(void);

/* User code is about to end the process. In a guarded call, this ends the call as abort() does.
 * Where no call can be ended, it ends the process with a message and EXIT_INCONCLUSIVE. It
 * returns in a child that the code has forked, and if no user code is in use. */
void guard_end_process(void);
/* That message and status. */
[[noreturn]] void guard_end_without_verdict(void);
/* Whether this thread runs user code: in a guarded call, or in the dynamic loader. */
bool guard_is_inside(void);
/* Brackets a call of the dynamic loader, which runs constructors or destructors. It holds a
 * lock, so no jump may leave it. */
void guard_set_loading(bool);

#endif
