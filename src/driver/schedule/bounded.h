/* bounded.h - searches with a bound on their states or cost. They are *tentative*: reaching the
 * bound leaves the task open.
 *
 * First searches, probes and turns are all of this kind. Each takes three steps:
 *
 *   bounded_begin()  opens the attempt, or continues a suspended one    on the job's thread
 *   bounded_run()    searches until a result or a bound                 on any thread
 *   bounded_end()    hands the result to the job, or suspends it        on the job's thread
 *
 * Only beside.c takes them one by one. To add a kind of bound, give it a member in struct
 * attempt_bounds and a test in may_go_on().
 */
#ifndef CAIRN_DRIVER_SCHEDULE_BOUNDED_H
#define CAIRN_DRIVER_SCHEDULE_BOUNDED_H

#include "driver/schedule/restarts.h"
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

/* One thread at a time owns it. It must not move between bounded_begin() and bounded_end(). */
struct bounded {
  /* Set by the caller, with run.request. */
  struct attempt_bounds bounds;
  struct restarts restarts;
  struct job_run run;
  struct scheduler *sched;         /* NULL while the search is on another thread */
  uint64_t memory_due, states_due; /* the work at which each is examined next */
};

/* A lower bound on the work needed to exceed `states` states; 0 if the search already has. */
static inline uint64_t bounded_work_to_exceed(uint64_t states,
                                              const struct search_stats *stats) {
  const uint64_t seen = MAX_OF(stats->stored, stats->visited);
  return seen > states ? 0 : states - seen + 1;
}

/* The first returns false if the search cannot begin. The last repeats all three if the job
 * asks for that, as when the model needs more process slots (job/restart.h). */
bool bounded_begin(struct scheduler *, struct bounded *);
void bounded_run(struct bounded *);
void bounded_end(struct scheduler *, struct bounded *);

/* All three, while no task leads. */
struct job_spent bounded_search(struct scheduler *, struct job_request, struct attempt_bounds);
/* All three, in a pause of the leader. */
void bounded_nest(struct scheduler *, struct bounded *);

#endif
