/* cores.c - see cores.h. */
#include "driver/schedule/cores.h"

#include "driver/plan/threads.h"
#include "driver/schedule/beside.h"
#include "driver/schedule/cpu.h"
#include "driver/symbolic/session.h"

#include "base/bits.h"

#include <assert.h>

/* The probes add about an eighth to the leader's time, so from here on a core for them costs
 * less than it saves. */
enum { PROBES_FROM = 8 };

/* A waiting task gets a core for its turns. The leader keeps half of all, and enough for a
 * parallel search of cycles. */
static uint32_t cores_for_waiting(const struct plan *plan, uint32_t waiting_tasks) {
  const uint32_t all = plan->threads.n;
  if (!plan->is_automatic || !plan->threads.is_automatic || all <= THREADS_FOR_CYCLES)
    return 0;
  const uint32_t wanted = waiting_tasks + (all >= PROBES_FROM ? 1 : 0);
  return MIN_OF(wanted, MIN_OF(all / 2, all - THREADS_FOR_CYCLES));
}

/* Threads give cores to the racers in the middle of a search, but ranks cannot. An engine that
 * is yet to start will want one at least. */
uint32_t cores_to_spare(const struct scheduler *sched, uint32_t waiting_tasks) {
  const struct plan *plan = sched->plan;
  const uint32_t for_waiting = cores_for_waiting(plan, waiting_tasks);
  if (plan->ranks == NULL)
    return for_waiting;
  const bool may_start = sched->sets->state == SETS_UNTRIED && stages_may_use_sets(plan) &&
                         session_is_needed(sched->tasks);
  return for_waiting + MIN_OF(may_start ? 1 : cores_wanted(sched), plan->threads.n / 2);
}

/* The racers have the lenders' cores. If there are none, they compete with a rank for one. */
static struct job_cores divide_beside_ranks(const struct job_tasks *tasks, uint32_t racers) {
  const uint32_t all = tasks->plan->threads.n;
  const uint32_t members =
      tasks->leader == NULL
          ? 1
          : division_near_members(tasks->plan->ranks, tasks->leader->division);
  const uint32_t others = all > members ? all - members : 0;
  struct job_cores cores = {.racers = MIN_OF(racers, MIN_OF(others > 0 ? others : 1, all / 2))};
  cores.leader = MIN_OF(members, all - cores.racers);
  cores.spare = all - cores.leader - cores.racers;
  return cores;
}

struct job_cores cores_divide(uint32_t all, uint32_t partitions, uint32_t racers) {
  const uint32_t owned = partitions == 0 ? 1 : MIN_OF(partitions, all);
  struct job_cores cores = {.racers = MIN_OF(racers, all / 2)};
  cores.leader = owned - MIN_OF(cores.racers, owned / 2);
  assert(cores.leader >= 1 && cores.leader + cores.racers <= all);
  cores.spare = all - cores.leader - cores.racers;
  return cores;
}

static uint32_t leader_partitions(const struct job_tasks *tasks) {
  return tasks->leader == NULL ? 0 : tasks->leader->search.parallel.partitions;
}

static uint32_t wanted_by(const struct scheduler *sched, const struct activity_row *row) {
  return row->activity->wants_cores != NULL ? row->activity->wants_cores(sched) : 0;
}

uint32_t cores_wanted(const struct scheduler *sched) {
  uint32_t wanted = 0;
  for (const struct activity_row *row = activities; row->activity != NULL; row++)
    wanted += wanted_by(sched, row);
  return wanted;
}

/* For the progress line. `searching` are the cores on which the leader is at work. */
static void note_busy(struct scheduler *sched, uint32_t searching) {
  sched->reporter->busy =
      (struct progress_cores){.search = searching, .sets = sched->cores.racers};
  for (const struct beside *b = sched->beside; b != NULL; b = b->next) {
    if (b->state == BESIDE_RUNNING && b->search.run.request.stage == PLAN_MAIN)
      sched->reporter->busy.turns++;
    else if (b->state == BESIDE_RUNNING)
      sched->reporter->busy.probes++;
  }
}

void cores_assign(struct scheduler *sched) {
  const uint32_t wanted = cores_wanted(sched);
  sched->cores =
      sched->plan->ranks != NULL
          ? divide_beside_ranks(sched->tasks, wanted)
          : cores_divide(sched->plan->threads.n, leader_partitions(sched->tasks), wanted);
  note_busy(sched, sched->cores.leader);
  uint32_t left = sched->cores.racers;
  for (const struct activity_row *row = activities; row->activity != NULL; row++) {
    const uint32_t cores = MIN_OF(left, wanted_by(sched, row));
    left -= cores;
    if (cores > 0)
      row->activity->use_cores(sched, cores);
  }
}

/* The time counts for the activity only if that is at work. */
static void call(struct scheduler *sched, const struct activity_row *row,
                 void (*step)(struct scheduler *)) {
  if (step == NULL)
    return;
  const unsigned outer =
      cpu_charge(&sched->cpu, wanted_by(sched, row) > 0 ? row->account : JOB_OTHER);
  step(sched);
  cpu_charge(&sched->cpu, outer);
}

void cores_update(struct scheduler *sched) {
  for (const struct activity_row *row = activities; row->activity != NULL; row++)
    call(sched, row, row->activity->update);
  cores_assign(sched);
}

void cores_finish(struct scheduler *sched) {
  for (const struct activity_row *row = activities; row->activity != NULL; row++)
    call(sched, row, row->activity->finish);
}

void cores_start_slices(struct scheduler *sched, bool leader_waits) {
  const struct job_cores cores = sched->cores;
  const uint32_t running = beside_start(sched, cores_for_slices(cores, leader_waits));
  const uint32_t borrowed = running > cores.spare ? running - cores.spare : 0;
  const uint32_t threads = MIN_OF(leader_partitions(sched->tasks), sched->plan->threads.n);
  const uint32_t working = cores.leader - MIN_OF(borrowed, cores.leader - 1);
  sched->cpu.threads.busy_cores = threads > working ? threads - working : 0;
  note_busy(sched, leader_waits ? 0 : working);
}
