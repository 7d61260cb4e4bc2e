/* screen.h - the end of a report on a terminal, which fits on one screen. */
#ifndef CAIRN_DRIVER_OUTPUT_SCREEN_H
#define CAIRN_DRIVER_OUTPUT_SCREEN_H

#include "driver/output/rerun.h"

#include "report/outcome.h"
#include "report/trail/steps.h"

/* Prints the verdict, its cause, a line for each property, the statistics and the command that
 * shows more. `steps` has printed the counterexample, or is NULL. The outcome must have a
 * result, and no answers to queries. */
void screen_print(const struct loaded *, const struct outcome *, const struct rerun *,
                  const struct steps *, FILE *terminal);

/* Prints only the cause, below a row of a table. Unless it is unfolded, a long one is clipped.
 */
void screen_print_cause(const struct outcome *, const struct steps *, FILE *);

#endif
