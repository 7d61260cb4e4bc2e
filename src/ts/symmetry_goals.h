/* symmetry_goals.h - compares what two events mean for fairness, where one is to be the image
 * of the other under a renaming. */
#ifndef CAIRN_TS_SYMMETRY_GOALS_H
#define CAIRN_TS_SYMMETRY_GOALS_H

#include "ts/movers.h"
#include "ts/symmetry.h"

/* An event of a model or of its product, for which `movers` was opened. */
struct symmetry_event {
  struct movers *movers;
  const struct ts_shape *shape;
  const uint8_t *state;
  uint32_t length;
  struct ts_event event;
};

/* A hash of the processes that move in the event and are not exempt from fairness, and of the
 * listed conditions that it takes and enables. Each part p is first replaced by image[p],
 * unless that is NULL. */
uint64_t symmetry_hash_goals(const struct ts_group *, struct symmetry_event,
                             const uint32_t *image);

#endif
