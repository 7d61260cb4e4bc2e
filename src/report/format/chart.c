/* chart.c - scatter plots as SVG, drawn by gnuplot.
 *
 * gnuplot reads its script from a pipe and writes the picture to its standard output, so no
 * file name has to be quoted for it. Strings go in single quotes, where only the quote itself
 * is special.
 */
#include "report/format/chart.h"

#include "base/process.h"
#include "base/system/system.h"

#include <errno.h>
#include <fcntl.h>
#include <math.h>
#include <string.h>
#include <unistd.h>

static void put_quoted(FILE *to, const char *text) {
  fputc('\'', to);
  for (; *text != '\0'; text++)
    if ((unsigned char)*text >= 32 && *text != 127)
      fprintf(to, *text == '\'' ? "''" : "%c", *text);
  fputc('\'', to);
}

static bool first_of_series(const struct chart_plot *plot, uint32_t i) {
  for (uint32_t j = 0; j < i; j++)
    if (strcmp(plot->points.at[j].series, plot->points.at[i].series) == 0)
      return false;
  return true;
}

/* Writes each series as the data block $dPLOT_SERIES. Inline data may only be defined before
 * the plots begin. */
static void put_data(const struct chart_plot *plot, uint32_t number, FILE *to) {
  for (uint32_t i = 0, series = 0; i < plot->points.n; i++) {
    if (!first_of_series(plot, i))
      continue;
    fprintf(to, "$d%u_%u << EOD\n", number, series++);
    for (uint32_t j = i; j < plot->points.n; j++)
      if (strcmp(plot->points.at[j].series, plot->points.at[i].series) == 0)
        fprintf(to, "%.9g %.9g\n", plot->points.at[j].x, plot->points.at[j].y);
    fputs("EOD\n", to);
  }
}

static double coordinate(const struct chart_plot *plot, uint32_t i, char axis) {
  return axis == 'x' ? plot->points.at[i].x : plot->points.at[i].y;
}

/* Puts ticks at 1, 2, 5, 10, 20 … if powers of ten alone would be too few. */
static void put_logarithmic(char axis, double least, double most, FILE *to) {
  fprintf(to, "set logscale %c\nset %crange [%.9g:%.9g]\nset %ctics ", axis, axis, least, most,
          axis);
  if (most / least > 2000) {
    fputs("autofreq\n", to);
    return;
  }
  const char *separator = "(";
  for (int power = (int)floor(log10(least)); power <= (int)ceil(log10(most)); power++)
    for (int digit = 1; digit <= 5; digit += digit == 1 ? 1 : 3) {
      double at = digit * pow(10, power);
      if (at >= least && at <= most) {
        fprintf(to, "%s'%.9g' %.9g", separator, at, at);
        separator = ", ";
      }
    }
  fputs(")\n", to);
}

/* Sets the range to cover all values and the baseline, with a margin; gnuplot would extend a
 * logarithmic axis to powers of ten. A narrow range reads better on a linear axis. */
static void put_axis(const struct chart_plot *plot, char axis, bool relative, FILE *to) {
  if (plot->points.n == 0)
    return;
  double least = relative ? 100 : coordinate(plot, 0, axis), most = least;
  for (uint32_t i = 0; i < plot->points.n; i++) {
    const double value = coordinate(plot, i, axis);
    least = MIN_OF(value, least);
    most = MAX_OF(value, most);
  }
  if (least > 0 && most / least >= 10) {
    put_logarithmic(axis, least / 1.3, most * 1.3, to);
    return;
  }
  const double margin = most > least ? (most - least) / 20 : most != 0 ? fabs(most) / 20 : 1;
  fprintf(to, "set %ctics autofreq\nset %crange [%.9g:%.9g]\n", axis, axis, least - margin,
          most + margin);
}

static void put_axes(const struct chart_plot *plot, bool relative, FILE *to) {
  fputs("unset logscale\nunset arrow\n", to);
  put_axis(plot, 'x', relative, to);
  put_axis(plot, 'y', relative, to);
  if (relative)
    fputs("set arrow from 100, graph 0 to 100, graph 1 nohead dt 2 lc rgb 'gray'\n"
          "set arrow from graph 0, first 100 to graph 1, first 100 nohead dt 2 lc rgb 'gray'\n",
          to);
  fputs("set title ", to);
  put_quoted(to, plot->title);
  fputs("\nset xlabel ", to);
  put_quoted(to, plot->x);
  fputs("\nset ylabel ", to);
  put_quoted(to, plot->y);
  fputc('\n', to);
}

static void put_plot(const struct chart_plot *plot, uint32_t number, bool relative, FILE *to) {
  put_axes(plot, relative, to);
  if (plot->points.n == 0)
    fputs("set label 1 'no points' at graph 0.5, 0.5 center\n"
          "plot [1:10] [1:10] NaN notitle\nunset label 1\n",
          to);
  for (uint32_t i = 0, series = 0; i < plot->points.n; i++) {
    if (!first_of_series(plot, i))
      continue;
    fprintf(to, "%s $d%u_%u using 1:2 with points pt %u lc %u title ",
            series == 0 ? "plot" : ", \\\n", number, series, series % 13 + 1, series + 1);
    put_quoted(to, plot->points.at[i].series);
    series++;
  }
  fputc('\n', to);
}

static void put_program(const struct chart_plot *plot, uint32_t n, bool relative, FILE *to) {
  fprintf(to,
          "set terminal svg size 800, %u noenhanced background 'white'\n"
          "set key outside right top noenhanced\nset grid\n",
          500 * n);
  for (uint32_t i = 0; i < n; i++)
    put_data(&plot[i], i, to);
  fprintf(to, "set multiplot layout %u, 1\n", n);
  for (uint32_t i = 0; i < n; i++)
    put_plot(&plot[i], i, relative, to);
  fputs("unset multiplot\n", to);
}

enum chart_status chart_write(const struct chart_plot *plot, uint32_t n, bool relative,
                              FILE *out) {
  char name[] = "gnuplot";
  char *argv[] = {name, NULL};
  int end[2];
  if (fflush(out) != 0 || system_pipe(end) != 0)
    return CHART_FAILED;
  pid_t pid = process_start(&(struct process_program){
      .argument = argv, .stream = {end[0], fileno(out), STDERR_FILENO}});
  bool missing = pid < 0 && errno == ENOENT;
  close(end[0]);
  FILE *to = fdopen(end[1], "w");
  if (to == NULL) {
    close(end[1]);
  } else {
    if (pid > 0)
      put_program(plot, n, relative, to);
    fclose(to);
  }
  if (pid < 0)
    return missing ? CHART_NO_GNUPLOT : CHART_FAILED;
  return process_wait(pid, NULL) == 0 && to != NULL ? CHART_DONE : CHART_FAILED;
}
