/* trial_files.c - see trial_files.h. */
#include "base/trial_files.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

enum { MAX_OPEN = 64 };

static _Thread_local struct {
  bool is_on, has_failed;
  unsigned n_open;
  FILE *open[MAX_OPEN];
} trial;

void trial_files_begin(void) {
  trial.is_on = true;
}

bool trial_files_have_failed(void) {
  return trial.has_failed;
}

void trial_files_end(void) {
  while (trial.n_open > 0)
    fclose(trial.open[--trial.n_open]);
  trial.is_on = trial.has_failed = false;
}

FILE *trial_files_open(const char *path, const char *mode) {
  if (!trial.is_on)
    return fopen(path, mode);
  const bool writes = *mode != 'r';
  struct stat info;
  if (trial.n_open == MAX_OPEN || strchr(mode, '+') != NULL ||
      (!writes && stat(path, &info) == 0 && !S_ISREG(info.st_mode))) {
    trial.has_failed = true;
    errno = EMFILE;
    return NULL;
  }
  FILE *file = writes ? fopen("/dev/null", "w") : fopen(path, mode);
  if (file != NULL)
    trial.open[trial.n_open++] = file;
  return file;
}

int trial_files_close(FILE *file) {
  for (unsigned i = 0; i < trial.n_open; i++)
    if (trial.open[i] == file) {
      trial.open[i] = trial.open[--trial.n_open];
      return fclose(file);
    }
  return trial.is_on ? 0 : fclose(file);
}
