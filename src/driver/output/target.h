/* target.h - decides whether an output file may be written without destroying a user's file. */
#ifndef CAIRN_DRIVER_OUTPUT_TARGET_H
#define CAIRN_DRIVER_OUTPUT_TARGET_H

#include "options/options.h"

#include "base/arena.h"
#include "report/format/outfile.h"

struct target {
  enum option option; /* the option that names it; OPTIONS: none */
  const char *path;
  const struct outfile_kind *kind; /* NULL: it may replace any file */
  bool force;
};

enum { TARGET_MESSAGE_SIZE = 600 };

/* True, with a message in `why` (TARGET_MESSAGE_SIZE bytes), if the file must not be written. A
 * file that was read into the arena is never written. A file of another kind is written only
 * with `force`. */
bool target_refused(const struct target *, struct arena *, char *why);

#endif
