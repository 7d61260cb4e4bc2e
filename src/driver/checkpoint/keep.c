/* keep.c - see keep.h. */
#include "driver/checkpoint/keep.h"

#include "base/source.h"
#include "base/staged.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

/* A hard link leaves the file in place until it is replaced. */
bool keep_checkpoint(const char *file, const char *what, FILE *messages) {
  struct stat info;
  char *path = staged_resolve(file), name[PATH_MAX + 16];
  bool kept = false;
  for (uint32_t i = 1; path != NULL && !kept; i++) {
    snprintf(name, sizeof name, "%s.%u", path, i);
    if (lstat(name, &info) == 0)
      kept = S_ISREG(info.st_mode) && source_same_file(path, name);
    else if (link(path, name) == 0 || (errno != EEXIST && rename(path, name) == 0))
      kept = true;
    else
      break;
  }
  const int why = errno;
  free(path);
  if (kept)
    fprintf(messages,
            "warning: %s holds the checkpoint of %s; it is kept as %s, which --resume can "
            "continue\n",
            file, what, name);
  errno = why;
  return kept;
}
