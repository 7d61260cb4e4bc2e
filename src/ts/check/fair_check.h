/* fair_check.h - tests that the events of reduced sets hide no weakly fair run. */
#ifndef CAIRN_TS_CHECK_FAIR_CHECK_H
#define CAIRN_TS_CHECK_FAIR_CHECK_H

#include "ts/check/commutation.h"

struct fair_check;

/* The system must have a ts_control. NULL if the budget is exhausted. */
struct fair_check *fair_check_open(const struct ts *, struct list_poll *, struct budget *);
void fair_check_close(struct fair_check *); /* accepts NULL */

/* Examines the events of a state. `set` is the bitmap of the actions of a reduced set, or NULL.
 * Describes a failure in *fault, unless that has one. False if memory ran out or the poll
 * stopped. */
[[nodiscard]] bool fair_check_state(struct fair_check *, const uint8_t *state, uint32_t length,
                                    const uint64_t *set, struct commutation_fault *fault);

#endif
