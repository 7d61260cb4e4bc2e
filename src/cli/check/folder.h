/* folder.h - the models in a directory. */
#ifndef CAIRN_CLI_CHECK_FOLDER_H
#define CAIRN_CLI_CHECK_FOLDER_H

#include "base/arena.h"

/* Paths of models, in the order in which they are checked. */
struct several_paths {
  const char **at;
  uint32_t n, capacity;
};

/* Adds the models in a directory and its subdirectories, sorted by name. Skips
 * hidden files, links to directories, and models that are programs, since those would be run.
 * False, with errno set, if a directory cannot be read. */
bool folder_models(struct arena *, const char *folder, struct several_paths *);

#endif
