/* old_trail.h - the model hash of trail formats 1 and 2. */
#ifndef CAIRN_CLI_OLD_TRAIL_H
#define CAIRN_CLI_OLD_TRAIL_H

#include "cli/loaded.h"

#include "report/trailfile.h"

/* True if the trail has format 1 or 2 and belongs to the parsed Promela model. */
bool old_trail_matches(const struct trailfile *, const struct loaded *);

#endif
