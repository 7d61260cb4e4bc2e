/* help.h - help, the manual page and shell completion, all printed from the table of options.
 */
#ifndef CAIRN_CLI_HELP_HELP_H
#define CAIRN_CLI_HELP_HELP_H

#include "options/options.h"

/* With `all`, also describes the rare options and lists the names of methods. */
void options_help(enum command, bool all, FILE *);
void options_help_names(enum option, FILE *);
/* Prints the page of `cairn help NAME`. False if there is no such topic. */
bool options_help_topic(const char *name, FILE *);
void options_man(FILE *, const char *version);
void options_completion(enum options_shell, FILE *);
/* The manual page as plain text. */
void options_man_plain(FILE *, const char *version);

#endif
