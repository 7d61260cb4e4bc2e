/* mpi_launch.h - `cairn check --mpi`: starting and ending a process that mpirun has launched.
 */
#ifndef CAIRN_CLI_CHECK_MPI_LAUNCH_H
#define CAIRN_CLI_CHECK_MPI_LAUNCH_H

#include "driver/driver.h"

struct mpi_launch {
  struct options options; /* with the defaults for a rank */
  struct driver_request request;
  char no_ranks[400];
};

/* Starts MPI and fills in the request. Returns only in rank 0, or if MPI is unavailable; the
 * other ranks serve rank 0 and then exit. The options may be invalid. */
void mpi_launch_begin(struct mpi_launch *, const struct options *);
/* Releases the other ranks; call it before showing a verdict. Returns only if all ranks are
 * alive. */
void mpi_launch_dismiss(const struct mpi_launch *);
/* Shuts MPI down and exits. */
_Noreturn void launched_exit(const struct mpi_launch *, int status);

/* For a check without --mpi: warns if a launcher has started several processes. */
void mpi_launch_warn(const struct options *);

#endif
