/* follow_print.h - shows how far the run of a trail gets in an edited model, and why it ends.
 */
#ifndef CAIRN_CLI_TRAIL_FOLLOW_PRINT_H
#define CAIRN_CLI_TRAIL_FOLLOW_PRINT_H

#include "cli/trail/follow.h"
#include "driver/load/loader.h"

/* Prints the run, which is one of the model without a claim, to standard output. `why` says
 * what is wrong if it has all the statements. */
void follow_print(struct loaded *, const struct follow_result *, const char *why);

#endif
