/* option_file.h - writes the output file that an option names, whole or not at all. */
#ifndef CAIRN_CLI_COMMON_OPTION_FILE_H
#define CAIRN_CLI_COMMON_OPTION_FILE_H

#include "driver/load/loader.h"
#include "driver/output/target.h"

#include "report/format/outfile.h"

/* Opens the file, calls `write` and commits the file; "-" is standard output. Never overwrites
 * an input of this run, nor a file of another kind without --force (target.h). False after an
 * error, which has been reported; the exit status is then 2 if the file is refused or cannot be
 * opened, and 3 if writing it failed. Without `write`, it only tests that the file can be
 * opened. --force is ignored unless the model was parsed, since the file may be an unread
 * include. */
bool write_option_file(struct loaded *, enum option, const struct outfile_kind *,
                       void (*write)(void *context, FILE *), void *context);
/* Likewise, but the caller has decided on --force. The model need not be parsed. */
bool write_target(struct loaded *, const struct target *, void (*write)(void *context, FILE *),
                  void *context);

#endif
