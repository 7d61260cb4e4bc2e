/* thread.h - starts a thread with a stack of a chosen size, and lets threads wait. */
#ifndef CAIRN_BASE_THREAD_H
#define CAIRN_BASE_THREAD_H

#include <pthread.h>
#include <stddef.h>

#define THREAD_STACK_SMALL                                                                     \
  ((size_t)512 << 10)                       /* enough for a search, without the model's code */
#define THREAD_STACK_MAIN ((size_t)8 << 20) /* what a main thread usually has */

enum thread_signals {
  THREAD_NO_SIGNALS,
  THREAD_OWN_SIGNALS /* all but those that ask the process to stop; guard.h needs them */
};

/* The caller charges `stack_bytes` to its budget. False if the system refuses the thread. */
[[nodiscard]] bool thread_start(pthread_t *, size_t stack_bytes, enum thread_signals,
                                void *(*run)(void *), void *argument);

/* The time for pthread_cond_timedwait() that is `seconds` from now. */
struct timespec thread_deadline(double seconds);

/* A flag that is set once and can be waited for. macOS has no unnamed semaphores. */
struct thread_latch {
  pthread_mutex_t lock;
  pthread_cond_t changed;
  bool is_set;
};
#define THREAD_LATCH {PTHREAD_MUTEX_INITIALIZER, PTHREAD_COND_INITIALIZER, false}

void thread_latch_set(struct thread_latch *);
/* False if it is not set within `seconds`. */
bool thread_latch_wait(struct thread_latch *, double seconds);
void thread_latch_free(struct thread_latch *);

#endif
