/* heartbeat.c - see heartbeat.h. */
#include "transport/heartbeat.h"

#include "base/clock.h"
#include "base/thread.h"

#include <stdlib.h>

enum {
  TICKS_PER_SECOND = 2,
  SILENCE_SECONDS = 60, /* long enough for TCP to recover from a short outage */
  HURRY_SECONDS = 3,    /* in its place after the deadline or a request to stop */
  /* The other ranks wait this much longer, since the launcher kills rank 0 when one fails. */
  FOLLOWER_SECONDS = 2
};
static const double LAST_POLL_SECONDS = 0.01; /* while the last beats are awaited */

enum beat { BEAT, STOP_BEAT, LAST_BEAT };

struct partner {
  uint32_t silent_ticks;
  bool is_awaited; /* the partner's last beat is still to come */
};

struct heartbeat {
  struct ranks *ranks;
  struct heartbeat_options options;
  pthread_t thread;
  struct thread_latch may_begin, must_end;
  uint32_t n_awaited;
  struct partner partner[]; /* by rank */
};

static bool is_partner(const struct ranks *ranks, uint32_t rank) {
  return rank != ranks->me && (rank == 0 || ranks->me == 0);
}

static void send_beats(const struct heartbeat *h, enum beat beat) {
  const uint8_t byte = (uint8_t)beat;
  for (uint32_t rank = 0; rank < h->ranks->n; rank++)
    if (is_partner(h->ranks, rank))
      h->ranks->post(h->ranks, rank, RANKS_HEARTBEAT, &byte, sizeof byte);
}

static void take_beats(struct heartbeat *h, double seconds) {
  struct ranks_message message;
  while (h->n_awaited > 0 && h->ranks->fetch(h->ranks, RANKS_HEARTBEAT, seconds, &message)) {
    const uint8_t beat = *(const uint8_t *)message.bytes;
    const bool is_last = beat == LAST_BEAT;
    if (beat == STOP_BEAT)
      clock_request_stop();
    h->partner[message.from] = (struct partner){.is_awaited = !is_last};
    h->n_awaited -= is_last ? 1 : 0;
    free(message.bytes);
  }
}

static uint32_t allowed_seconds(const struct heartbeat *h) {
  const double deadline = h->options.deadline;
  const bool hurries = clock_stop_requested() || (deadline > 0 && clock_real() >= deadline);
  return (uint32_t)(hurries ? HURRY_SECONDS : SILENCE_SECONDS) +
         (h->ranks->me > 0 ? (uint32_t)FOLLOWER_SECONDS : 0);
}

static void count_tick(struct heartbeat *h) {
  for (uint32_t rank = 0; rank < h->ranks->n; rank++) {
    struct partner *p = &h->partner[rank];
    const uint32_t seconds = p->silent_ticks++ / TICKS_PER_SECOND;
    if (p->is_awaited && seconds >= allowed_seconds(h))
      h->options.on_silence(h->options.context, rank, seconds);
  }
}

/* A rank that has sent its last beat is not missed, so one that ends early only listens. */
static void *beat(void *heartbeat) {
  struct heartbeat *h = heartbeat;
  const double tick = 1.0 / TICKS_PER_SECOND;
  while (!thread_latch_wait(&h->may_begin, tick))
    continue;
  if (h->n_awaited == 0)
    return NULL;
  while (!thread_latch_wait(&h->must_end, tick)) {
    send_beats(h, h->ranks->me > 0 && clock_stop_requested() ? STOP_BEAT : BEAT);
    take_beats(h, 0);
    count_tick(h);
  }
  send_beats(h, LAST_BEAT);
  while (h->n_awaited > 0) {
    const double end = clock_real() + tick;
    while (h->n_awaited > 0 && clock_real() < end)
      take_beats(h, LAST_POLL_SECONDS);
    count_tick(h);
  }
  return NULL;
}

static struct heartbeat *open_waiting(struct ranks *ranks, struct heartbeat_options options) {
  struct heartbeat *h = calloc(1, sizeof *h + ranks->n * sizeof *h->partner);
  if (h == NULL)
    return NULL;
  *h = (struct heartbeat){
      .ranks = ranks, .options = options, .may_begin = THREAD_LATCH, .must_end = THREAD_LATCH};
  if (thread_start(&h->thread, THREAD_STACK_SMALL, THREAD_NO_SIGNALS, beat, h))
    return h;
  free(h);
  return NULL;
}

struct heartbeat *heartbeat_start(struct ranks *ranks, struct heartbeat_options options) {
  struct heartbeat *h =
      ranks->n > 1 && ranks->allows_threads ? open_waiting(ranks, options) : NULL;
  uint8_t has_failed = h == NULL;
  ranks->merge(ranks, &has_failed, sizeof has_failed);
  if (h == NULL)
    return NULL;
  for (uint32_t rank = 0; rank < ranks->n && !has_failed; rank++)
    if (is_partner(ranks, rank)) {
      h->partner[rank].is_awaited = true;
      h->n_awaited++;
    }
  thread_latch_set(&h->may_begin);
  if (!has_failed)
    return h;
  heartbeat_stop(h);
  return NULL;
}

void heartbeat_stop(struct heartbeat *h) {
  if (h == NULL)
    return;
  thread_latch_set(&h->must_end);
  pthread_join(h->thread, NULL);
  thread_latch_free(&h->may_begin);
  thread_latch_free(&h->must_end);
  free(h);
}
