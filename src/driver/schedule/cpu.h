/* cpu.h - the CPU time of each activity, and the critical path through the job's threads.
 *
 * The critical path is the time that the job would take if each thread had a core: the CPU time
 * of the job's own thread, plus what it would then wait for others. It is measured only with
 * CAIRN_PATH set, since that takes two system calls for each partition in each round.
 */
#ifndef CAIRN_DRIVER_SCHEDULE_CPU_H
#define CAIRN_DRIVER_SCHEDULE_CPU_H

#include "driver/job/tasks.h"

#include "report/result/activities.h"
#include "transport/pool.h"

struct cpu { /* in seconds */
  double account[JOB_OTHER + 1];
  unsigned current;      /* the account of the job's thread */
  double began, changed; /* the job thread's CPU time at the start, and at the last charge */
  double waited;         /* the waits for slices and the engine, on the critical path */
  struct pool_control threads; /* controls the threads of a parallel leader */
};

void cpu_open(struct cpu *);
/* The name of an account, as in reports. */
const char *cpu_name(unsigned account);
/* From now on, the time of the job's thread goes to this account, to JOB_LEADERS or to
 * JOB_OTHER. Returns the previous one. */
unsigned cpu_charge(struct cpu *, unsigned account);
/* The length of the critical path so far, in seconds. */
double cpu_path(const struct cpu *);
/* Notes that the job needs a result that is ready at this point of the path. */
void cpu_await(struct cpu *, double ready);
/* Notes that nothing else that the job has done in the meantime was needed. */
void cpu_overtake(struct cpu *, double ready);
/* The figures so far. The names are constant. */
void cpu_report(struct cpu *, uint32_t cores, struct outcome_cpu *);

#endif
