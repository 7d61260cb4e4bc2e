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
static uint32_t cores_for_waiting(const struct job *job, uint32_t waiting_tasks) {
  const struct plan *plan = job->plan;
  const uint32_t all = plan->threads.n;
  if (!plan->is_automatic || !plan->threads.is_automatic || all <= THREADS_FOR_CYCLES)
    return 0;
  const uint32_t wanted = waiting_tasks + (all >= PROBES_FROM ? 1 : 0);
  return bits_min32(wanted, bits_min32(all / 2, all - THREADS_FOR_CYCLES));
}

/* Threads give cores to the racers in the middle of a search, but ranks cannot. An engine that
 * is yet to start will want one at least. */
uint32_t cores_to_spare(const struct job *job, uint32_t waiting_tasks) {
  const struct plan *plan = job->plan;
  const uint32_t for_waiting = cores_for_waiting(job, waiting_tasks);
  if (plan->ranks == NULL)
    return for_waiting;
  const bool may_start =
      job->sets.state == SETS_UNTRIED && stages_may_use_sets(plan) && session_is_needed(job);
  return for_waiting + bits_min32(may_start ? 1 : cores_wanted(job), plan->threads.n / 2);
}

/* The racers have the lenders' cores. If there are none, they compete with a rank for one. */
static struct job_cores divide_beside_ranks(const struct job *job, uint32_t racers) {
  const uint32_t all = job->plan->threads.n;
  const uint32_t members =
      job->leader == NULL ? 1 : division_near_members(job->plan->ranks, job->leader->division);
  const uint32_t others = all > members ? all - members : 0;
  struct job_cores cores = {
      .racers = bits_min32(racers, bits_min32(others > 0 ? others : 1, all / 2))};
  cores.leader = bits_min32(members, all - cores.racers);
  cores.spare = all - cores.leader - cores.racers;
  return cores;
}

struct job_cores cores_divide(uint32_t all, uint32_t partitions, uint32_t racers) {
  const uint32_t owned = partitions == 0 ? 1 : bits_min32(partitions, all);
  struct job_cores cores = {.racers = bits_min32(racers, all / 2)};
  cores.leader = owned - bits_min32(cores.racers, owned / 2);
  assert(cores.leader >= 1 && cores.leader + cores.racers <= all);
  cores.spare = all - cores.leader - cores.racers;
  return cores;
}

static uint32_t leader_partitions(const struct job *job) {
  return job->leader == NULL ? 0 : job->leader->search.parallel.partitions;
}

static uint32_t wanted_by(const struct job *job, const struct activity_row *row) {
  return row->activity->wants_cores != NULL ? row->activity->wants_cores(job) : 0;
}

uint32_t cores_wanted(const struct job *job) {
  uint32_t wanted = 0;
  for (const struct activity_row *row = activities; row->activity != NULL; row++)
    wanted += wanted_by(job, row);
  return wanted;
}

/* For the progress line. `searching` are the cores on which the leader is at work. */
static void note_busy(struct job *job, uint32_t searching) {
  job->busy = (struct progress_cores){.search = searching, .sets = job->cores.racers};
  for (const struct beside *b = job->beside; b != NULL; b = b->next) {
    if (b->state == BESIDE_RUNNING && b->search.run.request.stage == PLAN_MAIN)
      job->busy.turns++;
    else if (b->state == BESIDE_RUNNING)
      job->busy.probes++;
  }
}

void cores_assign(struct job *job) {
  const uint32_t wanted = cores_wanted(job);
  job->cores = job->plan->ranks != NULL
                   ? divide_beside_ranks(job, wanted)
                   : cores_divide(job->plan->threads.n, leader_partitions(job), wanted);
  note_busy(job, job->cores.leader);
  uint32_t left = job->cores.racers;
  for (const struct activity_row *row = activities; row->activity != NULL; row++) {
    const uint32_t cores = bits_min32(left, wanted_by(job, row));
    left -= cores;
    if (cores > 0)
      row->activity->use_cores(job, cores);
  }
}

/* The time counts for the activity only if that is at work. */
static void call(struct job *job, const struct activity_row *row, void (*step)(struct job *)) {
  if (step == NULL)
    return;
  const unsigned outer = cpu_charge(job, wanted_by(job, row) > 0 ? row->account : JOB_OTHER);
  step(job);
  cpu_charge(job, outer);
}

void cores_update(struct job *job) {
  for (const struct activity_row *row = activities; row->activity != NULL; row++)
    call(job, row, row->activity->update);
  cores_assign(job);
}

void cores_finish(struct job *job) {
  for (const struct activity_row *row = activities; row->activity != NULL; row++)
    call(job, row, row->activity->finish);
}

void cores_start_slices(struct job *job, bool leader_waits) {
  const struct job_cores cores = job->cores;
  const uint32_t running = beside_start(job, cores_for_slices(cores, leader_waits));
  const uint32_t borrowed = running > cores.spare ? running - cores.spare : 0;
  const uint32_t threads = bits_min32(leader_partitions(job), job->plan->threads.n);
  const uint32_t working = cores.leader - bits_min32(borrowed, cores.leader - 1);
  job->threads.busy_cores = threads > working ? threads - working : 0;
  note_busy(job, leader_waits ? 0 : working);
}
