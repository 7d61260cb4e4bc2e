/* widen.h - places of nets that outgrow their counters: unbounded, or in need of more bits.
 *
 * Nothing of this happens with --token-bits, or for other models.
 */
#ifndef CAIRN_DRIVER_WIDEN_H
#define CAIRN_DRIVER_WIDEN_H

#include "driver/attempt.h"

/* attempt_search(). If that ends at an overflow or for lack of memory, and a firing sequence
 * proves a place unbounded, this becomes the error of the result. */
bool widen_search(struct attempt *, bool is_tentative, double deadline);
/* True if the search has to start again with wider counters, whose bits are then in *chosen. */
bool widen_counters(const struct attempt *, double deadline, uint32_t *chosen);

#endif
