/* apart.c - the thread of an uninterruptible call. See apart.h.
 *
 * The thread sets `begun` after the long call and waits for `released`, which the caller sets
 * as its last access to the job. So the thread is always the one to free it.
 */
#include "native/compile/apart.h"

#include "base/phase.h"

#include <stdlib.h>

#define POLL_SECONDS 0.02

struct job {
  struct apart_calls calls;
  void *context;
  struct thread_latch begun, released;
};

static void close_job(struct job *job) {
  thread_latch_free(&job->begun);
  thread_latch_free(&job->released);
  free(job);
}

static void *work(void *argument) {
  struct job *job = argument;
  job->calls.begin(job->context);
  thread_latch_set(&job->begun);
  while (!thread_latch_wait(&job->released, 1))
    continue;
  job->calls.end(job->context);
  close_job(job);
  return NULL;
}

/* NULL if the thread cannot be started. */
static struct job *start(const struct apart_calls *calls, void *context, pthread_t *thread) {
  struct job *job = malloc(sizeof *job);
  if (job == NULL)
    return NULL;
  *job = (struct job){*calls, context, THREAD_LATCH, THREAD_LATCH};
  if (thread_start(thread, APART_STACK, THREAD_NO_SIGNALS, work, job))
    return job;
  close_job(job);
  return NULL;
}

bool apart_run(const struct apart_calls *calls, void *context) {
  pthread_t thread;
  struct job *job = start(calls, context, &thread);
  if (job == NULL) {
    calls->begin(context);
    calls->use(context);
    calls->end(context);
    return true;
  }
  bool done = false;
  while (!done && !phase_must_end())
    done = thread_latch_wait(&job->begun, POLL_SECONDS);
  if (done)
    calls->use(context);
  thread_latch_set(&job->released);
  if (done)
    pthread_join(thread, NULL);
  else
    pthread_detach(thread);
  return done;
}
