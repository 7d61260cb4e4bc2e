/* batch.h - `cairn check` with several models or a directory, and `cairn test`. */
#ifndef CAIRN_CLI_CHECK_BATCH_H
#define CAIRN_CLI_CHECK_BATCH_H

#include "options/options.h"

/* Whether the command line names more than one model file, a folder or sizes. */
bool batch_is_requested(const struct options *);

/* Makes all checks and prints a table. Returns the first of 2, 1, 3 and 0 that any has as its
 * status. */
int batch_check(const struct options *);
/* True if the command line names several models or several sizes. */
bool batch_has_several(const struct options *);

#endif
