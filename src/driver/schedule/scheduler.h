/* scheduler.h - what the files of this folder share: the cores, their CPU times, and the parts
 * of the job among which these are divided. An activity (activity.h) finds its own part here.
 */
#ifndef CAIRN_DRIVER_SCHEDULE_SCHEDULER_H
#define CAIRN_DRIVER_SCHEDULE_SCHEDULER_H

#include "driver/schedule/cpu.h"
#include "driver/symbolic/state.h"

/* Who has the cores now (cores.h). */
struct job_cores {
  uint32_t leader; /* 1 also while no task leads */
  uint32_t racers; /* for the symbolic engine */
  uint32_t spare;  /* for slices beside the leader */
};

struct sets_timing {       /* the times of the symbolic engine's session (symbolic.c) */
  struct symbolic_cpu cpu; /* what has been charged to its account */
  double path;             /* its place on the critical path at that charge (cpu.h) */
  uint64_t returned_at;    /* its work when it last returned the leader's cores */
  uint64_t lent;           /* its work on the leader's cores so far */
  uint64_t leaders_cost;   /* the likely cost of the large leaders on its core */
};

struct scheduler {
  /* Set by the caller: the job, and the parts of it that the scheduler uses. */
  struct job *job;
  const struct plan *plan;
  const struct checkpoint *checkpoint;
  struct job_tasks *tasks;
  struct job_stop *stop;
  struct job_costs *costs;
  struct reporter *reporter;
  /* Likewise: what the activities work on. */
  struct job_sets *sets;
  struct job_nets *nets;
  struct outcome_vacuity *vacuity;
  /* All others begin as zero. */
  struct job_cores cores;
  struct cpu cpu;
  struct beside *beside; /* the slices on other threads (beside.h), or NULL */
  struct sets_timing timing;
  bool has_glanced;     /* each task has had its shortest search (plain.c) */
  uint64_t trial_cost;  /* the bound of a trial that has proved a task (plain.c); or 0 */
  uint64_t level_width; /* the states of a level of the leader, at its last round */
};

#endif
