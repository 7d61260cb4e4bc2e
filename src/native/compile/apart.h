/* apart.h - runs an uninterruptible call in a thread, so that the caller can abandon it. */
#ifndef CAIRN_NATIVE_COMPILE_APART_H
#define CAIRN_NATIVE_COMPILE_APART_H

#include "base/thread.h"

#define APART_STACK THREAD_STACK_MAIN /* the thread's stack size, for the caller to budget */

/* `begin` and `end` may outlive the caller, so `context` must own all that they use. */
struct apart_calls {
  void (*begin)(void *context); /* the long call */
  void (*use)(void *context);   /* in the caller's thread, unless the call was abandoned */
  void (*end)(void *context);   /* in the thread of `begin`, always */
};

/* Makes the three calls in this order. False if the phase was cut short (base/phase.h); `begin`
 * then continues in the background. If no thread can be started, the calls run to completion in
 * the caller's thread. */
bool apart_run(const struct apart_calls *, void *context);

#endif
