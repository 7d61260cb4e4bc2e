/* launched.h - `cairn check --mpi`: what differs for a process that mpirun has started. */
#ifndef CAIRN_CLI_LAUNCHED_H
#define CAIRN_CLI_LAUNCHED_H

#include "driver/driver.h"

struct launched {
  struct options options; /* with the defaults for a rank */
  struct driver_request request;
  char no_ranks[400];
};

/* Starts MPI and fills in the request. Returns only in rank 0, or if there is no MPI: the other
 * ranks serve it and exit. The options may have a problem. */
void launched_begin(struct launched *, const struct options *);
/* Before a verdict is shown: returns only if all ranks are alive, and lets them go. */
void launched_dismiss(const struct launched *);
/* Ends MPI, and the process. */
_Noreturn void launched_exit(const struct launched *, int status);

/* For a check without --mpi: warns if a launcher has started several processes. */
void launched_warn(const struct options *);

#endif
