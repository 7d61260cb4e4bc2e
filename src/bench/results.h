/* results.h - the results file: one line of JSON for each finished run.
 *
 * A line is written as soon as its run ends, so measurements survive an interrupted suite. A
 * run is skipped if some line has its key, repetition and fingerprint, which is a hash of
 * everything that the run depends on.
 */
#ifndef CAIRN_BENCH_RESULTS_H
#define CAIRN_BENCH_RESULTS_H

#include "base/arena.h"
#include "bench/formula.h"
#include "bench/launch.h"

#include <stdio.h>

struct results_field {
  const char *name;
  struct formula_value value;
};

struct results_run {
  const char *key;
  uint32_t repeat; /* from 0 */
  uint64_t fingerprint;
  bool good; /* it ended properly, so its measurements count */
  struct {
    struct results_field *at;
    uint32_t n, capacity;
    /* `end`, `status`, `wall`, `cpu`, `peak`, `load`, `message`, and the run's statistics */
  } fields;
};

struct results {
  struct {
    struct results_run *at;
    uint32_t n, capacity;
  } runs;
  uint32_t damaged; /* lines that cannot be parsed, left by interrupted writes */
};

/* Reads the file; a missing one counts as empty. Returns NULL, with errno set, if it cannot be
 * read. Without `fields`, the measurements are not kept. */
struct results *results_read(struct arena *, const char *path, bool fields);

/* The last run with this key, repetition and fingerprint (0 matches any), or NULL. */
const struct results_run *results_find(const struct results *, const char *key, uint32_t repeat,
                                       uint64_t fingerprint);

struct formula_value results_field(const struct results_run *, const char *name, size_t length);

struct results_line {
  const char *key;
  uint32_t repeat;
  uint64_t fingerprint;
  bool good;
  struct launch_result launch;
  double load;
  const char *message; /* NULL: none */
  const char *stats;   /* the run's statistics as a JSON object */
};

enum results_status { RESULTS_OK, RESULTS_IN_USE, RESULTS_FAILED };

/* Opens and locks the file for appending, and empties it if `fresh`. RESULTS_IN_USE if another
 * suite holds the lock. */
enum results_status results_append(const char *path, bool fresh, FILE **);
/* False, with errno set, if the line could not be written. */
bool results_write(FILE *, const struct results_line *);

#endif
