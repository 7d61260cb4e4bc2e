/* old_trail.h - the model hash of trail formats 1 and 2. */
#ifndef CAIRN_DRIVER_LOAD_OLD_TRAIL_H
#define CAIRN_DRIVER_LOAD_OLD_TRAIL_H

#include "driver/load/loader.h"

#include "report/trail/trailfile.h"

/* True if the trail has format 1 or 2 and belongs to the parsed Promela model. */
bool old_trail_matches(const struct trailfile *, const struct loaded *);

#endif
