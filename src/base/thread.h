/* thread.h - starts a thread with a stack of a chosen size. */
#ifndef CAIRN_BASE_THREAD_H
#define CAIRN_BASE_THREAD_H

#include <pthread.h>
#include <stdbool.h>
#include <stddef.h>

#define THREAD_STACK_SMALL                                                                     \
  ((size_t)512 << 10)                       /* enough for a search, without the model's code */
#define THREAD_STACK_MAIN ((size_t)8 << 20) /* what a main thread usually has */

enum thread_signals {
  THREAD_NO_SIGNALS,
  THREAD_OWN_SIGNALS /* all but those that ask the process to stop; guard.h needs them */
};

/* The caller charges `stack_bytes` to its budget. False if the system refuses the thread. */
bool thread_start(pthread_t *, size_t stack_bytes, enum thread_signals, void *(*run)(void *),
                  void *argument);

#endif
