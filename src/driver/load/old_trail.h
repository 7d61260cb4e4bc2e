/* old_trail.h - how the release that wrote a trail saw its model. */
#ifndef CAIRN_DRIVER_LOAD_OLD_TRAIL_H
#define CAIRN_DRIVER_LOAD_OLD_TRAIL_H

#include "driver/load/loader.h"

#include "report/trail/trailfile.h"

/* True if the trail has format 1 or 2 and belongs to the parsed Promela model. */
bool old_trail_matches(const struct trailfile *, const struct loaded *);
/* What the file itself says about that. */
struct legacy old_trail_legacy(const struct trailfile *);
/* For a trail that does not replay: turns on one more behaviour of an earlier release (struct
 * legacy) that could change this model's events. The caller compiles it again. False if none is
 * left. */
bool old_trail_loosen(const struct trailfile *, struct loaded *);

#endif
