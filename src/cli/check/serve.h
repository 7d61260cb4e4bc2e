/* serve.h - a rank other than 0 while it runs checks for rank 0 (remote.h). */
#ifndef CAIRN_CLI_CHECK_SERVE_H
#define CAIRN_CLI_CHECK_SERVE_H

#include "cli/check/child.h"
#include "driver/cluster/cluster.h"

/* Runs one check after the other, until REMOTE_DISMISS. `hooks` are for the checks that have
 * some. False if it cannot go on, for lack of memory or of processes. */
bool serve_checks(const struct cluster *, const struct child_hooks *);

#endif
