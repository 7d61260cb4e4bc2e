/* cpu.h - the CPU time of each activity, and the critical path through the job's threads.
 *
 * The critical path is the time that the job would take if each thread had a core: the CPU time
 * of the job's own thread, plus what it would then wait for others. It is measured only with
 * CAIRN_PATH set, since that takes two system calls for each partition in each round.
 */
#ifndef CAIRN_DRIVER_SCHEDULE_CPU_H
#define CAIRN_DRIVER_SCHEDULE_CPU_H

#include "driver/job/job.h"

#include "report/result/activities.h"

void cpu_open(struct job *);
/* The name of an account, as in reports. */
const char *cpu_name(unsigned account);
/* From now on, the time of the job's thread goes to this account, to JOB_LEADERS or to
 * JOB_OTHER. Returns the previous one. */
unsigned cpu_charge(struct job *, unsigned account);
/* The length of the critical path so far, in seconds. */
double cpu_path(const struct job *);
/* Notes that the job needs a result that is ready at this point of the path. */
void cpu_await(struct job *, double ready);
/* Notes that nothing else that the job has done in the meantime was needed. */
void cpu_overtake(struct job *, double ready);
/* The figures so far. The names are constant. */
void cpu_report(struct job *, struct outcome_cpu *);

#endif
