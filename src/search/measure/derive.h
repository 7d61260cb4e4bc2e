/* derive.h - derives a progress measure for the sweep-line from the model. */
#ifndef CAIRN_SEARCH_MEASURE_DERIVE_H
#define CAIRN_SEARCH_MEASURE_DERIVE_H

#include "search/measure/measure.h"

#include "base/budget.h"

/* Adds slots to an empty measure. A higher `level`, 0 to 5, adds more slots and allows more
 * regress events. False if the budget is exhausted. */
[[nodiscard]] bool derive_progress(struct measure *, uint32_t level, struct budget *);

#endif
