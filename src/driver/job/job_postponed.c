/* job_postponed.c - shortens counterexamples after they have been published. See job.h and
 * state.h.
 *
 * While other properties are open, a counterexample is replayed and written as it was found.
 * Otherwise it is only sliced, if the symbolic engine may then find a shortest one. For the
 * rest of the shortening, a second attempt takes the result and a copy of the trail from before
 * the replay, shortens that, and replaces the first attempt. So a limit that ends the
 * shortening loses nothing.
 */
#include "driver/job/state.h"

#include "driver/attempt/continuation.h"

#include "base/clock.h"

/* The first counterexample gets the whole effort. The others share this many times as much. */
enum { OTHER_SHARES = 2 };
static const double GRACE_SECONDS = 0.25; /* after a time limit or a signal, for all of them */

static void shorten(struct job *job, const struct attempt *kept, uint32_t divisor) {
  const struct job_request request = {.task = attempt_task(kept),
                                      .stage = kept->stage,
                                      .role = kept->role == ATTEMPT_ANSWER ? ATTEMPT_ANSWER
                                                                           : ATTEMPT_RESTORED,
                                      .is_symbolic = kept->result.stats.sets.is_used,
                                      .is_optional = true};
  struct attempt *a = job_begin_copy(job, request, kept);
  if (a == NULL)
    return;
  a->result.error = kept->postponed.found;
  a->result.error.trail = (struct search_trail){0};
  a->search.shortens = kept->search.shortens;
  a->search.effort_divisor = divisor;
  a->search.limit.seconds = stop_seconds_left(&job->stop);
  a->is_announced = kept->is_announced || divisor > 1;
  a->postponed.has_tried_sets = kept->postponed.has_tried_sets;
  if (!a->search.as_found && continuation_prepend(&a->result, &kept->postponed.found.trail) &&
      continuation_adopt(a, &a->result, true))
    job_keep_shorter(job, a, kept);
  else
    tasks_drop(&job->tasks, a);
}

uint64_t job_shorten_postponed(struct job *job, uint64_t cost) {
  const struct job_tasks *tasks = &job->tasks;
  const uint32_t n = tasks_count_postponed(tasks);
  uint64_t spent = 0;
  double end = 0;
  for (uint32_t i = 0; i < job->plan->n_tasks; i++) {
    const struct attempt *a = tasks->at[i].attempt;
    if (!tasks->at[i].is_done || !a->postponed.is_waiting || !attempt_has_run(a))
      continue;
    const uint32_t divisor = a == tasks->violation ? 1 : 1 + (n - 1) / OTHER_SHARES;
    const uint64_t next =
        search_shortening_cost(job->costs.cost, a->postponed.found.trail.n_events) / divisor;
    if (end == 0 && stop_is_due(&job->stop))
      end = clock_now() + GRACE_SECONDS;
    if (next > cost - spent || (end > 0 && clock_now() + a->postponed.replay_seconds > end))
      continue;
    spent += next;
    shorten(job, a, divisor);
    tasks_end_postponement(&job->tasks, i);
  }
  return spent;
}
