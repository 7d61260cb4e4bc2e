/* launched.h - `cairn check --mpi`: starting and ending a process that mpirun has launched. */
#ifndef CAIRN_CLI_LAUNCHED_H
#define CAIRN_CLI_LAUNCHED_H

#include "driver/driver.h"

struct launched {
  struct options options; /* with the defaults for a rank */
  struct driver_request request;
  char no_ranks[400];
};

/* Starts MPI and fills in the request. Returns only in rank 0, or if MPI is unavailable; the
 * other ranks serve rank 0 and then exit. The options may be invalid. */
void launched_begin(struct launched *, const struct options *);
/* Releases the other ranks; call it before showing a verdict. Returns only if all ranks are
 * alive. */
void launched_dismiss(const struct launched *);
/* Shuts MPI down and exits. */
_Noreturn void launched_exit(const struct launched *, int status);

/* For a check without --mpi: warns if a launcher has started several processes. */
void launched_warn(const struct options *);

#endif
