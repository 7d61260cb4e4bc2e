/* plain.h - the first search of a task. */
#ifndef CAIRN_DRIVER_SCHEDULE_PLAIN_H
#define CAIRN_DRIVER_SCHEDULE_PLAIN_H

#include "driver/schedule/scheduler.h"

/* Runs it as the leader, and suspends it in *slot if that is not NULL and it is worth
 * continuing. False if it cannot continue. */
bool plain_search_first(struct scheduler *, uint32_t task, struct attempt *const *slot);

#endif
