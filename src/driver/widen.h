/* widen.h - places of nets that outgrow their counters: unbounded, or in need of more bits.
 *
 * Nothing of this happens with --token-bits, or for other models.
 */
#ifndef CAIRN_DRIVER_WIDEN_H
#define CAIRN_DRIVER_WIDEN_H

#include "driver/job.h"

/* attempt_search(). If that ends at an overflow or for lack of memory, and a firing sequence
 * proves a place unbounded, this becomes the error of the result. */
bool widen_search(const struct job *, struct attempt *, bool is_tentative);
/* True if the search has to start again with wider counters, which are then chosen. */
bool widen_counters(struct job *, const struct attempt *);

#endif
