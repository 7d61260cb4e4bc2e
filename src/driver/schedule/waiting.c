/* waiting.c - see waiting.h.
 *
 * The riders of the leader (schedule.h) are checked by it and by its task's probes, so they
 * normally get no time slices. But their atoms are visible to partial order reduction, which
 * can make the shared search far larger than separate ones. In that case the carrier is also
 * searched without riders (turns.c). If it is answered while the leader still runs, the riders
 * count as waiting, and get searches of their own.
 */
#include "driver/schedule/waiting.h"

#include "driver/job/sharing.h"

#include "base/bits.h"

#include <assert.h>

static uint32_t leading_task(const struct job *job) {
  assert(job->leader != NULL);
  return (uint32_t)(job->leader->task - job->plan->task);
}

static uint64_t riders_left(const struct job *job) {
  const uint32_t task = leading_task(job);
  return sharing_remaining(job, task, job->task[task].effort.riders);
}

/* The riders that rely on the leader alone. */
static uint64_t passive_riders(const struct job *job) {
  const bool are_released =
      job->leader->riders.view != NULL && !job_is_open(job, leading_task(job));
  return are_released ? 0 : riders_left(job);
}

/* The leader goes on for its riders, unless it is bound to end at its own task's error. */
bool waiting_needs_leader(const struct job *job) {
  const struct job_task *own = &job->task[leading_task(job)];
  return job_is_open(job, leading_task(job)) ||
         (riders_left(job) != 0 &&
          (!own->is_done || own->attempt->result.error.kind == SEARCH_NO_ERROR));
}

bool waiting_includes(const struct job *job, uint32_t task) {
  const uint32_t n = job->plan->n_tasks, bit = (task + n - leading_task(job) - 1) % n;
  return task != leading_task(job) && job_is_open(job, task) &&
         (bit >= SEARCH_MAX_OBSERVED || !(passive_riders(job) >> bit & 1));
}

uint32_t waiting_count(const struct job *job, uint32_t first) {
  uint32_t n = 0;
  for (uint32_t task = first; task < job->plan->n_tasks; task++)
    n += waiting_includes(job, task) ? 1 : 0;
  return n;
}

uint32_t waiting_shares(const struct job *job, uint32_t task) {
  return task != leading_task(job)
             ? waiting_includes(job, task)
             : (job_is_open(job, task) ? 1 : 0) + bits_count(passive_riders(job));
}

bool waiting_is_enlarged(const struct job *job, uint32_t task) {
  return task == leading_task(job) && job->leader->riders.view != NULL &&
         job_is_open(job, task);
}
