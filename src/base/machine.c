/* machine.c - the system's figures, within what Slurm has granted. See machine.h. */
#include "base/machine.h"

#include "base/bits.h"

#include <stdlib.h>
#include <sys/resource.h>

/* 0 unless the variable holds a positive number. */
static uint64_t number_in(const char *variable) {
  const char *text = getenv(variable);
  char *end = NULL;
  const long long n = text == NULL ? 0 : strtoll(text, &end, 10);
  return n > 0 && n <= INT32_MAX && *end == '\0' ? (uint64_t)n : 0;
}

struct grant { /* UINT64_MAX: no limit */
  uint64_t cpus, bytes;
};

/* Linux does not enforce this limit, but Slurm sets it to the memory of the step on its host.
 */
static uint64_t resident_limit(void) {
#ifdef RLIMIT_RSS
  struct rlimit limit;
  if (getrlimit(RLIMIT_RSS, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY &&
      limit.rlim_cur > 0)
    return limit.rlim_cur;
#endif
  return UINT64_MAX;
}

/* Slurm sets SLURM_CPUS_ON_NODE only on the hosts of a job. It counts memory in MiB, where 0
 * stands for all, and does not name it if srun has made the allocation. */
static struct grant grant_to_job(void) {
  const uint64_t cpus = number_in("SLURM_CPUS_ON_NODE");
  if (cpus == 0)
    return (struct grant){UINT64_MAX, UINT64_MAX};
  uint64_t mib = number_in("SLURM_MEM_PER_NODE");
  if (mib == 0)
    mib = cpus * number_in("SLURM_MEM_PER_CPU");
  const uint64_t named = mib == 0 || mib > UINT32_MAX ? UINT64_MAX : mib << 20;
  return (struct grant){cpus, MIN_OF(named, resident_limit())};
}

/* A batch script, and the only task of a step, have all that the job has on their host. One of
 * several tasks has its CPUs, and the memory in proportion. */
static struct grant grant_to_task(void) {
  const struct grant job = grant_to_job();
  const uint64_t tasks = number_in("SLURM_STEP_NUM_TASKS");
  const uint64_t each = number_in("SLURM_CPUS_PER_TASK");
  if (job.cpus == UINT64_MAX || tasks == 0)
    return job;
  if (tasks == 1)
    return (struct grant){each > 0 ? MIN_OF(each, job.cpus) : job.cpus, job.bytes};
  const uint64_t cpus = each > 0 ? MIN_OF(each, job.cpus) : 1;
  return (struct grant){cpus,
                        job.bytes == UINT64_MAX ? job.bytes : job.bytes / job.cpus * cpus};
}

/* A grant includes what the process already occupies. */
static uint64_t left_of(struct grant grant) {
  if (grant.bytes == UINT64_MAX)
    return UINT64_MAX;
  const uint64_t own = machine_own_memory();
  return grant.bytes > own ? grant.bytes - own : 0;
}

uint64_t machine_free_memory(const char *root) {
  return MIN_OF(MIN_OF(machine_system_memory(root), machine_process_memory()),
                left_of(grant_to_task()));
}

uint64_t machine_job_memory(void) {
  return MIN_OF(machine_system_memory(""), grant_to_job().bytes);
}

uint32_t machine_cpus(const char *root) {
  return (uint32_t)MIN_OF(machine_system_cpus(root), grant_to_task().cpus);
}

uint32_t machine_job_cpus(void) {
  return (uint32_t)MIN_OF(machine_system_cpus(""), grant_to_job().cpus);
}
