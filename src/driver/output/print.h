/* print.h - the text report of a verification. */
#ifndef CAIRN_DRIVER_OUTPUT_PRINT_H
#define CAIRN_DRIVER_OUTPUT_PRINT_H

#include "driver/load/variants.h"
#include "driver/output/rerun.h"

#include "report/outcome.h"

/* Prints the warnings that the search of one variant collected about the model's source.
 * `safety` is the outcome of a search that has proved safety, or NULL. */
void print_warnings(const struct variants *, const struct loaded *searched,
                    const struct outcome *, const struct outcome *safety);
/* The verdict, the counterexample, the statistics and the expectations. */
void print_report(const struct loaded *, const struct outcome *, const struct rerun *, FILE *);

/* Only the cause of a violation, if it has a counterexample. */
void print_only_cause(const struct loaded *, const struct outcome *, FILE *);

#endif
