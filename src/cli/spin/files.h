/* files.h - the files that `cairn spin` writes under Spin's fixed names.
 *
 * Such a file is replaced only if Cairn or Spin has written it (driver/output/target.h).
 */
#ifndef CAIRN_CLI_SPIN_FILES_H
#define CAIRN_CLI_SPIN_FILES_H

#include "base/arena.h"
#include "report/format/outfile.h"

enum spin_file { SPIN_FILE_PAN_C, SPIN_FILE_PAN, SPIN_FILE_CLAIMS, SPIN_FILE_PREPROCESSED };

/* The texts by which Cairn recognises its own files. */
#define SPIN_MARK_PAN_C        "/* Written by cairn spin -a. "
#define SPIN_MARK_SCRIPT       "#!/bin/sh\n# Written by cairn spin -run. "
#define SPIN_MARK_PROGRAM      "pan: cannot run cairn"
#define SPIN_MARK_TOO_LARGE    " is too large for a never claim */"
#define SPIN_MARK_PREPROCESSED "/* Written by cairn spin -I. */\n"

/* Both return NULL, or else why the file is not written, allocated in the arena. The files that
 * were read into that arena are never replaced. */
const char *spin_file_open(struct outfile *, enum spin_file, struct arena *);
const char *spin_file_commit(struct outfile *, enum spin_file, struct arena *);

#endif
