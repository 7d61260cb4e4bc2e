/* mpi_host.c - see mpi_host.h. */
#include "cli/check/mpi_host.h"

#include "base/clock.h"
#include "base/machine.h"
#include "report/format/number.h"

#include <stdlib.h>
#include <sys/stat.h>

enum {
  WORK_PER_SECOND = 10000000, /* of a search: events and expansions */
  HOST_LATENCY = 100,         /* of a round between the ranks of one host, in that work */
  LATENCY_SAMPLES = 4
};

static uint64_t smaller(uint64_t a, uint64_t b) {
  return a < b ? a : b;
}

/* Divides the host's free memory among its ranks, or warns if --memory exceeds a rank's share.
 * The limits of a process are not divided. Unless they are lower, rank 0 gets the budget of the
 * whole host, and counts the others against it. */
static void share_memory(struct cluster *c, struct options *o) {
  struct option_value *memory = &o->value[OPTION_MEMORY];
  const uint32_t on_host = ranks_on_host(c->ranks, c->ranks->me);
  const uint64_t of_host = machine_job_memory(), of_process = machine_process_memory();
  const uint64_t share = of_host / on_host, own = machine_own_memory();
  if (memory->given && memory->number > share && memory->number <= of_host)
    fprintf(o->messages,
            "warning: --memory is %s for each of the %u ranks on this host, but only %s are "
            "free\n",
            number_bytes(memory->number).at, on_host, number_bytes(of_host).at);
  if (!memory->given && of_host != UINT64_MAX) {
    /* Slurm's grant includes the ranks themselves. */
    const uint64_t left = share > own ? share - own : 0;
    c->memory = budget_default_limit(smaller(left, of_process), own);
    c->has_host = c->ranks->me == 0 && on_host > 1 && of_host <= of_process;
    memory->number = c->has_host ? c->memory * on_host : c->memory;
  } else {
    c->memory = memory->number;
  }
}

/* A launcher often binds each rank to one CPU, but the threads of rank 0 use those of lenders.
 */
static void share_cpus(struct ranks *ranks) {
  struct machine_binding binding = {{0}};
  if (ranks->member[ranks->me].host == 0)
    binding = machine_binding();
  ranks->merge(ranks, &binding, sizeof binding);
  if (ranks->me == 0)
    machine_bind(&binding);
}

/* A network file system keeps the inode and its time, but not the device. */
static bool sees_folder(struct ranks *ranks) {
  struct stat info;
  const bool is_known = stat(".", &info) == 0;
  const uint64_t own[] = {is_known, is_known ? info.st_ino : 0,
                          is_known ? (uint64_t)info.st_mtim.tv_sec : 0,
                          is_known ? (uint64_t)info.st_mtim.tv_nsec : 0};
  uint64_t first[sizeof own / sizeof *own];
  memcpy(first, own, sizeof own);
  ranks_broadcast(ranks, 0, first, sizeof first);
  return is_known && memcmp(first, own, sizeof own) == 0;
}

/* A round takes an exchange and a merge. On one host a constant keeps the plan repeatable. */
static uint64_t measure_latency(struct ranks *ranks) {
  if (ranks_on_host(ranks, 0) == ranks->n)
    return HOST_LATENCY;
  double least = 0;
  for (uint32_t i = 0; i < LATENCY_SAMPLES; i++) {
    const double began = clock_real();
    uint8_t nothing = 0;
    ranks->merge(ranks, &nothing, sizeof nothing);
    ranks->merge(ranks, &nothing, sizeof nothing);
    const double seconds = clock_real() - began;
    least = i == 0 || seconds < least ? seconds : least;
  }
  uint64_t latency = HOST_LATENCY + (uint64_t)(least * WORK_PER_SECOND);
  ranks_broadcast(ranks, 0, &latency, sizeof latency);
  return latency;
}

struct cluster mpi_host_survey(struct ranks *ranks, struct options *o) {
  struct cluster c = {.ranks = ranks};
  share_memory(&c, o);
  share_cpus(ranks);
  c.sees_folder = sees_folder(ranks);
  c.latency = measure_latency(ranks);
  return c;
}

/* Open MPI, MPICH and Slurm. The first two start their helpers as a step of Slurm, whose
 * variables the ranks inherit. A batch script has no SLURM_STEP_NUM_TASKS. */
long mpi_host_count_launched(long *me) {
  static const char *const names[][2] = {{"OMPI_COMM_WORLD_SIZE", "OMPI_COMM_WORLD_RANK"},
                                         {"PMI_SIZE", "PMI_RANK"},
                                         {"SLURM_STEP_NUM_TASKS", "SLURM_PROCID"}};
  for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
    const char *size = getenv(names[i][0]), *rank = getenv(names[i][1]);
    if (size != NULL && rank != NULL) {
      *me = strtol(rank, NULL, 10);
      return strtol(size, NULL, 10);
    }
  }
  return 0;
}
