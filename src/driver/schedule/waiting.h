/* waiting.h - which tasks the leader answers, and which wait for searches of their own. There
 * must be a leader. */
#ifndef CAIRN_DRIVER_SCHEDULE_WAITING_H
#define CAIRN_DRIVER_SCHEDULE_WAITING_H

#include "driver/job/tasks.h"

/* False once the leader can answer nothing more. */
bool waiting_needs_leader(const struct job_tasks *);
/* True of the open tasks that the leader does not serve. */
bool waiting_includes(const struct job_tasks *, uint32_t task);
/* How many there are, from this one on. */
uint32_t waiting_count(const struct job_tasks *, uint32_t first);
/* The tasks that a probe or the plain search for this one would serve. */
uint32_t waiting_shares(const struct job_tasks *, uint32_t task);
/* True if this is the leader's open task, and its riders may have made that search larger. */
bool waiting_is_enlarged(const struct job_tasks *, uint32_t task);

#endif
