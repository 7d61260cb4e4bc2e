/* run_rows.h - executes the runs of a plan that have no result yet. */
#ifndef CAIRN_BENCH_RUN_ROWS_H
#define CAIRN_BENCH_RUN_ROWS_H

#include "base/budget.h"
#include "bench/plan.h"
#include "bench/results.h"

struct bench_job {
  const struct bench_plan *plan;
  struct budget *budget;
  const char *results; /* path of the results file */
  uint32_t repeat;     /* runs of each row */
  bool fresh;
  bool terminal; /* progress may be shown on standard error */
};

enum bench_status {
  BENCH_DONE,
  BENCH_FAILED, /* finished, but some run failed and was reported on standard error */
  BENCH_INTERRUPTED,
  BENCH_STOPPED /* the results cannot be written; the reason was printed */
};

/* Repetitions are interleaved: every row runs once before any runs again, so that one
 * disturbance does not affect all runs of a row. */
enum bench_status run_rows(const struct bench_job *);

#endif
