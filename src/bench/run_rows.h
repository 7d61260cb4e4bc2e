/* run_rows.h - executes the runs of a plan that have no result yet. */
#ifndef CAIRN_BENCH_RUN_ROWS_H
#define CAIRN_BENCH_RUN_ROWS_H

#include "base/budget.h"
#include "bench/plan.h"
#include "bench/results.h"

struct work {
  const struct plan *plan;
  struct budget *budget;
  const char *results; /* path of the results file */
  uint32_t repeat;     /* runs of each row */
  bool fresh;
  bool terminal; /* progress may be shown on standard error */
};

enum work_end {
  WORK_DONE,
  WORK_FAILED, /* finished, but some run failed and was reported on standard error */
  WORK_INTERRUPTED,
  WORK_STOPPED /* the results cannot be written; the reason was printed */
};

/* Repetitions are interleaved: every row runs once before any runs again, so that one
 * disturbance does not affect all runs of a row. */
enum work_end work_do(const struct work *);

#endif
