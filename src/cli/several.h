/* several.h - `cairn check` with several models or a directory. */
#ifndef CAIRN_CLI_SEVERAL_H
#define CAIRN_CLI_SEVERAL_H

#include "options/options.h"

#include "base/arena.h"

/* Paths of models, in the order in which they are checked. */
struct several_paths {
  const char **at;
  uint32_t n, capacity;
};

/* Whether the command line names more than one model file, a folder or sizes. */
bool several_is_requested(const struct options *);

/* Checks all models and prints a table. Returns 2 if any model was rejected, else 1 if any is
 * violated, else 3 if any is inconclusive, else 0. */
int several_check(const struct options *);

/* Adds the models in a directory and its subdirectories, sorted by name (folder.c). Skips
 * hidden files, links to directories, and models that are programs, since those would be run.
 * False, with errno set, if a directory cannot be read. */
bool folder_models(struct arena *, const char *folder, struct several_paths *);

#endif
