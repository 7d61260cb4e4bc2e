/* unfairness.h - the advice on a lasso that more fairness would exclude. */
#ifndef CAIRN_REPORT_TRAIL_UNFAIRNESS_H
#define CAIRN_REPORT_TRAIL_UNFAIRNESS_H

#include "report/trail/cycle.h"

/* NULL if the cycle starves no process and has no untaken option. */
const char *unfairness_advise(const struct ts_shape *, const struct cycle *, struct arena *);

#endif
