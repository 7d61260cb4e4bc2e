/* chart.h - scatter plots as SVG, drawn by gnuplot. */
#ifndef CAIRN_REPORT_CHART_H
#define CAIRN_REPORT_CHART_H

#include "base/arena.h"

#include <stdio.h>

struct chart_point {
  const char *series; /* points of one series share colour and mark */
  double x, y;
};

struct chart_plot {
  const char *title, *x, *y; /* labels of the axes */
  struct {
    struct chart_point *at;
    uint32_t n, capacity;
  } points;
};

enum chart_status { CHART_DONE, CHART_NO_GNUPLOT, CHART_FAILED };

/* Writes the plots to `out`, one below the other. An axis is logarithmic if its values are
 * positive and span a factor of 10. If `relative`, two lines mark the baseline at 100. */
enum chart_status chart_write(const struct chart_plot *, uint32_t n, bool relative, FILE *out);

#endif
