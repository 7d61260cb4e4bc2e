/* unmerged.h - replays a trail with merged statements in the model without any reduction. */
#ifndef CAIRN_DRIVER_ATTEMPT_UNMERGED_H
#define CAIRN_DRIVER_ATTEMPT_UNMERGED_H

#include "driver/attempt/replay.h"

/* `ts` is the searched variant with merging alone, or its product. Each event must be a run of
 * the full model, in which the claim sees no change after the first event. An event whose
 * steps do not fit into memory is passed over. After a signal or from `samples_from` on, only a
 * sample of a long trail is compared. */
enum replay_status unmerged_replay(const struct replay *, const struct ts *ts,
                                   const struct search_trail *);

#endif
