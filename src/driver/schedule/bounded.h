/* bounded.h - searches with a bound on their states or cost. They are *tentative*: reaching the
 * bound leaves the task open. */
#ifndef CAIRN_DRIVER_SCHEDULE_BOUNDED_H
#define CAIRN_DRIVER_SCHEDULE_BOUNDED_H

#include "driver/schedule/scheduler.h"

#include "base/bits.h"

/* A search ends at the first of these that it reaches; 0: no bound. The cost (search_cost()) of
 * a search that is continued counts from where it was suspended. */
struct attempt_bounds {
  uint64_t states, cost;
  uint64_t ticks; /* within long expansions, where it cannot pause (search/options.h) */
  uint64_t steps, steps_per_state; /* atomic steps: so many, and so many more per state */
  bool spares_memory;              /* it also ends when suspended searches have to be freed */
};

/* Makes a search begin again and again with the next seed, until one has a result. Search n is
 * bounded by term n of the Luby sequence 1, 1, 2, 1, 1, 2, 4, ..., which gives each length the
 * same share of the sum. */
struct bounded_restarts {
  uint64_t next;     /* the number n of the next search; 0: there is only one */
  uint64_t cost;     /* no search begins once all have had this cost */
  bool cuts_last;    /* the last search does not exceed `cost` */
  double end;        /* if not 0, this time ends the searches instead of `cost` */
  uint64_t overhead; /* the cost of opening the searches so far */
};

/* One thread at a time owns it. It must not move between bounded_begin() and bounded_end(). */
struct bounded {
  /* Set by the caller, with run.request. */
  struct attempt_bounds bounds;
  struct bounded_restarts restarts;
  struct job_run run;
  struct scheduler *sched; /* NULL while the search is on another thread */
  uint64_t watch, count;   /* the work at which memory and states are examined next */
};

/* A lower bound on the work needed to exceed `states` states; 0 if the search already has. */
static inline uint64_t bounded_work_to_exceed(uint64_t states,
                                              const struct search_stats *stats) {
  const uint64_t seen = MAX_OF(stats->stored, stats->visited);
  return seen > states ? 0 : states - seen + 1;
}

/* The cost of opening one search among restarts. */
uint64_t bounded_opening_cost(const struct ts_shape *);

/* The steps of job_run_begin(), job_run_search() and job_run_end(). The last also repeats the
 * search if that is needed. */
bool bounded_begin(struct scheduler *, struct bounded *);
void bounded_run(struct bounded *);
void bounded_end(struct scheduler *, struct bounded *);

/* All three, while no task leads. */
struct job_spent bounded_search(struct scheduler *, struct job_request, struct attempt_bounds);
/* All three, in a pause of the leader. */
void bounded_nest(struct scheduler *, struct bounded *);

#endif
