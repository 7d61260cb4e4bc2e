/* groups.h - the groups in which help and the man page list the options of `cairn check`. */
#ifndef CAIRN_CLI_HELP_GROUPS_H
#define CAIRN_CLI_HELP_GROUPS_H

#include "options/options.h"

/* Group 0 has the common options. NULL for a number beyond the last group. */
const char *groups_title(uint32_t group);
uint32_t groups_find(enum option);
/* True for the options that are central to `conform` and `cover`, but rare elsewhere. */
bool groups_is_borrowed(enum option);

#endif
