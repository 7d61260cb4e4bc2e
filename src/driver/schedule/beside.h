/* beside.h - bounded searches on threads of their own, beside the leader.
 *
 *   beside_add()            beside_start()             the search returns      beside_take()
 *   ----------> QUEUED --------------------> RUNNING ------------------> FINISHED ---------->
 *
 * While an entry is RUNNING, its thread owns `search` with its attempt, and `seconds`. That
 * thread shares only the compiled model, the profile and the real limit of the budget. The
 * job's thread owns all the rest, and calls all these functions.
 */
#ifndef CAIRN_DRIVER_SCHEDULE_BESIDE_H
#define CAIRN_DRIVER_SCHEDULE_BESIDE_H

#include "driver/schedule/activity.h"

#include "base/thread.h"

struct beside { /* an entry of the list in struct scheduler, which has the oldest first */
  /* Set by the caller. */
  const struct activity_row *row;
  struct activity_slice slice;
  struct bounded search;
  uint64_t due; /* the leader's work at which the job takes the result */
  /* Set by these functions. */
  struct beside *next;
  enum beside_state { BESIDE_QUEUED, BESIDE_RUNNING, BESIDE_FINISHED } state;
  pthread_t thread;
  struct thread_latch has_returned;
  atomic_bool must_stop;
  size_t stack_bytes;
  struct net_samples *samples; /* taken from the net's visitor while it is on the thread */
  double started;              /* its start on the critical path (cpu.h) */
  double seconds;              /* the CPU time that it has used */
};

/* True if the task's searches can do without the job, and there is memory for one more of this
 * account. */
bool beside_suits(const struct scheduler *, uint32_t task, enum job_account);

/* Opens the search of a copy of the entry, and queues it. False if it cannot begin. */
bool beside_add(struct scheduler *, const struct beside *);
/* Starts queued searches until this many are running. Returns how many are. */
uint32_t beside_start(struct scheduler *, uint32_t cores);
/* True if the entry has finished, or does so within these seconds. */
bool beside_wait(struct beside *, double seconds);
/* Asks each search to end soon, with the result that it has. */
void beside_stop_all(struct beside *list);
/* Removes a finished entry from the list and frees it, after copying it to `taken`. Its attempt
 * becomes the active one, for bounded_end(). */
void beside_take(struct scheduler *, struct beside *, struct beside *taken);
/* Stops the search, and removes the entry with all that it has found. */
void beside_cancel(struct scheduler *, struct beside *);

uint32_t beside_count(const struct beside *list);
/* True if a search has been taken from this slot, or will be suspended there. */
bool beside_uses_slot(const struct beside *list, struct attempt *const *slot);

#endif
