/* mpi_host.h - what the ranks find out about their hosts when they start. */
#ifndef CAIRN_CLI_CHECK_MPI_HOST_H
#define CAIRN_CLI_CHECK_MPI_HOST_H

#include "driver/cluster/cluster.h"

/* Collective. Also sets the default of --memory, and lets rank 0 run on the CPUs of all ranks
 * of its host. */
struct cluster mpi_host_survey(struct ranks *, struct options *);

/* The number of processes that a launcher has started, or 0 if none is detected. Sets *me to
 * this process's place among them. */
long mpi_host_count_launched(long *me);

#endif
