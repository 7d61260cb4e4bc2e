/* combinations.h - which methods can be combined, found by trying every combination. */
#ifndef CAIRN_CLI_HELP_COMBINATIONS_H
#define CAIRN_CLI_HELP_COMBINATIONS_H

#include <stdio.h>

/* Prints the page and returns the exit status. */
int combinations_print(FILE *);

#endif
