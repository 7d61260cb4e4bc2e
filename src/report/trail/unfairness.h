/* unfairness.h - the advice on a lasso that more fairness would exclude. */
#ifndef CAIRN_REPORT_TRAIL_UNFAIRNESS_H
#define CAIRN_REPORT_TRAIL_UNFAIRNESS_H

#include "report/trail/cycle.h"

/* An edit or an option that excludes the cycle, which was found under this fairness. NULL if
 * none is known. */
const char *unfairness_advise(const struct ts_shape *, const struct cycle *,
                              enum search_fairness, struct arena *);

#endif
