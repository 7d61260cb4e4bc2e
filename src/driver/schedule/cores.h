/* cores.h - divides the cores among the leader, the symbolic engine's racers and the slices.
 *
 * The leader owns a core for each of its partitions, and the others are *spare*. The racers get
 * up to half of all cores: first half of the leader's, whose threads then have two partitions
 * each, and then spare ones. If no core is spare, a slice borrows one more from the leader. If
 * that has only one left, slices run in its pauses.
 *
 * Under --mpi, the leader owns a core for each of its ranks on this host, and cannot give one
 * away during a search. So those for the racers are left spare from its start
 * (cluster/division.h).
 */
#ifndef CAIRN_DRIVER_SCHEDULE_CORES_H
#define CAIRN_DRIVER_SCHEDULE_CORES_H

#include "driver/schedule/scheduler.h"

/* The cores that the task's main search is to leave spare, if it is parallel. */
uint32_t cores_to_spare(const struct scheduler *, uint32_t waiting_tasks);

/* `partitions` are the leader's, or 0. `racers` are those that want a core. */
struct job_cores cores_divide(uint32_t all, uint32_t partitions, uint32_t racers);

/* How many slices can run on other threads. */
static inline uint32_t cores_for_slices(struct job_cores cores, bool leader_waits) {
  if (leader_waits)
    return cores.spare + cores.leader;
  if (cores.spare > 0)
    return cores.spare;
  return cores.leader > 1 ? 1 : 0;
}

/* The cores that the activities could use which work between their slices. */
uint32_t cores_wanted(const struct scheduler *);
/* Sets `cores`, and tells those activities. */
void cores_assign(struct scheduler *);
/* Does so after their update(). */
void cores_update(struct scheduler *);
/* Calls their finish(). */
void cores_finish(struct scheduler *);
/* Starts queued slices on the cores that are free, and takes those that they borrow from the
 * leader's threads. */
void cores_start_slices(struct scheduler *, bool leader_waits);

#endif
