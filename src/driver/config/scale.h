/* scale.h - the thresholds of the scheduler, as tests scale them.
 *
 * CAIRN_SCALE=N divides them by N, so that a small model passes through the stages of one that
 * is N times larger.
 */
#ifndef CAIRN_DRIVER_CONFIG_SCALE_H
#define CAIRN_DRIVER_CONFIG_SCALE_H

#include "base/switches.h"

/* Rounds up, since a bound of 0 usually means none. */
static inline uint64_t scale_threshold(uint64_t threshold) {
  return threshold > 0 ? (threshold - 1) / switches()->scale + 1 : 0;
}

#endif
