/* model_reads.h - whether a check will read a file, for commands that leave their models to
 * other processes and must not overwrite what those include. */
#ifndef CAIRN_CLI_COMMON_MODEL_READS_H
#define CAIRN_CLI_COMMON_MODEL_READS_H

#include "options/options.h"

enum model_reads {
  MODEL_READS_NOT,
  MODEL_READS_PERHAPS, /* it is rejected, possibly before it gets to the file */
  MODEL_READS_FILE
};

/* Parses the model silently, unless its language has no includes. */
enum model_reads model_reads(const struct options *check, const char *path);

#endif
