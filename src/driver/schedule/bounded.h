/* bounded.h - searches with a bound on their states or cost. They are *tentative*: reaching the
 * bound leaves the task open. */
#ifndef CAIRN_DRIVER_SCHEDULE_BOUNDED_H
#define CAIRN_DRIVER_SCHEDULE_BOUNDED_H

#include "driver/job/job.h"
#include "driver/plan/scale.h"

/* A search ends at the first of these that it reaches; 0: no bound. The cost (search_cost()) of
 * a search that is continued counts from where it was suspended. */
struct attempt_bounds {
  uint64_t states, cost;
  uint64_t ticks; /* within long expansions, where it cannot pause (search/options.h) */
  uint64_t steps, steps_per_state; /* within atomic sequences; the latter adds to the former */
  bool spares_memory;              /* it also ends when suspended searches have to be freed */
};

static inline uint64_t bounded_first_states(const struct job *job) {
  return scale_first_states(job->plan->o);
}

/* A lower bound on the work needed to exceed `states` states; 0 if the search already has. */
static inline uint64_t bounded_work_to_exceed(uint64_t states,
                                              const struct search_stats *stats) {
  const uint64_t seen = stats->stored > stats->visited ? stats->stored : stats->visited;
  return seen > states ? 0 : states - seen + 1;
}

/* The ticks after which an expansion has clearly taken more than this cost. The steps between
 * two ticks cost at least 2^16, and 256 ticks let any ordinary expansion end. */
static inline uint64_t bounded_ticks(uint64_t cost) {
  return 256 + (cost >> 16);
}

struct job_spent bounded_search(struct job *, struct job_request, struct attempt_bounds);
/* The same in a pause of the leader. Announces what it has found. */
struct job_spent bounded_nest(struct job *, struct job_request, struct attempt_bounds);

#endif
