/* job_nets.h - a net's part in a job: its shortcuts, and what they and answers.h work with. */
#ifndef CAIRN_DRIVER_NETS_JOB_NETS_H
#define CAIRN_DRIVER_NETS_JOB_NETS_H

#include "driver/job/job.h"
#include "driver/job/reporter.h"

struct job_nets {
  /* Set by the caller: the job, and the parts of it that answers and shortcuts use. */
  struct job *job;
  struct plan *plan;
  struct job_tasks *tasks;
  const struct job_stop *stop;
  struct reporter *reporter;
  struct audit_summary *audit;
  const struct rerun *rerun;
  void (*collect)(void *context); /* takes the symbolic engine's new answers */
  void *context;
  FILE *answers; /* where queries are answered during the searches; or NULL */
  /* All others begin as zero. */
  struct shortcuts *shortcuts; /* a list, with one for each subject that has begun (state.h) */
  struct variant *wide_net;    /* see answers_wide_net() */
};

#endif
