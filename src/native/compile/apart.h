/* apart.h - a call that cannot be polled, run in a thread so that a phase can abandon it. */
#ifndef CAIRN_NATIVE_COMPILE_APART_H
#define CAIRN_NATIVE_COMPILE_APART_H

#include "base/thread.h"

#define APART_STACK THREAD_STACK_MAIN /* of the thread, for the caller to budget */

/* `begin` and `end` may outlive the caller, so `context` must own all that they use. */
struct apart_calls {
  void (*begin)(void *context); /* the long call */
  void (*use)(void *context);   /* in the caller's thread, unless the phase was cut */
  void (*end)(void *context);   /* in the thread of `begin`, always */
};

/* Makes the three calls in this order. False if the phase was cut (base/phase.h): then `begin`
 * runs on in the background. Without a thread, nothing is cut. */
bool apart_run(const struct apart_calls *, void *context);

#endif
