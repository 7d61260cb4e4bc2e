/* plan.h - the rows of a suite: every model with every run, with variables expanded.
 *
 * A row is one model with one set of options of `cairn check`, or with the commands of another
 * tool. Its labels are what tables group it by.
 */
#ifndef CAIRN_BENCH_PLAN_H
#define CAIRN_BENCH_PLAN_H

#include "bench/suite.h"

struct plan_label {
  const char *name, *value;
};

struct plan_row {
  const char *key;               /* MODEL/RUN; unique */
  const char *model;             /* absolute path of the model's file */
  const struct suite_line *line; /* its `run` or `tool` */
  struct {
    struct plan_label *at;
    uint32_t n, capacity;
  } labels;                    /* `model` and `run` are the first two */
  char **argv;                 /* for `run`: the arguments after "check", NULL-terminated */
  const char *build, *command; /* for `tool`: shell commands; `build` may be "" */
  char **environment;          /* for `tool`: NAME, VALUE, …, NULL */
};

struct bench_plan {
  const struct suite *suite;
  struct {
    struct plan_row *at;
    uint32_t n, capacity;
  } rows;
};

/* Makes the rows whose keys match one of the fnmatch() patterns in `only`, or all if n_only is
 * 0. Errors go to the diag. If it already has some, the plan has no rows. */
struct bench_plan *plan_make(struct arena *, struct diag *, const struct suite *,
                             const char *const *only, uint32_t n_only);

/* The value of the row's label with this name, or NULL. */
const char *plan_label(const struct plan_row *, const char *name, size_t length);

#endif
