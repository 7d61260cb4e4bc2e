/* keep.h - preserves a checkpoint that another search is about to overwrite. */
#ifndef CAIRN_DRIVER_CHECKPOINT_KEEP_H
#define CAIRN_DRIVER_CHECKPOINT_KEEP_H

#include <stdbool.h>
#include <stdio.h>

/* Gives the file the second name FILE.N, and warns that it holds `what`. False, with errno set,
 * on failure. */
bool keep_checkpoint(const char *file, const char *what, FILE *messages);

#endif
