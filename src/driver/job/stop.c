/* stop.c - see stop.h. */
#include "driver/job/stop.h"

#include "base/clock.h"

static const double WAIT_SECONDS = 0.5;

enum search_limit stop_reason(const struct job_stop *stop) {
  if (stop->client_stops || clock_stop_requested())
    return SEARCH_INTERRUPTED;
  if (stop->deadline > 0 && clock_now() >= stop->deadline)
    return SEARCH_TIME;
  if (stop->has_overflowed && stop->ends_at_overflow)
    return SEARCH_SMALL_BUFFERS;
  return stop->has_failed_fast ? SEARCH_FAILED_FAST : SEARCH_NO_LIMIT;
}

bool stop_callback(void *stop) {
  return stop_is_due(stop);
}

bool stop_has_kept_waiting(const struct job_stop *stop) {
  return clock_now() - stop->began >= WAIT_SECONDS;
}

void stop_end_early(struct job_stop *stop, enum search_limit reason) {
  stop->has_failed_fast = true;
  if (stop->ended_by == SEARCH_NO_LIMIT)
    stop->ended_by = reason;
}

void stop_note_overflow(struct job_stop *stop) {
  stop->has_overflowed = true;
  if (stop->ends_at_overflow)
    stop_end_early(stop, SEARCH_SMALL_BUFFERS);
}
