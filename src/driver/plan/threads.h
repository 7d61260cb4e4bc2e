/* threads.h - how many threads search, and which tasks get them. */
#ifndef CAIRN_DRIVER_PLAN_THREADS_H
#define CAIRN_DRIVER_PLAN_THREADS_H

#include "driver/plan/plan.h"

/* OWCTY, the parallel cycle search, passes over the states several times, so it takes this many
 * threads to beat nested depth-first search. */
enum { THREADS_FOR_CYCLES = 4 };
enum { THREADS_MAX = 256 }; /* the limit of --threads */

/* One thread per CPU, as far as the memory budget allows. */
uint32_t threads_automatic(uint64_t memory);
/* Sets plan->threads. Call it after the model is compiled and before plan_choose(). */
void threads_choose(struct plan *);
/* The partitions of a task's main search; 0: it is sequential. */
uint32_t threads_partitions(const struct plan *, const struct plan_task *);
/* True if the task's methods and the model allow a parallel search. */
bool threads_are_allowed(const struct plan *, const struct plan_task *);
/* The stack that a thread needs to search this model. */
size_t threads_stack_bytes(const struct loaded *);

/* True if one thread can use all the memory that the command has; among ranks it mostly cannot.
 */
bool threads_have_all_memory(const struct plan *);

#endif
