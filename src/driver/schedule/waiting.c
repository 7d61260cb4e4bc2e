/* waiting.c - see waiting.h.
 *
 * The riders of the leader (schedule.h) are checked by it and by its task's probes, so they
 * normally get no time slices. But their atoms are visible to partial order reduction, which
 * can make the shared search far larger than separate ones. In that case the carrier is also
 * searched without riders (turns.c). If it is answered while the leader still runs, the riders
 * count as waiting, and get searches of their own. The further copies in a joint claim get no
 * slices either.
 */
#include "driver/schedule/waiting.h"

#include "driver/job/sharing.h"

#include "base/bits.h"

static uint64_t riders_left(const struct job_tasks *tasks) {
  const uint32_t task = attempt_task(tasks->leader);
  return sharing_remaining(tasks, task, tasks->at[task].effort.riders);
}

/* The riders that rely on the leader alone. */
static uint64_t passive_riders(const struct job_tasks *tasks) {
  const bool are_released =
      tasks->leader->riders.view != NULL && !tasks_is_open(tasks, attempt_task(tasks->leader));
  return are_released ? 0 : riders_left(tasks);
}

/* The leader goes on for its riders, unless it is bound to end at its own task's error. */
bool waiting_needs_leader(const struct job_tasks *tasks) {
  const struct job_task *own = &tasks->at[attempt_task(tasks->leader)];
  return tasks_is_open(tasks, attempt_task(tasks->leader)) ||
         (riders_left(tasks) != 0 &&
          (!own->is_done || own->attempt->result.error.kind == SEARCH_NO_ERROR));
}

bool waiting_includes(const struct job_tasks *tasks, uint32_t task) {
  const uint32_t n = tasks->plan->n_tasks,
                 bit = (task + n - attempt_task(tasks->leader) - 1) % n;
  return task != attempt_task(tasks->leader) && tasks_is_open(tasks, task) &&
         !tasks_is_joined(tasks, task) &&
         (bit >= SEARCH_MAX_OBSERVED || !(passive_riders(tasks) >> bit & 1));
}

uint32_t waiting_count(const struct job_tasks *tasks, uint32_t first) {
  uint32_t n = 0;
  for (uint32_t task = first; task < tasks->plan->n_tasks; task++)
    n += waiting_includes(tasks, task) ? 1 : 0;
  return n;
}

uint32_t waiting_shares(const struct job_tasks *tasks, uint32_t task) {
  return task != attempt_task(tasks->leader)
             ? waiting_includes(tasks, task)
             : (tasks_is_open(tasks, task) ? 1 : 0) + bits_count(passive_riders(tasks));
}

bool waiting_is_enlarged(const struct job_tasks *tasks, uint32_t task) {
  return task == attempt_task(tasks->leader) && tasks->leader->riders.view != NULL &&
         tasks_is_open(tasks, task);
}
