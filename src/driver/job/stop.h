/* stop.h - the reasons for which a job ends before all its tasks are done. */
#ifndef CAIRN_DRIVER_JOB_STOP_H
#define CAIRN_DRIVER_JOB_STOP_H

#include "search/search.h"

struct job_stop {
  /* Set by the caller. */
  double began, deadline; /* deadline 0: there is none */
  bool ends_at_overflow;  /* a full buffer ends the job, as another follows (load/buffers.h) */
  /* What has happened since. */
  bool client_stops;
  bool is_refused;     /* see job_refuse() */
  bool has_overflowed; /* a search has met a full buffer, or an error with merged values */
  /* A property is violated under --fail-fast, or `ends_at_overflow` has taken effect. */
  bool has_failed_fast;
  enum search_limit ended_by; /* set if a reason of stop_reason() has ended the job */
};

/* Why the job must stop: SEARCH_INTERRUPTED, SEARCH_TIME, SEARCH_SMALL_BUFFERS,
 * SEARCH_FAILED_FAST, or else SEARCH_NO_LIMIT. Safe in a signal handler. */
enum search_limit stop_reason(const struct job_stop *);

static inline bool stop_is_due(const struct job_stop *stop) {
  return stop_reason(stop) != SEARCH_NO_LIMIT;
}

/* The same, as the callback of an audit. */
bool stop_callback(void *stop);

/* True if the time limit or an interrupt is the reason. */
static inline bool stop_is_cut_off(const struct job_stop *stop) {
  const enum search_limit reason = stop_reason(stop);
  return reason == SEARCH_TIME || reason == SEARCH_INTERRUPTED;
}

/* True if the job has neither ended nor been refused. */
static inline bool stop_lets_go_on(const struct job_stop *stop) {
  return !stop->is_refused && stop->ended_by == SEARCH_NO_LIMIT;
}

/* The time limit for a search that may run until the deadline; 0 if there is none. */
static inline double stop_seconds_left(const struct job_stop *stop) {
  return stop->deadline > 0 ? search_seconds_until(stop->deadline) : 0;
}

/* True if the user has waited long enough to be shown results before the report. */
bool stop_has_kept_waiting(const struct job_stop *);

/* Ends the job for SEARCH_FAILED_FAST or SEARCH_SMALL_BUFFERS. */
void stop_end_early(struct job_stop *, enum search_limit reason);
/* Sets `has_overflowed`, and ends the job if the caller has asked for that. */
void stop_note_overflow(struct job_stop *);

#endif
