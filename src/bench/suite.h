/* suite.h - parsing a suite file, which says what to measure.
 *
 * A line consists of tab-separated cells, and its first cell gives its kind.
 * bench/README.md describes the format. This module splits lines and checks each on its
 * own; plan.h expands the variables in them.
 */
#ifndef CAIRN_BENCH_SUITE_H
#define CAIRN_BENCH_SUITE_H

#include "base/diag.h"

enum suite_kind {
  SUITE_SET,    /* set NAME VALUE */
  SUITE_LET,    /* let NAME VALUE */
  SUITE_EACH,   /* each NAME VALUE… */
  SUITE_MODEL,  /* model NAME FILE OPTIONS [LABEL=VALUE…] */
  SUITE_RUN,    /* run NAME OPTIONS [LABEL=VALUE…] */
  SUITE_TOOL,   /* tool NAME BUILD COMMAND [LABEL=VALUE…] */
  SUITE_FIGURE, /* figure NAME PATTERN [FORMULA] */
  SUITE_EXPECT, /* expect FORMULA */
  SUITE_TABLE,  /* table TITLE [rows=… columns=… best=… if=… show=… mean=…] */
  SUITE_CHART,  /* chart TITLE x=… y=… [if=…] */
  SUITE_KINDS
};

struct suite_cell {
  const char *text;
  struct span span;
};

struct suite_label { /* a cell KEY=VALUE */
  const char *key, *value;
  struct span span; /* the value's position */
};

struct suite_line {
  enum suite_kind kind;
  struct {
    struct suite_cell *at;
    uint32_t n, capacity;
  } cells; /* without the first, and without labels */
  struct {
    struct suite_label *at;
    uint32_t n, capacity;
  } labels;
  struct regex *pattern; /* of a `figure` line */
};

struct suite {
  const char *path;
  const char *folder; /* the file's absolute directory, the base of relative paths */
  struct {
    struct suite_line *at;
    uint32_t n, capacity;
  } lines;
  uint32_t repeat; /* runs of each row */
  double seconds;  /* time limit of one run; 0: none */
  uint64_t memory; /* memory limit of one run in bytes; 0: none */
  const char *baseline;
};

/* Errors go to the diag. The suite is complete if there are none. */
struct suite *suite_parse(struct arena *, struct diag *, const struct source *,
                          const char *folder);

/* The value of the label, or NULL. */
const char *suite_label(const struct suite_line *, const char *key);

/* Splits "LABEL:=VALUE". Without ":=", both parts are the whole text. */
void suite_split(struct arena *, const char *text, const char **label, const char **value);

#endif
