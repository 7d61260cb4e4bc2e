/* progress.h - the progress line of a verification.
 *
 * On a terminal it appears shortly after the start, is renewed in place, and is erased at the
 * end. A log, which is any other stream, gets a plain line at growing intervals. Searches
 * report their figures to it, and a thread renews it while none does.
 */
#ifndef CAIRN_REPORT_PROGRESS_H
#define CAIRN_REPORT_PROGRESS_H

#include "search/search.h"

#include "base/thread.h"

#include <stdio.h>

struct progress_cores {   /* what they do; all 0 if there is one, or one use for all */
  uint32_t search, sets;  /* the main search, and the symbolic engine */
  uint32_t turns, probes; /* the searches of other properties, and all other searches */
};

struct progress_job {
  uint32_t decided, properties;
  uint64_t memory; /* the budget, bytes */
  uint64_t states; /* states of the searches that have ended or are suspended */
  struct progress_cores cores;
};

/* The lock of `out` guards the other members. */
struct progress {
  FILE *out;              /* NULL: nothing is shown */
  double began, deadline; /* deadline 0: there is none */
  double drawn, reported; /* when the line last changed, and when `stats` did */
  double next_entry;      /* seconds from `began` to the next line of a log; 0 on a terminal */
  bool shown, has_thread;
  pthread_t thread;
  struct thread_latch closed;
  struct progress_job job;
  struct search_stats stats, sets;   /* an explicit search's; the symbolic engine's */
  struct search_limit_options limit; /* the limits of the explicit search */
  const char *property;              /* what the explicit search checks; or NULL */
  double rate;                       /* events per second, smoothed */
  double trend_time;                 /* when the number of open states was last compared */
  uint64_t trend_open;               /* the number of open states at `trend_time` */
  const char *trend; /* how the number of open states had changed; "" at first */
};

/* `out` may be NULL. The struct must not move until it is closed. */
void progress_open(struct progress *, FILE *out, bool is_log, double began, double deadline);
static inline bool progress_is_log(const struct progress *p) {
  return p->next_entry > 0;
}
void progress_close(struct progress *);
/* Records the figures of an explicit search. The name must last until progress_close().
 * Without states, it says what is being prepared, or is NULL. */
void progress_search(struct progress *, const char *property, const struct search_stats *,
                     const struct search_limit_options *);
/* Draws the line. `sets` is NULL unless the symbolic engine is at work. */
void progress_show(struct progress *, struct progress_job, const struct search_stats *sets);
/* Erases the line for a moment, before other output. */
void progress_end(struct progress *);

/* Where the progress of a verification is reported. */
struct progress_client {
  FILE *terminal; /* gets a progress line; or NULL */
  /* Called about ten times per second, and returns false to stop the search; or NULL. */
  bool (*progress)(void *context, const struct search_stats *);
  void *context;
  FILE *log; /* gets whole lines if there is no terminal; if NULL, the driver may set it */
};

#endif
