/* mpi_launch.h - a command with --mpi: starting and ending a process that a launcher such as
 * mpirun has started.
 *
 * The ranks either share one check (driver/cluster/cluster.h), or each runs whole checks for
 * rank 0 (remote.h).
 */
#ifndef CAIRN_CLI_CHECK_MPI_LAUNCH_H
#define CAIRN_CLI_CHECK_MPI_LAUNCH_H

#include "cli/check/child.h"
#include "driver/cluster/cluster.h"
#include "driver/driver.h"

struct mpi_launch {              /* must not move */
  struct options options;        /* with the defaults for a rank */
  bool spreads_checks;           /* the options then have the cluster in place of --mpi */
  struct driver_request request; /* otherwise */
  struct cluster cluster;
  struct heartbeat *heartbeat;
  char no_ranks[400];
};

/* Starts MPI. Returns only in rank 0, or if MPI is unavailable; the other ranks serve rank 0
 * and then exit. The options may be invalid. `hooks` are those of the command's checks. */
void mpi_launch_begin(struct mpi_launch *, const struct options *, const struct child_hooks *);
/* Releases the other ranks. Returns only if all ranks are alive. */
void mpi_launch_dismiss(const struct mpi_launch *);
/* Shuts MPI down and exits. */
[[noreturn]] void launched_exit(const struct mpi_launch *, int status);

/* For a command without --mpi: warns if a launcher has started several processes. */
void mpi_launch_warn(const struct options *);

#endif
