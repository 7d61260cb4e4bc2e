/* show.h - tables and charts of a suite's results. */
#ifndef CAIRN_BENCH_SHOW_H
#define CAIRN_BENCH_SHOW_H

#include "bench/plan.h"
#include "bench/results.h"
#include "report/format/chart.h"
#include "report/format/table.h"

struct show;

/* `baseline` is the name of a run, or NULL. The plan and the results must outlive the
 * result. */
struct show *show_open(struct arena *, const struct bench_plan *, const struct results *,
                       uint32_t repeat, const char *baseline);

/* Writes the suite's tables or, if it defines none, the default table with a line per row. */
void show_tables(const struct show *, enum table_format, FILE *);

/* Draws the suite's charts or, if it defines none, one of time against memory. */
enum chart_status show_charts(const struct show *, FILE *);

/* Reports on standard error each row that violates an `expect` line. Returns the number of
 * violations. */
uint32_t show_failed_expectations(const struct show *);

/* The number of rows with failed or missing runs. */
uint32_t show_count_incomplete(const struct show *);

#endif
