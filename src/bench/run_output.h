/* run_output.h - reads the files that a run wrote. */
#ifndef CAIRN_BENCH_RUN_OUTPUT_H
#define CAIRN_BENCH_RUN_OUTPUT_H

#include "bench/plan.h"

#include <stddef.h>

/* The NUL-terminated contents, which the caller frees; NULL if the file cannot be read. */
char *run_output_read(const char *path, size_t *length);

/* Copies the last nonblank line of a file, cut to fit; "" if there is none. */
void run_output_last_line(const char *path, char *to, size_t size);

/* Copies the whole text of a failed run's file, without its final blanks. If that does not fit,
 * it copies whole lines from the first error on, or else the last ones. */
void run_output_failure(const char *path, char *to, size_t size);

/* The measurements that the suite's `figure` lines find in a tool's output, as JSON that the
 * caller frees. NULL or empty if the file cannot be read. */
char *run_output_stats(const struct suite *, const struct plan_row *, const char *path);

#endif
