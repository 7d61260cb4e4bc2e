/* thread.c - starts a thread with a stack of a chosen size. See thread.h.
 *
 * A new thread inherits the signal mask, so signals are blocked around its creation. It never
 * receives those that ask the process to stop, which are left to the main thread.
 */
#include "base/thread.h"

#include <signal.h>
#include <stdint.h>
#include <time.h>
#include <unistd.h>

/* A sanitizer enlarges frames and keeps its own data in the stack's mapping. */
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
#define SANITIZER_BYTES THREAD_STACK_MAIN
#else
#define SANITIZER_BYTES 0
#endif

bool thread_start(pthread_t *thread, size_t stack_bytes, enum thread_signals signals,
                  void *(*run)(void *), void *argument) {
  const size_t page = (size_t)sysconf(_SC_PAGESIZE); /* macOS takes only whole ones */
  const size_t bytes = (stack_bytes + SANITIZER_BYTES + page - 1) / page * page;
  pthread_attr_t attributes;
  sigset_t blocked, before;
  if (pthread_attr_init(&attributes) != 0)
    return false;
  sigemptyset(&blocked);
  sigaddset(&blocked, SIGINT);
  sigaddset(&blocked, SIGTERM);
  sigaddset(&blocked, SIGHUP);
  sigaddset(&blocked, SIGXCPU);
  if (signals == THREAD_NO_SIGNALS)
    sigfillset(&blocked);
  pthread_sigmask(SIG_BLOCK, &blocked, &before);
  const bool started = pthread_attr_setstacksize(&attributes, bytes) == 0 &&
                       pthread_create(thread, &attributes, run, argument) == 0;
  pthread_sigmask(SIG_SETMASK, &before, NULL);
  pthread_attr_destroy(&attributes);
  return started;
}

struct timespec thread_deadline(double seconds) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  const int64_t nanoseconds = now.tv_nsec + (int64_t)(seconds * 1e9);
  return (struct timespec){now.tv_sec + nanoseconds / 1000000000, nanoseconds % 1000000000};
}

void thread_latch_set(struct thread_latch *l) {
  pthread_mutex_lock(&l->lock);
  l->is_set = true;
  pthread_cond_broadcast(&l->changed);
  pthread_mutex_unlock(&l->lock);
}

bool thread_latch_wait(struct thread_latch *l, double seconds) {
  const struct timespec end = thread_deadline(seconds);
  pthread_mutex_lock(&l->lock);
  while (!l->is_set && seconds > 0 && pthread_cond_timedwait(&l->changed, &l->lock, &end) == 0)
    continue;
  const bool is_set = l->is_set;
  pthread_mutex_unlock(&l->lock);
  return is_set;
}

void thread_latch_free(struct thread_latch *l) {
  pthread_cond_destroy(&l->changed);
  pthread_mutex_destroy(&l->lock);
}
